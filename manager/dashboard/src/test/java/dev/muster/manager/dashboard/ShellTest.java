package dev.muster.manager.dashboard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.http.HttpServer;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ShellTest {
    /** A text frame with {@code {}}, and a frame that closes, each with a mask of zeros. */
    private static final byte[] FIRST = {(byte) 0x81, (byte) 0x82, 0, 0, 0, 0, '{', '}'};

    private static final byte[] CLOSE = {(byte) 0x88, (byte) 0x80, 0, 0, 0, 0};

    @Test
    void aShellThatIsRefusedOnItsOpenSocketIsInTheAuditLog(@TempDir Path dir) throws Exception {
        var cluster = new Managers();
        var manager = cluster.manager();
        var session = cluster.signIn(manager);
        String ticket =
                Managers.ask(manager, "POST", "/terminal/gone", session, "").answer();
        var served = new CountDownLatch(1);
        try (var server = new HttpServer(exchange -> {
            try {
                manager.handle(exchange);
            } finally {
                served.countDown();
            }
        })) {
            server.listen(dir.resolve("s"));
            try (var client = SocketChannel.open(UnixDomainSocketAddress.of(dir.resolve("s")))) {
                var out = Channels.newOutputStream(client);
                var in = Channels.newInputStream(client);
                out.write(("GET /terminal/gone HTTP/1.1\r\nHost: m1\r\nOrigin: https://m1\r\nCookie: "
                                + session.get("Cookie")
                                + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13"
                                + "\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: muster, "
                                + ticket + "\r\n\r\n")
                        .getBytes(ISO_8859_1));
                assertThat(in.readNBytes(12)).asString(ISO_8859_1).isEqualTo("HTTP/1.1 101");
                out.write(FIRST);
                served.await();
                out.write(CLOSE);
                assertThat(in.readAllBytes()).asString(ISO_8859_1).contains("{\"refused\":", "gone not found");
            }
        }
        assertThat(cluster.state().audit().values())
                .filteredOn(entry -> entry.getAction().equals("UseTerminal"))
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.getResult()).isEqualTo("failed: not found");
                    assertThat(entry.getSubjects(0).getName()).isEqualTo("gone");
                });
    }
}
