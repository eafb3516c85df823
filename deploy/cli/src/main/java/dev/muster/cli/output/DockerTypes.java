package dev.muster.cli.output;

import dev.muster.api.gotemplate.Fields;
import dev.muster.api.gotemplate.Nil;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Shows JSON to templates as Docker's client does, which decodes it into Go structs: a field that the JSON omits has
 * its zero value. The structs and the notation of types are in {@code docker-types.properties}.
 */
final class DockerTypes {
    private static final Properties STRUCTS = load();

    /** Go's nil list and nil map are empty, but {@code null} in JSON. They are recognized by identity. */
    private static final Object NIL_LIST = Collections.unmodifiableList(new ArrayList<>());

    private static final Object NIL_MAP = new GoObject(Map.of(), "{}");

    private DockerTypes() {}

    private static Properties load() {
        try (InputStream stream = DockerTypes.class.getResourceAsStream("docker-types.properties")) {
            var structs = new Properties();
            structs.load(stream);
            return structs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the value is {@code null} in JSON. */
    @SuppressWarnings("ReferenceEquality") // an empty list or map is equal to a nil one
    static boolean isNil(@Nullable Object value) {
        return value instanceof Nil || value == NIL_LIST || value == NIL_MAP;
    }

    /** Parsed JSON as a value of the type. */
    static Object typed(@Nullable Object json, String type) {
        return switch (json) {
            case null -> zero(type);
            case List<?> list
            when type.startsWith("[]") ->
                list.stream().map(item -> typed(item, element(type))).toList();
            case Map<?, ?> map
            when type.startsWith("{}") -> {
                Map<Object, Object> entries = new LinkedHashMap<>();
                map.forEach((key, value) -> entries.put(key, typed(value, element(type))));
                yield new GoObject(entries, "{}");
            }
            case Map<?, ?> map when !type.isEmpty() && !type.equals("*") -> new GoObject(map, type.replace("*", ""));
            default -> json;
        };
    }

    private static String element(String type) {
        return "*" + type.substring(2);
    }

    private static Object zero(String type) {
        return switch (type) {
            case "" -> "";
            case "int" -> 0L;
            case "bool" -> false;
            case String _ when type.startsWith("*") -> Nil.POINTER;
            case String _ when type.startsWith("[]") -> NIL_LIST;
            case String _ when type.startsWith("{}") -> NIL_MAP;
            default -> new GoObject(Map.of(), type);
        };
    }

    /** A struct, or a map if the type is <code>{}</code>. Its entries are only those of the JSON. */
    private static final class GoObject extends AbstractMap<Object, Object> implements Fields {
        private final Map<Object, Object> json;
        private final String type;

        GoObject(Map<?, ?> json, String type) {
            this.json = Collections.unmodifiableMap(json);
            this.type = type;
        }

        @Override
        public Set<Entry<Object, Object>> entrySet() {
            return json.entrySet();
        }

        @Override
        public Optional<Object> field(String name, List<@Nullable Object> arguments) {
            if (!arguments.isEmpty()) {
                return Optional.empty();
            }
            for (String field : declared()) {
                String[] parts = field.split(":", 2);
                List<String> names = List.of(parts[0].split("/", 2));
                if (names.contains(name)) {
                    return Optional.of(typed(json.get(names.getLast()), parts.length > 1 ? parts[1] : ""));
                }
            }
            return Optional.ofNullable(json.get(name))
                    .or(() -> isMap() || json.containsKey(name) ? Optional.of(Nil.NO_VALUE) : Optional.empty());
        }

        @Override
        public List<String> fieldNames() {
            var names = new TreeSet<String>();
            json.keySet().forEach(key -> names.add(key.toString()));
            declared().forEach(field -> names.add(field.split("[/:]", 2)[0]));
            return List.copyOf(names);
        }

        @Override
        public boolean isTrue() {
            return !isMap() || !json.isEmpty();
        }

        private boolean isMap() {
            return type.equals("{}");
        }

        private List<String> declared() {
            String fields = STRUCTS.getProperty(type);
            return fields == null ? List.of() : List.of(fields.split(" ", -1));
        }
    }
}
