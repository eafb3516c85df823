package dev.muster.manager.dashboard.form;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One value of a {@code T}, as text.
 *
 * @param write changes nothing else; throws {@link dev.muster.api.text.SyntaxFailure} for a wrong text
 * @see Input
 */
record Field<T>(
        String name,
        String label,
        String hint,
        List<String> choices,
        Function<T, String> read,
        BiFunction<T, String, T> write,
        Input.Style style) {

    /** Begins a hint that gives an example, and not the meaning of an empty field. */
    static final String EXAMPLE = "such as ";

    /** How the units are written that belong to a value. The others, such as cores, are only shown. */
    private static final Map<String, String> SUFFIXES = Map.of("%", "%", "points", "%", "sec", "s", "min", "m");

    Field(
            String name,
            String label,
            String hint,
            List<String> choices,
            Function<T, String> read,
            BiFunction<T, String, T> write) {
        this(name, label, hint, choices, read, write, Input.Style.PLAIN);
    }

    static <T> Field<T> text(
            String name, String label, String hint, Function<T, String> read, BiFunction<T, String, T> write) {
        return new Field<>(name, label, hint, List.of(), read, write);
    }

    /**
     * A field of a message. It is empty if it is not set, and an empty text clears it.
     *
     * @param path names of protobuf fields, such as {@code task.restart.delay}
     */
    @SuppressWarnings("unchecked") // A message's builder builds the same type.
    static <T extends Message> Field<T> at(String path, Format format, String name, String label, String hint) {
        List<String> steps = List.of(path.split("\\.", -1));
        return new Field<>(
                name, label, hint, format.choices(), message -> get(message, steps, format), (message, text) ->
                        (T) set(message, steps, format, text.strip()));
    }

    private static String get(Message message, List<String> steps, Format format) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(steps.getFirst());
        Object value = message.getField(field);
        if (steps.size() > 1) {
            return get((Message) value, steps.subList(1, steps.size()), format);
        }
        boolean shown = field.isRepeated() || !format.choices().isEmpty() || message.hasField(field);
        return shown ? format.show().apply(value) : "";
    }

    private static Message set(Message message, List<String> steps, Format format, String text) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(steps.getFirst());
        var changed = message.toBuilder();
        if (steps.size() > 1) {
            var inner = (Message) message.getField(field);
            Message after = set(inner, steps.subList(1, steps.size()), format, text);
            // An empty message is not the same as none: it could replace every task.
            return after.equals(inner)
                    ? message
                    : changed.setField(field, after).build();
        }
        return text.isEmpty()
                ? changed.clearField(field).build()
                : changed.setField(field, format.parse().apply(text)).build();
    }

    /** The same field, with one more step after it is written. */
    Field<T> then(UnaryOperator<T> step) {
        return new Field<>(name, label, hint, choices, read, write.andThen(step), style);
    }

    private Field<T> with(Input.Style other) {
        return new Field<>(name, label, hint, choices, read, write, other);
    }

    Field<T> styled(Input.Kind kind, String help) {
        return with(new Input.Style(kind, help, style.words(), style.when(), style.unit()));
    }

    /** The same field, which applies only while another has this value. */
    Field<T> when(String other, String value) {
        return with(new Input.Style(style.kind(), style.help(), style.words(), other + "=" + value, style.unit()));
    }

    /** The same field, with a text for each of its choices. */
    Field<T> worded(Map<String, String> words) {
        var texts = choices.stream()
                .map(choice -> words.getOrDefault(choice, choice))
                .toList();
        return with(new Input.Style(style.kind(), style.help(), texts, style.when(), style.unit()));
    }

    Field<T> withUnit(String unit) {
        return with(new Input.Style(style.kind(), style.help(), style.words(), style.when(), unit));
    }

    /** A plain number gets the unit that the field shows. */
    String complete(String typed) {
        String suffix = SUFFIXES.getOrDefault(style.unit(), "");
        return !suffix.isEmpty() && typed.strip().matches("[0-9]+([.][0-9]+)?") ? typed.strip() + suffix : typed;
    }

    /** The same field of a {@code W} that contains the {@code T}. */
    <W> Field<W> in(String prefix, Function<W, T> get, BiFunction<W, T, W> set) {
        return new Field<>(
                prefix + name,
                label,
                hint,
                choices,
                get.andThen(read),
                (whole, text) -> {
                    T part = get.apply(whole);
                    T after = write.apply(part, text);
                    return after.equals(part) ? whole : set.apply(whole, after);
                },
                new Input.Style(
                        style.kind(),
                        style.help(),
                        style.words(),
                        style.when().isEmpty() ? "" : prefix + style.when(),
                        style.unit()));
    }

    Change.Detail detail(T before, T after) {
        return new Change.Detail(label, word(before), word(after));
    }

    private String word(T value) {
        Input shown = input("", value, "", false);
        return shown.value().isEmpty() ? unset() : shown.word(shown.value());
    }

    /** What an empty field means. With a unit, "none" would be read as zero. */
    String unset() {
        if (hint.isEmpty() || hint.startsWith(EXAMPLE)) {
            return style.unit().isEmpty() ? "none" : "not set";
        }
        return hint;
    }

    /** Whether the text is not the one that was shown. Browsers send every line break as a line feed. */
    boolean isChanged(T value, String text) {
        return !read.apply(value).replaceAll("\\r\\n?", "\n").equals(text);
    }

    Input input(String prefix, T value, String objects, boolean fixed) {
        return new Input(prefix + name, label, read.apply(value), hint, choices, objects, fixed, style);
    }
}
