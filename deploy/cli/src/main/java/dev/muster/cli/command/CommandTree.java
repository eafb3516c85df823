package dev.muster.cli.command;

import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.console.CallerText;
import dev.muster.cli.console.Console;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.FlagParser;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.flag.UsageFailure;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * All commands: runs a command line and returns its exit code. Groups and the top-level commands are built on demand,
 * so that one run loads only the classes that it needs.
 */
public final class CommandTree {

    /** A group and its summary. The summary is kept here so that help does not have to build every group. */
    public record Branch(String summary, Supplier<CommandGroup> group) {}

    private final Map<String, Branch> groups;
    private final Supplier<Map<String, Supplier<Command>>> commands;
    private final DaemonFinder finder;

    public CommandTree(
            Map<String, Branch> groups, Supplier<Map<String, Supplier<Command>>> commands, DaemonFinder finder) {
        this.groups = groups;
        this.commands = commands;
        this.finder = finder;
    }

    public Map<String, Branch> groups() {
        return groups;
    }

    public Map<String, Supplier<Command>> commands() {
        return commands.get();
    }

    /** Flags before the first command word. */
    public static Flags globalFlags() {
        return new Flags()
                .text("host", 'H', "Daemon to connect to: unix:///PATH, tcp://HOST:PORT or ssh://[USER@]HOST")
                .bool("version", 'v', "Print the version")
                .bool("help", 'h', "Print help")
                .bool("tls", "Use TLS, but do not verify the daemon")
                .bool("tlsverify", "Use TLS and verify the daemon")
                .text("tlscacert", "CA certificates to trust (default ~/.docker/ca.pem)")
                .text("tlscert", "The client's certificate (default ~/.docker/cert.pem)")
                .text("tlskey", "The client's key (default ~/.docker/key.pem)")
                .text("context", 'c', "Context to use: see 'muster context'");
    }

    /** Runs a command line; returns the exit code. Never throws for a user's mistake. */
    public int run(List<String> line, Console console) {
        for (int i = 0; i < line.size(); i++) {
            if (!CallerText.isValid(line.get(i))) {
                // The argument may be a password, so it is not shown.
                console.warn("muster: argument " + (i + 1) + " is not valid UTF-8: convert it, for example with iconv");
                return 1;
            }
        }
        Arguments global;
        try {
            global = FlagParser.parse(globalFlags(), false, line);
        } catch (UsageFailure failure) {
            console.warn(failure.getMessage() + "\n\nUsage:  muster [OPTIONS] COMMAND [ARG...]\n\n"
                    + "Run 'muster --help' for more information");
            return failure.exitCode();
        }
        List<String> words = global.rest();
        if (global.is("version")) {
            words = List.of("version", "--client");
        } else if (global.is("help") || words.isEmpty()) {
            words = List.of("--help");
        }
        return find(words, global, console);
    }

    private int find(List<String> words, Arguments global, Console console) {
        String first = words.getFirst();
        if (first.equals("help")) {
            List<String> asked = new ArrayList<>(words.subList(1, words.size()));
            asked.add("--help");
            return find(asked, global, console);
        }
        if (first.equals("--help")) {
            console.out().print(new Help(console.terminal().columns()).ofAll(this));
            return 0;
        }
        Branch branch = groups.get(first);
        if (branch == null) {
            Supplier<Command> top = commands().get(first);
            if (top != null) {
                return run(top.get(), "muster " + first, words.subList(1, words.size()), global, console);
            }

            List<String> known = new ArrayList<>(groups.keySet());
            known.addAll(commands().keySet());
            console.warn("muster: unknown command: muster " + first + CommandHints.of(first, known)
                    + "\n\nRun 'muster --help' for more information");
            return 1;
        }
        CommandGroup group = branch.group().get();
        if (words.size() == 1 || words.get(1).equals("--help") || words.get(1).equals("-h")) {
            console.out().print(new Help(console.terminal().columns()).ofGroup(group));
            return 0;
        }
        Optional<Command> command = group.find(words.get(1));
        if (command.isEmpty()) {
            boolean flag = words.get(1).startsWith("-");
            List<String> known = group.commands().stream().map(Command::name).toList();
            String hint = flag ? "" : CommandHints.of(first + " " + words.get(1), known);
            console.warn((flag ? "unknown flag: " : "muster: unknown command: muster " + first + " ") + words.get(1)
                    + hint + "\n\nUsage:  muster " + first + " COMMAND\n\nRun 'muster " + first
                    + " --help' for more information");
            return flag ? UsageFailure.FLAG : 1;
        }
        String path = "muster " + first + " " + command.get().name();
        return run(command.get(), path, words.subList(2, words.size()), global, console);
    }

    private int run(Command command, String path, List<String> words, Arguments global, Console console) {
        Flags flags = command.flags().get();
        boolean passesAll = !command.interspersed() && flags.all().isEmpty();
        try {
            if (!passesAll && asksForHelp(command, flags, words)) {
                console.out().print(new Help(console.terminal().columns()).ofCommand(path, command, flags));
                return 0;
            }
            Arguments arguments = passesAll
                    ? new Arguments(flags, Map.of(), words)
                    : FlagParser.parse(flags, command.interspersed(), words);
            checkNumber(command, path, arguments.rest().size());
            try (var daemon = new Daemon(() -> finder.find(global, console), console.nanos())) {
                return command.action().run(new Invocation(path, command, global, arguments, console, daemon));
            }
        } catch (UsageFailure failure) {
            console.warn(failure.getMessage() + "\n\nUsage:  " + Help.usage(path, command) + "\n\nRun '" + path
                    + " --help' for more information");
            return command.exitCodes().ofFailure(failure.exitCode());
        } catch (CommandFailure failure) {
            console.warn(String.valueOf(failure.getMessage()));
            return command.exitCodes().ofFailure(failure.exitCode());
        } catch (InvalidPathException failure) {
            console.warn("muster: the file name " + failure.getInput() + " cannot be used: it must be valid UTF-8");
            return command.exitCodes().failure();
        } catch (TemplateFailure failure) {
            console.warn(String.valueOf(failure.getMessage()));
            return CommandFailure.TEMPLATE;
        } catch (DaemonFailure | UnreachableFailure | SyntaxFailure failure) {
            console.warn(String.valueOf(failure.getMessage()));
            return command.exitCodes().failure();
        } finally {
            console.out().flush();
            console.err().flush();
        }
    }

    /** Whether the flags ask for help. Help is then shown even if the command line has errors. */
    private static boolean asksForHelp(Command command, Flags flags, List<String> words) {
        boolean shorthandTaken = flags.shorthand('h').isPresent();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals("--help") || (word.equals("-h") && !shorthandTaken)) {
                return true;
            }
            if (word.equals("--") || (!word.startsWith("-") && !command.interspersed())) {
                return false;
            }
            boolean takesNext = word.startsWith("--")
                    && !word.contains("=")
                    && flags.named(word.substring(2))
                            .filter(flag -> !flag.isBoolean())
                            .isPresent();
            boolean shortTakesNext = word.length() == 2
                    && word.charAt(0) == '-'
                    && flags.shorthand(word.charAt(1))
                            .filter(flag -> !flag.isBoolean())
                            .isPresent();
            if (takesNext || shortTakesNext) {
                i++;
            }
        }
        return false;
    }

    private static void checkNumber(Command command, String path, int number) {
        if (number >= command.minOperands() && number <= command.maxOperands()) {
            return;
        }
        String what;
        if (command.maxOperands() == 0) {
            what = "accepts no arguments";
        } else if (command.minOperands() == command.maxOperands()) {
            what = "requires " + plural(command.minOperands());
        } else if (command.maxOperands() == Command.ANY) {
            what = "requires at least " + plural(command.minOperands());
        } else if (command.minOperands() == 0) {
            what = "requires at most " + plural(command.maxOperands());
        } else {
            what = "requires at least " + command.minOperands() + " and at most " + plural(command.maxOperands());
        }
        throw new UsageFailure("muster: '" + path + "' " + what, UsageFailure.ARGUMENTS);
    }

    private static String plural(int number) {
        return number + (number == 1 ? " argument" : " arguments");
    }
}
