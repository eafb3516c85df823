package dev.muster.metrics;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** One metric, with a sample for each set of labels. One thread. */
public final class Family {

    private static final Pattern NOT_IN_NAMES = Pattern.compile("[^a-zA-Z0-9_:]");
    private static final int PART_CHARS = 32 * 1024;

    private final String name;
    private final String help;
    private final String type;
    private final LabelNames labels;
    private final Map<String, Double> samples = new LinkedHashMap<>();

    Family(String name, String help, String type, String... labels) {
        this.name = NOT_IN_NAMES.matcher(name).replaceAll("_");
        this.help = help;
        this.type = type;
        this.labels = new LabelNames(labels);
    }

    /**
     * Adds a sample. Samples with the same labels are added up.
     *
     * @param values the values of the labels, in their order
     */
    public Family add(double value, String... values) {
        return add(value, labels.with(values));
    }

    /** Adds a sample whose labels were made from the same names as this metric's. */
    public Family add(double value, LabelNames.Labels ready) {
        samples.merge(ready.text(), value, Double::sum);
        return this;
    }

    /** Adds a sample with a whole number. */
    public Family add(long value, String... values) {
        return add((double) value, values);
    }

    /** Writes nothing if there are no samples. Samples are in the order in which they were added. */
    void write(OutputStream out) throws IOException {
        if (samples.isEmpty()) {
            return;
        }
        var text = new StringBuilder("# HELP " + name + " ")
                .append(help.replace("\\", "\\\\").replace("\n", "\\n"))
                .append("\n# TYPE " + name + " " + type + "\n");
        for (var sample : samples.entrySet()) {
            appendNumber(text.append(name).append(sample.getKey()).append(' '), sample.getValue());
            text.append('\n');
            if (text.length() >= PART_CHARS) {
                out.write(text.toString().getBytes(StandardCharsets.UTF_8));
                text.setLength(0);
            }
        }
        out.write(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Most values are small counts, which need none of the work for fractions. */
    private static void appendNumber(StringBuilder text, double value) {
        if (value == (short) value) {
            text.append((int) value).append(".0");
        } else if (Double.isInfinite(value)) {
            text.append(value > 0 ? "+Inf" : "-Inf");
        } else {
            text.append(value);
        }
    }
}
