package dev.muster.docker.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.http.HttpServer;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionNegotiationTest {
    @TempDir
    Path dir;

    /** The answer of a server that echoes the requested version and path. */
    private String get(String path) throws IOException {
        Path socket = dir.resolve("docker.sock");
        var frame = new VersionNegotiation(
                exchange -> exchange.respond(
                        200,
                        "text/plain",
                        (exchange.pathParameter(DockerRequest.API_VERSION) + " " + exchange.path()).getBytes(UTF_8)),
                "0.1");
        try (var server = new HttpServer(frame);
                var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.listen(socket);
            channel.connect(UnixDomainSocketAddress.of(socket));
            Channels.newOutputStream(channel)
                    .write(("GET " + path + " HTTP/1.1\r\nHost: docker\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
            String answer = new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
            assertThat(answer)
                    .containsIgnoringCase("Api-Version: " + VersionNegotiation.NEWEST)
                    .contains("Docker/28.3.0+muster.0.1 (linux)");
            return answer.substring(answer.indexOf("\r\n\r\n") + 4);
        }
    }

    @Test
    void aPathWithoutVersionMeansTheNewest() throws IOException {
        assertThat(get("/secrets")).isEqualTo("1.51 /secrets");
        assertThat(get("/v1.25/secrets")).isEqualTo("1.25 /secrets");
    }

    @Test
    void versionsThatDoNotHaveTheCallAreTold() throws IOException {
        assertThat(get("/v1.24/secrets")).contains("GET /secrets requires minimum API version 1.25");
        assertThat(get("/v1.28/services/web/logs")).contains("requires minimum API version 1.29");
        assertThat(get("/v1.23/services")).contains("client version 1.23 is too old");
        assertThat(get("/v1.99/services")).contains("client version 1.99 is too new");
    }
}
