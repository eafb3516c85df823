package dev.muster.cli.auth;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs a credential helper, {@code docker-credential-NAME}, which reads its request from standard input and prints
 * JSON.
 */
record CredentialProgram(Console console) {

    private static final System.Logger LOG = System.getLogger(CredentialProgram.class.getName());

    /** Timeout for a helper: it may prompt the user, but a helper that hangs must not block the command. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_BYTES = 64 << 10;
    private static final String PREFIX = "docker-credential-";

    /** The credentials for a registry; empty if the helper does not know the registry. */
    Optional<Map<?, ?>> get(String name, String registry) {
        Output output = run(name, "get", registry);
        // Docker's protocol for helpers has only these words for it.
        if (output.status() != 0 && output.text().contains("credentials not found")) {
            return Optional.empty();
        }
        check(output, "getting", name);
        try {
            return Json.parse(output.text()) instanceof Map<?, ?> found ? Optional.of(found) : Optional.empty();
        } catch (IllegalArgumentException failure) {
            throw new CommandFailure("error getting credentials: " + PREFIX + name + ": " + failure.getMessage());
        }
    }

    void store(String name, String registry, String user, String secret) {
        Map<String, String> credentials = new LinkedHashMap<>();
        credentials.put("ServerURL", registry);
        credentials.put("Username", user);
        credentials.put("Secret", secret);
        check(run(name, "store", Json.compact(credentials)), "storing", name);
    }

    void erase(String name, String registry) {
        check(run(name, "erase", registry), "erasing", name);
    }

    private static void check(Output output, String doing, String name) {
        if (output.status() != 0) {
            throw new CommandFailure("error " + doing + " credentials: " + PREFIX + name + " ended with status "
                    + output.status() + (output.text().isEmpty() ? "" : ": " + output.text()));
        }
    }

    private record Output(int status, String text) {}

    private Output run(String name, String verb, String input) {
        if (!name.matches("[A-Za-z0-9._-]+")) {
            throw new CommandFailure(
                    "credential helper \"" + name + "\": the name can only contain letters, digits, '.', '_' and '-'");
        }
        String program = PREFIX + name;
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(find(program), verb).redirectError(ProcessBuilder.Redirect.INHERIT);
            console.passEnvironment(builder);
            return output(builder.start(), input);
        } catch (IOException failure) {
            throw new CommandFailure("error getting credentials: " + program + ": " + failure.getMessage());
        }
    }

    /** The program's path in the caller's PATH. If it is not found there, the bare name, which then fails to start. */
    private String find(String program) {
        for (String directory : console.variable("PATH").split(":", -1)) {
            Path path = console.directory().resolve(directory).resolve(program);
            if (Files.isExecutable(path)) {
                return path.toString();
            }
        }
        return program;
    }

    private static Output output(Process process, String input) throws IOException {
        Thread watch = Thread.ofVirtual().start(() -> killAfterTimeout(process));
        writeInput(process, input);
        String text;
        try (InputStream output = process.getInputStream()) {
            text = new String(output.readNBytes(MAX_BYTES), StandardCharsets.UTF_8).strip();
        }
        int status = process.onExit().join().exitValue();
        watch.interrupt();
        return new Output(status, text);
    }

    /** Writes the program's input. The program may end without reading it: its output and status tell the result. */
    private static void writeInput(Process process, String words) {
        try (var input = process.getOutputStream()) {
            input.write(words.getBytes(StandardCharsets.UTF_8));
        } catch (IOException unread) {
            LOG.log(System.Logger.Level.DEBUG, "the credential helper read no input: {0}", unread.getMessage());
        }
    }

    private static void killAfterTimeout(Process process) {
        try {
            if (!process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException _) {
            // The program has already ended.
        }
    }
}
