package dev.muster.cli.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A JSON object in a response. A field that is missing, null or of another type reads as empty or zero. */
public record JsonObject(Map<?, ?> fields) {

    /**
     * Parses an object; empty if the JSON is not an object. Throws IllegalArgumentException if the text is not JSON.
     */
    public static JsonObject parse(String text) {
        return new JsonObject(Json.parse(text) instanceof Map<?, ?> map ? map : Map.of());
    }

    /** The objects in a list. */
    public static List<JsonObject> parseList(String text) {
        return objects(Json.parse(text));
    }

    private static List<JsonObject> objects(@Nullable Object value) {
        List<JsonObject> objects = new ArrayList<>();
        if (value instanceof List<?> list) {
            for (Object each : list) {
                if (each instanceof Map<?, ?> map) {
                    objects.add(new JsonObject(map));
                }
            }
        }
        return objects;
    }

    public String text(String field) {
        Object value = fields.get(field);
        return value == null ? "" : value.toString();
    }

    public long number(String field) {
        return fields.get(field) instanceof Long number ? number : 0;
    }

    public JsonObject object(String field) {
        return new JsonObject(fields.get(field) instanceof Map<?, ?> map ? map : Map.of());
    }

    public List<JsonObject> objects(String field) {
        return objects(fields.get(field));
    }

    public List<String> texts(String field) {
        return fields.get(field) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** All fields as text, for labels and options. */
    public Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        fields.forEach((name, value) -> texts.put(String.valueOf(name), value == null ? "" : value.toString()));
        return texts;
    }
}
