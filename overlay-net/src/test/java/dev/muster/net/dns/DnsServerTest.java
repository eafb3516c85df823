package dev.muster.net.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kernel")
final class DnsServerTest {
    @AutoClose
    private final NetworkNamespace host = NetworkNamespace.ofThisProcess();

    @AutoClose
    private final DnsServer server = DnsServer.start(host, () -> 0, new SplittableRandom(1), this::removeNames);

    /** The server calls this in the middle of a query for an outside name. */
    private List<InetAddress> removeNames() {
        server.names(Map.of());
        return List.of();
    }

    @Test
    void newNamesApplyToTheVeryNextQuery() throws IOException {
        var sockets = ResolverSockets.open(0, 0);
        var view = new SandboxView("me", Path.of("/"), List.of("front"), Map.of(), Map.of(), true, false, List.of());
        server.serve("me", sockets, view);
        try (var client = new DatagramSocket()) {
            client.connect(ResolverSockets.ADDRESS, sockets.udpPort());
            client.setSoTimeout(60_000);
            for (var name : List.of("web", "example.org", "web")) {
                var query = DnsClient.query(name, DnsClient.A, 0);
                client.send(new DatagramPacket(query, query.length));
            }

            server.names(ResolutionTest.NAMES);

            assertThat(List.of(answer(client), answer(client), answer(client)))
                    .containsExactly(List.of("10.0.1.100"), List.of(), List.of());
        }
    }

    private static List<String> answer(DatagramSocket client) throws IOException {
        var bytes = new byte[512];
        client.receive(new DatagramPacket(bytes, bytes.length));
        return DnsClient.read(ByteBuffer.wrap(bytes)).records();
    }
}
