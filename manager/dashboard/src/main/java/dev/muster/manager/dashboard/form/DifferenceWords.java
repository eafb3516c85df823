package dev.muster.manager.dashboard.form;

import dev.muster.api.label.Label;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.label.Labels;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.text.LetterCase;
import dev.muster.stack.convert.Namespace;
import dev.muster.stack.grammar.ShellWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says a difference between two specs, which has the key of a stack file, in the words of the forms. What the forms have
 * no words for keeps its key and its text. Pure.
 */
public final class DifferenceWords {
    private static final String LABELS = "deploy.labels.";
    private static final String MOUNTS = "volumes.";
    private static final String VOLUME_LABELS = "volume.labels.";

    private static final Pattern KEY = Pattern.compile("(?<!\\S)[a-z_]+[.][^\\s,]+");

    /** The keys whose values are lists of words, written as {@code [a, b]}. */
    private static final Pattern COMMANDS = Pattern.compile("entrypoint|healthcheck[.]test|(\\w+[.]\\d+[.])?command");

    /** The fields of the forms, by their keys. */
    private static final Map<String, Field<?>> FIELDS = fields();

    private static final Map<String, String> NAMES = Map.of(
            "deploy.placement.constraints", "Constraints",
            "deploy.placement.preferences", "Spread over",
            "deploy.total_completions", "Replicas",
            "deploy.max_concurrent", "Tasks at once",
            "healthcheck.test", "Health command");

    /** The words for the elements of lists. The rest of the key names the element. */
    private static final Map<String, String> ELEMENTS = Map.of(
            "environment.",
            "Variable ",
            "secrets.",
            "Secret ",
            "configs.",
            "Config ",
            "networks.",
            "Network ",
            "ports.",
            "Port ",
            "labels.",
            "Label ",
            LABELS,
            "Service label ");

    private DifferenceWords() {}

    private static Map<String, Field<?>> fields() {
        Map<String, Field<?>> fields = new LinkedHashMap<>(Map.of(
                "image", Settings.image().field(),
                "command", Settings.arguments().field(),
                "entrypoint", Settings.entrypoint().field(),
                "mode", Settings.mode().field(),
                "deploy.replicas", Settings.replicas(false).field(),
                "deploy.placement.max_replicas_per_node",
                        Settings.replicasPerNode().field()));
        Stream.of(Settings.health(), Settings.restart(), Settings.update(), Settings.resources())
                .flatMap(List::stream)
                .map(part -> ((Setting) part).field())
                .forEach(field -> fields.put(StackKeys.path(field), field));
        return Map.copyOf(fields);
    }

    /** Says the keys in a text such as {@code image, volumes./data and 2 more} in words, for the middle of a sentence. */
    public static String names(String keys) {
        return KEY.matcher(keys).replaceAll(found -> Matcher.quoteReplacement(inSentence(found.group())));
    }

    private static String inSentence(String key) {
        if (key.startsWith(MOUNTS)) {
            return "mount " + key.substring(MOUNTS.length());
        }
        Field<?> field = FIELDS.get(key);
        String words = field == null
                ? name(key)
                : LetterCase.lower(title(key, field)).replace(":", "").replace("cpu", "CPU");
        return field == null ? LetterCase.lower(words.substring(0, 1)) + words.substring(1) : words;
    }

    /** One line or more. An empty text stands for a value that is not set. */
    public static List<Change.Detail> of(String key, String before, String after) {
        if (COMMANDS.matcher(key).matches()
                && isPlainList(before)
                && isPlainList(after)
                && !command(before).equals(command(after))) {
            return detail(key, command(before), command(after));
        }
        if (key.startsWith(MOUNTS)) {
            return mount(key.substring(MOUNTS.length()), before, after);
        }
        if (key.startsWith(LABELS)) {
            var lines = Labels.ofServices()
                    .filter(label -> key.equals(LABELS + label.key()))
                    .flatMap(label -> label(label, before, after).stream())
                    .toList();
            if (!lines.isEmpty()) {
                return lines;
            }
        }
        return detail(key, before, after);
    }

    /** A word with a comma of its own is in quotes. Its end is not certain, so such a list stays as it is. */
    private static boolean isPlainList(String text) {
        return text.isEmpty()
                || (text.startsWith("[") && text.endsWith("]") && !text.startsWith("[\"") && !text.contains(", \""));
    }

    private static String command(String list) {
        if (list.isEmpty()) {
            return "";
        }
        var words = List.of(list.substring(1, list.length() - 1).split(", ", -1));
        return words.size() == 2 && words.getFirst().equals("CMD-SHELL")
                ? words.getLast()
                : ShellWords.join(
                        words.size() > 1 && words.getFirst().equals("CMD") ? words.subList(1, words.size()) : words);
    }

    private static List<Change.Detail> detail(String key, String before, String after) {
        Field<?> field = FIELDS.get(key);
        if (field == null) {
            return List.of(new Change.Detail(name(key), before, after));
        }
        var input = new Input("", "", "", "", field.choices(), "", false, field.style());
        return List.of(new Change.Detail(
                title(key, field), input.word(before), after.isEmpty() ? field.unset() : input.word(after)));
    }

    private static String title(String key, Field<?> field) {
        return key.startsWith("healthcheck.")
                ? "Health check: " + field.label()
                : key.startsWith("deploy.update_config.") ? "Update: " + field.label() : field.label();
    }

    private static String name(String key) {
        if (key.startsWith(LABELS) && RouteLabels.isKey(key.substring(LABELS.length()))) {
            return ("Route "
                            + key.substring((LABELS + RouteLabels.LABEL.key()).length())
                                    .replaceFirst("^[.]", ""))
                    .strip();
        }
        if (key.matches("[a-z ]+")) {
            return Character.toUpperCase(key.charAt(0)) + key.substring(1);
        }
        return ELEMENTS.entrySet().stream()
                .filter(list -> key.startsWith(list.getKey()))
                .map(list -> list.getValue() + key.substring(list.getKey().length()))
                .findFirst()
                .orElse(NAMES.getOrDefault(
                        key, key.replaceFirst("^(pre_start|post_start|pre_stop)[.](\\d+)[.](x-)?", "$1 step $2: ")));
    }

    /** A line for each field that differs. None if a value is invalid or hidden: the fields would leave some of it out. */
    private static List<Change.Detail> label(Label<?> label, String before, String after) {
        Map<String, String> old = before.isEmpty() ? Map.of() : Map.of(label.key(), before);
        Map<String, String> now = after.isEmpty() ? Map.of() : Map.of(label.key(), after);
        if (label.problem(old).isPresent() || label.problem(now).isPresent()) {
            return List.of();
        }
        if (label.equals(VolumeLabels.KEEP) && !before.equals(after)) {
            return List.of(new Change.Detail(
                    label.caption().title(),
                    Presets.counts(before.isEmpty() ? label.defaultValue() : before),
                    Presets.counts(after.isEmpty() ? label.defaultValue() : after)));
        }
        var fields = LabelFields.inForm(label, Map.of());
        var values = fields.stream()
                .map(field -> field.name() + "=" + field.read().apply(now))
                .toList();
        return fields.stream()
                .filter(field -> field.style().applies(values))
                .map(field -> field.detail(old, now))
                .filter(line -> !line.before().equals(line.after()))
                .map(line -> before.isEmpty() ? new Change.Detail(line.label(), "", line.after()) : line)
                .toList();
    }

    /** The mount itself if it differs, and then the settings of its volume. */
    private static List<Change.Detail> mount(String target, String before, String after) {
        var old = parts(before);
        var now = parts(after);
        String volume = now.getOrDefault("source", old.getOrDefault("source", target));
        List<Change.Detail> lines = new ArrayList<>();
        for (Label<?> label : LabelPlace.MOUNT.labels()) {
            String key = VOLUME_LABELS + label.key();
            String was = old.getOrDefault(key, "");
            String is = now.getOrDefault(key, "");
            var own = label(label, was, is);
            own.forEach(
                    line -> lines.add(new Change.Detail(volume + ": " + line.label(), line.before(), line.after())));
            if (!own.isEmpty() || was.equals(is)) {
                old.remove(key);
                now.remove(key);
            }
        }
        if (!text(old).equals(text(now))) {
            lines.addFirst(new Change.Detail("Mount " + target, text(old), text(now)));
        }
        return lines.isEmpty() ? List.of(new Change.Detail("Mount " + target, before, after)) : lines;
    }

    /** Reads {@code type=volume, source=data, …}. The value of a label may have commas too. */
    private static Map<String, String> parts(String text) {
        Map<String, String> parts = new LinkedHashMap<>();
        for (String part : text.split(", (?=(source|read_only|consistency|\\w+[.][^=, ]+)=)", -1)) {
            int equals = part.indexOf('=');
            parts.merge(
                    part.substring(0, Math.max(equals, 0)),
                    part.substring(equals + 1),
                    (one, other) -> one + ", " + other);
        }
        parts.remove(VOLUME_LABELS + Namespace.LABEL);
        return parts;
    }

    private static String text(Map<String, String> parts) {
        return parts.entrySet().stream()
                .map(part -> switch (part.getKey()) {
                    case "", "type" -> part.getValue();
                    case "source" -> " " + part.getValue();
                    case "read_only" -> ", read-only";
                    default -> ", " + part.getKey() + "=" + part.getValue();
                })
                .collect(Collectors.joining());
    }
}
