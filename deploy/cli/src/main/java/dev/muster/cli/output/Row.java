package dev.muster.cli.output;

import com.google.protobuf.Timestamp;
import dev.muster.api.Timestamps;
import dev.muster.api.gotemplate.Fields;
import dev.muster.api.text.ShownText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One object of a list: its fields as text, in order, and its labels for {@code .Label "key"}. */
public record Row(Map<String, Object> values, Map<String, String> labels) implements Fields {

    private static final String LABEL = "Label";
    private static final String DATA = "Data";

    /** Creates a row from alternating fields and values. */
    public static Row of(Object... fieldsAndValues) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (int i = 0; i < fieldsAndValues.length; i += 2) {
            values.put((String) fieldsAndValues[i], fieldsAndValues[i + 1]);
        }
        return new Row(values, Map.of());
    }

    public Row with(String field, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(values);
        more.put(field, value);
        return new Row(more, labels);
    }

    /** Adds a number to the field {@code Data}, which is for scripts. Lists that Docker has too must not use it. */
    public Row number(String name, long value) {
        return withData(name, value);
    }

    /** As {@link #number(String, long)}, with null for a number that is not known. */
    public Row number(String name, boolean known, long value) {
        return known ? number(name, value) : withData(name, null);
    }

    /** Adds a time in RFC 3339 to {@code Data}; null if it was never set. */
    public Row time(String name, Timestamp time) {
        boolean set = time.getSeconds() != 0 || time.getNanos() != 0;
        return withData(name, set ? Timestamps.instant(time).toString() : null);
    }

    private Row withData(String name, @Nullable Object value) {
        Map<String, @Nullable Object> data = new TreeMap<>();
        if (values.get(DATA) instanceof Map<?, ?> earlier) {
            earlier.forEach((key, known) -> data.put(String.valueOf(key), known));
        }
        data.put(name, value);
        return with(DATA, data);
    }

    /** The fields as JSON has them: sorted. */
    public Map<String, Object> json() {
        return new TreeMap<>(values);
    }

    public Row withLabels(Map<String, String> more) {
        return new Row(values, more);
    }

    /** As {@link #withLabels}, and adds the field {@code Labels}, sorted by key. */
    public Row withLabelsField(Map<String, String> more) {
        return with("Labels", Words.pairs(more)).withLabels(more);
    }

    String text(String field) {
        return ShownText.line(String.valueOf(values.get(field)));
    }

    @Override
    public Optional<Object> field(String name, List<@Nullable Object> arguments) {
        if (name.equals(LABEL) && arguments.size() == 1) {
            return Optional.of(labels.getOrDefault(String.valueOf(arguments.getFirst()), ""));
        }
        return arguments.isEmpty() ? Optional.ofNullable(values.get(name)).map(Row::shown) : Optional.empty();
    }

    /** Line breaks and control characters in a value are shown as text, so that a row stays one line. */
    private static Object shown(Object value) {
        return value instanceof String text ? ShownText.line(text) : value;
    }

    @Override
    public List<String> fieldNames() {
        return List.copyOf(values.keySet());
    }
}
