package dev.muster.cli.container;

import dev.muster.api.CreateContainerResponse;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ExitCodes;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.image.ImageTransfers;
import dev.muster.cli.transport.DaemonFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** {@code create}, {@code start}, and {@code run}, which is both. */
final class RunCommands {
    private static final String OPERANDS = "[OPTIONS] IMAGE [COMMAND] [ARG...]";
    private static final int NOT_STARTED = 125;
    private static final int CANNOT_RUN = 126;
    private static final int NO_SUCH_COMMAND = 127;

    private RunCommands() {}

    static Command create() {
        return Command.of(
                        "create",
                        OPERANDS,
                        "Create a stand-alone container on this node",
                        RunFlags::create,
                        invocation -> invocation.print(createContainer(invocation, true)))
                .flagsFirst();
    }

    static Command run() {
        return Command.withExitCode(
                        "run",
                        OPERANDS,
                        "Create and start a stand-alone container on this node",
                        () -> Attachment.flags()
                                .bool("detach", 'd', "Run in the background and print the container ID")
                                .addAll(RunFlags.create()),
                        RunCommands::createAndStart)
                .flagsFirst()
                .exits(ExitCodes.of(NOT_STARTED)
                        .with(CANNOT_RUN, "the command cannot be run")
                        .with(NO_SUCH_COMMAND, "the command was not found in the image"));
    }

    static Command start() {
        return Command.withExitCode(
                "start",
                "[OPTIONS] CONTAINER [CONTAINER...]",
                "Start stand-alone containers",
                () -> Attachment.flags()
                        .bool("attach", 'a', "Follow the container's output until the container exits")
                        .bool("interactive", 'i', "Also attach standard input"),
                RunCommands::startEach);
    }

    private static String createContainer(Invocation invocation, boolean attached) {
        var spec = new RunSpec(invocation.arguments(), invocation.console())
                .spec(attached).toBuilder()
                        .setPlatform(invocation.text("platform"))
                        .build();
        var file =
                invocation.arguments().find("cidfile").map(invocation.console().directory()::resolve);
        if (file.filter(Files::exists).isPresent()) {
            throw new CommandFailure("--cidfile " + file.get() + " exists: another container may be using it");
        }
        var made = withImage(invocation, spec);
        made.getWarningsList().forEach(invocation::warn);
        try {
            if (file.isPresent()) {
                Files.writeString(file.get(), made.getId(), StandardOpenOption.CREATE_NEW);
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    "container " + made.getId() + " was created, but --cidfile " + file.get() + " cannot be written");
        }
        return made.getId();
    }

    private static CreateContainerResponse withImage(Invocation invocation, StandaloneSpec spec) {
        var image = spec.getContainer().getImage();
        if (!invocation.text("pull").equals("always")) {
            try {
                return invocation.call(NodeCalls.createContainer(), spec);
            } catch (DaemonFailure failure) {
                if (!failure.isNotFound() || invocation.text("pull").equals("never")) {
                    throw failure;
                }
                if (!invocation.is("quiet")) {
                    invocation.warn("Image " + image + " is not on this node: pulling it");
                }
            }
        }
        ImageTransfers.pullQuietly(invocation, image);
        return invocation.call(NodeCalls.createContainer(), spec);
    }

    private static int createAndStart(Invocation invocation) {
        boolean attached = !invocation.is("detach");
        if (attached
                && invocation.is("tty")
                && invocation.is("interactive")
                && !invocation.console().terminal().in()) {
            throw new CommandFailure("the input device is not a TTY");
        }
        try {
            var id = createContainer(invocation, attached);
            if (attached) {
                return follow(invocation, id);
            }
            invocation.print(id);
            launch(invocation, id);
            return 0;
        } catch (DaemonFailure failure) {
            throw new CommandFailure(
                    String.valueOf(failure.getMessage()), exitCode(LetterCase.lower(failure.daemonMessage())));
        }
    }

    /** runc has only words for why a command does not start. Docker's client reads the same ones. */
    private static int exitCode(String words) {
        if (words.contains("executable file not found") || words.contains("no such file or directory")) {
            return NO_SUCH_COMMAND;
        }
        return words.contains("permission denied") ? CANNOT_RUN : NOT_STARTED;
    }

    private static int startEach(Invocation invocation) {
        if (!invocation.is("attach") && !invocation.is("interactive")) {
            ContainerLifecycle.each(invocation, "start");
            return 0;
        }
        if (invocation.operands().size() > 1) {
            throw new CommandFailure("cannot start and attach to more than one container");
        }
        return follow(invocation, invocation.first());
    }

    private static int follow(Invocation invocation, String container) {
        return new Attachment(invocation, container, invocation.is("interactive"))
                .follow(() -> launch(invocation, container));
    }

    private static void launch(Invocation invocation, String container) {
        invocation.streams().post(ContainerRoutes.of(container, "start").toString(), _ -> {});
    }
}
