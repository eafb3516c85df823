package dev.muster.net;

import static dev.muster.net.OverlayConfig.Permission.IPV6_PORTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.DerivedIpv6;
import dev.muster.net.plan.Ipv4;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Hosts a and c get IPv6 addresses while tasks run on a and b. */
@InLab
final class Ipv6PortsKernelTest {
    private static final String CLIENT = " 2001:db8:0:0:0:0:0:9";
    private static final String A = "2001:db8::1";
    private static final String C = "2001:db8::3";

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace web1;

    @BeforeEach
    void addressesComeLater() {
        cluster = new ThreeHosts();
        cluster.permit(IPV6_PORTS, true);
        web1 = cluster.web("a", "web1", 11);
        cluster.web("b", "web2", 12);
        assertThat(Lab.shell(web1, "ip -6 address show scope global")).isEmpty();
        Map.of(A, cluster.hosts.get("a"), C, cluster.hosts.get("c"), CLIENT, cluster.client)
                .forEach((address, host) -> Lab.shell(host, "ip address add " + address + "/64 dev eth0 nodad"));
        cluster.overlays.values().forEach(Overlay::check);
        cluster.program();
        // A host finds its neighbours for forwarded packets only when its link-local address is ready.
        cluster.hosts
                .values()
                .forEach(host -> Traffic.until(
                        "the addresses are ready",
                        () -> Lab.shell(host, "ip address show dev eth0 tentative")
                                .isEmpty()));
    }

    @Test
    void theMeshAnswersAndKeepsTheClientsAddress() {
        for (var host : List.of(A, C)) {
            assertThat(ThreeHosts.answers(cluster.client, host, 80)).containsExactly("web1" + CLIENT, "web2" + CLIENT);
            assertThat(List.of(Traffic.askUdp(cluster.client, host, 53), Traffic.askUdp(cluster.client, host, 53)))
                    .containsExactlyInAnyOrder("web1" + CLIENT, "web2" + CLIENT);
        }
        assertThat(Traffic.ask(cluster.hosts.get("c"), C, 80)).startsWith("web");
        assertThat(Lab.shell(cluster.hosts.get("c"), "cat /proc/sys/net/ipv6/conf/eth0/accept_ra"))
                .isEqualTo("2\n");
        assertThat(Lab.shell(cluster.hosts.get("b"), "cat /proc/sys/net/ipv6/conf/all/forwarding"))
                .isEqualTo("0\n");
    }

    @Test
    void oneClientPortThroughTwoHostsOutlivesTheDaemons() {
        cluster.tables.without("ingress", "web2");
        cluster.program();
        try (var first = Traffic.call(cluster.client, 20_000, A, 80);
                var second = Traffic.call(cluster.client, 20_000, C, 80)) {
            cluster.permit(IPV6_PORTS, true);
            assertThat(List.of(first.ask(), second.ask())).containsOnly("web1" + CLIENT);
        }
        cluster.permit(IPV6_PORTS, false);
        assertThat(Traffic.ask(cluster.client, A, 80)).contains("refused");
    }

    @Test
    void aPortForOneAddressIsClosedOverTheOtherVersion() {
        var port = ClusterTables.port(PortProtocol.PROTOCOL_TCP, 81, 8080).toBuilder()
                .setPublishMode(PublishMode.PUBLISH_HOST);
        var ports = List.of(
                port.setHostIp(A).build(),
                port.setPublishedPort(82).setHostIp("10.88.0.1").build());
        var spec = new SandboxSpec("own", "own", List.of(), ports, List.of(), List.of(), List.of(), true);
        cluster.traffic.serveTcp(cluster.enter(cluster.overlays.get("a").attach(spec)), 8080, "own");
        assertThat(Traffic.ask(cluster.client, A, 81)).isEqualTo("own" + CLIENT);
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 81)).contains("refused");
        assertThat(Traffic.ask(cluster.client, A, 82)).contains("refused");
    }

    @Test
    void containersBeginNoConnections() {
        cluster.traffic.serveTcp(cluster.hosts.get("a"), 22, "host");
        assertThat(Lab.shell(web1, "! bash -c ': </dev/tcp/" + A + "/22'")).contains("unreachable");
        assertThat(Traffic.ask(web1, new DerivedIpv6(Ipv4.parse("10.0.0.2")).toString(), 22))
                .doesNotStartWith("host");
    }
}
