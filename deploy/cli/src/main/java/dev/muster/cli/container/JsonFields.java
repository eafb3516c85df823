package dev.muster.cli.container;

import dev.muster.cli.json.Json;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Access to the daemon's JSON by field names. A missing value is empty or zero. */
record JsonFields(@Nullable Object value) {
    static JsonFields parse(String json) {
        return new JsonFields(Json.parse(json));
    }

    JsonFields at(String... names) {
        Object part = value;
        for (String name : names) {
            part = part instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return new JsonFields(part);
    }

    List<JsonFields> items() {
        return value instanceof List<?> list
                ? list.stream().map(JsonFields::new).toList()
                : List.of();
    }

    Map<?, ?> map() {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    String text() {
        return value == null ? "" : value.toString();
    }

    long number() {
        return value instanceof Number number ? number.longValue() : 0;
    }

    boolean is() {
        return Boolean.TRUE.equals(value);
    }
}
