package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.sandbox.SandboxSpec;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients that never change their socket, by the virtual address and through host a, over both versions of IP. */
@InLab
final class UdpFlowsKernelTest {
    private static final String A = "10.88.0.1";
    private static final String A6 = "2001:db8::1";
    private static final List<String> NETWORKS = List.of("ingress", "front", "back");

    private final List<DatagramSocket> sockets = new ArrayList<>();
    private ThreeHosts cluster;
    private NetworkNamespace inner;

    @BeforeEach
    void aServiceWithoutTasks() {
        cluster = new ThreeHosts();
        cluster.tables.change(
                "front",
                network -> network.setSubnet6("fd00:1::/64")
                        .getIpamBuilder()
                        .addConfigsBuilder()
                        .setSubnet("10.0.1.0/24"));
        cluster.permit(OverlayConfig.Permission.IPV6_PORTS, true);
        inner = cluster.standalone("a", "inner", 20, "front");
        Map.of(A6, cluster.hosts.get("a"), "2001:db8::9", cluster.client).forEach((address, host) -> {
            Lab.shell(host, "ip address add " + address + "/64 dev eth0 nodad");
            Lab.shell(host, "sysctl -w net.ipv4.icmp_ratelimit=0 net.ipv6.icmp.ratelimit=0");
            Traffic.until(
                    "the addresses are ready",
                    () -> Lab.shell(host, "ip address show dev eth0 tentative").isEmpty());
        });
        cluster.overlays.get("a").check();
        cluster.program();
    }

    @AfterEach
    void nothingRemains() {
        sockets.forEach(DatagramSocket::close);
        if (cluster != null) {
            cluster.close();
        }
    }

    private void callTheService() {
        sockets.add(Traffic.udp(inner, "10.0.1.100", 5353));
        sockets.add(Traffic.udp(inner, "fd00:1::64", 5353));
        callThePort(53);
    }

    private void callThePort(int port) {
        sockets.add(Traffic.udp(cluster.client, A, port));
        sockets.add(Traffic.udp(cluster.client, A6, port));
        sockets.add(Traffic.udp(cluster.hosts.get("a"), "127.0.0.1", port));
        sockets.add(Traffic.udp(inner, A, port));
    }

    /** Who answers each socket. */
    private List<String> answers() {
        return sockets.stream()
                .map(Traffic::ask)
                .map(line -> line.replaceFirst(" .*", ""))
                .toList();
    }

    private void nobodyAnswers() {
        assertThat(answers()).isSubsetOf("unreachable", "Receive");
    }

    private void end(String host, String id) {
        NETWORKS.forEach(network -> cluster.tables.without(network, id));
        cluster.program();
        cluster.overlays.get(host).detach(id);
    }

    @Test
    void reachATaskThatComesAfterAGap() {
        callTheService();
        nobodyAnswers();
        cluster.web("b", "first", 11);
        assertThat(answers()).containsOnly("first");
        end("b", "first");
        nobodyAnswers();
        cluster.web("a", "second", 12);
        assertThat(answers()).containsOnly("second");
    }

    @Test
    void stayWithAStoppingTaskUntilItHasEnded() {
        cluster.web("b", "first", 11);
        callTheService();
        assertThat(answers()).containsOnly("first");
        NETWORKS.forEach(network -> cluster.tables.stopping(network, "first"));
        cluster.web("a", "second", 12);
        cluster.web("a", "third", 13);
        end("a", "third");
        assertThat(answers()).containsOnly("first");
        end("b", "first");
        assertThat(answers()).containsOnly("second");
    }

    /** Such a task stays in the tables for hours. */
    @Test
    void leaveATaskWhoseNodeIsDown() {
        cluster.web("b", "first", 11);
        callTheService();
        assertThat(answers()).containsOnly("first");
        NETWORKS.forEach(
                network -> cluster.tables.task(network, "first", "s1", "b", ThreeHosts.address(network, 11), false));
        cluster.web("a", "second", 12);
        assertThat(answers()).containsOnly("second");
    }

    @Test
    void followWhatHappenedWhileTheDaemonWasAway() {
        cluster.web("b", "first", 11);
        callTheService();
        assertThat(answers()).containsOnly("first");
        cluster.overlays.remove("a").close();
        end("b", "first");
        cluster.web("b", "second", 12);
        cluster.start("a").program(cluster.tables.of("a"));
        assertThat(answers()).containsOnly("second");
    }

    @Test
    void reachAPortThatIsPublishedLaterAndLoseItWhenItIsClosed() {
        cluster.web("b", "first", 11);
        callThePort(54);
        nobodyAnswers();
        var port = ClusterTables.port(PortProtocol.PROTOCOL_UDP, 54, 5353);
        cluster.tables.service("ingress", "s1", "web", "10.0.0.100", List.of(), port);
        cluster.program();
        assertThat(answers()).containsOnly("first");
        cluster.tables.service("ingress", "s1", "web", "10.0.0.100", List.of());
        cluster.program();
        nobodyAnswers();
    }

    @Test
    void reachATaskAfterTheRulesWereAway() {
        cluster.web("b", "first", 11);
        sockets.add(Traffic.udp(cluster.client, A, 53));
        cluster.overlays.get("a").close();
        var host = cluster.hosts.get("a");
        Lab.shell(host, "nft delete table ip muster-mu");
        nobodyAnswers();
        cluster.start("a").program(cluster.tables.of("a"));
        assertThat(answers()).containsOnly("first");
    }

    private NetworkNamespace onTheHostsPort(String id) {
        var port = ClusterTables.port(PortProtocol.PROTOCOL_UDP, 7000, 7000).toBuilder()
                .setPublishMode(PublishMode.PUBLISH_HOST)
                .build();
        var spec = new SandboxSpec(id, id, List.of(), List.of(port), List.of(), List.of(), List.of(), true);
        return cluster.enter(cluster.overlays.get("a").attach(spec));
    }

    @Test
    void reachEachContainerThatTakesAHostPort() {
        callThePort(7000);
        nobodyAnswers();
        for (var id : List.of("first", "second")) {
            cluster.traffic.serveUdp(onTheHostsPort(id), 7000, id);
            assertThat(answers()).containsOnly(id);
            cluster.overlays.get("a").detach(id);
        }
    }

    /** As the peers of a VPN do. */
    @Test
    void reachTheNextContainerThoughTheFirstOneBeganTheFlow() throws IOException {
        var peer = Traffic.udp(cluster.client, A, 7000);
        sockets.add(peer);
        try (var server = Traffic.udp(onTheHostsPort("first"), 7000, ThreeHosts.CLIENT, peer.getLocalPort())) {
            server.send(new DatagramPacket(new byte[1], 1));
            peer.receive(new DatagramPacket(new byte[1], 1));
        }
        cluster.overlays.get("a").detach("first");
        cluster.traffic.serveUdp(onTheHostsPort("second"), 7000, "second");
        assertThat(answers()).containsOnly("second");
    }

    @Test
    void areLeftAloneIfTheyGoToTheSamePortOfAnotherMachine() throws IOException {
        try (var caller = Traffic.udp(inner, 40_000, ThreeHosts.CLIENT, 53);
                var server = Traffic.udp(cluster.client, 53, A, 40_000)) {
            caller.send(new DatagramPacket(new byte[1], 1));
            server.receive(new DatagramPacket(new byte[1], 1));

            cluster.web("b", "first", 11);

            server.send(new DatagramPacket(new byte[] {'a'}, 1));
            var answer = new DatagramPacket(new byte[1], 1);
            caller.receive(answer);
            assertThat(answer.getData()).containsExactly('a');
        }
    }
}
