package dev.muster.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketFileTest {
    @TempDir
    Path dir;

    @Test
    void theFileOutlivesItsServerAndIsReplacedOnlyThen() throws IOException {
        Path socket = dir.resolve("s");
        var address = UnixDomainSocketAddress.of(socket);
        try (var second = new HttpServer(exchange -> exchange.respond(204))) {
            try (var first = new HttpServer(exchange -> exchange.respond(204))) {
                first.listen(socket);
                assertThatThrownBy(() -> second.listen(socket))
                        .hasMessageContaining("another program is listening there");
            }
            assertThat(socket).exists();
            assertThatThrownBy(() -> SocketChannel.open(address)).isInstanceOf(ConnectException.class);

            second.listen(socket);

            SocketChannel.open(address).close();
        }
    }
}
