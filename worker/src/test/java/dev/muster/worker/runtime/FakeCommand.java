package dev.muster.worker.runtime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** A command in a container of the fake runtime: "cat" echoes its input, the others are as in {@link FakeProgram}. */
public final class FakeCommand implements RunningCommand {
    /** Marks the end; no other piece is empty. */
    private static final byte[] END = {};

    /** The last size that its terminal was given. */
    public final AtomicReference<ExecCommand.Screen> screen = new AtomicReference<>();

    public final ExecCommand command;
    public final CompletableFuture<Integer> exit = new CompletableFuture<>();
    private final LinkedBlockingQueue<byte[]> pieces = new LinkedBlockingQueue<>();

    private final Duration maxWait;

    FakeCommand(ExecCommand command, Duration maxWait) {
        this.maxWait = maxWait;
        this.command = command;
        if (FakeProgram.run(new ExecPlan(command, Duration.ofDays(1), 4096))
                instanceof ExecResult.Ended(var code, var output)) {
            print(output.getBytes(StandardCharsets.UTF_8));
            end(code);
        }
    }

    private void print(byte[] text) {
        if (text.length > 0) {
            pieces.add(text);
        }
    }

    /** Ends it by itself. */
    public void end(int code) {
        if (exit.complete(code)) {
            pieces.add(END);
        }
    }

    @Override
    public int pid() {
        return 7;
    }

    @Override
    public InputStream output() {
        return new InputStream() {
            private InputStream piece = InputStream.nullInputStream();

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                int number = piece.read(target, offset, length);
                while (number < 0) {
                    byte[] next = next();
                    if (next.length == 0) {
                        pieces.add(END);
                        return -1;
                    }
                    piece = new ByteArrayInputStream(next);
                    number = piece.read(target, offset, length);
                }
                return number;
            }
        };
    }

    private byte[] next() throws IOException {
        try {
            return pieces.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    @Override
    public InputStream errors() {
        return InputStream.nullInputStream();
    }

    @Override
    public OutputStream input() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                if (exit.isDone()) {
                    throw new IOException("Broken pipe");
                }
                print(Arrays.copyOfRange(source, offset, offset + length));
            }

            @Override
            public void close() {
                end(0);
            }
        };
    }

    @Override
    public void resize(ExecCommand.Screen now) {
        screen.set(now);
    }

    @Override
    public Optional<Integer> await(Duration atMost) throws InterruptedException {
        try {
            return Optional.of(exit.get(Math.min(atMost.toNanos(), maxWait.toNanos()), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (java.util.concurrent.ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        end(137);
    }
}
