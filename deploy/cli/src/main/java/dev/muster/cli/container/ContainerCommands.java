package dev.muster.cli.container;

import dev.muster.cli.command.Command;
import dev.muster.cli.exec.ExecCommand;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Inspection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All commands on single containers. Each is also a top-level command of {@code muster}. */
public final class ContainerCommands {
    private static final String ONE = "CONTAINER";
    private static final String SOME = "CONTAINER [CONTAINER...]";

    private ContainerCommands() {}

    public static List<Command> commands() {
        var shared = shortForms().values().stream().map(Supplier::get);
        return Stream.concat(shared, Stream.of(inspect(), list("ls").alias("list", "ps"), StandaloneCommands.prune()))
                .sorted(Comparator.comparing(Command::name))
                .toList();
    }

    /** The commands that have the same name at the top level. */
    public static Map<String, Supplier<Command>> shortForms() {
        Map<String, Supplier<Command>> commands = new HashMap<>(StandaloneCommands.shortForms());
        commands.put("attach", ContainerCommands::attach);
        commands.put("commit", CommitCommand::command);
        commands.put("cp", CopyCommand::command);
        commands.put("diff", ContainerCommands::changes);
        commands.put("exec", ExecCommand::command);
        commands.put("export", ContainerCommands::export);
        commands.put("kill", () -> signal("kill", "Send a signal to containers", ContainerLifecycle::killFlags));
        commands.put("logs", ContainerCommands::logs);
        commands.put("pause", () -> each("pause", SOME, "Pause containers", Flags::none));
        String restart = "Restart containers; those of services are replaced";
        commands.put("restart", () -> signal("restart", restart, ContainerLifecycle::stopFlags));
        commands.put("stats", ContainerCommands::stats);
        commands.put("stop", () -> signal("stop", "Stop containers", ContainerLifecycle::stopFlags));
        commands.put("top", ContainerCommands::top);
        commands.put("unpause", () -> each("unpause", SOME, "Unpause containers", Flags::none));
        commands.put("wait", ContainerCommands::await);
        return commands;
    }

    private static Command signal(String name, String summary, Supplier<Flags> flags) {
        return each(name, "[OPTIONS] " + SOME, summary, flags);
    }

    /** A command that posts to the route of its own name, for each container. */
    private static Command each(String name, String usage, String summary, Supplier<Flags> flags) {
        return Command.of(name, usage, summary, flags, invocation -> ContainerLifecycle.each(invocation, name));
    }

    private static Command attach() {
        return Command.withExitCode(
                "attach",
                "[OPTIONS] " + ONE,
                "Attach to a container's input and output",
                () -> Attachment.flags().bool("no-stdin", "Do not attach standard input"),
                Attachment::attach);
    }

    private static Command changes() {
        return Command.of(
                "diff", ONE, "Show which files a container has changed", Flags::none, ContainerLifecycle::changes);
    }

    private static Command export() {
        return Command.of(
                "export",
                "[OPTIONS] " + ONE,
                "Export a container's files as a tar archive",
                ExportCommand::flags,
                ExportCommand::run);
    }

    private static Command inspect() {
        return Command.of(
                "inspect",
                "[OPTIONS] " + SOME,
                "Show container details",
                () -> new Flags().formatWithShorthand().bool("size", 's', "Show sizes"),
                invocation -> Inspection.print(
                        invocation,
                        "container",
                        name -> ContainerRoutes.of(name, "json").with("size", invocation.is("size"))));
    }

    public static Command list(String name) {
        return Command.of(name, "[OPTIONS]", "List containers on this node", ContainerList::flags, ContainerList::run);
    }

    private static Command logs() {
        return Command.of(
                "logs",
                "[OPTIONS] " + ONE,
                "Show a container's logs",
                ContainerOutput::logFlags,
                ContainerOutput::logs);
    }

    private static Command stats() {
        return Command.of(
                "stats",
                "[OPTIONS] [CONTAINER...]",
                "Show the resource usage of containers",
                ContainerStats::flags,
                ContainerStats::run);
    }

    private static Command top() {
        return Command.of(
                        "top",
                        ONE + " [ps OPTIONS]",
                        "List a container's processes",
                        Flags::none,
                        ContainerLifecycle::top)
                .arguments(1, Command.ANY)
                .flagsFirst();
    }

    private static Command await() {
        return Command.of(
                "wait",
                SOME,
                "Wait until containers exit, and print their exit codes",
                Flags::none,
                ContainerLifecycle::await);
    }
}
