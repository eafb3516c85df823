package dev.muster.manager.dashboard.view.settings;

import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.state.ClusterState;
import dev.muster.stack.grammar.ShellWords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Some of the cluster's settings as the fields of a form, each with its flag of {@code swarm update}. Pure.
 *
 * @param action saves it
 * @param common how many entries come first, and are always shown
 * @param rare the title under which the others are folded
 */
public record SettingsForm(String action, int common, String rare, List<Entry> entries) {
    public SettingsForm(String action, List<Entry> entries) {
        this(action, entries.size(), "", entries);
    }

    public enum Type {
        /** One value. */
        LINE,
        /** One value per line, each with the flag. */
        LIST,
        /** The content of a file. */
        FILE,
        /** New content for a secret. It is never filled in. */
        PASSWORD,
        /** The same, with several lines. */
        PASSWORDS
    }

    /**
     * One field.
     *
     * @param flag without dashes; fields that share one are joined by commas
     * @param hint an example, or what holds while it is empty
     */
    public record Entry(String name, String label, Type type, String flag, String value, String hint) {
        public boolean isSecret() {
            return type == Type.PASSWORD || type == Type.PASSWORDS;
        }

        private String shown() {
            return type == Type.FILE && !value.isEmpty()
                    ? "certificate " + digest(value).substring(0, 8)
                    : value.isEmpty() ? "none" : value.replace("\n", ", ");
        }
    }

    public List<Entry> rareEntries() {
        return entries.subList(common, entries.size());
    }

    public Map<String, String> values() {
        return entries.stream().collect(Collectors.toMap(Entry::name, Entry::value, (first, _) -> first, TreeMap::new));
    }

    /** Changes with each value. Forms send it back, so that they cannot undo a change that they did not show. */
    public String fingerprint() {
        return digest(values().toString());
    }

    /** Also changes with the content of these secrets. */
    String key(ClusterState state, List<String> secrets) {
        var versions = secrets.stream()
                .flatMap(name -> state.secretNamed(name).stream())
                .map(secret -> secret.getMeta().getVersion())
                .toList();
        return digest(fingerprint() + versions);
    }

    static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    public List<PlanView.Field> changes(SettingsForm after) {
        return changed(after)
                .mapToObj(i -> new PlanView.Field(
                        entries.get(i).label(),
                        entries.get(i).shown(),
                        after.entries.get(i).shown()))
                .toList();
    }

    /** The command that makes the same changes; empty if there are none. */
    public String command(SettingsForm after) {
        var flags = changed(after)
                .mapToObj(i -> entries.get(i).flag())
                .distinct()
                .flatMap(after::arguments)
                .toList();
        return flags.isEmpty() ? "" : "muster swarm update " + ShellWords.join(flags);
    }

    private IntStream changed(SettingsForm after) {
        return IntStream.range(0, entries.size())
                .filter(i -> !entries.get(i).value().equals(after.entries.get(i).value()));
    }

    private Stream<String> arguments(String flag) {
        var own = entries.stream().filter(entry -> entry.flag().equals(flag)).toList();
        var text = own.stream().map(Entry::value).collect(Collectors.joining(","));
        if (text.isEmpty() && flag.equals("external-ca")) {
            // No flag removes the last one.
            return Stream.empty();
        }
        var values = text.isEmpty()
                ? Stream.of("")
                : switch (own.getFirst().type()) {
                    case LIST ->
                        text.lines().map(line -> flag.equals("external-ca") ? "protocol=cfssl,url=" + line : line);
                    case FILE -> Stream.of("root.pem");
                    case LINE, PASSWORD, PASSWORDS -> Stream.of(text);
                };
        return values.flatMap(value -> Stream.of("--" + flag, value));
    }

    /** The managers name a setting by its flag, and this form by its label. Quoted commands stay as they are. */
    public String withLabels(String refusal) {
        var text = refusal;
        for (var entry : entries) {
            if (!entry.isSecret()) {
                var label = entry.flag().equals("route-ports") ? "The proxy" : "“" + entry.label() + "”";
                text = text.replaceAll("(?<!update )--" + entry.flag() + "(?![\\w-])", label);
            }
        }
        return text;
    }
}
