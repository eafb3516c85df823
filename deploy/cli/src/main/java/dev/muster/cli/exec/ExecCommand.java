package dev.muster.cli.exec;

import com.google.protobuf.ByteString;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.container.DetachKeys;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ExitCodes;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.service.LikelyService;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import dev.muster.cli.value.EnvFile;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** {@code muster exec}: runs a command in a container on any node. */
public final class ExecCommand {
    private static final int BUFFER_BYTES = 32 << 10;

    private final Invocation invocation;
    private final boolean interactive;
    private final boolean terminal;
    private final DetachKeys keys;
    private volatile boolean left;

    private ExecCommand(Invocation invocation) {
        this.invocation = invocation;
        this.interactive = invocation.is("interactive");
        this.keys = keys(invocation);
        this.terminal = invocation.is("tty");
    }

    public static Command command() {
        return Command.withExitCode(
                        "exec",
                        "[OPTIONS] CONTAINER|SERVICE.SLOT|SERVICE COMMAND [ARG...]",
                        "Run a command in a container on any node",
                        ExecCommand::flags,
                        invocation -> new ExecCommand(invocation).run())
                .flagsFirst()
                .exits(ExitCodes.of(1)
                        .with(126, "the command cannot be run")
                        .with(127, "the command was not found in the container")
                        .with(137, "the command was killed, or its container stopped"));
    }

    private static Flags flags() {
        return new Flags()
                .bool("detach", 'd', "Run in the background")
                .addAll(keyFlags())
                .list("env", 'e', "Set environment variables: KEY=VALUE, or KEY to take the value from your shell")
                .list("env-file", "Read environment variables from files")
                .bool("interactive", 'i', "Forward standard input to the command")
                .bool("privileged", "Not supported: a command has the same capabilities as its container")
                .bool("tty", 't', "Allocate a terminal")
                .text("user", 'u', "User in the container: NAME|UID[:GROUP|GID]")
                .text("workdir", 'w', "Working directory in the container");
    }

    public static Flags keyFlags() {
        return new Flags()
                .text(
                        "detach-keys",
                        "Keys that detach from the terminal and leave the program running (default " + DetachKeys.USUAL
                                + ")");
    }

    public static DetachKeys keys(Invocation invocation) {
        try {
            return DetachKeys.of(invocation.text("detach-keys"));
        } catch (IllegalArgumentException failure) {
            throw new CommandFailure(String.valueOf(failure.getMessage()));
        }
    }

    private int run() {
        if (terminal && interactive && !invocation.console().terminal().in()) {
            throw new CommandFailure("the input device is not a TTY");
        }
        if (invocation.is("detach")) {
            runAlone(order());
            return 0;
        }
        var first = ExecInput.newBuilder().setOrder(order()).build();
        ExecEnd end;
        try (var command = invocation.daemon().converse(ControlCalls.exec(), first)) {
            var raw = terminal && interactive ? RawTerminal.take() : Optional.<RawTerminal>empty();
            try {
                if (raw.isPresent()) {
                    OwnSignals.on("WINCH", () -> resize(command));
                }
                if (interactive) {
                    Thread.ofPlatform().daemon().name("exec-input").start(() -> passOn(command));
                }
                end = follow(command);
            } finally {
                raw.ifPresent(RawTerminal::close);
            }
        } catch (IOException failure) {
            if (left) {
                return 0;
            }
            throw new CommandFailure("the connection to the command was lost: " + failure.getMessage());
        } catch (DaemonFailure failure) {
            throw LikelyService.explained(invocation, failure, invocation.first());
        }
        if (!end.getError().isEmpty()) {
            invocation.warn(end.getError());
        }
        return end.getExitCode();
    }

    /**
     * Runs a detached command through the Docker-compatible route. The daemon then follows the command, so that it
     * outlives this connection.
     */
    private void runAlone(ExecOrder order) {
        Map<String, Object> wanted = new LinkedHashMap<>();
        wanted.put("Cmd", order.getCommandList());
        wanted.put("Env", order.getEnvList());
        wanted.put("User", order.getUser());
        wanted.put("WorkingDir", order.getDirectory());
        wanted.put("Tty", order.getTerminal());
        wanted.put("Privileged", order.getPrivileged());
        var route = Route.to("/containers").typed(order.getTask()).part("exec");
        var made = invocation.daemon().json("POST", route, Json.compact(wanted));
        if (!(Json.parse(made) instanceof Map<?, ?> answer)) {
            throw new CommandFailure("the daemon's response cannot be read: " + made);
        }
        var start = Route.to("/exec/" + answer.get("Id") + "/start");
        invocation.daemon().json("POST", start, "{\"Detach\":true}");
    }

    private ExecOrder order() {
        var words = invocation.operands();
        var order = ExecOrder.newBuilder()
                .setTask(words.getFirst())
                .addAllCommand(words.subList(1, words.size()))
                .setUser(invocation.text("user"))
                .setDirectory(invocation.text("workdir"))
                .setInput(interactive)
                .setTerminal(terminal)
                .setPrivileged(invocation.is("privileged"));
        var console = invocation.console();
        order.addAllEnv(EnvFile.variables(invocation.list("env-file"), invocation.list("env"), console));
        if (terminal && console.terminal().in()) {
            order.setSize(RawTerminal.size());
        }
        return order.build();
    }

    private ExecEnd follow(Conversation<ExecInput, ExecOutput> command) throws IOException {
        for (var next = command.next(); next.isPresent(); next = command.next()) {
            var output = next.get();
            if (left && output.getOutputCase() == ExecOutput.OutputCase.OUTPUT_NOT_SET) {
                // This is how the node reports that it has detached from the command.
                return ExecEnd.getDefaultInstance();
            }
            switch (output.getOutputCase()) {
                case STDOUT -> print(output.getStdout(), invocation.console().out());
                case STDERR -> print(output.getStderr(), invocation.console().err());
                case END -> {
                    return output.getEnd();
                }
                case STARTED, OUTPUT_NOT_SET -> {}
            }
        }
        throw new IOException("its exit status is unknown");
    }

    /** Prints and flushes immediately: the text may contain a prompt. */
    private static void print(ByteString text, PrintStream to) {
        byte[] bytes = text.toByteArray();
        to.write(bytes, 0, bytes.length);
        to.flush();
    }

    private void passOn(Conversation<ExecInput, ExecOutput> command) {
        InputStream in = invocation.console().in();
        byte[] piece = new byte[BUFFER_BYTES];
        try {
            for (int number = in.read(piece); number >= 0; number = in.read(piece)) {
                byte[] typed = terminal ? keys.typed(piece, number) : Arrays.copyOf(piece, number);
                command.send(ExecInput.newBuilder()
                        .setData(ByteString.copyFrom(typed))
                        .build());
                if (keys.pressed()) {
                    left = true;
                    command.send(ExecInput.newBuilder().setLetGo(true).build());
                    return;
                }
            }
            command.send(ExecInput.newBuilder().setEndOfData(true).build());
        } catch (IOException _) {
            // The command has ended; the other thread notices that.
        }
    }

    private static void resize(Conversation<ExecInput, ExecOutput> command) {
        try {
            command.send(ExecInput.newBuilder().setSize(RawTerminal.size()).build());
        } catch (IOException _) {
            // As above.
        }
    }
}
