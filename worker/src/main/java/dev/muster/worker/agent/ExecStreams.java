package dev.muster.worker.agent;

import com.google.protobuf.ByteString;
import dev.muster.api.Durations;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.TerminalSize;
import dev.muster.host.DurationText;
import dev.muster.rpc.Conversation;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.RunningCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Connects a command's streams to its client, from the command's start to its end. Single use. */
final class ExecStreams {
    private static final Logger LOG = System.getLogger(ExecStreams.class.getName());
    private static final int PIECE_BYTES = 32 * 1024;

    /** The keep-alive interval. Only by sending can each hop notice that the next hop has disconnected. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

    /** The streams' threads end with the command, and do little. */
    private static final long STACK_BYTES = 256 * 1024;

    private final RunningCommand command;
    private final Conversation<ExecOutput, ExecInput> manager;
    private final Optional<Duration> idle;
    private final LongSupplier nanoClock;
    private volatile long inputNanos;
    private volatile boolean gone;

    /** The client has detached, and the command keeps running without it. */
    private volatile boolean detached;

    ExecStreams(
            RunningCommand command,
            Conversation<ExecOutput, ExecInput> manager,
            ExecOrder order,
            LongSupplier nanoClock) {
        this.command = command;
        this.manager = manager;
        this.idle = order.hasIdle() ? Optional.of(Durations.duration(order.getIdle())) : Optional.empty();
        this.nanoClock = nanoClock;
        this.inputNanos = nanoClock.getAsLong();
    }

    static ExecCommand.Screen screen(TerminalSize size) {
        return new ExecCommand.Screen(size.getRows(), size.getColumns());
    }

    /**
     * Waits for the command to end, and ends it if the client disconnects.
     *
     * @throws IOException if the client has disconnected
     */
    ExecEnd run() throws IOException, InterruptedException {
        start("output", () -> sendOutput(command.output(), ExecOutput.newBuilder()::setStdout));
        start("errors", () -> sendOutput(command.errors(), ExecOutput.newBuilder()::setStderr));
        start("input", this::receiveInput);
        while (true) {
            var code = command.await(KEEP_ALIVE);
            if (code.isPresent()) {
                return ExecEnd.newBuilder().setExitCode(code.get()).build();
            }
            if (gone && !detached) {
                throw new IOException("the command's client has disconnected");
            }
            if (!detached
                    && idle.isPresent()
                    && nanoClock.getAsLong() - inputNanos >= idle.get().toNanos()) {
                return ExecEnd.newBuilder()
                        .setExitCode(1)
                        .setError("ended: no input for " + DurationText.exact(idle.get()))
                        .build();
            }
            keepAlive();
        }
    }

    private void keepAlive() throws IOException {
        try {
            if (!gone) {
                manager.send(ExecOutput.getDefaultInstance());
            }
        } catch (IOException e) {
            if (!detached) {
                throw e;
            }
            noteDisconnect(e);
        }
    }

    private static void start(String stream, Runnable work) {
        Thread.ofPlatform()
                .daemon()
                .name("exec-" + stream)
                .stackSize(STACK_BYTES)
                .start(work);
    }

    private void sendOutput(InputStream stream, Function<ByteString, ExecOutput.Builder> message) {
        byte[] piece = new byte[PIECE_BYTES];
        try {
            for (int n = stream.read(piece); n >= 0; n = stream.read(piece)) {
                if (!gone && !detached) {
                    manager.send(message.apply(ByteString.copyFrom(piece, 0, n)).build());
                }
            }
        } catch (IOException e) {
            noteDisconnect(e);
            drop(stream);
        }
    }

    /** Discards output, because a command blocks while its output is not read. */
    private static void drop(InputStream stream) {
        try {
            stream.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a command''s stream has ended: {0}", e.getMessage());
        }
    }

    private void receiveInput() {
        try {
            var input = command.input();
            for (var message = manager.next(); message.isPresent(); message = manager.next()) {
                inputNanos = nanoClock.getAsLong();
                take(message.get(), input);
            }
            noteDisconnect(new IOException("the client has closed the connection"));
        } catch (IOException e) {
            noteDisconnect(e);
        }
    }

    private void take(ExecInput message, OutputStream input) {
        try {
            switch (message.getInputCase()) {
                case DATA -> input.write(message.getData().toByteArray());
                case END_OF_DATA -> input.close();
                case SIZE -> command.resize(screen(message.getSize()));
                case LET_GO -> {
                    detached = true;
                    keepAlive();
                }
                case ORDER, INPUT_NOT_SET ->
                    LOG.log(Level.DEBUG, "ignoring a message that does not apply to a running command");
            }
        } catch (IOException | RuntimeFailure e) {
            // A command may end or close its input while more arrives. Its end is reported elsewhere.
            LOG.log(Level.DEBUG, "a command does not accept input: {0}", e.getMessage());
        }
    }

    private void noteDisconnect(IOException why) {
        LOG.log(Level.DEBUG, "a command''s client has disconnected: {0}", why.getMessage());
        gone = true;
    }
}
