package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortProtocol;
import dev.muster.net.dns.DnsClient;
import dev.muster.net.link.InLab;
import dev.muster.net.link.NetworkNamespace;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's address in a network, or the network's identifier, changes while containers are on it. */
@InLab
final class ReaddressKernelTest {
    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace web1;
    private NetworkNamespace client;

    @BeforeEach
    void aClientBesideOneOfTwoTasks() {
        cluster = new ThreeHosts();
        cluster.tables.change(
                "front",
                network -> network.setSubnet6("fd00:1::/64")
                        .getIpamBuilder()
                        .addConfigsBuilder()
                        .setSubnet("10.0.1.0/24"));
        web1 = cluster.web("a", "web1", 11);
        cluster.web("b", "web2", 12);
        client = cluster.standalone("a", "client", 20, "front");
    }

    private void everythingWorks(String nodeAddress) {
        for (var host : ThreeHosts.HOSTS.values()) {
            bothAnswer(cluster.client, host, 80, ThreeHosts.CLIENT, ThreeHosts.CLIENT);
        }
        bothAnswer(client, "10.0.1.100", 8080, "10.0.1.20", "10.0.1.20");
        bothAnswer(client, "fd00:1::64", 8080, "fd00:1:0:0:0:0:0:14", "fd00:1:0:0:0:0:0:14");
        bothAnswer(web1, "10.0.1.100", 8080, nodeAddress, "10.0.1.11");
    }

    /** Hosts that have missed each other's probes during the change avoid each other for a second. */
    private static void bothAnswer(NetworkNamespace from, String address, int port, String first, String second) {
        var both = Set.of("web1 " + first, "web2 " + second);
        Traffic.until(
                address + " answers " + both,
                () -> ThreeHosts.answers(from, address, port).equals(both));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeFollowsItsNewAddresses(boolean whileTheDaemonIsAway) {
        try (var kept = cluster.callUntil("web2", client, "10.0.1.100", 8080)) {
            if (whileTheDaemonIsAway) {
                cluster.overlays.get("a").close();
                cluster.start("a");
            }
            cluster.tables.member("front", "a", "10.0.1.30/24").member("ingress", "a", "10.0.0.30/24");
            cluster.tables.service("front", "s2", "later", "10.0.1.101", List.of());
            cluster.program();

            everythingWorks("10.0.1.30");
            assertThat(kept.ask()).isEqualTo("web2 10.0.1.20");
            assertThat(DnsKernelTest.ask(client, "later", DnsClient.A).records())
                    .containsExactly("10.0.1.101");
        }
    }

    @Test
    void theOldAddressCanGoToAContainerOfAnotherNode() {
        cluster.tables.member("front", "a", "10.0.1.30/24");
        cluster.traffic.serveTcp(cluster.standalone("b", "heir", 2, "front"), 7000, "heir");
        assertThat(Traffic.ask(client, "10.0.1.2", 7000)).isEqualTo("heir 10.0.1.20");
    }

    @Test
    void aNodeFollowsNewIdentifiers() {
        cluster.overlays.get("b").close();
        cluster.start("b");
        cluster.tables.change("front", network -> network.setVni(5000));
        cluster.tables.change("ingress", network -> network.setVni(5001));
        cluster.tables.member("front", "c", "10.0.1.4/24");
        var late = cluster.standalone("c", "late", 21, "front");

        everythingWorks("10.0.1.2");
        bothAnswer(late, "10.0.1.100", 8080, "10.0.1.21", "10.0.1.21");
    }

    @Test
    void aNodeLeavesANetworkAndComesBackBeforeItsContainersHaveEnded() {
        var all = cluster.tables.of("a");
        var fewer = new TreeMap<>(all.networks());
        fewer.remove("front");
        cluster.overlays.get("a").program(new OverlayTables(fewer, all.peers(), all.endpoints(), all.services()));
        cluster.tables.member("front", "a", "10.0.1.30/24");
        cluster.program();
        everythingWorks("10.0.1.30");
    }

    @Test
    void aNewIngressNetworkServesWhileAContainerIsStillOnTheOldOne() {
        cluster.tables.remove("ingress");
        cluster.tables
                .network("mesh", 5000, false, true)
                .member("mesh", "a", "10.0.0.2/24")
                .task("mesh", "next", "s2", "a", "10.0.0.40/24", true)
                .service(
                        "mesh",
                        "s2",
                        "next",
                        "10.0.0.101",
                        List.of(),
                        ClusterTables.port(PortProtocol.PROTOCOL_TCP, 80, 7000));
        cluster.program();
        var next = cluster.attach("a", "next", List.of(ClusterTables.attachment("mesh", "10.0.0.40/24")));
        cluster.traffic.serveTcp(next, 7000, "next");
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 80)).isEqualTo("next " + ThreeHosts.CLIENT);
    }
}
