package dev.muster.manager.control.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.Durations;
import dev.muster.api.text.ShownText;
import dev.muster.host.AtomicFiles;
import dev.muster.host.DurationText;
import dev.muster.host.MemoryDirectory;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.host.SearchPath;
import dev.muster.host.SizeText;
import dev.muster.host.Tool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Runs git without privileges and without the host's configuration, with limits on time, memory and the size of files.
 * All that it writes is in a directory in memory, which closing removes. One thread.
 */
final class Sandbox implements AutoCloseable {
    /** Debian reserves this id and systemd does not give it out, so no other process can read git's files or environment. */
    private static final int USER = 65_530;

    private static final Pattern INHERITED = Pattern.compile("(?i)(https?|no)_proxy|GIT_SSL_CA(INFO|PATH)");
    private static final String SSH =
            "ssh -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes -o StrictHostKeyChecking=yes -o GlobalKnownHostsFile=/dev/null";
    private static final long MAX_MEMORY_BYTES = 512 << 20;
    private static final int MAX_ERROR_LENGTH = 400;

    private final Git git;
    private final Remote remote;
    private final Duration timeout;
    private final Instant deadline;
    private final Path program;
    private final MemoryDirectory memory;
    private final Path directory;
    private final Path repository;
    private final boolean root;

    Sandbox(Git git, Remote remote, Duration timeout) {
        this.git = git;
        this.remote = remote;
        this.timeout = timeout;
        this.deadline = git.clock().instant().plus(timeout);
        try {
            this.program = Tool.GIT.require(SearchPath.of(git.environment())).file();
            remote.ssh().ifPresent(_ -> Tool.SSH.require(SearchPath.of(git.environment())));
        } catch (ProgramFailure e) {
            throw new GitFailure(e.getMessage() + ", on every manager");
        }
        try {
            this.memory = new MemoryDirectory("git");
        } catch (IOException e) {
            throw failure(e);
        }
        try {
            this.directory = memory.path();
            this.repository = Files.createTempDirectory(directory, "repository");
            this.root = Files.getAttribute(directory, "unix:uid").equals(0);
            if (root) {
                Files.setAttribute(repository, "unix:uid", USER);
                Files.setAttribute(directory, "unix:gid", USER);
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x---"));
            }
            if (remote.ssh().isPresent()) {
                write("key", remote.ssh().get().key());
                write("known_hosts", remote.ssh().get().knownHosts());
                write("passwd", "git:x:" + USER + ":" + USER + "::/nonexistent:/bin/sh\n");
            }
        } catch (IOException e) {
            close();
            throw failure(e);
        }
    }

    private void write(String name, String text) throws IOException {
        AtomicFiles.replaceWithoutSync(directory.resolve(name), text.getBytes(UTF_8));
        if (root) {
            Files.setAttribute(directory.resolve(name), "unix:uid", USER);
        }
    }

    /** Returns the first bytes of the output. */
    byte[] run(String input, int maxBytes, String... arguments) {
        // All objects stay in one file, so the limit for a file is the limit for the commit.
        var all = new ArrayList<>(List.of("-c", "fetch.unpackLimit=1", "-c", "pack.threads=1"));
        all.addAll(List.of(arguments));
        var output = new ByteArrayOutputStream();
        try {
            var command = new Program(program.toString(), all);
            if (root && remote.ssh().isPresent()) {
                // ssh does not run as a user whom the host does not know.
                command.replaceFile(Path.of("/etc/passwd"), directory.resolve("passwd"));
            }
            var exit = command.directory(repository)
                    .environment(environment())
                    .input(input.getBytes(UTF_8))
                    .confine(root ? OptionalInt.of(USER) : OptionalInt.empty())
                    .limit(MAX_MEMORY_BYTES, git.maxBytes())
                    .timeout(Durations.min(Duration.between(git.clock().instant(), deadline), timeout))
                    .capture(output, maxBytes + 1);
            if (exit.code() != 0 && output.size() <= maxBytes) {
                throw new GitFailure(reason(exit.code(), String.join("\n", exit.errorLines())));
            }
            return Arrays.copyOf(output.toByteArray(), Math.min(output.size(), maxBytes));
        } catch (ProgramFailure e) {
            throw e.kind() == ProgramFailure.Kind.TIMEOUT
                    ? new GitFailure(
                            "git did not finish within " + DurationText.exact(timeout) + " for " + remote.url())
                    : failure(e);
        } catch (IOException e) {
            throw failure(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new GitFailure("git was interrupted");
        }
    }

    private Map<String, String> environment() {
        var variables = new HashMap<>(git.environment());
        variables.keySet().removeIf(INHERITED.asMatchPredicate().negate());
        Map.of("SSL_CERT_FILE", "GIT_SSL_CAINFO", "SSL_CERT_DIR", "GIT_SSL_CAPATH", "HTTP_PROXY", "http_proxy")
                .forEach((usual, ofGit) ->
                        variables.computeIfAbsent(ofGit, _ -> git.environment().get(usual)));
        variables.put("PATH", SearchPath.of(git.environment()).directories());
        variables.put("GIT_DIR", repository.toString());
        variables.put("GIT_CONFIG_NOSYSTEM", "1");
        variables.put("GIT_TERMINAL_PROMPT", "0");
        variables.put(
                "GIT_SSH_COMMAND",
                SSH + " -i " + directory.resolve("key") + " -o UserKnownHostsFile=" + directory.resolve("known_hosts"));
        variables.putAll(remote.environment());
        return variables;
    }

    /** Git ends with the same status for all failures, so only its words and those of ssh tell them apart. */
    private String reason(int status, String errors) throws IOException {
        if (memory.files().stream().anyMatch(file -> file.toFile().length() >= git.maxBytes())) {
            return "the commit has more than " + SizeText.of(git.maxBytes())
                    + ": keep the stack's files in a smaller repository or branch";
        }
        if (errors.contains("Host key verification failed")) {
            return "the server of " + remote.url()
                    + " has a host key that is not in the secret of --credentials. If that is expected, put the output"
                    + " of `ssh-keyscan [-p PORT] HOST` into the secret";
        }
        if (errors.contains("Permission denied (publickey")) {
            return "the server of " + remote.url()
                    + " does not accept the key of --credentials: add it as a deploy key there. It must have no passphrase";
        }
        if (errors.contains("could not read Username")) {
            return remote.url()
                    + " needs credentials, has moved, or does not exist: use --credentials with a secret that contains"
                    + " USER:TOKEN";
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

    private static GitFailure failure(Exception cause) {
        return new GitFailure("git cannot be run: " + cause.getMessage());
    }

    @Override
    public void close() {
        try {
            memory.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
