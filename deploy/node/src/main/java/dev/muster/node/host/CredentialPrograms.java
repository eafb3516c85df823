package dev.muster.node.host;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.image.ImageReference;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.host.SearchPath;
import dev.muster.host.SizeText;
import dev.muster.manager.image.registry.Credentials;
import dev.muster.manager.image.registry.LoginFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Runs {@code docker-credential-NAME get} for the cluster's logins. No error quotes the program's output, which may
 * hold a secret. Blocks; any thread.
 */
record CredentialPrograms(SearchPath path, Duration timeout) {
    private static final int MAX_BYTES = 64 * 1024;

    /** The name under which helpers know Docker Hub. */
    private static final String DOCKER_HUB = "https://index.docker.io/v1/";

    private static final JsonMapper JSON = new JsonMapper();

    /** @throws LoginFailure if the helper gives no credentials */
    Credentials get(String helper, String registry) {
        String program = "docker-credential-" + helper;
        String server = registry.equals(ImageReference.DOCKER_HUB) ? DOCKER_HUB : registry;
        String advice = ": try `echo " + server + " | " + program + " get` as root on the managers";
        Path file = path.find(program)
                .orElseThrow(() -> failure(program + " is not in the daemon's PATH (" + path.directories()
                        + "): install it on every manager"));
        var output = new ByteArrayOutputStream();
        try {
            int code = new Program(file.toString(), "get")
                    .environment(System.getenv())
                    .input((server + "\n").getBytes(StandardCharsets.UTF_8))
                    .timeout(timeout)
                    .capture(output, MAX_BYTES + 1)
                    .code();
            if (output.size() > MAX_BYTES) {
                throw failure(program + " printed more than " + SizeText.of(MAX_BYTES) + advice);
            }
            if (code != 0) {
                throw failure(program + " ended with status " + code + advice);
            }
            var json = JSON.readTree(output.toByteArray());
            var credentials = new Credentials(
                    json.path("Username").asText(""), json.path("Secret").asText(""));
            if (!credentials.isValid()) {
                throw failure(program + " did not print a valid Username and Secret" + advice);
            }
            return credentials;
        } catch (IOException _) {
            throw failure(program + " did not print JSON" + advice);
        } catch (ProgramFailure e) {
            throw failure(e.getMessage() + advice);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure("interrupted while " + program + " ran");
        }
    }

    private static LoginFailure failure(String message) {
        return new LoginFailure(LoginFailure.Kind.HELPER, message);
    }
}
