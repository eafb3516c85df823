package dev.muster.manager.dashboard.form;

import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.text.Words;
import dev.muster.stack.StackTexts;
import dev.muster.stack.convert.Namespace;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.document.YamlEditor;
import dev.muster.stack.document.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the changes of services in the text of one stack file. It does not know what other files add, so the result has
 * to be read again. One thread.
 */
public final class StackFileEdit {
    /** Each one reads the text again. */
    private static final int MAX_EDITS = 100;

    /** The keys that stay although they become empty: a section, and an object in it. */
    private static final int OBJECT_DEPTH = 2;

    private String text;
    private Optional<Value> document = Optional.empty();
    private String obstacle = "";
    private List<String> variables = List.of();
    private int edits;

    public StackFileEdit(String text) {
        this.text = text;
        read();
    }

    public String text() {
        return text;
    }

    /** A clause that says why the text does not have all changes; empty if nothing was in the way. */
    public String obstacle() {
        return obstacle;
    }

    /** The variables of the deploy that are the obstacle; none if it is something else. */
    public List<String> variables() {
        return variables;
    }

    /** The variables of the deploy in the value of a service's own variable; empty if the file does not set that. */
    public Optional<List<String>> variablesIn(String service, String name) {
        return find(inList(List.of("services", service, "environment", name))).map(StackFileEdit::variablesOf);
    }

    /** {@code the variable A}, or {@code the variables A and B}. */
    public static String named(List<String> variables) {
        return (variables.size() == 1 ? "the variable " : "the variables ") + Words.few(variables);
    }

    /** Makes one change. {@code inFile} is the service as the files give it now, which may differ from {@code before}. */
    public void change(ServiceSpec inFile, ServiceSpec before, ServiceSpec after, UnaryOperator<String> networkNames) {
        String name = Names.of(after);
        var old = StackKeys.of(before, name, networkNames);
        var now = StackKeys.of(after, name, networkNames);
        String service = (String) map(now.get("services")).keySet().iterator().next();
        if (find(List.of("services", service)).isEmpty()) {
            refuse("it does not have the service " + service + " itself");
        }
        var written = StackKeys.of(inFile, name, networkNames);
        compare(List.of("services"), written.get("services"), old.get("services"), now.get("services"));
        map(now.get("volumes")).forEach((key, volume) -> {
            List<Object> path = List.of("volumes", volumeKey(key, map(volume).get("name")));
            Object was = map(old.get("volumes")).get(key);
            if (was == null && !isDeclared(path)) {
                set(path, Map.of());
            }
            compare(path, was, was, volume);
        });
        String stack = after.getAnnotations().getLabelsOrDefault(Namespace.LABEL, "");
        for (String section : List.of("secrets", "configs", "networks")) {
            var used = new TreeSet<>(StackEntries.sources(now, section));
            used.removeAll(StackEntries.sources(old, section));
            for (String key : used) {
                if (!isDeclared(List.of(section, key)) && !key.equals("default")) {
                    set(List.of(section, key, "external"), true);
                    if (!map(now.get(section)).containsKey(key)) {
                        set(List.of(section, key, "name"), stack + "_" + key);
                    }
                }
            }
        }
    }

    /** A file may call a volume otherwise than by its name. */
    private Object volumeKey(Object key, @Nullable Object name) {
        if (find(List.of("volumes")).orElse(null) instanceof Value.Mapping volumes) {
            for (String other : volumes.fields().keySet()) {
                if (volumes.part(other).text("name").equals(name)) {
                    return other;
                }
            }
        }
        return key;
    }

    private boolean isDeclared(List<Object> path) {
        return find(path).isPresent();
    }

    private void compare(List<Object> path, @Nullable Object written, @Nullable Object old, @Nullable Object now) {
        if (Objects.equals(old, now) || !obstacle.isEmpty()) {
            return;
        }
        if (old instanceof Map || now instanceof Map) {
            var keys = new LinkedHashSet<Object>(map(now).keySet());
            keys.addAll(map(old).keySet());
            keys.forEach(key -> compare(at(path, key), map(written).get(key), map(old).get(key), map(now).get(key)));
        } else if (old instanceof Set || now instanceof Set) {
            entries(
                    path,
                    written instanceof Set<?> some ? some : Set.of(),
                    now instanceof Set<?> some ? some : Set.of());
        } else if (old instanceof List<?> was && now instanceof List<?> is && is.getFirst() instanceof Map) {
            for (int i = 0; i < is.size(); i++) {
                Object step = i < was.size() ? was.get(i) : null;
                compare(at(path, i), step, step, is.get(i));
            }
            IntStream.range(is.size(), was.size()).forEach(_ -> remove(at(path, is.size())));
        } else if (now == null) {
            remove(inList(path));
        } else {
            var place = inList(path);
            set(place, place.equals(path) ? now : path.getLast() + "=" + now);
        }
    }

    /** Variables and labels may be written as a list of {@code KEY=value}. */
    private List<Object> inList(List<Object> path) {
        if (path.getLast() instanceof String key && find(parent(path)).orElse(null) instanceof Value.Sequence list) {
            int index = list.texts().map(item -> item.split("=", 2)[0]).toList().lastIndexOf(key);
            return at(parent(path), index < 0 ? list.items().size() : index);
        }
        return path;
    }

    /** Ports, mounts and the like. A changed entry stays in its place. */
    private void entries(List<Object> path, Set<?> written, Set<?> now) {
        String section = (String) path.getLast();
        // Networks are implied if the key is missing.
        var present = find(path).isEmpty() && section.equals("networks") ? Set.of() : written;
        var added = new ArrayList<Object>(
                now.stream().filter(one -> !present.contains(one)).toList());
        for (Object gone : present.stream().filter(one -> !now.contains(one)).toList()) {
            var found = find(path).orElse(null);
            if (found instanceof Value.Sequence list) {
                var keys = list.items().stream()
                        .map(item -> StackEntries.key(section, item))
                        .toList();
                int index = keys.indexOf(StackEntries.key(section, StackLines.value(gone)));
                if (index < 0) {
                    refuseVariables(StackEntries.candidates(list, map(gone).get("target")));
                    refuse("it writes " + section + " in a way that a form cannot change");
                } else if (added.isEmpty()) {
                    remove(at(path, index));
                } else {
                    set(at(path, index), entry(section, added.removeFirst()));
                }
            } else {
                remove(at(path, gone));
            }
        }
        for (Object one : added) {
            var found = find(path).orElse(null);
            if (found instanceof Value.Mapping) {
                set(at(path, one), Map.of());
            } else {
                set(at(path, found instanceof Value.Sequence list ? list.items().size() : 0), entry(section, one));
            }
        }
    }

    private Object entry(String section, Object entry) {
        return StackEntries.shortened(
                section, entry, source -> volumeKey(source, source).toString());
    }

    private void set(List<Object> path, Object content) {
        var value = StackLines.value(content);
        if (StackLines.hidesValues(content)) {
            refuse("the values of a step's variables are hidden");
        }
        find(path).ifPresent(this::refuseVariables);
        edit(editor -> editor.set(path, value));
    }

    /** A key that would become empty goes too. */
    private void remove(List<Object> path) {
        var around = find(parent(path)).orElse(null);
        boolean alone = (around instanceof Value.Mapping mapping
                        && mapping.fields().size() == 1)
                || (around instanceof Value.Sequence list && list.items().size() == 1);
        if (find(path).isEmpty()) {
            return;
        }
        if (alone && path.size() > OBJECT_DEPTH + 1) {
            remove(parent(path));
        } else {
            edit(editor -> editor.remove(path));
        }
    }

    private static List<String> variablesOf(Value value) {
        return List.copyOf(StackTexts.variables(String.valueOf(value.bare())));
    }

    private void refuseVariables(Value value) {
        var names = variablesOf(value);
        if (obstacle.isEmpty() && !names.isEmpty()) {
            variables = names;
            refuse("it takes this from " + named(names));
        }
    }

    private void edit(Function<YamlEditor, Optional<String>> edit) {
        if (++edits > MAX_EDITS) {
            refuse("a form makes at most " + MAX_EDITS + " changes in it at once");
        }
        if (obstacle.isEmpty()) {
            var edited = edit.apply(new YamlEditor(text));
            if (edited.isEmpty()) {
                refuse("it shares these lines through an anchor");
            }
            text = edited.orElse(text);
            read();
        }
    }

    private void read() {
        document = YamlReader.read("", text, new Problems(), new Problems());
        if (document.isEmpty()) {
            refuse("it is written in a way that a form cannot change");
        }
    }

    private void refuse(String reason) {
        obstacle = obstacle.isEmpty() ? reason : obstacle;
    }

    private Optional<Value> find(List<Object> path) {
        var found = document;
        for (Object step : path) {
            found = found.flatMap(value -> switch (value) {
                case Value.Mapping mapping ->
                    Optional.ofNullable(mapping.fields().get(step.toString())).map(Value.Field::value);
                case Value.Sequence list
                when step instanceof Integer index ->
                    list.items().stream().skip(index).findFirst();
                case Value.Sequence _, Value.Scalar _ -> Optional.empty();
            });
        }
        return found;
    }

    private static Map<?, ?> map(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    private static List<Object> at(List<Object> path, Object step) {
        return Stream.concat(path.stream(), Stream.of(step)).toList();
    }

    private static List<Object> parent(List<Object> path) {
        return path.subList(0, path.size() - 1);
    }
}
