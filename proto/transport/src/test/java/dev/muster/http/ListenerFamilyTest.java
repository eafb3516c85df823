package dev.muster.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ListenerFamilyTest {
    /** The kernel lists IPv6 sockets in another file, also those that are bound to an IPv4 address. */
    @Test
    void listensWithAnIpv4Socket() throws IOException {
        try (var server = new HttpServer(new Router(Access.ROOT))) {
            int port = server.listenInClear(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .getPort();

            assertThat(Files.readString(Path.of("/proc/net/tcp"))).contains(":%04X 00000000:0000 0A".formatted(port));
        }
    }
}
