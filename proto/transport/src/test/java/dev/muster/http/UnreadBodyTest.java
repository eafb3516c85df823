package dev.muster.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class UnreadBodyTest {
    @ParameterizedTest
    @ValueSource(strings = {"keep-alive", "close"})
    void aClientThatSendsEverythingFirstStillGetsTheError(String connection, @TempDir Path dir) throws IOException {
        var router = new Router(Access.ROOT).add("PUT", "/archive", Rule.view(ObjectType.OBJECT), e -> {
            throw new IOException("bad byte " + e.body().read());
        });
        int bytes = 8 << 20;
        try (var server = new HttpServer(router);
                var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.listen(dir.resolve("s"));
            channel.connect(UnixDomainSocketAddress.of(dir.resolve("s")));
            var client = new RawClient(channel, Channels.newOutputStream(channel), Channels.newInputStream(channel));
            client.send("PUT /archive HTTP/1.1\r\nConnection: " + connection + "\r\nContent-Length: " + bytes
                            + "\r\n\r\n")
                    .send("a".repeat(bytes));

            assertThat(client.response())
                    .isEqualTo("HTTP/1.1 500 Internal Server Error | {\"message\":\"bad byte 97\"}");
            if (connection.equals("close")) {
                assertThat(client.in().read()).isEqualTo(-1);
            } else {
                assertThat(client.send("GET /next HTTP/1.1\r\n\r\n").response()).contains(" 404 ");
            }
        }
    }
}
