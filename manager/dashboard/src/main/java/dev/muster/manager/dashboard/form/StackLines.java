package dev.muster.manager.dashboard.form;

import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.text.ShownText;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Value;
import dev.muster.stack.document.YamlWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The lines that make a change in a stack file: keys to set and elements to add, and comments on what to remove. Of
 * variables, only the values that the change sets are written. Pure.
 */
public final class StackLines {
    private static final Position NOWHERE = new Position("", 0, 0);

    private final List<String> comments = new ArrayList<>();

    private StackLines() {}

    /**
     * Empty if the file would stay as it is.
     *
     * @param networkNames see {@link ServiceForm}
     */
    public static String of(ServiceSpec before, ServiceSpec after, UnaryOperator<String> networkNames) {
        String name = Names.of(after);
        var lines = new StackLines();
        var changed =
                lines.changed("", StackKeys.of(before, name, networkNames), StackKeys.of(after, name, networkNames));
        String yaml = changed.isEmpty() ? "" : YamlWriter.write((Value.Mapping) value(changed, lines.comments));
        if (after.hasReplicatedJob()
                && before.hasReplicatedJob()
                && !after.getReplicatedJob().equals(before.getReplicatedJob())) {
            lines.comments.add("In a stack file, replicas also sets how many tasks of a job run at once.");
        }
        if (!Settings.gpus(before).isEmpty() && !Settings.gpus(before).equals(Settings.gpus(after))) {
            lines.comments.add("Remove any GPUs from devices and from deploy.resources.reservations.devices.");
        }
        return yaml
                + lines.comments.stream()
                        .distinct()
                        .map(line -> "# " + ShownText.line(line) + "\n")
                        .collect(Collectors.joining());
    }

    private Map<Object, Object> changed(String path, Map<?, ?> before, Map<?, ?> after) {
        Map<Object, Object> changed = new LinkedHashMap<>();
        after.forEach((key, value) -> {
            Object old = before.get(key);
            if (value instanceof Map<?, ?> map) {
                var inner = changed(path + key + ".", old instanceof Map<?, ?> was ? was : Map.of(), map);
                if (path.equals("volumes.") && inner.containsKey("labels") && map.containsKey("name")) {
                    inner.put("name", map.get("name"));
                    comments.add("Labels have no effect on a volume that the file declares as external.");
                }
                if (!inner.isEmpty() || (old == null && path.equals("volumes."))) {
                    changed.put(key, inner);
                }
            } else if (value instanceof Set<?> set && old instanceof Set<?> was) {
                was.stream()
                        .filter(one -> !set.contains(one))
                        .forEach(one -> comments.add("Remove from " + path + key + ": " + one));
                var added = set.stream().filter(one -> !was.contains(one)).toList();
                if (!added.isEmpty()) {
                    changed.put(key, added);
                    comments.add("Keep the other entries of " + path + key + ".");
                }
            } else if (!value.equals(old)) {
                changed.put(key, value);
            }
        });
        before.forEach((key, old) -> {
            // Other services may still use an object that is declared at the top.
            if (!after.containsKey(key) && (path.startsWith("services.") || path.matches("volumes[.].+"))) {
                if (old instanceof Map<?, ?> map) {
                    changed(path + key + ".", map, Map.of());
                } else {
                    comments.add("Remove " + path + key);
                }
            }
        });
        return changed;
    }

    static Value value(Object content) {
        return value(content, new ArrayList<>());
    }

    static boolean hidesValues(Object content) {
        var comments = new ArrayList<String>();
        value(content, comments);
        return !comments.isEmpty();
    }

    /** A dollar sign is doubled, or it would begin a variable. */
    private static Value value(Object content, List<String> comments) {
        return switch (content) {
            case Map<?, ?> map -> {
                Map<String, Value.Field> fields = new LinkedHashMap<>();
                map.forEach(
                        (key, value) -> fields.put(key.toString(), new Value.Field(NOWHERE, value(value, comments))));
                yield new Value.Mapping(NOWHERE, fields);
            }
            case Collection<?> list ->
                new Value.Sequence(
                        NOWHERE,
                        list.stream().map(item -> value(item, comments)).toList());
            case StackKeys.Variable hidden -> {
                comments.add("The value of " + hidden.name()
                        + " is hidden here: put it in, or give it as a variable of the deploy.");
                // Without a value, the deploy is refused instead of making it empty.
                yield Value.Scalar.of(NOWHERE, "${" + hidden.name() + ":?}");
            }
            case String text -> Value.Scalar.of(NOWHERE, text.replace("$", "$$"));
            case Integer number -> Value.Scalar.of(NOWHERE, number.longValue());
            default -> Value.Scalar.of(NOWHERE, content);
        };
    }
}
