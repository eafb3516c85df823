package dev.muster.api.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Parsed JSON, made of maps and lists. Methods take a path of field names; a value that is missing or null reads as
 * empty or zero.
 */
public record JsonValue(@Nullable Object value) {

    public JsonValue at(String... path) {
        Object part = value;
        for (String name : path) {
            part = part instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return new JsonValue(part);
    }

    public List<JsonValue> items(String... path) {
        return at(path).value instanceof List<?> list
                ? list.stream().map(JsonValue::new).toList()
                : List.of();
    }

    public Map<?, ?> map(String... path) {
        return at(path).value instanceof Map<?, ?> map ? map : Map.of();
    }

    public String text(String... path) {
        return Objects.toString(at(path).value, "");
    }

    public long number(String... path) {
        return at(path).value instanceof Number number ? number.longValue() : 0;
    }

    public boolean is(String... path) {
        return Boolean.TRUE.equals(at(path).value);
    }

    public List<String> texts(String... path) {
        return items(path).stream().map(JsonValue::text).toList();
    }

    /** All fields as text, for labels and options. */
    public Map<String, String> textMap(String... path) {
        Map<String, String> texts = new LinkedHashMap<>();
        map(path).forEach((name, field) -> texts.put(String.valueOf(name), Objects.toString(field, "")));
        return texts;
    }
}
