package dev.muster.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A started {@link Program}. Closing ends it and its process group. Its streams block in the kernel. */
public final class RunningProgram implements AutoCloseable {
    /** The time from SIGTERM to SIGKILL, in which restic removes its lock. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private static final Duration LAST_OUTPUT = Duration.ofMinutes(1);
    private static final int KEPT_LINES = 5;
    private static final int MAX_ERROR_LENGTH = 400;

    /** restic prints a list of snapshots as one line. */
    private static final int MAX_LINE_LENGTH = 64 << 20;

    /** In a program written in Go, stack traces begin with this line. They would displace the reason before them. */
    private static final Pattern STACK_TRACE = Pattern.compile("goroutine \\d+ .*\\[.*]:");

    private final String name;
    private final Process process;
    private final boolean graceful;
    private final Deque<String> errors = new ConcurrentLinkedDeque<>();
    private final List<Thread> readers = new ArrayList<>();
    private volatile boolean crashed;

    /** Takes all that a program writes to one stream. */
    interface Reader {
        void read(InputStream stream) throws IOException;
    }

    RunningProgram(String name, Process process, boolean graceful, Optional<Reader> ofErrors) {
        this.name = name;
        this.process = process;
        this.graceful = graceful;
        read(process.getErrorStream(), ofErrors.orElse(byLine(this::keep)));
    }

    static Reader byPiece(Consumer<String> pieces) {
        return stream -> {
            var text = new InputStreamReader(stream, UTF_8);
            var piece = new char[4096];
            for (int count = text.read(piece); count >= 0; count = text.read(piece)) {
                pieces.accept(new String(piece, 0, count));
            }
        };
    }

    static Reader byLine(Consumer<String> lines) {
        return stream -> {
            var line = new StringBuilder();
            byPiece(piece -> {
                        int from = 0;
                        for (int end = piece.indexOf('\n'); end >= 0; end = piece.indexOf('\n', from)) {
                            lines.accept(line.append(piece, from, end).toString());
                            line.setLength(0);
                            from = end + 1;
                        }
                        if (line.append(piece, from, piece.length()).length() > MAX_LINE_LENGTH) {
                            throw new IllegalStateException("a line has more than " + SizeText.of(MAX_LINE_LENGTH));
                        }
                    })
                    .read(stream);
            if (!line.isEmpty()) {
                lines.accept(line.toString());
            }
        };
    }

    public OutputStream input() {
        return process.getOutputStream();
    }

    public InputStream output() {
        return process.getInputStream();
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Returns whether it has ended. */
    public boolean waitFor(Duration limit) throws InterruptedException {
        return process.waitFor(limit);
    }

    /** Waits for its end, and for the end of its output. Children that hold the output open are ended. */
    public Program.Exit await() throws InterruptedException {
        int code = process.waitFor();
        for (var reader : readers) {
            if (!reader.join(GRACE)) {
                killGroup();
                // A slow consumer gets the rest. A child that has left the group could hold the output for ever.
                var _ = reader.join(LAST_OUTPUT);
            }
        }
        return new Program.Exit(name, code, List.copyOf(errors));
    }

    String errors() {
        return String.join("; ", errors);
    }

    /** Writes all of its input. A program may end without reading: its exit code then tells why. */
    void write(byte[] bytes) {
        Runnable writer = () -> {
            try (var input = input()) {
                input.write(bytes);
            } catch (IOException _) {
                // The program has ended.
            }
        };
        if (bytes.length == 0) {
            writer.run();
        } else {
            Thread.ofPlatform().daemon().name("input-of-" + name).start(writer);
        }
    }

    void read(Reader reader) {
        read(output(), reader);
    }

    private void read(InputStream stream, Reader reader) {
        readers.add(Thread.ofPlatform().daemon().name("output-of-" + name).start(() -> {
            try (stream) {
                reader.read(stream);
            } catch (IOException | RuntimeException e) {
                keep("its output could not be read: " + e.getMessage());
            }
        }));
    }

    private void keep(String line) {
        if (STACK_TRACE.matcher(line).matches()) {
            crashed = true;
        }
        if (!crashed && !line.isBlank()) {
            errors.add(
                    line.substring(0, Math.min(line.length(), MAX_ERROR_LENGTH)).strip());
        }
        if (errors.size() > KEPT_LINES) {
            errors.removeFirst();
        }
    }

    @Override
    public void close() {
        if (!process.isAlive()) {
            return;
        }
        // Some of them may have made groups of their own.
        var children = process.descendants().toList();
        if (graceful) {
            handle().destroy();
            awaitEnd(process);
        }
        handle().destroyForcibly();
        killGroup();
        children.forEach(ProcessHandle::destroyForcibly);
        awaitEnd(process);
    }

    /** Java can only signal single processes. */
    private void killGroup() {
        try {
            var kill = new ProcessBuilder("/bin/sh", "-c", "kill -s KILL -- -" + process.pid() + " 2>&-").start();
            awaitEnd(kill);
        } catch (IOException e) {
            keep("its child processes could not be stopped: " + e.getMessage());
        }
    }

    /** Ignores interrupts: the next work must not meet this program in its directory. */
    private static void awaitEnd(Process ending) {
        ending.onExit()
                .completeOnTimeout(ending, GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
