package dev.muster.worker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A run of another program, at low priority unless it is urgent. It ends when its caller is interrupted, and when the
 * daemon dies. Of the daemon's environment it gets only the path. Not thread-safe.
 */
public final class Program {
    private static final String STANDARD_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    /** The time from SIGTERM to SIGKILL, in which restic removes its lock. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private static final int KEPT_LINES = 5;
    private static final int MAX_LINE_LENGTH = 400;

    /** In a program written in Go, stack traces begin with this line. They would displace the reason before them. */
    private static final Pattern STACK_TRACE = Pattern.compile("goroutine \\d+ .*\\[.*]:");

    private final String name;
    private final List<String> arguments;
    private final ProcessBuilder builder = new ProcessBuilder();
    private boolean urgent;
    private String hostname = "";

    /**
     * How a program has ended.
     *
     * @param errors the last lines of its standard error
     */
    public record Exit(String program, int code, String errors) {
        public WorkFailure failure() {
            return new WorkFailure(program + " failed: " + (errors.isEmpty() ? "exit code " + code : errors));
        }

        /** Throws unless the code is 0. */
        public void check() {
            if (code != 0) {
                throw failure();
            }
        }
    }

    public Program(String name, List<String> arguments) {
        this.name = name;
        this.arguments = List.copyOf(arguments);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", path(), "LC_ALL", "C.UTF-8"));
    }

    public Program environment(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    public Program directory(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    /** Lets it see this name in place of the host's, unless it is empty. */
    public Program hostname(String name) {
        hostname = name;
        return this;
    }

    /** Sets whether containers wait for it, so that it keeps the normal priority. */
    public Program urgent(boolean isUrgent) {
        urgent = isUrgent;
        return this;
    }

    /** Runs it without input, and drops its output. */
    public Exit run() throws InterruptedException {
        return run(_ -> {});
    }

    /** Runs it without input. Another thread passes on the lines of its output. */
    public Exit run(Consumer<String> lines) throws InterruptedException {
        return run(lines, (_, _) -> {});
    }

    /** Runs it under a watch, which gets the process and its last errors each second, and ends it by throwing */
    public Exit run(Consumer<String> lines, BiConsumer<ProcessHandle, String> watch) throws InterruptedException {
        try (var running = start()) {
            running.process.getOutputStream().close();
            var reader = running.read(running.process.getInputStream(), lines);
            while (!running.process.waitFor(Duration.ofSeconds(1))) {
                watch.accept(running.process.toHandle(), String.join("; ", running.errors));
            }
            var exit = running.await();
            reader.join();
            return exit;
        } catch (IOException e) {
            throw new WorkFailure("could not run " + name, e);
        }
    }

    /** Passes on its output and its errors in pieces, as they come, and returns its exit code. The watch runs each second. */
    public int stream(Consumer<String> output, Runnable watch) throws IOException, InterruptedException {
        builder.redirectErrorStream(true);
        try (var running = start()) {
            running.process.getOutputStream().close();
            var reader = Thread.ofPlatform().daemon().name("output-of-" + name).start(() -> {
                var piece = new char[4096];
                try (var text = running.process.inputReader(UTF_8)) {
                    for (int count = text.read(piece); count >= 0; count = text.read(piece)) {
                        output.accept(new String(piece, 0, count));
                    }
                } catch (IOException e) {
                    output.accept("its output could not be read: " + e.getMessage());
                }
            });
            while (!running.process.waitFor(Duration.ofSeconds(1))) {
                watch.run();
            }
            reader.join();
            return running.process.exitValue();
        }
    }

    /** Starts it, and leaves its input and output to the caller. */
    Running start() {
        var command = new ArrayList<>(List.of(find("setpriv", "util-linux"), "--pdeathsig", "KILL"));
        // Without memory, the kernel should end this before any container. The daemon's own value protects it.
        command.addAll(List.of("choom", "-n", "800", "--"));
        if (!hostname.isEmpty()) {
            command.addAll(List.of("unshare", "--uts", "sh", "-c", "hostname \"$0\" && exec \"$@\"", hostname));
        }
        if (!urgent) {
            command.addAll(List.of("nice", "-n", "10", "ionice", "-t", "-c", "2", "-n", "7"));
        }
        command.add(find(name, name));
        command.addAll(arguments);
        var started = new CompletableFuture<Process>();
        // The kernel sends the signal when the parent thread ends, and the carrier of a virtual thread may end at any
        // time.
        Thread.ofPlatform().daemon().name("parent-of-" + name).start(() -> {
            try {
                var process = builder.command(command).start();
                started.complete(process);
                process.onExit().join();
            } catch (IOException | RuntimeException e) {
                started.completeExceptionally(e);
            }
        });
        try {
            return new Running(started.join());
        } catch (CompletionException e) {
            throw new WorkFailure("could not start " + name + ": " + e.getMessage());
        }
    }

    /** Fails unless a program, whose package has the same name, is installed. */
    static void require(String program) {
        var _ = find(program, program);
    }

    public static boolean installed(String program) {
        return locate(program).isPresent();
    }

    private static String path() {
        var own = System.getenv("PATH");
        return own == null ? STANDARD_PATH : own + ":" + STANDARD_PATH;
    }

    private static Optional<Path> locate(String program) {
        return Stream.of(path().split(":", -1))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory).resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static String find(String program, String debianPackage) {
        return locate(program)
                .orElseThrow(
                        () -> new WorkFailure(program + " is not installed on this node: apt install " + debianPackage))
                .toString();
    }

    /** A started program. Closing ends it and its children. */
    final class Running implements AutoCloseable {
        final Process process;
        private final Deque<String> errors = new ConcurrentLinkedDeque<>();
        private final Thread errorReader;
        private volatile boolean crashed;

        private Running(Process process) {
            this.process = process;
            this.errorReader = read(process.getErrorStream(), this::keep);
        }

        private void keep(String line) {
            if (STACK_TRACE.matcher(line).matches()) {
                crashed = true;
            }
            if (!crashed && !line.isBlank()) {
                errors.add(line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH))
                        .strip());
            }
            if (errors.size() > KEPT_LINES) {
                errors.removeFirst();
            }
        }

        /** Reading a pipe blocks in the kernel, so it gets a platform thread. */
        private Thread read(InputStream stream, Consumer<String> lines) {
            return Thread.ofPlatform().daemon().name("output-of-" + name).start(() -> {
                try (var reader = new BufferedReader(new InputStreamReader(stream, UTF_8))) {
                    reader.lines().forEach(lines);
                } catch (IOException | RuntimeException e) {
                    keep("its output could not be read: " + e.getMessage());
                }
            });
        }

        Exit await() throws InterruptedException {
            int code = process.waitFor();
            var _ = errorReader.join(GRACE);
            return new Exit(name, code, String.join("; ", errors));
        }

        @Override
        public void close() {
            if (!process.isAlive()) {
                return;
            }
            var children = process.descendants().toList();
            var handle = process.toHandle();
            handle.destroy();
            // These waits ignore interrupts: the next work must not meet this program in its directory.
            process.onExit()
                    .completeOnTimeout(process, urgent ? 0 : GRACE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            children.forEach(ProcessHandle::destroyForcibly);
            handle.destroyForcibly();
            process.onExit()
                    .completeOnTimeout(process, GRACE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
