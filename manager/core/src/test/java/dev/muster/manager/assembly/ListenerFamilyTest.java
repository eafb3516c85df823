package dev.muster.manager.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerFamilyTest {
    /** The kernel lists IPv6 sockets in another file, also those that are bound to an IPv4 address. */
    @Test
    void grpcAndRaftListenWithIpv4Sockets(@TempDir Path directory) throws IOException {
        try (var nodes = new TestNodes(directory)) {
            var config = nodes.found().config();

            assertThat(Files.readString(Path.of("/proc/net/tcp")))
                    .contains(listening(config.listen()), listening(config.raftListen()));
        }
    }

    private static String listening(InetSocketAddress address) {
        return ":%04X 00000000:0000 0A".formatted(address.getPort());
    }
}
