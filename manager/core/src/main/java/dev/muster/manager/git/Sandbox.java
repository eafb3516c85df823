package dev.muster.manager.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.ShownText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs git without privileges and without the host's configuration, with limits on time, memory and the size of files.
 * All that it writes is in a directory in memory, which closing removes. One thread.
 */
final class Sandbox implements AutoCloseable {
    /** Debian reserves this id, so no other process can read git's files or environment. */
    private static final int USER = 65_442;

    private static final Path MEMORY = Path.of("/dev/shm");
    private static final String PREFIX = "muster-git-";
    private static final Pattern INHERITED = Pattern.compile("(?i)(https?|no)_proxy|GIT_SSL_CA(INFO|PATH)");
    private static final long MAX_MEMORY_BYTES = 512 << 20;
    private static final int MAX_ERROR_BYTES = 16 << 10;
    private static final int MAX_ERROR_LENGTH = 400;
    private static final int KILLED = 128 + 9;

    private final Git git;
    private final Remote remote;
    private final Duration timeout;
    private final Instant deadline;
    private final String path;
    private final Path directory;
    private final Path repository;
    private final boolean root;

    Sandbox(Git git, Remote remote, Duration timeout) {
        this.git = git;
        this.remote = remote;
        this.timeout = timeout;
        this.deadline = git.clock().instant().plus(timeout);
        this.path = git.environment().getOrDefault("PATH", "/usr/local/bin:/usr/bin:/bin");
        if (Stream.of(path.split(":")).noneMatch(place -> Files.isExecutable(Path.of(place, "git")))) {
            throw new GitFailure("git is not installed: run `apt install git` on every manager");
        }
        try {
            if (!Files.getFileStore(MEMORY).type().equals("tmpfs")) {
                throw new GitFailure("git needs a tmpfs at " + MEMORY + " on every manager");
            }
            this.directory = Files.createTempDirectory(MEMORY, PREFIX);
            this.repository = Files.createTempDirectory(directory, "repository");
            this.root = Files.getAttribute(directory, "unix:uid").equals(0);
            if (root) {
                Files.setAttribute(repository, "unix:uid", USER);
                Files.setAttribute(directory, "unix:gid", USER);
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x---"));
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Returns the first bytes of the output. */
    byte[] run(String input, int maxBytes, String... arguments) {
        try {
            var output = directory.resolve("output");
            var errors = directory.resolve("errors");
            var builder = new ProcessBuilder(command(arguments))
                    .directory(repository.toFile())
                    .redirectInput(
                            Files.writeString(directory.resolve("input"), input).toFile())
                    .redirectOutput(output.toFile())
                    .redirectError(errors.toFile());
            builder.environment().clear();
            builder.environment().putAll(environment());
            int status = await(builder.start());
            if (status != 0) {
                throw new GitFailure(reason(status, new String(start(errors, MAX_ERROR_BYTES), UTF_8)));
            }
            return start(output, maxBytes);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** timeout(1) kills git's own children too, and still does so if the daemon has died. */
    private List<String> command(String... arguments) {
        long millis =
                Math.clamp(Duration.between(git.clock().instant(), deadline).toMillis(), 1, timeout.toMillis());
        var command = new ArrayList<>(List.of("timeout", "--signal=KILL", millis / 1000.0 + "s"));
        command.addAll(List.of("prlimit", "--core=0", "--fsize=" + git.maxBytes(), "--data=" + MAX_MEMORY_BYTES));
        command.addAll(List.of("choom", "-n", "800", "--", "setpriv", "--no-new-privs"));
        if (root) {
            command.addAll(List.of("--reuid=" + USER, "--regid=" + USER, "--clear-groups"));
        }
        // All objects stay in one file, so the limit for a file is the limit for the commit.
        command.addAll(List.of("git", "-c", "fetch.unpackLimit=1", "-c", "pack.threads=1"));
        command.addAll(List.of(arguments));
        return command;
    }

    private Map<String, String> environment() {
        var variables = new HashMap<>(git.environment());
        variables.keySet().removeIf(INHERITED.asMatchPredicate().negate());
        Map.of("SSL_CERT_FILE", "GIT_SSL_CAINFO", "SSL_CERT_DIR", "GIT_SSL_CAPATH", "HTTP_PROXY", "http_proxy")
                .forEach((usual, ofGit) ->
                        variables.computeIfAbsent(ofGit, _ -> git.environment().get(usual)));
        variables.put("PATH", path);
        variables.put("GIT_DIR", repository.toString());
        variables.put("GIT_CONFIG_NOSYSTEM", "1");
        variables.put("GIT_TERMINAL_PROMPT", "0");
        variables.putAll(remote.environment());
        return variables;
    }

    private static int await(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException _) {
            // timeout(1) passes the signal on to its process group.
            process.destroy();
            process.onExit().completeOnTimeout(process, 2, TimeUnit.SECONDS).join();
            Thread.currentThread().interrupt();
            throw new GitFailure("git was interrupted");
        }
    }

    private String reason(int status, String errors) throws IOException {
        if (status == KILLED) {
            return "git did not finish within " + timeout.toSeconds() + " s for " + remote.url();
        }
        if (files(directory).stream().anyMatch(file -> file.toFile().length() >= git.maxBytes())) {
            return "the commit has more than " + (git.maxBytes() >> 20)
                    + " MB: keep the stack's files in a smaller repository or branch";
        }
        if (errors.contains("could not read Username")) {
            return remote.url()
                    + " needs credentials, has moved, or does not exist: --credentials names a secret with USER:TOKEN";
        }
        // Without curl's timing, the same failure has the same text, and is stored once.
        var text = ShownText.line(remote.withoutCredentials(errors)
                .replaceAll("(?m)^(remote:.*|fatal: )| after \\d+ ms", "")
                .replaceAll("\\s+", " ")
                .strip());
        return text.isEmpty()
                ? "git ended with status " + status
                : "git: " + text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
    }

    private static byte[] start(Path file, int maxBytes) throws IOException {
        try (var stream = Files.newInputStream(file)) {
            return stream.readNBytes(maxBytes);
        }
    }

    private static GitFailure failure(Exception cause) {
        return new GitFailure("git cannot be run: " + cause.getMessage());
    }

    /** Each directory comes after its contents. */
    private static List<Path> files(Path top) throws IOException {
        try (var files = Files.walk(top)) {
            return files.toList().reversed();
        }
    }

    @Override
    public void close() {
        try {
            for (var file : files(directory)) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            throw failure(e);
        }
    }
}
