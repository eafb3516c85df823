package dev.muster.metrics;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/** The names of a metric's labels. Gives them values in Prometheus' text format, in alphabetical order. Immutable. */
public final class LabelNames {
    private final int[] order;

    /** The text before each value. */
    private final String[] before;

    /** Labels with their values, as they stand after the name of a metric. They can be kept for the next scrape. */
    public record Labels(String text) {}

    public LabelNames(String... names) {
        if (new HashSet<>(List.of(names)).size() < names.length) {
            throw new IllegalArgumentException("a metric has a label twice: " + List.of(names));
        }
        this.order = IntStream.range(0, names.length)
                .boxed()
                .sorted(Comparator.comparing(label -> names[label]))
                .mapToInt(Integer::intValue)
                .toArray();
        this.before = new String[names.length];
        Arrays.setAll(before, i -> (i == 0 ? "{" : "\",") + names[order[i]] + "=\"");
    }

    /** Takes the values in the order in which the names were given. */
    public Labels with(String... values) {
        if (values.length != order.length) {
            throw new IllegalArgumentException(values.length + " values for " + order.length + " labels");
        }
        var text = new StringBuilder();
        for (int i = 0; i < order.length; i++) {
            text.append(before[i]).append(escaped(values[order[i]]));
        }
        return new Labels(order.length == 0 ? "" : text.append("\"}").toString());
    }

    private static String escaped(String value) {
        for (int at = 0; at < value.length(); at++) {
            char letter = value.charAt(at);
            if (letter == '\\' || letter == '"' || letter == '\n') {
                return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            }
        }
        return value;
    }
}
