package dev.muster.manager.dashboard.view.task;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns values over time into the points of SVG polylines. Pure.
 *
 * @param span the time that the chart's width stands for
 * @param gap no line is drawn between values that are further apart
 */
public record ChartLines(Duration span, Duration gap) {
    private static final int WIDTH = 450;
    private static final int HEIGHT = 80;

    public record Value(Instant at, long value) {}

    /**
     * One line for each period without a gap.
     *
     * @param values oldest first
     * @param top the value at the upper edge
     */
    public List<String> of(List<Value> values, Instant now, long top) {
        List<List<String>> lines = new ArrayList<>();
        Instant last = now;
        for (Value value : values) {
            if (lines.isEmpty() || Duration.between(last, value.at()).compareTo(gap) > 0) {
                lines.add(new ArrayList<>());
            }
            long age = Math.clamp(Duration.between(value.at(), now).toSeconds(), 0, span.toSeconds());
            lines.getLast().add(WIDTH - age * WIDTH / span.toSeconds() + "," + y(value.value(), top));
            last = value.at();
        }
        // A single point would not be drawn as a line.
        return lines.stream()
                .map(line -> line.size() == 1 ? line.getFirst() + " " + line.getFirst() : String.join(" ", line))
                .toList();
    }

    /** The distance from the top, with room for the line's own width. */
    static int y(long value, long top) {
        return (int) (HEIGHT - 2 - (HEIGHT - 4) * Math.min(value, top) / top);
    }
}
