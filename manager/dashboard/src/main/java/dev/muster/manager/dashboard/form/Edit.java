package dev.muster.manager.dashboard.form;

import dev.muster.api.ServiceSpec;
import dev.muster.api.text.SyntaxFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a form that was sent does to a spec, collected field by field. One thread. */
final class Edit {
    final ServiceSpec before;
    final boolean creates;
    final Map<String, String> mistakes = new LinkedHashMap<>();

    /** The words of the command. */
    final List<String> flags = new ArrayList<>();

    /** Where the command differs from the form. */
    final Set<String> notes = new TreeSet<>();

    /** The changed fields and rows, with their new texts. */
    final Map<String, List<String>> changed = new LinkedHashMap<>();

    final List<Change> changes = new ArrayList<>();

    ServiceSpec spec;

    /** Whether the image's tag is to be looked up although its name is the same. */
    boolean looksUp;

    /** The title under which changes of single values are listed now. */
    String topic = "";

    private final Map<String, String> unread;

    Edit(ServiceSpec before, boolean creates, Map<String, String> sent) {
        this.before = before;
        this.spec = before;
        this.creates = creates;
        this.unread = new LinkedHashMap<>(sent);
    }

    Optional<String> take(String name) {
        return Optional.ofNullable(unread.remove(name));
    }

    /** The names of the sent fields that nothing has taken. */
    List<String> unread() {
        return List.copyOf(unread.keySet());
    }

    /** The value with the text; the same value if the text is wrong, which is noted. */
    <T> T write(String name, Field<T> field, T value, String text) {
        try {
            return field.write().apply(value, text);
        } catch (SyntaxFailure failure) {
            mistakes.put(name, String.valueOf(failure.getMessage()));
            return value;
        }
    }

    void describe(Change.Detail detail) {
        if (changes.isEmpty() || !changes.getLast().title().equals(topic)) {
            changes.add(new Change(creates ? "+" : "~", topic, new ArrayList<>()));
        }
        changes.getLast().details().add(creates ? new Change.Detail(detail.label(), "", detail.after()) : detail);
    }

    void flag(String name, String value) {
        flags.add("--" + name);
        flags.add(value);
    }
}
