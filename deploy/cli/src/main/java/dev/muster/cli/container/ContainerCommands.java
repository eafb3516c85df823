package dev.muster.cli.container;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandGroup;
import dev.muster.cli.exec.ExecCommand;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Inspection;
import java.util.Comparator;
import java.util.stream.Stream;

/** All commands on single containers. Each is also a top-level command of {@code muster}. */
public final class ContainerCommands {
    private static final String ONE = "CONTAINER";
    private static final String SOME = "CONTAINER [CONTAINER...]";

    private ContainerCommands() {}

    public static CommandGroup group() {
        return new CommandGroup(
                "container",
                "Manage containers",
                Stream.concat(
                                StandaloneCommands.all(),
                                Stream.of(
                                        attach(),
                                        copy(),
                                        changes(),
                                        ExecCommand.command(),
                                        export(),
                                        inspect(),
                                        kill(),
                                        logs(),
                                        list("ls").alias("list", "ps"),
                                        pause(),
                                        restart(),
                                        stats(),
                                        stop(),
                                        top(),
                                        unpause(),
                                        await()))
                        .sorted(Comparator.comparing(Command::name))
                        .toList());
    }

    public static Command attach() {
        return Command.of(
                        "attach",
                        "[OPTIONS] " + ONE,
                        "Follow a container's output, and type its input",
                        () -> Attachment.flags().bool("no-stdin", "Do not attach standard input"),
                        Attachment::attach)
                .arguments(1, 1);
    }

    public static Command copy() {
        return CopyCommand.command();
    }

    public static Command changes() {
        return Command.of("diff", ONE, "Show which files a container has changed", Flags::none, ContainerLife::changes)
                .arguments(1, 1);
    }

    public static Command export() {
        return Command.of(
                        "export",
                        "[OPTIONS] " + ONE,
                        "Write a container's files as a tar archive",
                        ExportCommand::flags,
                        ExportCommand::run)
                .arguments(1, 1);
    }

    private static Command inspect() {
        return Command.of(
                        "inspect",
                        "[OPTIONS] " + SOME,
                        "Show containers in full",
                        () -> new Flags().formatWithShorthand().bool("size", 's', "Show sizes"),
                        invocation -> Inspection.print(
                                invocation,
                                invocation.text("format"),
                                "container",
                                invocation.arguments().rest(),
                                name -> invocation
                                        .daemon()
                                        .json(ContainerRoutes.of(name, "json")
                                                .with("size", invocation.is("size"))
                                                .toString())))
                .arguments(1, Command.ANY);
    }

    public static Command kill() {
        return Command.of(
                        "kill",
                        "[OPTIONS] " + SOME,
                        "Send a signal to containers",
                        ContainerLife::killFlags,
                        invocation -> ContainerLife.each(invocation, "kill"))
                .arguments(1, Command.ANY);
    }

    public static Command list(String name) {
        return Command.of(name, "[OPTIONS]", "List containers of this node", ContainerList::flags, ContainerList::run);
    }

    public static Command logs() {
        return Command.of(
                        "logs",
                        "[OPTIONS] " + ONE,
                        "Show a container's output",
                        ContainerOutput::logFlags,
                        ContainerOutput::logs)
                .arguments(1, 1);
    }

    public static Command pause() {
        return Command.of(
                        "pause",
                        SOME,
                        "Freeze containers",
                        Flags::none,
                        invocation -> ContainerLife.each(invocation, "pause"))
                .arguments(1, Command.ANY);
    }

    public static Command restart() {
        return Command.of(
                        "restart",
                        "[OPTIONS] " + SOME,
                        "Restart containers; a service replaces its container with a new one",
                        ContainerLife::stopFlags,
                        invocation -> ContainerLife.each(invocation, "restart"))
                .arguments(1, Command.ANY);
    }

    public static Command stats() {
        return Command.of(
                        "stats",
                        "[OPTIONS] [CONTAINER...]",
                        "Show the resource usage of containers",
                        ContainerUse::flags,
                        ContainerUse::run)
                .arguments(0, Command.ANY);
    }

    public static Command stop() {
        return Command.of(
                        "stop",
                        "[OPTIONS] " + SOME,
                        "Stop containers",
                        ContainerLife::stopFlags,
                        invocation -> ContainerLife.each(invocation, "stop"))
                .arguments(1, Command.ANY);
    }

    public static Command top() {
        return Command.of("top", ONE + " [ps OPTIONS]", "List a container's processes", Flags::none, ContainerLife::top)
                .arguments(1, Command.ANY)
                .flagsFirst();
    }

    public static Command unpause() {
        return Command.of(
                        "unpause",
                        SOME,
                        "Resume frozen containers",
                        Flags::none,
                        invocation -> ContainerLife.each(invocation, "unpause"))
                .arguments(1, Command.ANY);
    }

    public static Command await() {
        return Command.of(
                        "wait",
                        SOME,
                        "Wait until containers end, and print their exit codes",
                        Flags::none,
                        ContainerLife::await)
                .arguments(1, Command.ANY);
    }
}
