package dev.muster.net;

import static dev.muster.net.config.OverlayConfig.Permission.IPV6_PORTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeProblem;
import dev.muster.api.network.NetworkMtu;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Hosts whose links have different or changing MTUs. The client is on host a, and the server on b. */
@InLab
final class MtuKernelTest {
    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace client;
    private NetworkNamespace server;

    @BeforeEach
    void threeHosts() {
        cluster = new ThreeHosts();
        cluster.tables.change("front", network -> {
            network.getSpecBuilder().setIpv6(true);
            network.setSubnet6("fd00:1::/64")
                    .getIpamBuilder()
                    .addConfigsBuilder()
                    .setSubnet("10.0.1.0/24");
        });
    }

    private void startContainers() {
        server = cluster.standalone("b", "server", 12, "ingress", "front", "back");
        for (var network : List.of("ingress", "front", "back")) {
            cluster.tables.task(network, "server", "s1", "b", ThreeHosts.address(network, 12), true);
        }
        client = cluster.standalone("a", "client", 20, "front", "back");
        cluster.traffic.serveTcp(server, 8080, "server");
    }

    /** What managers do. */
    private void allocateFor(int linkMtu) {
        for (var id : List.of("ingress", "front", "back")) {
            cluster.tables.change(id, network -> network.setMtu(NetworkMtu.of(network.getSpec(), linkMtu)));
        }
        cluster.program();
    }

    private void setLinks(int mtu, String... hosts) {
        for (var host : hosts) {
            Lab.shell(cluster.hosts.get(host), "ip link set eth0 mtu " + mtu);
            cluster.overlays.get(host).check();
        }
    }

    /** Hosts on one switch must agree on their MTU, so host b moves behind a router. */
    private void narrowTheLinkOfB(int mtu) {
        Lab.shell(cluster.lab.outside(), """
            ip link set h0a580002 nomaster mtu %d; ip route add 10.88.0.2 dev h0a580002
            cd /proc/sys/net/ipv4; echo 1 >ip_forward; echo 1 >conf/all/proxy_arp
            echo 0 | tee conf/*/rp_filter neigh/fabric/proxy_delay neigh/h0a580002/proxy_delay
            """.formatted(mtu));
        setLinks(mtu, "b");
        cluster.hosts.values().forEach(host -> Lab.shell(host, "ip neighbour flush dev eth0"));
    }

    private void assertNothingIsLost() throws IOException {
        try (var there = new Datagrams(client, server);
                var back = new Datagrams(server, client)) {
            there.assertAllArrive(5353, "10.0.2.12", "10.0.2.100", "10.0.1.12", "fd00:1::c", "fd00:1::64");
            back.assertAllArrive(5353, "10.0.2.20", "fd00:1::14");
        }
    }

    private List<String> problems(String host) {
        return cluster.overlays.get(host).problems().stream()
                .map(NodeProblem::getMessage)
                .toList();
    }

    @Test
    void aLinkThatIsSlightlySmallerLosesNothingOverIpv6Either() throws IOException {
        allocateFor(1500);
        narrowTheLinkOfB(1420);
        startContainers();

        assertNothingIsLost();
    }

    @Test
    void aHostWithASmallerLinkLosesNothingAndSaysWhatToDo() throws IOException {
        allocateFor(1500);
        startContainers();

        narrowTheLinkOfB(1280);

        assertNothingIsLost();
        assertThat(cluster.overlays.get("b").describe().getLinkMtu()).isEqualTo(1280);
        assertThat(problems("a")).isEmpty();
        assertThat(problems("b"))
                .hasSize(3)
                .contains(
                        "network back-name: its MTU of 1450 is too large for this node's link (1280), so large datagrams"
                                + " are sent in fragments. Raise the link's MTU to 1500, or remove the network and create it again");
        assertThat(segmentSize(client, "10.0.2.100", 8080)).isEqualTo(1190);

        cluster.overlays.get("b").close();
        Lab.shell(cluster.hosts.get("b"), "ip link set eth0 mtu 1500");
        cluster.start("b");
        cluster.program();
        assertThat(problems("b")).isEmpty();
        assertThat(segmentSize(client, "10.0.2.100", 8080)).isEqualTo(1410);
    }

    /** Of a new connection, with the 12 bytes of its timestamps. */
    private static int segmentSize(NetworkNamespace from, String address, int port) {
        try (var call = Traffic.call(from, address, port)) {
            assertThat(call.ask()).startsWith("server");
            return 12
                    + Integer.parseInt(
                            Lab.shell(from, "ss -tiH state established").replaceFirst("(?s).* mss:(\\d+).*", "$1"));
        }
    }

    @Test
    void runningContainersGetTheMtuThatManagersAssignLater() throws IOException {
        narrowTheLinkOfB(1280);
        startContainers();
        assertThat(List.of(Lab.shell(client, "ip link show eth1"), Lab.shell(server, "ip link show eth1")))
                .satisfiesExactly(
                        a -> assertThat(a).contains("mtu 1450 "),
                        b -> assertThat(b).contains("mtu 1230 "));

        try (var call = Traffic.call(client, "10.0.2.100", 8080)) {
            allocateFor(1280);
            assertThat(call.ask()).startsWith("server");
        }

        assertThat(Lab.shell(client, "ip link show eth1")).contains("mtu 1230 ");
        assertNothingIsLost();
        assertThat(problems("b")).isEmpty();
    }

    @Test
    void portsWorkOverIpv6WithLinksOf1280AlsoInAnIngressNetworkThatWasSmaller() throws IOException {
        cluster.permit(IPV6_PORTS, true);
        setLinks(1280, "a", "b", "c");
        cluster.tables.change("ingress", network -> network.setMtu(1230));
        Lab.shell(cluster.client, "ip link set eth0 mtu 1280; ip address add 2001:db8::9/64 dev eth0 nodad");
        Lab.shell(cluster.hosts.get("c"), "ip address add 2001:db8::3/64 dev eth0 nodad");
        cluster.program();
        cluster.overlays.get("c").check();
        startContainers();

        allocateFor(1280);

        Traffic.until(
                "the port answers",
                () -> Traffic.ask(cluster.client, "2001:db8::3", 80).startsWith("server"));
        assertThat(segmentSize(cluster.client, "2001:db8::3", 80)).isEqualTo(1170);
        assertThat(segmentSize(cluster.client, "10.88.0.3", 80)).isEqualTo(1190);

        // For IPv4 the hosts are like routers, which tell a client the path's MTU.
        Lab.shell(cluster.client, "ip route add 10.88.0.3 dev eth0 mtu 1230");
        try (var datagrams = new Datagrams(cluster.client, server)) {
            datagrams.assertAllArrive(53, "2001:db8::3", "10.88.0.3");
        }
        assertThat(problems("c")).isEmpty();
    }

    @Test
    @ResourceLock(ThreeHosts.WIREGUARD)
    void theTunnelsOfEncryptedNetworksFollowTheLink() throws IOException {
        cluster.tables.change(
                "back", network -> network.getSpecBuilder().getDriverBuilder().putOptions("encrypted", ""));
        allocateFor(1500);
        startContainers();
        Traffic.until(
                "the tunnel carries",
                () -> Traffic.ask(client, "10.0.2.12", 8080).startsWith("server"));

        setLinks(1280, "a", "b");

        assertThat(Lab.shell(cluster.hidden("a", "tunnels"), "ip -o link | grep muw"))
                .contains("mtu 1220 ")
                .doesNotContain("1440");
        assertNothingIsLost();
        setLinks(1500, "a", "b");
        assertThat(problems("a")).isEmpty();
        assertThat(Lab.tables(cluster.hidden("a", "net-back"))).doesNotContain("maxseg");
    }

    @Test
    void aHostReportsTheSubnetsOfItsLinksAndRoutesButNotOurs() {
        cluster.program();
        Lab.shell(cluster.hosts.get("a"), """
            ip address add 100.64.0.1/32 dev eth0; ip route add 100.64.0.2 dev eth0 table 52
            ip route add 10.0.0.0/16 via 10.88.0.254 table 52; ip route add 128.0.0.0/1 via 10.88.0.254
            ip address add 2001:db8::1/64 dev eth0 nodad; ip address add fd7a::1/128 dev eth0 nodad
            """);
        var overlay = cluster.overlays.get("a");

        overlay.check();
        assertThat(overlay.describe().getSubnetsList()).containsExactly("10.88.0.0/24", "10.0.0.0/16", "2001:db8::/64");

        Lab.shell(cluster.hosts.get("a"), "seq 200 | sed 's#.*#route add 10.7.&.0/24 via 10.88.0.254#' | ip -batch -");
        overlay.check();
        assertThat(overlay.describe().getSubnetsList()).hasSize(64).startsWith("10.88.0.0/24", "10.0.0.0/16");
    }
}
