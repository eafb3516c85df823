package dev.muster.manager.dashboard.view.chart;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One chart. Pure.
 *
 * @param figure its main value at present
 * @param caption follows that value
 * @param description stands for the picture
 */
public record Chart(
        String title,
        String figure,
        String caption,
        String description,
        Unit unit,
        List<Line> lines,
        List<Limit> limits) {

    /**
     * A line and its entry in the legend.
     *
     * @param css its state's colour, or {@code soft}
     * @param values a text for each step, separated by spaces
     */
    public record Line(String name, String css, String latest, String values) {}

    /** A level line. Its value is in the chart's unit. */
    public record Limit(String text, String css, double value) {}

    /** Collects lines and limits, and leaves out those of which nothing is known. */
    static final class Builder {
        private final String title;
        private final Unit unit;
        private final List<Line> lines = new ArrayList<>();
        private final List<Limit> limits = new ArrayList<>();
        private final List<String> sentences = new ArrayList<>();

        Builder(String title, Unit unit) {
            this.title = title;
            this.unit = unit;
        }

        Builder line(String name, String css, double[] values) {
            var known = Arrays.stream(values).filter(Double::isFinite).summaryStatistics();
            if (known.getCount() > 0) {
                lines.add(new Line(
                        name,
                        css,
                        unit.text(latest(values)),
                        Arrays.stream(values).mapToObj(unit::text).collect(Collectors.joining(" "))));
                sentences.add(
                        name + ": from " + unit.text(known.getMin()) + " to " + unit.withWord(known.getMax()) + ".");
            }
            return this;
        }

        /** @param value 0 if there is none */
        Builder limit(String name, double value) {
            return value > 0 ? level(name, "limit", value) : this;
        }

        Builder level(String name, String css, double value) {
            limits.add(new Limit(name + " " + unit.withWord(value), css, value / unit.size()));
            sentences.add(limits.getLast().text() + ".");
            return this;
        }

        /** @param meaning of the values, after their unit */
        Chart build(double[] values, String meaning) {
            double latest = latest(values);
            return new Chart(
                    title,
                    unit.text(latest),
                    Double.isFinite(latest)
                            ? (unit.word() + " " + meaning).strip()
                            : lines.isEmpty() ? "no data" : "no recent data",
                    lines.isEmpty() ? "No data." : String.join(" ", sentences),
                    unit,
                    List.copyOf(lines),
                    List.copyOf(limits));
        }
    }

    /** The last step may not have been reported yet. */
    static double latest(double[] values) {
        double last = values[values.length - 1];
        return Double.isFinite(last) ? last : values[values.length - 2];
    }

    static double largest(double[] values) {
        return Arrays.stream(values).filter(Double::isFinite).max().orElse(0);
    }
}
