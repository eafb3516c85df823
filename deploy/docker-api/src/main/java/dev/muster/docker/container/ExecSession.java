package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.TerminalSize;
import dev.muster.api.container.DetachKeys;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.StreamFrames;
import dev.muster.http.Duplex;
import dev.muster.http.HttpFailure;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One command, from its creation until it is forgotten. It ends when its client disconnects, unless the client detaches
 * properly. Any thread.
 */
final class ExecSession {
    private static final System.Logger LOG = System.getLogger(ExecSession.class.getName());
    private static final int CHUNK_BYTES = 32 * 1024;

    /** The character that a terminal reads as the end of input. */
    private static final byte END_OF_TRANSMISSION = 4;

    private static final ExecInput DETACH =
            ExecInput.newBuilder().setLetGo(true).build();

    /** The streams that the client wants. */
    record Streams(boolean output, boolean errors) {}

    private final String id;
    private final String containerId;
    private final ExecOrder order;
    private final Streams streams;
    private final DetachKeys keys;
    private final AtomicBoolean claimed = new AtomicBoolean();
    private volatile Optional<Conversation<ExecInput, ExecOutput>> running = Optional.empty();
    private volatile Optional<Integer> exitCode = Optional.empty();
    private volatile int pid;

    /** No client is attached, so the command's output is dropped. */
    private volatile boolean detached;

    ExecSession(String id, String containerId, ExecOrder order, Streams streams, DetachKeys keys) {
        this.id = id;
        this.containerId = containerId;
        this.order = order;
        this.streams = streams;
        this.keys = keys;
    }

    String id() {
        return id;
    }

    ExecOrder order() {
        return order;
    }

    /** False if the command has been started already. */
    boolean claim() {
        return claimed.compareAndSet(false, true);
    }

    boolean runs() {
        return running.isPresent();
    }

    void ended(int code) {
        exitCode = Optional.of(code);
        running = Optional.empty();
    }

    /** Starts the command detached, and returns when it runs. */
    void startDetached(Conversation<ExecInput, ExecOutput> command) {
        running = Optional.of(command);
        try {
            command.send(DETACH);
            var first = command.next();
            while (first.isPresent()
                    && !first.get().hasStarted()
                    && !first.get().hasEnd()) {
                first = command.next();
            }
            track(first.orElseThrow(() -> new IOException("it did not respond")));
            var error = first.get().getEnd().getError();
            if (!error.isEmpty()) {
                throw new HttpFailure(400, error);
            }
            Thread.ofVirtual().name("exec-detached").start(() -> awaitEnd(command));
        } catch (IOException | HttpFailure e) {
            running = Optional.empty();
            command.close();
            throw e instanceof HttpFailure refusal
                    ? refusal
                    : new HttpFailure(500, "the connection to the command's node was lost: " + e.getMessage());
        }
    }

    private void awaitEnd(Conversation<ExecInput, ExecOutput> command) {
        try (command) {
            while (runs()) {
                track(next(command));
            }
        }
    }

    /** A command whose connection breaks ends as failed: Docker's clients take a missing exit code for 0. */
    private static ExecOutput next(Conversation<ExecInput, ExecOutput> command) {
        try {
            return command.next().orElseThrow(() -> new IOException("its node did not send an exit code"));
        } catch (IOException e) {
            var end = ExecEnd.newBuilder()
                    .setExitCode(1)
                    .setError("the connection to the command was lost: " + e.getMessage());
            return ExecOutput.newBuilder().setEnd(end).build();
        }
    }

    private void track(ExecOutput output) {
        if (output.hasStarted()) {
            pid = output.getStarted().getPid();
        } else if (output.hasEnd()) {
            ended(output.getEnd().getExitCode());
        }
    }

    /**
     * Connects the command to its client, until the command ends or the client leaves. A client that does not ask for
     * raw output gets frames, also from a terminal.
     */
    void follow(Conversation<ExecInput, ExecOutput> command, DockerRequest request, boolean raw) throws IOException {
        running = Optional.of(command);
        try (command;
                var client = request.exchange().hijack(StreamFrames.contentType(request, raw))) {
            Thread.ofVirtual().name("exec-client").start(() -> forwardInput(client, command));
            var frames = new StreamFrames(client.output(), raw);
            while (exitCode.isEmpty()) {
                var next = next(command);
                writeIfAttached(next, frames);
                track(next);
            }
            if (!detached) {
                client.output().flush();
            }
        } finally {
            running = Optional.empty();
        }
    }

    private void writeIfAttached(ExecOutput output, StreamFrames frames) throws IOException {
        try {
            if (!detached) {
                write(output, frames);
            }
        } catch (IOException e) {
            if (!detached) {
                throw e;
            }
        }
    }

    private void write(ExecOutput output, StreamFrames frames) throws IOException {
        switch (output.getOutputCase()) {
            case STDOUT -> {
                if (streams.output()) {
                    frames.write(StreamFrames.OUTPUT, output.getStdout().toByteArray());
                }
            }
            case STDERR -> {
                if (streams.errors()) {
                    frames.write(StreamFrames.ERRORS, output.getStderr().toByteArray());
                }
            }
            case END -> write(output.getEnd(), frames);
            // A keep-alive: only sending shows whether the client is still connected.
            case OUTPUT_NOT_SET -> frames.write(StreamFrames.OUTPUT);
            case STARTED -> {}
        }
    }

    private static void write(ExecEnd end, StreamFrames frames) throws IOException {
        if (!end.getError().isEmpty()) {
            frames.write(StreamFrames.ERRORS, (end.getError() + "\r\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private void forwardInput(Duplex client, Conversation<ExecInput, ExecOutput> command) {
        var chunk = new byte[CHUNK_BYTES];
        try {
            for (int n = client.input().read(chunk); n >= 0; n = client.input().read(chunk)) {
                if (order.getTerminal()) {
                    send(command, keys.typed(chunk, n));
                    if (keys.pressed()) {
                        detached = true;
                        command.send(DETACH);
                        client.close();
                        return;
                    }
                } else {
                    send(command, Arrays.copyOf(chunk, n));
                }
            }
            if (order.getTerminal() && order.getInput()) {
                send(command, new byte[] {END_OF_TRANSMISSION});
            }
            command.send(ExecInput.newBuilder().setEndOfData(true).build());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "command {0} no longer accepts input: {1}", id, e.getMessage());
        }
    }

    private void send(Conversation<ExecInput, ExecOutput> command, byte[] typed) throws IOException {
        if (order.getInput() && typed.length > 0) {
            command.send(
                    ExecInput.newBuilder().setData(ByteString.copyFrom(typed)).build());
        }
    }

    void resize(TerminalSize size) {
        var command = running.orElseThrow(() -> new HttpFailure(409, "exec command " + id + " is not running"));
        try {
            command.send(ExecInput.newBuilder().setSize(size).build());
        } catch (IOException e) {
            throw new HttpFailure(409, "exec command " + id + " has ended");
        }
    }

    ObjectNode json() {
        var command = order.getCommandList();
        var json = DockerJson.object().put("ID", id).put("Running", runs()).put("ExitCode", exitCode.orElse(null));
        var process =
                json.putObject("ProcessConfig").put("tty", order.getTerminal()).put("entrypoint", command.getFirst());
        command.subList(1, command.size()).forEach(process.putArray("arguments")::add);
        process.put("privileged", false).put("user", order.getUser());
        return json.put("OpenStdin", order.getInput())
                .put("OpenStderr", streams.errors())
                .put("OpenStdout", streams.output())
                .put("CanRemove", !runs() && exitCode.isPresent())
                .put("ContainerID", containerId)
                .put("DetachKeys", "")
                .put("Pid", pid);
    }
}
