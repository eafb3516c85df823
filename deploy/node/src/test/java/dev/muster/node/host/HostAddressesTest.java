package dev.muster.node.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.net.NetworkInterface;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HostAddressesTest {
    private static final HostAddresses ONE = of("eth0", "10.0.0.1");
    private static final HostAddresses TWO = of("eth0", "10.0.0.1", "eth1", "192.168.0.1");

    private static HostAddresses of(String... linksAndAddresses) {
        var map = new TreeMap<String, List<String>>();
        for (int i = 0; i < linksAndAddresses.length; i += 2) {
            map.put(linksAndAddresses[i], List.of(linksAndAddresses[i + 1].split(",")));
        }
        return new HostAddresses(map);
    }

    @Test
    void choosesTheOnlyAddress() {
        assertThat(ONE.resolve("", "--advertise-addr")).isEqualTo("10.0.0.1");
    }

    @Test
    void refusesToGuessAmongSeveral() {
        assertThatThrownBy(() -> TWO.resolve("", "--advertise-addr"))
                .hasMessageContaining(
                        "multiple addresses on different interfaces (10.0.0.1 on eth0 and 192.168.0.1 on eth1)")
                .hasMessageEndingWith("specify one with --advertise-addr");
        assertThatThrownBy(() -> of().resolve("", "--advertise-addr")).hasMessageContaining("has none");
    }

    @Test
    void takesAnAddressOrAnInterface() {
        assertThat(TWO.resolve("eth1", "--advertise-addr")).isEqualTo("192.168.0.1");
        assertThat(TWO.resolve("203.0.113.9", "--advertise-addr")).isEqualTo("203.0.113.9");
        assertThatThrownBy(() -> TWO.resolve("eth7", "--data-path-addr"))
                .hasMessageContaining(
                        "--data-path-addr: 'eth7' is neither an IPv4 address nor the name of an interface");
        assertThatThrownBy(() -> of("eth0", "10.0.0.1,10.0.0.2").resolve("eth0", "--advertise-addr"))
                .hasMessageContaining("more than one IPv4 address (10.0.0.1, 10.0.0.2)");
    }

    @Test
    @Tag("kernel")
    void leavesOutALinkThatIsDeletedAfterItWasListed() {
        assumeTrue("root".equals(System.getProperty("user.name")), "a network namespace needs root");

        var addresses = NetworkNamespace.scratch(() -> {
            try {
                ip("""
                    link add eth0 up type veth peer name peer0
                    link set peer0 up
                    address add 10.0.0.1/24 dev eth0
                    link add gone up type bridge
                    address add 10.0.1.1/24 dev gone
                    """);
                var links = Collections.list(NetworkInterface.getNetworkInterfaces());
                assertThat(links).extracting(NetworkInterface::getName).contains("gone");
                ip("link delete gone\n");
                return HostAddresses.of(links, "mu-");
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });

        assertThat(addresses).isEqualTo(ONE);
    }

    /** Runs in the network namespace of the calling thread. */
    private static void ip(String commands) throws IOException, InterruptedException {
        var ip = new ProcessBuilder("ip", "-batch", "-")
                .redirectErrorStream(true)
                .start();
        try (var input = ip.outputWriter(UTF_8)) {
            input.write(commands);
        }
        var output = new String(ip.getInputStream().readAllBytes(), UTF_8);
        assertThat(ip.waitFor()).as(output).isZero();
    }

    @Test
    void readsHostsAndPorts() {
        assertThat(HostPort.parse("10.0.0.1", 2377)).isEqualTo(new HostPort("10.0.0.1", 2377));
        assertThat(HostPort.parse("m1:99", 2377)).isEqualTo(new HostPort("m1", 99));
        assertThatThrownBy(() -> HostPort.parse("m1:http", 2377)).hasMessageContaining("'m1:http' is not HOST:PORT");
        assertThatThrownBy(() -> HostPort.parse("m1:70000", 2377)).hasMessageContaining("70000");
    }

    @Test
    void dockersBridgesAreNoCandidates() {
        var addresses = new HostAddresses(new TreeMap<>(Map.of(
                "docker0", List.of("172.17.0.1"),
                "br-0123456789ab", List.of("172.19.0.1"),
                "eth0", List.of("192.168.1.5"))));
        assertThat(addresses.resolve("", "--advertise-addr")).isEqualTo("192.168.1.5");
    }
}
