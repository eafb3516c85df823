package dev.muster.cli.container;

import dev.muster.api.container.DetachKeys;
import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.exec.ExecCommand;
import dev.muster.cli.exec.OwnSignals;
import dev.muster.cli.exec.RawTerminal;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.DockerStreams;
import dev.muster.cli.transport.Route;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Connects the user's streams, terminal and signals to a container's main process, until the process ends or the user
 * detaches. An instance is used once.
 */
final class Attachment {
    private static final int BUFFER_BYTES = 32 << 10;

    private final Invocation invocation;
    private final String id;
    private final JsonValue container;
    private final boolean terminal;
    private final boolean withInput;
    private final DetachKeys keys;
    private volatile boolean detached;
    private int exitCode;

    Attachment(Invocation invocation, String name, boolean withInput) {
        this.invocation = invocation;
        this.keys = ExecCommand.keys(invocation);
        this.container = invocation.get(ContainerRoutes.of(name, "json"));
        this.id = container.text("Id");
        this.terminal = container.is("Config", "Tty");
        this.withInput = withInput && container.is("Config", "OpenStdin");
    }

    static Flags flags() {
        return ExecCommand.keyFlags().boolTrue("sig-proxy", "Forward signals to the container");
    }

    /** {@code muster attach}. */
    static int attach(Invocation invocation) {
        var attachment = new Attachment(invocation, invocation.first(), !invocation.is("no-stdin"));
        if (!attachment.container.is("State", "Running")) {
            throw new CommandFailure("cannot attach to a stopped container: start it first");
        }
        return attachment.follow(() -> {});
    }

    /**
     * Returns the container's exit code, or 0 if the user detaches.
     *
     * @param start runs after attaching, so that neither output nor the container's exit is missed
     */
    int follow(Runnable start) {
        var streams = invocation.streams();
        var path = ContainerRoutes.of(id, "attach")
                .with("stream", true)
                .with("stdout", true)
                .with("stderr", true)
                .with("stdin", withInput)
                .with("detachKeys", invocation.text("detach-keys"));
        var end = ContainerRoutes.of(id, "wait")
                .with("condition", container.is("HostConfig", "AutoRemove") ? "removed" : "next-exit");
        try (var attached = streams.attach(path.toString())) {
            streams.post(end.toString(), body -> {
                start.run();
                copyStreams(attached);
                exitCode = detached ? 0 : ContainerLifecycle.exitCode(body);
            });
        }
        return exitCode;
    }

    private void copyStreams(DockerStreams.Attached attached) {
        var raw = terminal && withInput && invocation.console().terminal().in()
                ? RawTerminal.take()
                : Optional.<RawTerminal>empty();
        try {
            if (raw.isPresent()) {
                resize();
                OwnSignals.on("WINCH", this::resize);
            } else if (invocation.is("sig-proxy")) {
                Stream.of("INT", "TERM", "HUP")
                        .forEach(name -> OwnSignals.on(
                                name, () -> post(ContainerRoutes.of(id, "kill").with("signal", name))));
            }
            if (withInput) {
                Thread.ofPlatform().daemon().name("attach-input").start(() -> copyInput(attached));
            }
            ContainerOutput.print(invocation, attached.input(), terminal);
        } catch (IOException failure) {
            throw new CommandFailure("the connection to the container was lost: " + failure.getMessage());
        } finally {
            raw.ifPresent(RawTerminal::close);
        }
    }

    private void resize() {
        var size = RawTerminal.size();
        post(ContainerRoutes.of(id, "resize").with("h", "" + size.getRows()).with("w", "" + size.getColumns()));
    }

    private void post(Route route) {
        try {
            invocation.streams().post(route.toString(), _ -> {});
        } catch (DaemonFailure _) {
            // The container has ended; its output stream shows that.
        }
    }

    private void copyInput(DockerStreams.Attached attached) {
        var piece = new byte[BUFFER_BYTES];
        var in = invocation.console().in();
        try {
            for (int n = in.read(piece); n >= 0; n = in.read(piece)) {
                // The daemon sees the detach keys too, and ends the output.
                keys.typed(piece, n);
                detached = terminal && keys.pressed();
                attached.write(Arrays.copyOf(piece, n));
            }
            attached.endOutput();
        } catch (IOException _) {
            // The container has ended; the other thread notices that.
        }
    }
}
