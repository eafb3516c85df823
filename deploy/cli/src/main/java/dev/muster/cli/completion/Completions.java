package dev.muster.cli.completion;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandGroup;
import dev.muster.cli.command.CommandTree;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flag;
import dev.muster.cli.flag.FlagModel;
import dev.muster.cli.flag.FlagParser;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.flag.UsageFailure;
import dev.muster.cli.transport.Daemon;
import dev.muster.stack.grammar.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Finds the words that are valid at the cursor. Uses picocli's model of the command. */
public final class Completions {

    /** Tells the shell to complete file names itself. */
    static final String FILES = "__files";

    private static final Map<String, List<String>> VALUES = Map.ofEntries(
            Map.entry("availability", List.of("active", "pause", "drain")),
            Map.entry("role", List.of("worker", "manager")),
            Map.entry("mode", Vocabulary.SERVICE_MODE.words()),
            Map.entry("endpoint-mode", Vocabulary.ENDPOINT_MODE.words()),
            Map.entry("restart-condition", Vocabulary.RESTART_CONDITION.words()),
            Map.entry("update-failure-action", Vocabulary.FAILURE_ACTION.words()),
            Map.entry("rollback-failure-action", List.of("pause", "continue")),
            Map.entry("update-order", Vocabulary.UPDATE_ORDER.words()),
            Map.entry("rollback-order", Vocabulary.UPDATE_ORDER.words()),
            Map.entry("resolve-image", List.of("always", "changed", "never")),
            Map.entry("driver", List.of("overlay")),
            Map.entry("format", List.of("table", "json")));

    private static final Set<String> FILE_FLAGS =
            Set.of("acme-root", "compose-file", "env-file", "input", "token-file");

    /** Flags whose values are object names, with the kind of object. */
    private static final Map<String, String> OBJECTS = Map.of(
            "node",
            "node",
            "network",
            "network",
            "network-add",
            "network",
            "network-rm",
            "network",
            "secret",
            "secret",
            "secret-add",
            "secret",
            "secret-rm",
            "secret",
            "config",
            "config",
            "config-add",
            "config",
            "config-rm",
            "config");

    private final CommandTree tree;
    private final ObjectNames names;

    /**
     * Creates the completions of a command tree.
     *
     * @param contexts the names of the contexts, which are known without a daemon
     */
    public Completions(CommandTree tree, Daemon daemon, Supplier<List<String>> contexts) {
        this.tree = tree;
        this.names = new ObjectNames(daemon, contexts);
    }

    /** The candidates for the last word, which is the incomplete word at the cursor. */
    public List<String> complete(List<String> words) {
        String current = words.isEmpty() ? "" : words.getLast();
        List<String> before = words.isEmpty() ? words : words.subList(0, words.size() - 1);
        return candidates(before, current)
                .filter(candidate -> candidate.startsWith(current) || candidate.equals(FILES))
                .distinct()
                .toList();
    }

    private Stream<String> candidates(List<String> before, String current) {
        int at = skipGlobalFlags(before);
        if (at == before.size()) {
            return current.startsWith("-")
                    ? flags(CommandTree.globalFlags())
                    : Stream.concat(tree.groups().keySet().stream(), tree.commands().keySet().stream());
        }
        String first = before.get(at);
        List<String> after = before.subList(at + 1, before.size());
        if (tree.commands().containsKey(first)) {
            return ofCommand(first, tree.commands().get(first).get(), after, current);
        }
        if (!tree.groups().containsKey(first)) {
            return Stream.empty();
        }
        CommandGroup group = tree.groups().get(first).group().get();
        if (after.isEmpty()) {
            return group.commands().stream().map(Command::name);
        }
        return group.find(after.getFirst()).stream()
                .flatMap(found -> ofCommand(first, found, after.subList(1, after.size()), current));
    }

    private static int skipGlobalFlags(List<String> words) {
        Flags flags = CommandTree.globalFlags();
        int at = 0;
        while (at < words.size() && words.get(at).startsWith("-")) {
            at += open(words.get(at), flags).isPresent() ? 2 : 1;
        }
        return Math.min(at, words.size());
    }

    /** The flags before the command; empty if they cannot be parsed. */
    public static Arguments global(List<String> words) {
        try {
            return FlagParser.parse(CommandTree.globalFlags(), false, words.subList(0, skipGlobalFlags(words)));
        } catch (UsageFailure _) {
            return new Arguments(CommandTree.globalFlags(), Map.of(), List.of());
        }
    }

    private Stream<String> ofCommand(String group, Command command, List<String> before, String current) {
        Flags flags = command.flags().get();
        Optional<Flag> open = before.isEmpty() ? Optional.empty() : open(before.getLast(), flags);
        if (open.isPresent()) {
            return values(command, open.get());
        }
        int equals = current.indexOf('=');
        if (current.startsWith("--") && equals > 0) {
            String prefix = current.substring(0, equals + 1);
            return flags.named(current.substring(2, equals)).stream()
                    .flatMap(flag -> values(command, flag))
                    .map(value -> value.equals(FILES) ? FILES : prefix + value);
        }
        if (current.startsWith("-")) {
            return flags(flags);
        }
        List<String> given = arguments(before, flags);
        if (command.isCalled("exec") && given.isEmpty()) {
            // Slots would crowd the list, so they come after the dot.
            return current.contains(".")
                    ? names.ofAny("service", "slot", "running container")
                    : names.ofAny("service", "running container");
        }
        return arguments(group, command.name(), given);
    }

    /** The word's flag, if the word is a flag that still needs its value. */
    private static Optional<Flag> open(String word, Flags flags) {
        if (!word.startsWith("-") || word.contains("=")) {
            return Optional.empty();
        }
        return flags.all().stream()
                .filter(flag -> !flag.isBoolean())
                .filter(flag -> word.equals("--" + flag.name())
                        || (flag.shorthand() != 0 && !word.startsWith("--") && word.endsWith("" + flag.shorthand())))
                .findFirst();
    }

    private static List<String> arguments(List<String> before, Flags flags) {
        List<String> arguments = new ArrayList<>();
        for (int i = 0; i < before.size(); i++) {
            if (open(before.get(i), flags).isPresent()) {
                i++;
            } else if (!before.get(i).startsWith("-")) {
                arguments.add(before.get(i));
            }
        }
        return arguments;
    }

    private static Stream<String> flags(Flags flags) {
        CommandSpec spec = FlagModel.of(flags.sort(), true);
        Stream<String> names = spec.options().stream().map(option -> option.longestName());
        return Stream.concat(names, Stream.of("--help"));
    }

    private Stream<String> values(Command command, Flag flag) {
        if (command.isCalled("share") && flag.name().equals("from")) {
            return Stream.of("docker", "podman", "buildah", "node");
        }
        if (FILE_FLAGS.contains(flag.name())) {
            return Stream.of(FILES);
        }
        if (OBJECTS.containsKey(flag.name())) {
            return names.of(OBJECTS.get(flag.name())).stream();
        }
        return VALUES.getOrDefault(flag.name(), List.of()).stream();
    }

    private Stream<String> arguments(String group, String command, List<String> given) {
        return switch (group + " " + command) {
            case "swarm join-token" -> given.isEmpty() ? Stream.of("worker", "manager") : Stream.empty();
            case "completion completion" -> given.isEmpty() ? Stream.of("bash", "zsh") : Stream.empty();
            case "registry login", "registry logout" ->
                names.of("registry").stream().filter(name -> !given.contains(name));
            case "route ls" -> names.of("service").stream().filter(name -> !given.contains(name));
            case "service run", "service rebalance", "service history" ->
                given.isEmpty() ? names.of("service").stream() : Stream.empty();
            case "service scale" -> names.of("service").stream().map(name -> name + "=");
            case "rmi rmi", "save save", "image save", "image share" ->
                names.of("image").stream().filter(name -> !given.contains(name));
            case "image unshare" -> names.of("shared image").stream().filter(name -> !given.contains(name));
            case "push push", "tag tag", "history history", "image push", "image tag", "image history" ->
                given.isEmpty() ? names.of("image").stream() : Stream.empty();
            case "import import", "image import" -> given.isEmpty() ? Stream.of(FILES) : Stream.empty();
            case "context import", "secret create", "config create" ->
                given.size() == 1 ? Stream.of(FILES) : Stream.empty();
            case "secret update", "config update" ->
                switch (given.size()) {
                    case 0 -> names.of(group).stream();
                    case 1 -> Stream.of(FILES);
                    default -> Stream.empty();
                };
            case "user role" ->
                switch (given.size()) {
                    case 0 -> names.of("user").stream();
                    case 1 -> Stream.of("viewer", "responder", "deployer", "operator", "admin");
                    default -> Stream.empty();
                };
            case "volume backup", "volume restore", "volume promote", "volume move", "volume adopt" ->
                given.isEmpty()
                        ? names.ofAny("recorded volume", "mounted volume", "volume")
                        : given.size() == 1 && Set.of("move", "adopt").contains(command)
                                ? names.ofAny("node")
                                : Stream.empty();
            case "volume forget" -> names.ofAny("recorded volume").filter(name -> !given.contains(name));
            case "backup ls" -> given.isEmpty() ? names.ofAny("recorded volume") : Stream.empty();
            case "node inspect", "node ps" -> Stream.concat(Stream.of("self"), names.of("node").stream());
            default -> {
                boolean many = Set.of("rm", "inspect", "ps", "approve", "demote", "promote", "logout")
                        .contains(command);
                boolean one = Set.of("update", "use", "export", "rollback", "logs", "deploy", "services", "passwd")
                                .contains(command)
                        && given.isEmpty();
                yield many || one ? names.of(group).stream().filter(name -> !given.contains(name)) : Stream.empty();
            }
        };
    }
}
