package dev.muster.manager.control.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.muster.host.Program;
import dev.muster.host.RunningProgram;
import dev.muster.host.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against the real sshd, which {@code deploy/host-setup.sh} installs. */
@Tag("kernel")
class SshRemoteTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private final Git git = new Git(Map.of(), InstantSource.fixed(Instant.EPOCH));

    @TempDir
    private Path keys;

    private String key(String name) throws IOException {
        new Program(
                        "ssh-keygen",
                        "-t",
                        "ed25519",
                        "-N",
                        "",
                        "-f",
                        keys.resolve(name).toString())
                .answer(LIMIT);
        return Files.readString(keys.resolve(name));
    }

    private String known(int port, String name) throws IOException {
        return "# a comment of ssh-keyscan\n[127.0.0.1]:" + port + " " + Files.readString(keys.resolve(name + ".pub"));
    }

    private RunningProgram sshd(int port) throws IOException {
        Files.createDirectories(Path.of("/run/sshd"));
        var config = Files.writeString(keys.resolve("config"), """
                ListenAddress 127.0.0.1:%d
                HostKey %s/host
                AuthorizedKeysFile %2$s/client.pub
                StrictModes no
                PidFile none
                """.formatted(port, keys));
        var running = new Program("/usr/sbin/sshd", "-D", "-f", config.toString()).start();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        return running;
    }

    @Test
    void fetchesWithTheKeyAndOnlyFromTheKnownServer(@TempDir Path repository) throws IOException {
        int port = TestPorts.reserve();
        var _ = key("host");
        String client = key("client");
        String other = key("other");
        String url = "ssh://root@127.0.0.1:" + port + repository;
        Function<String, String> fetch =
                secret -> git.read(new Remote(url, "main", Optional.of(secret)), GitServers.Commit::commit);

        try (var server = new GitServer(repository);
                var _ = sshd(port)) {
            var commit = server.commit();
            String host = known(port, "host");
            String wrongHost = known(port, "other");

            assertThat(fetch.apply(client + host)).isEqualTo(commit);
            assertThat(fetch.apply((host + client.strip()).replace("\n", "\r\n")))
                    .isEqualTo(commit);
            assertThatThrownBy(() -> fetch.apply(client + wrongHost))
                    .hasMessageContaining("has a host key that is not in the secret");
            assertThatThrownBy(() -> fetch.apply(other + host)).hasMessageContaining("does not accept the key");
            assertThatThrownBy(() -> fetch.apply(client)).hasMessageContaining("ssh-keyscan");
        }
    }
}
