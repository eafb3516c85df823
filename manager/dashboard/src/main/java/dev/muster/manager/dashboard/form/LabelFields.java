package dev.muster.manager.dashboard.form;

import dev.muster.api.label.CanarySpec;
import dev.muster.api.label.Label;
import dev.muster.api.label.Option;
import dev.muster.api.label.ScheduleOptions;
import dev.muster.api.label.ValueType;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.text.SyntaxFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes fields from the declaration of a label: one for its value, or one for each of its options. A field is named
 * {@code KEY} or {@code KEY.OPTION}.
 */
public final class LabelFields {
    static final String OFF = "off";
    static final String ON = "on";

    private LabelFields() {}

    /** The fields of a label, as they show these labels. */
    public static List<Input> inputs(Label<?> label, Map<String, String> labels) {
        return of(label).stream()
                .map(field -> field.input("", labels, "", false))
                .toList();
    }

    /** The fields of a label in a form that shows these labels. */
    static List<Field<Map<String, String>>> inForm(Label<?> label, Map<String, String> stored) {
        if (label.equals(CanarySpec.LABEL)) {
            return Presets.strategy(of(label), stored);
        }
        return label.equals(VolumeLabels.KEEP) ? Presets.retention(of(label)) : of(label);
    }

    static List<Field<Map<String, String>>> of(Label<?> label) {
        if (label.type().options().isEmpty()) {
            return List.of(value(label));
        }
        boolean switched = !label.caption().modes().isEmpty();
        List<Field<Map<String, String>>> fields = new ArrayList<>(switched ? List.of(onOrOff(label)) : List.of());
        for (Option<?> option : label.type().options()) {
            // A label's default applies only while it has no option at all, so the fields start from that default.
            Field<Map<String, String>> field = option(option)
                    .in(
                            label.key() + ".",
                            labels -> labels.getOrDefault(label.key(), label.defaultValue()),
                            (labels, text) -> withOptions(label, labels, text));
            fields.add(switched ? field.when(label.key(), ON) : field);
        }
        return fields;
    }

    private static Map<String, String> withOptions(Label<?> label, Map<String, String> labels, String text) {
        if (label.caption().modes().isEmpty()) {
            return with(labels, label.key(), text);
        }
        if (!labels.containsKey(label.key())) {
            throw new SyntaxFailure(
                    "this applies only to " + label.caption().modes().getLast());
        }
        return with(labels, label.key(), text.isEmpty() ? smallest(label) : text);
    }

    /** A list of options cannot be empty, so it has the first one: with its default, or else still to be filled in. */
    private static String smallest(Label<?> label) {
        Option<?> first = label.type().options().getFirst();
        return first.name() + "=" + first.defaultValue();
    }

    private static Field<Map<String, String>> onOrOff(Label<?> label) {
        Format words = Format.either(OFF, ON);
        return new Field<>(
                label.key(),
                label.caption().title(),
                OFF,
                words.choices(),
                labels -> labels.containsKey(label.key()) ? ON : OFF,
                (labels, word) ->
                        with(labels, label.key(), (Boolean) words.parse().apply(word) ? smallest(label) : ""),
                new Input.Style(Input.Kind.SWITCH, label.help(), label.caption().modes(), ""));
    }

    private static Field<Map<String, String>> value(Label<?> label) {
        ValueType<?> type = label.type();
        return new Field<>(
                label.key(),
                label.caption().title(),
                label.defaultValue().isEmpty() ? Field.EXAMPLE + label.example() : label.defaultValue(),
                type.choices(),
                labels -> shown(type, labels.getOrDefault(label.key(), ""), label.defaultValue()),
                (labels, text) -> with(labels, label.key(), checked(type, "value", text.strip(), label.defaultValue())),
                new Input.Style(
                        type.equals(ValueType.CRON) ? Input.Kind.SCHEDULE : Input.Kind.WIDE,
                        label.equals(ScheduleOptions.TIMES) ? "" : label.help(),
                        type.suggestions(),
                        ""));
    }

    /** A field of a text that is a list of options. The values of a repeatable option are separated by commas. */
    static Field<String> option(Option<?> option) {
        ValueType<?> type = option.type();
        return new Field<>(
                option.name(),
                option.title(),
                option.defaultValue(),
                type.choices(),
                text -> shown(type, String.join(", ", OptionList.values(text, option)), option.defaultValue()),
                (text, typed) -> OptionList.with(text, option, values(option, typed)),
                new Input.Style(
                        option.rare() ? Input.Kind.RARE : Input.Kind.PLAIN,
                        option.help().replace("(repeatable)", "(use commas for several)"),
                        type.suggestions(),
                        "",
                        option.unit()));
    }

    private static List<String> values(Option<?> option, String typed) {
        if (!option.repeats() && typed.contains(",")) {
            throw ValueType.invalid(option.name(), typed, "use " + option.type().expected());
        }
        return Stream.of(typed.split(option.repeats() ? "[,\\s]+" : ",", -1))
                .map(value -> checked(option.type(), option.name(), value.strip(), option.defaultValue()))
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** A choice cannot be empty, so it shows the default. */
    private static String shown(ValueType<?> type, String stored, String defaultValue) {
        String word = stored.isEmpty() ? defaultValue : stored.strip();
        return type.choices().stream()
                .filter(word::equalsIgnoreCase)
                .findFirst()
                .orElse(stored);
    }

    /** The text to store. Choosing the default stores nothing. */
    private static String checked(ValueType<?> type, String name, String text, String defaultValue) {
        if (!text.isEmpty()) {
            type.parse(name, text);
        }
        return !type.choices().isEmpty() && text.equals(defaultValue) ? "" : text;
    }

    /** An empty text removes the label. */
    static Map<String, String> with(Map<String, String> labels, String key, String text) {
        var after = new TreeMap<>(labels);
        after.compute(key, (_, _) -> text.isEmpty() ? null : text);
        return after;
    }
}
