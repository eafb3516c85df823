package dev.muster.cli.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TlsDialTest {
    @Test
    void triesTheNextAddressOfAHost() throws IOException {
        var closed = InetAddress.ofLiteral("127.0.0.2");
        var open = InetAddress.ofLiteral("127.0.0.3");
        try (var server = new ServerSocket(0, 1, open);
                var socket = TlsConnection.dial(List.of(closed, open), server.getLocalPort(), Duration.ofMinutes(1))) {
            assertThat(socket.getInetAddress()).isEqualTo(open);
        }
    }
}
