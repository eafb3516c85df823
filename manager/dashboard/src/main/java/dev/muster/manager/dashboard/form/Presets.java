package dev.muster.manager.dashboard.form;

import dev.muster.api.label.CanarySpec;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.text.SyntaxFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Choices that set several options of a label at once. The options keep their own fields. */
final class Presets {
    private static final String CANARY = CanarySpec.LABEL.key();
    private static final String BLUE_GREEN = "blue-green";

    /** What makes a canary blue-green, by the names of the fields. */
    private static final Map<String, String> ALL_AT_ONCE = Map.of(CANARY + ".tasks", "all", CANARY + ".traffic", "0%");

    private static final String KEEP = VolumeLabels.KEEP.key();
    private static final String CUSTOM = "custom";
    private static final List<String> RETENTIONS = List.of(
            VolumeLabels.KEEP.defaultValue(), "daily=7", "daily=30", "daily=7,weekly=4,monthly=12,yearly=3", CUSTOM);

    private Presets() {}

    /**
     * Adds Blue-green to the switch of canaries.
     *
     * @param declared the switch, and then the options
     */
    static List<Field<Map<String, String>>> strategy(
            List<Field<Map<String, String>>> declared, Map<String, String> stored) {
        var onOrOff = declared.getFirst();
        List<Field<Map<String, String>>> fields = new ArrayList<>();
        fields.add(new Field<>(
                CANARY,
                onOrOff.label(),
                onOrOff.hint(),
                List.of(LabelFields.OFF, LabelFields.ON, BLUE_GREEN),
                labels -> isBlueGreen(labels) ? BLUE_GREEN : onOrOff.read().apply(labels),
                (labels, word) -> withStrategy(declared, labels, word),
                new Input.Style(
                        Input.Kind.SWITCH,
                        "A canary tries each update on a few additional tasks. Blue-green starts a full set of new"
                                + " tasks, which get all traffic when they are promoted",
                        Stream.concat(onOrOff.style().words().stream(), Stream.of("Blue-green"))
                                .toList(),
                        "")));
        for (var option : declared.subList(1, declared.size())) {
            if (!ALL_AT_ONCE.containsKey(option.name())) {
                fields.add(option.when(CANARY, LabelFields.ON + "|" + BLUE_GREEN));
            } else {
                fields.add(isBlueGreen(stored) ? emptyWhileBlueGreen(option) : option);
            }
        }
        return fields;
    }

    private static boolean isBlueGreen(Map<String, String> labels) {
        return CanarySpec.LABEL
                .of(labels)
                .filter(canary ->
                        canary.tasks().isEmpty() && canary.trafficPercent().equals(Optional.of(0)))
                .isPresent();
    }

    private static Map<String, String> withStrategy(
            List<Field<Map<String, String>>> declared, Map<String, String> before, String word) {
        boolean blueGreen = word.equals(BLUE_GREEN);
        var labels = before;
        if (!before.containsKey(CANARY) || !(blueGreen || word.equals(LabelFields.ON))) {
            labels = declared.getFirst().write().apply(before, blueGreen ? LabelFields.ON : word);
        }
        for (var option : declared) {
            String value = ALL_AT_ONCE.get(option.name());
            if (value != null && labels.containsKey(CANARY) && blueGreen != isBlueGreen(before)) {
                labels = option.write().apply(labels, blueGreen ? value : "");
            }
        }
        return labels;
    }

    /** The field appears when the user switches to Canary, which removes its value. */
    private static Field<Map<String, String>> emptyWhileBlueGreen(Field<Map<String, String>> option) {
        return new Field<>(
                option.name(),
                option.label(),
                option.hint(),
                option.choices(),
                labels -> isBlueGreen(labels) ? "" : option.read().apply(labels),
                option.write(),
                option.style());
    }

    /** Puts the usual retentions before the counts, which are shown only for another. */
    static List<Field<Map<String, String>>> retention(List<Field<Map<String, String>>> declared) {
        var words = RETENTIONS.stream()
                .map(text -> text.equals(CUSTOM) ? "Custom" : counts(text))
                .toList();
        var choice = new Field<Map<String, String>>(
                KEEP,
                VolumeLabels.KEEP.caption().title(),
                RETENTIONS.getFirst(),
                RETENTIONS,
                labels -> RETENTIONS.stream()
                        .filter(text -> !text.equals(CUSTOM)
                                && VolumeLabels.KEEP.of(Map.of(KEEP, text)).equals(VolumeLabels.KEEP.of(labels)))
                        .findFirst()
                        .orElse(CUSTOM),
                Presets::withRetention,
                new Input.Style(
                        Input.Kind.WIDE,
                        "7 daily keeps one backup from each of the last 7 days that have one",
                        words,
                        ""));
        return Stream.concat(Stream.of(choice), declared.stream().map(count -> count.when(KEEP, CUSTOM)))
                .toList();
    }

    /** Such as {@code 7 daily, 4 weekly}. */
    static String counts(String retention) {
        return retention.replace(" ", "").replaceAll("(\\w+)=(\\d+)", "$2 $1").replace(",", ", ");
    }

    private static Map<String, String> withRetention(Map<String, String> labels, String text) {
        if (!RETENTIONS.contains(text)) {
            throw new SyntaxFailure("expected one of the choices");
        }
        return text.equals(CUSTOM)
                ? labels
                : LabelFields.with(labels, KEEP, text.equals(RETENTIONS.getFirst()) ? "" : text);
    }
}
