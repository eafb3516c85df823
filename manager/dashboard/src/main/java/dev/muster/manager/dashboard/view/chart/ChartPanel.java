package dev.muster.manager.dashboard.view.chart;

import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Charts with one range and one cursor. Pure.
 *
 * @param ranges empty if there is no choice
 * @param marks oldest first
 * @param note what is missing, and why; empty if nothing is
 */
public record ChartPanel(
        TimeAxis axis, List<TimeAxis.Choice> ranges, List<Chart> charts, List<ChartMark> marks, String note) {
    private static final int MAX_MARKS = 8;

    /** Has the newest of the marks that are in the range. */
    static ChartPanel of(
            TimeAxis axis,
            Query query,
            List<Duration> offered,
            List<Chart> charts,
            List<ChartMark> marks,
            String note) {
        var inRange = marks.stream()
                .filter(mark -> mark.until().isAfter(axis.start()))
                .sorted(Comparator.comparing(ChartMark::at))
                .toList();
        int left = Math.max(0, inRange.size() - MAX_MARKS);
        var notes = Stream.of(
                note,
                left == 0 ? "" : Words.count(left, "earlier change is", "earlier changes are") + " not marked.",
                query.text(TimeAxis.PARAMETER).isEmpty()
                                || TimeAxis.asked(query, offered).isPresent()
                        ? ""
                        : "There is no range " + query.text(TimeAxis.PARAMETER) + ". This is " + axis.text() + ".");
        return new ChartPanel(
                axis,
                axis.choices(query, offered),
                charts,
                inRange.subList(left, inRange.size()),
                notes.filter(one -> !one.isEmpty()).collect(Collectors.joining(" ")));
    }
}
