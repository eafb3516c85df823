package dev.muster.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.host.SearchPath;
import dev.muster.manager.image.registry.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialProgramsTest {
    private static final Duration AMPLE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private CredentialPrograms helpers(String script, Duration timeout) throws IOException {
        Path file = Files.writeString(directory.resolve("docker-credential-test"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return new CredentialPrograms(new SearchPath(directory.resolve("missing") + "::" + directory), timeout);
    }

    @Test
    void asksForTheRegistryAsHelpersKnowIt() throws IOException {
        var helpers = helpers("printf '{\"Username\": \"%s\", \"Secret\": \"%s\"}' \"$1\" \"$(cat)\"", AMPLE);

        assertThat(helpers.get("test", "r.example")).isEqualTo(new Credentials("get", "r.example"));
        assertThat(helpers.get("test", "docker.io").secret()).isEqualTo("https://index.docker.io/v1/");
        assertThatThrownBy(() -> helpers.get("other", "r.example"))
                .hasMessageContaining("docker-credential-other is not in the daemon's PATH");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        echo s3cret; echo s3cret >&2; exit 3 | ended with status 3
        echo s3cret                          | did not print JSON
        echo '{"Secret": "s3cret"}'          | did not print a valid Username and Secret
        true                                 | did not print a valid Username and Secret
        yes s3cret                           | printed more than 64 kB
        """)
    void saysWhatWentWrongWithoutTheOutput(String script, String error) throws IOException {
        var helpers = helpers(script, AMPLE);

        assertThatThrownBy(() -> helpers.get("test", "r.example"))
                .hasMessageContaining(error)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void givesUpOnAHelperThatHangs() throws IOException {
        var helpers = helpers("exec sleep 600", Duration.ofMillis(100));

        assertThatThrownBy(() -> helpers.get("test", "r.example")).hasMessageContaining("did not finish within");
    }
}
