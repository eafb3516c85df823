package dev.muster.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.host.ProgramFailure.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A run of another program on Linux, in a process group of its own. The whole group ends at the time limit, and when
 * the caller is interrupted. The program dies with the daemon, is the first to go when memory runs out, and gets only
 * the path of the daemon's environment. Methods that run it throw {@link ProgramFailure}. Not thread-safe.
 */
public final class Program {
    private static final Duration WATCH_PAUSE = Duration.ofSeconds(1);
    private static final int MAX_ANSWER_BYTES = 64 << 10;

    /** Debian reserves this id and systemd does not give it out. git has the next one. */
    private static final int ISOLATED_USER = 65_529;

    private static final long ISOLATED_MEMORY_BYTES = 512 << 20;

    /** Where the kernel shares the processors between sessions, nice(1) alone has no effect outside its session. */
    private static final String IN_BACKGROUND =
            "{ echo 10 >/proc/self/autogroup; } 2>&-; exec nice -n 10 ionice -t -c 2 -n 7 \"$@\"";

    private final String name;
    private final List<String> arguments;
    private final ProcessBuilder builder = new ProcessBuilder();
    private final List<String> limits = new ArrayList<>();
    private Duration timeout = ChronoUnit.FOREVER.getDuration();
    private byte[] input = new byte[0];
    private OptionalInt user = OptionalInt.empty();
    private String hostname = "";
    private final List<String> replacements = new ArrayList<>();
    private boolean confined;
    private boolean offline;
    private boolean background;
    private boolean outlives;

    /**
     * How a program has ended.
     *
     * @param errorLines the last lines of its standard error
     */
    public record Exit(String program, int code, List<String> errorLines) {
        public Exit {
            errorLines = List.copyOf(errorLines);
        }

        public String errors() {
            return String.join("; ", errorLines);
        }

        public ProgramFailure failure() {
            return new ProgramFailure(
                    Kind.FAILED, program + " failed: " + (errors().isEmpty() ? "exit code " + code : errors()));
        }

        /** Throws unless the code is 0. */
        public void check() {
            if (code != 0) {
                throw failure();
            }
        }
    }

    /** @param name a name in the path, or an absolute path */
    public Program(String name, List<String> arguments) {
        this.name = name;
        this.arguments = List.copyOf(arguments);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", SearchPath.ofProcess().directories(), "LC_ALL", "C.UTF-8"));
    }

    public Program(String name, String... arguments) {
        this(name, List.of(arguments));
    }

    public Program environment(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    public Program directory(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    public Program input(byte[] bytes) {
        input = bytes.clone();
        return this;
    }

    /** Without one, only an interrupt or a watch ends a program that hangs. */
    public Program timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    /** Makes its errors part of its output. */
    public Program mergeErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    /** Lets it see this name in place of the host's, unless it is empty. */
    public Program hostname(String other) {
        hostname = other;
        return this;
    }

    /** Lets it see a file in place of one of the host. Needs root. */
    public Program replaceFile(Path ofHost, Path replacement) {
        replacements.addAll(List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" \"$1\" && shift && exec \"$@\"",
                replacement.toString(),
                ofHost.toString()));
        return this;
    }

    /** Sets whether it yields processor and disk to others, and gets a moment to clean up when it is stopped. */
    public Program background(boolean inBackground) {
        background = inBackground;
        return this;
    }

    /**
     * For a program that talks to strangers: it can gain no privileges. With a user, which only root can give, it also
     * gets a PID namespace, so that none of its children outlives it or the daemon.
     */
    public Program confine(OptionalInt asUser) {
        confined = true;
        user = asUser;
        return this;
    }

    /** For a program that only turns its input into its output: it has no privileges and no network, and writes no file. */
    public Program isolate() {
        offline = true;
        return confine(isRoot() ? OptionalInt.of(ISOLATED_USER) : OptionalInt.empty())
                .limit(ISOLATED_MEMORY_BYTES, 0)
                .directory(Path.of("/"));
    }

    private static boolean isRoot() {
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        } catch (IOException e) {
            throw new ProgramFailure(Kind.UNAVAILABLE, "could not read /proc/self: " + e.getMessage());
        }
    }

    /** Limits its memory, and the size of each file that it writes. */
    public Program limit(long memoryBytes, long fileBytes) {
        limits.addAll(List.of("prlimit", "--core=0", "--data=" + memoryBytes, "--fsize=" + fileBytes));
        return this;
    }

    /** For a server: it and its children go on without the daemon, and keep its priority for memory. */
    public Program outliveDaemon() {
        outlives = true;
        return this;
    }

    /** Appends its output and its errors to a file. */
    public Program outputTo(Path file) {
        builder.redirectOutput(Redirect.appendTo(file.toFile()));
        return mergeErrors();
    }

    /** Runs it, and drops its output. */
    public Exit run() throws InterruptedException {
        return read(output -> output.transferTo(OutputStream.nullOutputStream()), (_, _) -> {});
    }

    /** Runs it. Another thread passes on the lines of its output. */
    public Exit run(Consumer<String> lines) throws InterruptedException {
        return run(lines, (_, _) -> {});
    }

    /** Runs it under a watch, which gets the process and its last errors each second, and ends it by throwing. */
    public Exit run(Consumer<String> lines, BiConsumer<ProcessHandle, String> watch) throws InterruptedException {
        return read(RunningProgram.byLine(lines), watch);
    }

    /** Passes on its output and its errors in pieces, as they come. The watch runs each second. */
    public Exit stream(Consumer<String> output, Consumer<String> errors, Runnable watch) throws InterruptedException {
        return read(RunningProgram.byPiece(output), Optional.of(RunningProgram.byPiece(errors)), (_, _) -> watch.run());
    }

    /** Runs it, and keeps the first bytes of its output. A program that writes more finds its output closed. */
    public Exit capture(ByteArrayOutputStream kept, int maxBytes) throws InterruptedException {
        return read(output -> kept.write(output.readNBytes(maxBytes)), (_, _) -> {});
    }

    /**
     * Runs a program that prints little, and returns its output and its errors.
     *
     * @throws IOException for any failure, also an exit code other than 0, with the program's words
     */
    public String answer(Duration limit) throws IOException {
        var output = new ByteArrayOutputStream();
        try {
            RunningProgram.Reader firstBytes = stream -> {
                output.write(stream.readNBytes(MAX_ANSWER_BYTES));
                stream.transferTo(OutputStream.nullOutputStream());
            };
            int code =
                    timeout(limit).mergeErrors().read(firstBytes, (_, _) -> {}).code();
            String text = output.toString(UTF_8).strip();
            new Exit(shortName(), code, List.of(text)).check();
            return text;
        } catch (ProgramFailure e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + shortName(), e);
        }
    }

    private Exit read(RunningProgram.Reader output, BiConsumer<ProcessHandle, String> watch)
            throws InterruptedException {
        return read(output, Optional.empty(), watch);
    }

    private Exit read(
            RunningProgram.Reader output,
            Optional<RunningProgram.Reader> errors,
            BiConsumer<ProcessHandle, String> watch)
            throws InterruptedException {
        try (var running = new RunningProgram(shortName(), launch(), background, errors)) {
            running.write(input);
            running.read(output);
            for (var left = timeout; !running.waitFor(Collections.min(List.of(left, WATCH_PAUSE))); ) {
                left = left.minus(WATCH_PAUSE);
                if (!left.isPositive()) {
                    throw new ProgramFailure(
                            Kind.TIMEOUT, shortName() + " did not finish within " + DurationText.exact(timeout));
                }
                watch.accept(running.handle(), running.errors());
            }
            return running.await();
        }
    }

    /** Starts it, and leaves its input, its output and its time limit to the caller. */
    public RunningProgram start() {
        return new RunningProgram(shortName(), launch(), background, Optional.empty());
    }

    /**
     * Starts a program that makes namespaces and runs the command after its arguments in them, as unshare(1) does. A
     * process with several threads cannot do that itself. The namespaces last until the result is closed.
     */
    public static RunningProgram holdNamespaces(String name, String... arguments) throws IOException {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("sh", "-c", "echo; exec cat"));
        try {
            var holder = new Program(name, all).start();
            if (holder.output().read() < 0) {
                throw holder.await().failure();
            }
            return holder;
        } catch (ProgramFailure e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + name, e);
        }
    }

    private Process launch() {
        builder.command(command());
        var started = new CompletableFuture<Process>();
        // The kernel sends the signal when the parent thread ends, and the carrier of a virtual thread may end at any
        // time. A new thread is in the namespaces of the thread that makes it.
        Thread.ofPlatform().daemon().name("parent-of-" + shortName()).start(() -> {
            try {
                var process = builder.start();
                started.complete(process);
                process.onExit().join();
            } catch (IOException | RuntimeException e) {
                started.completeExceptionally(e);
            }
        });
        try {
            return started.join();
        } catch (CompletionException e) {
            throw new ProgramFailure(Kind.FAILED, "could not start " + shortName() + ": " + e.getMessage());
        }
    }

    /** Each of these programs replaces itself with the next, except for the one that makes a PID namespace. */
    private List<String> command() {
        var command = new ArrayList<>(List.of(find("setsid")));
        if (!outlives) {
            command.addAll(List.of(find("setpriv"), "--pdeathsig=KILL", find("choom"), "-n", "800", "--"));
        }
        if (!hostname.isEmpty()) {
            command.addAll(List.of("unshare", "--uts", "sh", "-c", "hostname \"$0\" && exec \"$@\"", hostname));
        }
        if (background) {
            command.addAll(List.of("sh", "-c", IN_BACKGROUND, "sh"));
        }
        command.addAll(replacements);
        command.addAll(limits);
        if (offline) {
            command.addAll(user.isPresent() ? List.of("unshare", "--net") : List.of("unshare", "--user", "--net"));
        }
        user.ifPresent(_ -> command.addAll(List.of("unshare", "--pid", "--kill-child")));
        if (confined) {
            command.addAll(List.of("setpriv", "--no-new-privs", "--pdeathsig=KILL"));
        }
        user.ifPresent(id -> command.addAll(List.of("--reuid=" + id, "--regid=" + id, "--clear-groups")));
        // Programs begin their messages with the name by which they were called.
        boolean inItsPath = new SearchPath(builder.environment().getOrDefault("PATH", ""))
                .find(name)
                .isPresent();
        command.add(inItsPath ? name : find(name));
        command.addAll(arguments);
        return command;
    }

    private String shortName() {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    private static String find(String program) {
        return SearchPath.ofProcess()
                .find(program)
                .orElseThrow(() -> new ProgramFailure(Kind.UNAVAILABLE, program + " is not installed"))
                .toString();
    }
}
