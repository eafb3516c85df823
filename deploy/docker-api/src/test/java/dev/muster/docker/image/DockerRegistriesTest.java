package dev.muster.docker.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.image.ImageReference;
import dev.muster.docker.request.VersionNegotiation;
import dev.muster.http.Access;
import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.worker.image.registry.ResolvedImage;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerRegistriesTest {
    private static final String DIGEST = "sha256:" + "0".repeat(64);

    @TempDir
    Path dir;

    private final List<String> asked = new ArrayList<>();

    private ResolvedImage find(String image, String registryAuth) {
        asked.add(image + " " + registryAuth);
        return new ResolvedImage(ImageReference.parse(image).withDigest(DIGEST), "type", 1, List.of());
    }

    @ParameterizedTest
    @CsvSource({"eyJ1c2VybmFtZSI6ImEifQ==,eyJ1c2VybmFtZSI6ImEifQ==", "null,''", "bnVsbA==,''", "e,''"})
    void aHeaderWithoutCredentialsAsksAnonymously(String header, String sent) throws IOException {
        var router = new Router(Access.ROOT);
        new DockerRegistries(this::find, (registry, auth) -> {}).addTo(router);
        Path socket = dir.resolve("docker.sock");
        try (var server = new HttpServer(new VersionNegotiation(router, "0.1"));
                var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.listen(socket);
            channel.connect(UnixDomainSocketAddress.of(socket));
            Channels.newOutputStream(channel)
                    .write(("GET /distribution/r.com/a/b:1/json HTTP/1.1\r\nHost: docker\r\nConnection: close\r\n"
                                    + "X-Registry-Auth: " + header + "\r\n\r\n")
                            .getBytes(UTF_8));

            assertThat(new String(Channels.newInputStream(channel).readAllBytes(), UTF_8))
                    .contains("\"digest\":\"" + DIGEST + "\"");
        }

        assertThat(asked).containsExactly("r.com/a/b:1 " + sent);
    }
}
