package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.sandbox.SandboxSpec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which tasks get new connections, on the real kernel. */
@InLab
final class BalanceKernelTest {
    private static final String WEB1 = "web1 " + ThreeHosts.CLIENT;
    private static final String WEB2 = "web2 " + ThreeHosts.CLIENT;

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace web1;
    private NetworkNamespace web2;

    @BeforeEach
    void twoTasks() {
        cluster = new ThreeHosts();
        web1 = cluster.web("a", "web1", 11);
        web2 = cluster.web("b", "web2", 12);
    }

    private void publish(PortConfig port) {
        cluster.tables.service("ingress", "s1", "web", "10.0.0.100", List.of(), port);
        cluster.program();
    }

    @Test
    void aSilentHostLeavesTheTablesAndComesBack() {
        var entry = cluster.hosts.get("c");
        var other = cluster.hosts.get("b");
        cluster.silence("b", "c");
        Traffic.until("its task has left", () -> !Lab.tables(entry).contains("10.0.0.12"));
        assertThat(cluster.overlays.get("c").describe().getSilentHostsList()).containsExactly("10.88.0.2");
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.3", 80)).containsExactly(WEB1);
        Lab.shell(other, "nft delete table ip off");
        Traffic.until(
                "its task is back",
                () -> Traffic.ask(cluster.client, "10.88.0.3", 80).equals(WEB2));
    }

    @Test
    void lastResortsServeWhenThereIsNothingElse() {
        cluster.overlays.get("c").program(cluster.tables.of("c").avoiding(Set.of("10.88.0.1", "10.88.0.2")));
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.3", 80)).containsExactly(WEB1, WEB2);
    }

    @Test
    void aPortPrefersLocalTasksWhereThereAreGoodOnes() {
        publish(ClusterTables.port(PortProtocol.PROTOCOL_TCP, 80, 8080).toBuilder()
                .setPreferLocal(true)
                .build());
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).containsExactly(WEB1);
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.3", 80)).containsExactly(WEB1, WEB2);
        cluster.overlays.get("a").program(cluster.tables.of("a").avoiding(Set.of("10.88.0.1")));
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.1", 80)).containsExactly(WEB2);
    }

    @Test
    void openPortsAreThoseThatOthersCanReach() {
        var overlay = cluster.overlays.get("a");
        // The resolver listens there too, on a loopback address.
        assertThat(overlay.openPorts("web1", PortProtocol.PROTOCOL_TCP)).contains(Set.of(8080));
        assertThat(overlay.openPorts("web1", PortProtocol.PROTOCOL_UDP)).contains(Set.of(5353));
        overlay.detach("web1");
        assertThat(overlay.openPorts("web1", PortProtocol.PROTOCOL_TCP)).isEmpty();
    }

    @Test
    void sctpAssociationsAreBalancedByPublishedPort() {
        publish(ClusterTables.port(PortProtocol.PROTOCOL_SCTP, 3868, Sctp.ECHO_PORT));
        eachServesOneAssociation(List.of(web1, web2), cluster.client, "10.88.0.3", 3868, ThreeHosts.CLIENT);
    }

    @Test
    void sctpReachesAPortInHostMode() {
        var port = ClusterTables.port(PortProtocol.PROTOCOL_SCTP, 3868, Sctp.ECHO_PORT).toBuilder()
                .setPublishMode(PublishMode.PUBLISH_HOST)
                .build();
        var spec = new SandboxSpec("own", "own", List.of(), List.of(port), List.of(), List.of(), List.of(), true);
        var own = cluster.enter(cluster.overlays.get("a").attach(spec));
        try (var server = Sctp.echoServer(own, cluster.lab.directory().resolve("own"))) {
            Sctp.exchange(cluster.client, "10.88.0.1", 3868);
            assertThat(server.output()).contains(ThreeHosts.CLIENT);
        }
    }

    /** The containers have one address each, because usrsctp chooses its source address without regard to routes. */
    @Test
    void sctpAssociationsAreBalancedByVirtualAddress() {
        var servers = List.of(cluster.standalone("a", "one", 31, "back"), cluster.standalone("b", "other", 32, "back"));
        cluster.tables
                .service("back", "s2", "signals", "10.0.2.101", List.of())
                .task("back", "one", "s2", "a", "10.0.2.31/24", true)
                .task("back", "other", "s2", "b", "10.0.2.32/24", true);
        var inner = cluster.standalone("b", "inner", 20, "back");
        eachServesOneAssociation(servers, inner, "10.0.2.101", Sctp.ECHO_PORT, "10.0.2.20");
    }

    private void eachServesOneAssociation(
            List<NetworkNamespace> servers, NetworkNamespace client, String address, int port, String clientAddress) {
        try (var one = Sctp.echoServer(
                        servers.getFirst(), cluster.lab.directory().resolve("one"));
                var other = Sctp.echoServer(
                        servers.getLast(), cluster.lab.directory().resolve("other"))) {
            Sctp.exchange(client, address, port);
            Sctp.exchange(client, address, port);
            assertThat(List.of(one.output(), other.output()))
                    .allSatisfy(output -> assertThat(output).contains(clientAddress));
        }
    }

    @Test
    void containersOfDifferentSubnetsReachEachOther() {
        cluster.tables
                .network("wide", 4100, false, false)
                .member("wide", "a", "10.7.0.2/29")
                .member("wide", "b", "10.6.0.2/24")
                .service("wide", "s2", "far", "10.6.0.100", List.of())
                .task("wide", "near", "", "a", "10.7.0.3/29", true)
                .task("wide", "far", "s2", "b", "10.5.0.3/28", true);
        cluster.tables.change(
                "wide",
                network -> List.of("10.7.0.0/29", "10.6.0.0/24", "10.5.0.0/28")
                        .forEach(subnet ->
                                network.getIpamBuilder().addConfigsBuilder().setSubnet(subnet)));
        cluster.program();
        var near = cluster.attach("a", "near", List.of(ClusterTables.attachment("wide", "10.7.0.3/29")));
        cluster.traffic.serveTcp(
                cluster.attach("b", "far", List.of(ClusterTables.attachment("wide", "10.5.0.3/28"))), 80, "far");
        cluster.overlays.values().forEach(Overlay::check);
        assertThat(Traffic.ask(near, "10.5.0.3", 80)).isEqualTo("far 10.7.0.3");
        assertThat(Traffic.ask(near, "10.6.0.100", 80)).isEqualTo("far 10.7.0.3");
    }

    @Test
    void aSocketOfTheMeshHasTheMarkOfItsEntryHost() {
        try (var _ = cluster.callUntil("web1", cluster.client, "10.88.0.3", 80)) {
            assertThat(Lab.shell(web1, "ss -tne state established")).contains("fwmark:0x4d000004");
        }
    }

    /** The socket is connected, so it hears only the host that it has asked. */
    @Test
    void aUdpClientThatMovesToAnotherHostIsAnsweredThroughThatHost() throws IOException {
        cluster.tables.without("ingress", "web2");
        cluster.program();
        try (var socket = Traffic.udp(cluster.client, "10.88.0.2", 53)) {
            int port = socket.getLocalPort();
            for (var host : List.of("10.88.0.2", "10.88.0.3", "10.88.0.2")) {
                socket.connect(new InetSocketAddress(host, 53));
                assertThat(Traffic.ask(socket)).as(host).isEqualTo(WEB1);
                assertThat(socket.getLocalPort()).isEqualTo(port);
            }
        }
    }

    @Test
    void theKernelBoundsTheSetOfRepeatedConnections() {
        assertThat(Lab.shell(cluster.hosts.get("a"), "nft list set ip muster-mu repeated"))
                .contains("size 65535");
    }
}
