package dev.muster.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.HostListener;
import dev.muster.api.NodeDescription;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostPortsTest {
    private static final String HEAD = "  sl  local_address rem_address   st tx_queue rx_queue\n";

    @TempDir
    private Path proc;

    private Path net;

    @BeforeEach
    void aHostWithoutProcesses() throws IOException {
        net = Files.createDirectories(proc.resolve("self/net"));
    }

    @Test
    void onlyThoseWhereAProcessListensOrAContainerIsPublishedCount() throws IOException {
        Files.writeString(
                net.resolve("tcp"),
                HEAD
                        + "   0: 00000000:0016 00000000:0000 0A 0:0 0:0 0 0 0 7\n"
                        + "   1: 0100007F:1F90 00000000:0000 0A 0:0 0:0 0 0 0 7\n"
                        + "   2: 00000000:C350 00000000:0000 0A 0:0 0:0 0 0 0 7\n"
                        + "   3: 0100007F:0050 0100007F:C001 01 0:0 0:0 0 0 0 7\n"
                        + "   4: a busy host has very many connections, which are not read\n");
        Files.writeString(
                net.resolve("tcp6"),
                HEAD
                        + "   0: 00000000000000000000000000000000:0016 00000000000000000000000000000000:0000 0A 0:0 0:0 0 0 0 8\n");
        Files.writeString(
                net.resolve("udp"),
                HEAD
                        + "  10: 00000000:0035 00000000:0000 07 0:0 0:0 0 0 0 7\n"
                        + "  11: 0100007F:0044 08080808:0035 01 0:0 0:0 0 0 0 7\n");
        var ports = new HostPorts(proc);
        var _ = ports.addTo(NodeDescription.getDefaultInstance(), List.of());

        var published = PortConfig.newBuilder()
                .setProtocol(PortProtocol.PROTOCOL_TCP)
                .setPublishedPort(443)
                .build();
        var description = ports.addTo(NodeDescription.getDefaultInstance(), List.of(published));

        assertThat(description.getTcpPortsList()).containsExactly(22, 443, 8080);
        assertThat(description.getUdpPortsList()).containsExactly(53);
    }

    /**
     * A resolver opens a socket for each name that it looks up: managers would hear of a new port at each heartbeat.
     */
    @Test
    void aSocketThatIsThereForAMomentIsNoService() throws IOException {
        var ports = new HostPorts(proc);
        for (var port : List.of("4E21", "4E22", "4E23")) {
            Files.writeString(
                    net.resolve("udp"),
                    HEAD
                            + "  10: 00000000:0035 00000000:0000 07 0:0 0:0 0 0 0 7\n"
                            + "  11: 00000000:" + port + " 00000000:0000 07 0:0 0:0 0 0 0 7\n");
            assertThat(ports.addTo(NodeDescription.getDefaultInstance(), List.of())
                            .getUdpPortsList())
                    .isSubsetOf(53);
        }
        assertThat(ports.addTo(NodeDescription.getDefaultInstance(), List.of()).getUdpPortsList())
                .contains(53);
    }

    @Test
    void aListenerHasItsAddressAndItsProcess() throws IOException {
        var process = Files.readString(Path.of("/proc/self/comm")).strip();
        for (int port = 20000; ; port++) {
            try (var _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.53"))) {
                assertThat(new HostPorts(Path.of("/proc"))
                                .addTo(NodeDescription.getDefaultInstance(), List.of())
                                .getListenersList())
                        .contains(HostListener.newBuilder()
                                .setProtocol(PortProtocol.PROTOCOL_TCP)
                                .setPort(port)
                                .setAddress("127.0.0.53")
                                .setProcess(process)
                                .build());
                return;
            } catch (BindException e) {
                assertThat(port).as("a free port: %s", e).isLessThan(20100);
            }
        }
    }
}
