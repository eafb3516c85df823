package dev.muster.cli.build;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.progress.StackProgress;
import dev.muster.cli.share.ImageTool;
import dev.muster.cli.share.TemporaryFile;
import dev.muster.host.FileTrees;
import dev.muster.stack.load.LoadContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The temporary files and the programs of a command that builds. Neither outlives it, also after Ctrl-C. */
final class Workspace implements AutoCloseable {

    /** The time for a builder to remove its containers and mounts. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private static final int KEPT_BYTES = 64 << 10;

    record Result(int status, String output) {}

    private final Console console;
    private final boolean quiet;
    private final Path directory;
    private final Thread hook = new Thread(this::clean);
    private @Nullable Process running;
    private boolean closed;
    private int files;

    Workspace(Console console, boolean quiet) {
        this.console = console;
        this.quiet = quiet;
        Path parent = TemporaryFile.directory(console);
        try {
            directory = Files.createTempDirectory(parent, "muster-build-");
        } catch (IOException failure) {
            throw new CommandFailure(LoadContext.reason(parent.toString(), failure)
                    + ". Set TMPDIR to a directory with enough space for the image");
        }
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Differs from that of every other build on this machine. */
    String name() {
        return String.valueOf(directory.getFileName());
    }

    /** A path that is not used yet. */
    Path file(String name) {
        return directory.resolve(++files + "-" + name);
    }

    Path write(String name, String text) throws IOException {
        return Files.writeString(file(name), text);
    }

    /** Runs a program and shows its output; a quiet command shows it only after a failure. */
    void show(List<String> line, Map<String, String> variables) throws IOException {
        require(line, run(line, variables, !quiet));
    }

    /** The output of a program that must succeed. */
    String output(String... line) throws IOException {
        return require(List.of(line), attempt(line));
    }

    Result attempt(String... line) throws IOException {
        return run(List.of(line), Map.of(), false);
    }

    private static String require(List<String> line, Result result) {
        if (result.status() != 0) {
            throw new CommandFailure(
                    (result.output() + "\n" + Path.of(line.getFirst()).getFileName() + " " + line.get(1)
                                    + " failed with exit code " + result.status())
                            .strip());
        }
        return result.output();
    }

    /** Has no time limit: a build may take hours, and the user can end it. */
    private Result run(List<String> line, Map<String, String> variables, boolean shown) throws IOException {
        var builder = new ProcessBuilder(line).directory(console.directory().toFile());
        console.passEnvironment(builder);
        builder.environment().putAll(variables);
        if (ImageTool.lacksAuthFile(console)) {
            // Without any file, it would take the credentials in the home directory.
            builder.environment()
                    .put("REGISTRY_AUTH_FILE", write("auth.json", "{}").toString());
        }
        // On a terminal, builders draw their progress in place.
        builder.redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectErrorStream(!shown || !console.terminal().out());
        console.out().flush();
        Process process = start(builder);
        process.getOutputStream().close();
        var kept = new StringBuilder();
        try (InputStream output = process.getInputStream()) {
            byte[] piece = new byte[8192];
            for (int count = output.read(piece); count >= 0; count = output.read(piece)) {
                if (shown) {
                    console.err().write(piece, 0, count);
                    console.err().flush();
                } else {
                    kept.append(new String(piece, 0, count, StandardCharsets.UTF_8));
                    kept.delete(0, Math.max(0, kept.length() - KEPT_BYTES));
                }
            }
        }
        int status = process.onExit().join().exitValue();
        checkOpen();
        return new Result(status, kept.toString().strip());
    }

    private synchronized void checkOpen() {
        if (closed) {
            throw interrupted();
        }
    }

    private static CommandFailure interrupted() {
        return new CommandFailure("the build was interrupted", StackProgress.INTERRUPTED);
    }

    private synchronized Process start(ProcessBuilder builder) throws IOException {
        checkOpen();
        running = builder.start();
        return running;
    }

    private synchronized void clean() {
        if (closed) {
            return;
        }
        closed = true;
        if (running != null && running.isAlive()) {
            stop(running);
        }
        try {
            FileTrees.delete(directory);
        } catch (IOException failure) {
            console.warn("WARNING: cannot remove " + directory + ": " + failure);
        }
    }

    /** Ends the running step first: buildah cleans up after a step that fails, but not after a signal of its own. */
    private static void stop(Process builder) {
        List<ProcessHandle> steps = builder.descendants().toList();
        steps.forEach(ProcessHandle::destroy);
        try {
            if (steps.isEmpty() || !builder.waitFor(STOP_TIMEOUT)) {
                builder.toHandle().destroy();
                builder.waitFor(STOP_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        steps.forEach(ProcessHandle::destroyForcibly);
        builder.toHandle().destroyForcibly();
    }

    @Override
    public void close() {
        clean();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            throw interrupted();
        }
    }
}
