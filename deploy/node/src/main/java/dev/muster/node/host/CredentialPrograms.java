package dev.muster.node.host;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.ImageReference;
import dev.muster.manager.registry.Credentials;
import dev.muster.manager.registry.LoginFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Runs {@code docker-credential-NAME get} for the cluster's logins. No error quotes the program's output, which may
 * hold a secret. Blocks; any thread.
 *
 * @param path the directories to search, as in PATH
 */
record CredentialPrograms(String path, Duration timeout) {
    private static final int MAX_BYTES = 64 * 1024;

    /** The name under which helpers know Docker Hub. */
    private static final String DOCKER_HUB = "https://index.docker.io/v1/";

    private static final JsonMapper JSON = new JsonMapper();

    /** @throws LoginFailure if the helper gives no credentials */
    Credentials get(String helper, String registry) {
        String program = "docker-credential-" + helper;
        String server = registry.equals(ImageReference.DOCKER_HUB) ? DOCKER_HUB : registry;
        String advice = ": try `echo " + server + " | " + program + " get` as root on the managers";
        Process process = start(program);
        var output = new FutureTask<>(() -> output(process, server));
        Thread.ofVirtual().name("credential-helper").start(output);
        try {
            byte[] answer = output.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (answer.length > MAX_BYTES) {
                throw failure(program + " printed more than " + MAX_BYTES / 1024 + " KB" + advice);
            }
            if (process.exitValue() != 0) {
                throw failure(program + " ended with status " + process.exitValue() + advice);
            }
            var json = JSON.readTree(answer);
            var credentials = new Credentials(
                    json.path("Username").asText(""), json.path("Secret").asText(""));
            if (!credentials.isValid()) {
                throw failure(program + " printed no usable Username and Secret" + advice);
            }
            return credentials;
        } catch (IOException | ExecutionException _) {
            throw failure(program + " printed no JSON" + advice);
        } catch (TimeoutException _) {
            throw failure(program + " did not end within " + timeout.toSeconds() + " s" + advice);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure("interrupted while " + program + " ran");
        } finally {
            var children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private Process start(String program) {
        Path file = Stream.of(path.split(":", -1))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory, program))
                .filter(found -> Files.isRegularFile(found) && Files.isExecutable(found))
                .findFirst()
                .orElseThrow(() ->
                        failure(program + " is not in the daemon's PATH (" + path + "): install it on every manager"));
        try {
            return new ProcessBuilder(file.toString(), "get")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw failure("cannot start " + file + ": " + e.getMessage());
        }
    }

    /** What the program has printed when it ends, or as soon as that is too much. */
    private static byte[] output(Process process, String server) throws IOException, InterruptedException {
        try (var input = process.getOutputStream()) {
            input.write((server + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // A program may end without reading. Its output and its status tell the result.
        }
        try (var output = process.getInputStream()) {
            byte[] bytes = output.readNBytes(MAX_BYTES + 1);
            if (bytes.length <= MAX_BYTES) {
                process.waitFor();
            }
            return bytes;
        }
    }

    private static LoginFailure failure(String message) {
        return new LoginFailure(LoginFailure.Kind.HELPER, message);
    }
}
