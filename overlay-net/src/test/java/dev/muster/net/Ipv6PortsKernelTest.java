package dev.muster.net;

import static dev.muster.net.config.OverlayConfig.Permission.IPV6_PORTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.LocalAttachments;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.dns.DnsClient;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.DerivedIpv6;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.sandbox.SandboxSpec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    void aConnectionToATaskThatHasEndedIsReset() {
        try (var call = cluster.callUntil("web2", cluster.client, C, 80)) {
            cluster.overlays.get("b").detach("web2");
            cluster.tables.without("ingress", "web2");
            cluster.program();
            assertThat(call.ask()).contains("reset");
        }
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
    void saysThatAPortIsOpenOverIpv6OnlyWhileItAnswers() {
        var port = ClusterTables.port(PortProtocol.PROTOCOL_TCP, 81, 8080).toBuilder()
                .setPublishMode(PublishMode.PUBLISH_HOST)
                .build();
        var spec = new SandboxSpec("own", "own", List.of(), List.of(port), List.of(), List.of(), List.of(), true);
        var own = cluster.enter(cluster.overlays.get("a").attach(spec));
        cluster.traffic.serveTcp(own, 8080, "own");
        cluster.overlays.get("b").attach(spec);
        cluster.overlays.get("c").attach(spec);
        assertThat(Traffic.ask(cluster.client, A, 81)).isEqualTo("own" + CLIENT);
        assertThat(cluster.overlays.get("a").publishesOverIpv6("own")).isTrue();
        assertThat(cluster.overlays.get("b").publishesOverIpv6("own"))
                .as("no address")
                .isFalse();

        Lab.shell(own, "echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6");
        assertThat(cluster.overlays.get("a").publishesOverIpv6("own"))
                .as("sysctl")
                .isFalse();

        cluster.permit(IPV6_PORTS, true);
        assertThat(cluster.overlays.get("c").publishesOverIpv6("own"))
                .as("new daemon")
                .isTrue();
        cluster.permit(IPV6_PORTS, false);
        assertThat(cluster.overlays.get("c").publishesOverIpv6("own"))
                .as("switched off")
                .isFalse();
    }

    @Test
    void containersReachTheOutsideButNeitherTheirHostNorClosedPorts() {
        cluster.traffic.serveTcp(cluster.hosts.get("a"), 22, "host");
        cluster.traffic.serveTcp(cluster.client, 22, "far");
        var bridge = BridgeKernelTest.network("app", "172.19.0.1/24").build();
        cluster.overlays.get("a").define(List.of(bridge));
        var bridged =
                cluster.enter(cluster.overlays.get("a").attach(BridgeKernelTest.spec("one", List.of(80), bridge)));
        cluster.traffic.serveTcp(bridged, 80, "one");
        assertThat(Traffic.ask(cluster.client, A, 8080)).isEqualTo("one" + CLIENT);
        for (var container : List.of(web1, bridged)) {
            assertThat(Traffic.ask(container, CLIENT.strip(), 22)).isEqualTo("far 2001:db8:0:0:0:0:0:1");
        }
        assertThat(Traffic.ask(web1, A, 22)).doesNotStartWith("host");
        assertThat(Traffic.ask(web1, new DerivedIpv6(Ipv4.parse("10.0.0.2")).toString(), 22))
                .doesNotStartWith("host");
        cluster.overlays.get("a").closeToContainers(Set.of(new InetSocketAddress("10.88.0.9", 22)));
        for (var container : List.of(web1, bridged)) {
            assertThat(Traffic.ask(container, CLIENT.strip(), 22)).contains("refused");
        }
    }

    @Test
    void aPortOfAContainerWithItsOwnIpv6AddressAnswersDatagrams() {
        var six = BridgeKernelTest.network("six", "172.19.0.1/24");
        six.getIpamBuilder().addConfigsBuilder().setSubnet("2001:db8:6::/64").setGateway("2001:db8:6::1");
        cluster.overlays.get("a").define(List.of(six.build()));
        var port = ClusterTables.port(PortProtocol.PROTOCOL_UDP, 8053, 53).toBuilder()
                .setPublishMode(PublishMode.PUBLISH_HOST)
                .build();
        var local = BridgeKernelTest.spec("own", List.of(), six.build()).local();
        var own = cluster.enter(cluster.overlays
                .get("a")
                .attach(new SandboxSpec(
                        "own", "own", List.of(), List.of(port), List.of(), List.of(), List.of(), false, local)));
        cluster.traffic.serveUdp(own, 53, "own");
        cluster.traffic.serveTcp(cluster.client, 22, "far");
        assertThat(Traffic.askUdp(cluster.client, A, 8053)).isEqualTo("own" + CLIENT);
        assertThat(Traffic.ask(own, CLIENT.strip(), 22)).isEqualTo("far 2001:db8:0:0:0:0:0:1");
    }

    @Test
    void aTaskWithMappedUsersResolvesNamesAndAnswersThroughEachHost() throws IOException {
        cluster.tables.without("ingress", "web1").without("ingress", "web2");
        cluster.tables.task("ingress", "web3", "s1", "a", "10.0.0.13/24", true);
        cluster.program();
        var holder = new ProcessBuilder("unshare", "--map-root-user", "sh", "-c", "echo; exec cat").start();
        try (var _ = holder.getOutputStream()) {
            assertThat(holder.getInputStream().read()).isNotNegative();
            var networks = List.of(
                    ClusterTables.attachment("ingress", "10.0.0.13/24"),
                    ClusterTables.attachment("front", "10.0.1.13/24"));
            var mapped = LocalAttachments.newBuilder()
                    .setUserNamespace("/proc/" + holder.pid() + "/ns/user")
                    .build();
            var task = cluster.enter(cluster.overlays
                    .get("a")
                    .attach(new SandboxSpec(
                            "web3", "web3", networks, List.of(), List.of(), List.of(), List.of(), false, mapped)));
            cluster.traffic.serveTcp(task, 8080, "web3");
            cluster.traffic.serveUdp(task, 5353, "web3");
            cluster.permit(IPV6_PORTS, true);
            assertThat(BridgeKernelTest.resolve(task, "web", DnsClient.A)).containsExactly("10.0.1.100");
        }
        Map.of(A, CLIENT, C, CLIENT, "10.88.0.1", " 10.88.0.9", "10.88.0.3", " 10.88.0.9")
                .forEach((host, client) -> {
                    assertThat(Traffic.ask(cluster.client, host, 80)).as(host).isEqualTo("web3" + client);
                    assertThat(Traffic.askUdp(cluster.client, host, 53))
                            .as(host)
                            .isEqualTo("web3" + client);
                });
    }
}
