package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.lb.DelayTable;
import dev.muster.net.lb.Nftables;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On host a, rules like Docker's send the ports 80 and 8080 to a container, and a process listens on 9090. */
@InLab
@Tag("group.networks")
final class DelayKernelTest {
    private static final String A = "10.88.0.1";
    private static final Duration LONG = Duration.ofMinutes(5);

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace host;
    private DelayTable table;

    @BeforeEach
    void dockerRunsToo() {
        cluster = new ThreeHosts();
        host = cluster.hosts.get("a");
        var container = cluster.lab.host("docker", "10.88.0.20");
        Lab.shell(
                host,
                "ip link add docker_gwbridge up type veth peer name gw netns " + cluster.lab.path("docker")
                        + "; ip address add 172.18.0.1/24 dev docker_gwbridge");
        Lab.shell(
                container,
                "ip address flush dev eth0; ip link set gw up; ip address add 172.18.0.2/24 dev gw; ip route replace default via 172.18.0.1");
        Nftables.runIn(host, """
                table ip docker {
                    chain arriving { type nat hook prerouting priority -100; jump ports; }
                    chain originating { type nat hook output priority -100; jump ports; }
                    chain ports { fib daddr type local tcp dport { 80, 8080 } dnat to 172.18.0.2:81; }
                }
                """);
        cluster.traffic.serveTcp(container, 81, "docker");
        cluster.traffic.serveTcp(host, 9090, "process");
        table = new DelayTable(() -> NetworkNamespace.open(cluster.lab.path("a")), "delay");
    }

    /** False if the client is neither accepted nor refused. */
    private static boolean isAnswered(NetworkNamespace from, String address, int port) {
        return from.call(() -> {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, port), 200);
                return true;
            } catch (IOException e) {
                return !(e instanceof SocketTimeoutException);
            }
        });
    }

    @Test
    void newClientsWaitUntilATaskGetsThem() {
        cluster.traffic.serveTcp(cluster.client, 8080, "outside");
        try (var earlier = Traffic.call(cluster.client, A, 8080)) {
            table.set(Set.of(80, 8080, 9090), LONG);

            assertThat(earlier.ask()).startsWith("docker");
        }
        assertThat(Traffic.ask(host, ThreeHosts.CLIENT, 8080)).startsWith("outside");
        for (var from : List.of(cluster.client, host)) {
            assertThat(List.of(8080, 9090)).noneMatch(port -> isAnswered(from, A, port));
        }
        assertThat(isAnswered(host, "::1", 9090)).isFalse();
        cluster.program();
        assertThat(isAnswered(cluster.client, A, 80)).as("a port without tasks").isFalse();

        cluster.web("b", "web1", 11);
        assertThat(Traffic.ask(cluster.client, A, 80)).startsWith("web1");

        table.set(Set.of(), Duration.ZERO);
        assertThat(Traffic.ask(cluster.client, A, 8080)).startsWith("docker");
        assertThat(Lab.tables(host)).doesNotContain("delay");
    }

    @Test
    void aWaitingClientGetsThroughAfterTheTimeout() {
        table.set(Set.of(8080), LONG);
        table.set(Set.of(8080), Duration.ofMillis(500));

        assertThat(Traffic.ask(cluster.client, A, 8080)).startsWith("docker");
    }
}
