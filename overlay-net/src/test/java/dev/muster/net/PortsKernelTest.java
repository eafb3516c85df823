package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.lb.Nftables;
import dev.muster.net.link.Capture;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.sandbox.Sandbox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Incoming traffic through published ports, and outgoing traffic. */
@InLab
final class PortsKernelTest {
    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace web1;

    @BeforeEach
    void twoTasksOfOneService() {
        cluster = new ThreeHosts();
        web1 = cluster.web("a", "web1", 11);
        cluster.web("b", "web2", 12);
    }

    @Test
    void internalNetworksHaveNoWayOutAndOthersLeaveByTheHostsAddress() {
        cluster.traffic.serveTcp(cluster.lab.outside(), 9000, "outside");
        var inner = cluster.standalone("a", "inner", 21, "back");
        var outer = cluster.standalone("a", "outer", 22, "front");
        assertThat(Traffic.ask(outer, Lab.GATEWAY, 9000)).isEqualTo("outside 10.88.0.1");
        assertThat(Traffic.ask(inner, Lab.GATEWAY, 9000)).isEqualTo("Network is unreachable");
        assertThat(Traffic.ask(web1, Lab.GATEWAY, 9000)).isEqualTo("outside 10.88.0.1");
    }

    @Test
    void aContainerReachesItsOwnHostWhereItIsToldTo() {
        cluster.traffic.serveTcp(cluster.hosts.get("a"), 9100, "host a");
        var sandbox = published("caller", 25, List.of());
        assertThat(Traffic.ask(cluster.enter(sandbox), sandbox.hostAddress(), 9100))
                .isEqualTo("host a " + sandbox.egressAddress().orElseThrow());
    }

    @Test
    void containersDoNotReachEachOtherByTheirEgressAddresses() {
        var one = cluster.standalone("a", "one", 21, "front");
        cluster.tables.task("front", "two", "", "a", "10.0.1.22/24", true);
        cluster.program();
        var two = cluster.overlays
                .get("a")
                .attach(ClusterTables.sandbox("two", ClusterTables.attachment("front", "10.0.1.22/24"), List.of()));
        cluster.traffic.serveTcp(cluster.enter(two), 7000, "two");
        assertThat(Traffic.ask(one, "10.0.1.22", 7000)).isEqualTo("two 10.0.1.21");
        assertThat(Traffic.ask(one, two.egressAddress().orElseThrow(), 7000)).doesNotContain("two");
    }

    @Test
    void aContainerSeesNoFrameThatIsForAnother() {
        var one = published("one", 25, List.of());
        var other = published("other", 26, List.of());
        cluster.traffic.serveTcp(cluster.enter(one), 7000, "one");
        try (var capture = Capture.open(cluster.enter(other))) {
            assertThat(Traffic.ask(cluster.enter(one), Lab.GATEWAY, 9000)).isEqualTo("Connection refused");
            assertThat(Traffic.ask(cluster.hosts.get("a"), one.egressAddress().orElseThrow(), 7000))
                    .startsWith("one");
            assertThat(Traffic.ask(web1, "10.0.1.25", 7000)).startsWith("one");
            assertThat(Traffic.ask(cluster.enter(other), one.hostAddress(), 9000))
                    .isEqualTo("Connection refused");
            assertThat(capture.frames())
                    .isNotEmpty()
                    .extracting(Capture.Frame::to)
                    .isSubsetOf("10.0.1.26", other.egressAddress().orElseThrow(), "172.18.0.1", "10.0.1.2");
        }
    }

    /** What a host's tunnel carries to web1, from somebody with this address in the network. */
    private static void tunnel(NetworkNamespace from, String host, String sender) {
        var frame = ByteBuffer.allocate(64);
        frame.putInt(0x08000000).putInt(4097 << 8);
        frame.put(new Mac(Ipv4.parse("10.0.1.11")).octets()).put(new Mac(Ipv4.parse(sender)).octets());
        frame.putShort((short) 0x88b5);
        try (var socket = Traffic.udp(from, host, 4789)) {
            socket.send(new DatagramPacket(frame.array(), frame.capacity()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void tunnelsAreForTheClustersHostsAlone() {
        var container = cluster.enter(published("caller", 25, List.of()));
        var remote = cluster.standalone("b", "remote", 26, "front");
        try (var capture = Capture.open(web1)) {
            tunnel(cluster.client, "10.88.0.1", "10.9.9.1");
            tunnel(container, "10.88.0.1", "10.9.9.2");
            tunnel(remote, "10.88.0.1", "10.9.9.3");
            tunnel(cluster.hosts.get("b"), "10.88.0.1", "10.9.9.4");
            var senders = new TreeSet<String>();
            long deadline = System.nanoTime() + 60_000_000_000L;
            while (senders.isEmpty() && System.nanoTime() - deadline < 0) {
                capture.frames().forEach(frame -> senders.add(frame.from()));
                senders.removeIf(sender -> !sender.startsWith("10.9.9."));
            }
            assertThat(senders).containsExactly("10.9.9.4");
        }
    }

    @Test
    void userPortsAreClosedToContainersOnEachHost() {
        for (var host : List.of("a", "b")) {
            cluster.traffic.serveTcp(cluster.hosts.get(host), 9377, "dashboard " + host);
            cluster.traffic.serveTcp(cluster.hosts.get(host), 9378, "other " + host);
        }
        var container = cluster.enter(published("caller", 25, List.of()));
        var closed = Set.of(new InetSocketAddress("10.88.0.1", 9377), new InetSocketAddress("10.88.0.2", 9377));
        assertThat(Traffic.ask(container, "10.88.0.2", 9377)).startsWith("dashboard b");

        cluster.overlays.get("a").closeToContainers(closed);
        for (var address : List.of("10.88.0.1", "10.88.0.2")) {
            assertThat(Traffic.ask(container, address, 9377)).isEqualTo("Connection refused");
            assertThat(Traffic.ask(container, address, 9378)).startsWith("other");
            assertThat(Traffic.ask(cluster.hosts.get("a"), address, 9377)).startsWith("dashboard");
            assertThat(Traffic.ask(cluster.client, address, 9377)).startsWith("dashboard");
        }
        cluster.overlays.get("a").closeToContainers(Set.of());
        assertThat(Traffic.ask(container, "10.88.0.1", 9377)).startsWith("dashboard a");
    }

    @Test
    void portsOfTheDaemonStayItsOwnWhateverIsPublished() {
        cluster.overlays.get("a").reserve(Set.of(2377));
        cluster.traffic.serveTcp(cluster.hosts.get("a"), 2377, "the daemon");
        for (var serving : List.of(false, true)) {
            cluster.tables.task("ingress", "web1", "s1", "a", "10.0.0.11/24", serving);
            cluster.tables.service(
                    "ingress",
                    "s1",
                    "web",
                    "10.0.0.100",
                    List.of(),
                    ClusterTables.port(PortProtocol.PROTOCOL_TCP, 2377, 8080),
                    ClusterTables.port(PortProtocol.PROTOCOL_UDP, 4789, 5353));
            cluster.program();
            assertThat(Traffic.ask(cluster.client, "10.88.0.1", 2377)).startsWith("the daemon");
            assertThat(Traffic.ask(cluster.hosts.get("a"), "10.88.0.1", 2377)).startsWith("the daemon");
            assertThat(Traffic.ask(web1, "10.0.1.12", 8080)).startsWith("web2");
        }
        assertThat(cluster.overlays.get("a").problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.getMessage()).startsWith("port 2377/tcp: it is not served"));
        cluster.overlays.get("a").reserve(Set.of());
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 2377)).startsWith("web");
        cluster.overlays.get("a").reserve(Set.of(2377));
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 2377)).startsWith("the daemon");
        assertThatThrownBy(() -> published("own", 27, List.of(hostPort(2377, 80))))
                .hasMessageContaining("host port 2377/tcp is in use");
    }

    @Test
    void theHostItselfAndItsContainersUsePublishedPortsToo() {
        var host = cluster.hosts.get("a");
        assertThat(ThreeHosts.answers(host, "127.0.0.1", 80)).containsExactly("web1 10.0.0.2", "web2 10.0.0.2");
        assertThat(ThreeHosts.answers(host, "10.88.0.1", 80)).containsExactly("web1 10.88.0.1", "web2 10.88.0.1");
        assertThat(ThreeHosts.answers(cluster.hosts.get("c"), "127.0.0.1", 80)).hasSize(2);
        assertThat(ThreeHosts.answers(cluster.hosts.get("c"), "10.88.0.1", 80))
                .containsExactly("web1 10.88.0.3", "web2 10.88.0.3");
        var outer = cluster.standalone("a", "outer", 22, "front");
        assertThat(ThreeHosts.answers(outer, "10.88.0.1", 80)).containsExactly("web1 10.0.0.2", "web2 10.0.0.2");
        assertThat(ThreeHosts.answers(web1, "10.88.0.1", 80)).hasSize(2);
    }

    @Test
    void datagramsGoThroughTheMeshToo() {
        for (var host : ThreeHosts.HOSTS.values()) {
            var answers = new TreeSet<String>();
            for (int i = 0; i < 4; i++) {
                answers.add(Traffic.askUdp(cluster.client, host, 53));
            }
            assertThat(answers).containsExactly("web1 " + ThreeHosts.CLIENT, "web2 " + ThreeHosts.CLIENT);
        }
    }

    @Test
    void oneClientPortThroughEachHostIsAConnectionEach() {
        cluster.tables.task("ingress", "web2", "s1", "b", "10.0.0.12/24", false);
        cluster.program();
        var calls = ThreeHosts.HOSTS.values().stream()
                .map(host -> Traffic.call(cluster.client, 40000, host, 80))
                .toList();
        for (int round = 0; round < 2; round++) {
            assertThat(calls).extracting(Traffic.Call::ask).containsOnly("web1 " + ThreeHosts.CLIENT);
        }
        calls.forEach(Traffic.Call::close);
    }

    @Test
    void servicesThatPublishAPortDoNotReachEachOthersOtherPorts() {
        var neighbour = cluster.standalone("a", "neighbour", 21, "ingress");
        var remote = cluster.standalone("b", "remote", 22, "ingress");
        assertThat(Traffic.ask(neighbour, "10.0.0.11", 8080)).isEqualTo("Connect timed out");
        assertThat(Traffic.ask(remote, "10.0.0.11", 8080)).isEqualTo("Connect timed out");
        assertThat(ThreeHosts.answers(remote, "10.88.0.1", 80)).hasSize(2);
    }

    /** The task's node tries again. */
    @Test
    void aFailedRemovalIsRetried() {
        var sandbox = published("pub", 23, List.of(hostPort(8088, 7000)));
        var overlay = cluster.overlays.get("a");
        try (var owner = cluster.hosts.get("a").call(Nftables::open)) {
            owner.run("delete table ip muster-mu\n");
            owner.run("table ip muster-mu {\n  flags owner;\n}\n");
            assertThatThrownBy(() -> overlay.detach("pub")).isInstanceOf(OverlayException.class);
            assertThat(sandbox.netns()).exists();
            owner.run("delete table ip muster-mu\n");
        }

        overlay.detach("pub");

        assertThat(sandbox.netns()).doesNotExist();
        assertThat(overlay.sandboxes()).doesNotContain("pub");
    }

    @Test
    void hostPortsLeadToTheContainerAndAreNotGivenTwice() {
        var fixed = hostPort(8088, 7000);
        var sandbox = published("pub", 23, List.of(fixed, hostPort(0, 7000)));
        int chosen = sandbox.hostPorts().get(1).getPublishedPort();
        cluster.traffic.serveTcp(cluster.enter(sandbox), 7000, "pub");
        assertThat(chosen).isPositive();
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 8088)).isEqualTo("pub " + ThreeHosts.CLIENT);
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", chosen)).isEqualTo("pub " + ThreeHosts.CLIENT);
        assertThat(Traffic.ask(cluster.hosts.get("a"), "127.0.0.1", 8088)).startsWith("pub ");
        assertThat(Traffic.ask(cluster.client, "10.88.0.2", 8088)).isEqualTo("Connection refused");

        assertThatThrownBy(() -> published("pub2", 24, List.of(fixed)))
                .isInstanceOf(OverlayException.class)
                .hasMessage("host port 8088/tcp is already published on this node by another container");
        cluster.traffic.serveTcp(cluster.hosts.get("a"), 8099, "a process");
        assertThatThrownBy(() -> published("pub2", 24, List.of(hostPort(8099, 7000))))
                .hasMessageContaining("host port 8099/tcp is in use by a process of this host");
        assertThat(cluster.overlays.get("a").sandboxes()).doesNotContain("pub2");

        cluster.traffic.serveTcp(cluster.hosts.get("a"), "127.0.0.53", 8053, "a stub");
        var beside = published(
                "beside",
                25,
                List.of(hostPort(8053, 7000).toBuilder().setHostIp("10.88.0.1").build()));
        cluster.traffic.serveTcp(cluster.enter(beside), 7000, "beside");
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 8053)).startsWith("beside ");
        assertThat(Traffic.ask(cluster.hosts.get("a"), "127.0.0.53", 8053)).startsWith("a stub ");

        cluster.overlays.get("a").detach("pub");
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 8088)).isEqualTo("Connection refused");
        assertThat(published("pub2", 24, List.of(fixed)).hostPorts()).containsExactly(fixed);
    }

    @Test
    void aFirewallThatRemovesEverythingIsRepairedByTheNextCall() {
        try (var nftables = cluster.hosts.get("c").call(Nftables::open)) {
            nftables.run("flush ruleset");
            // Before the slow close, so that no periodic repair comes first.
            assertThat(Traffic.ask(cluster.client, "10.88.0.3", 80)).isEqualTo("Connection refused");
        }
        cluster.program();
        assertThat(ThreeHosts.answers(cluster.client, "10.88.0.3", 80))
                .containsExactly("web1 " + ThreeHosts.CLIENT, "web2 " + ThreeHosts.CLIENT);
    }

    @Test
    void containersOnTheIngressNetworkDoNotReachTheHostByIt() {
        cluster.traffic.serveTcp(cluster.hosts.get("a"), 2222, "the host");
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 2222)).startsWith("the host");
        assertThat(Traffic.ask(web1, "10.0.0.2", 2222)).isEqualTo("Connect timed out");
    }

    @Test
    void aPortForOneAddressIsOpenThereOnly() {
        var local = hostPort(8088, 7000).toBuilder().setHostIp("127.0.0.1").build();
        var outer = hostPort(8089, 7000).toBuilder().setHostIp("10.88.0.1").build();
        cluster.traffic.serveTcp(cluster.enter(published("pub", 23, List.of(local, outer))), 7000, "pub");
        var host = cluster.hosts.get("a");

        assertThat(Traffic.ask(host, "127.0.0.1", 8088)).startsWith("pub ");
        assertThat(Traffic.ask(cluster.client, "10.88.0.1", 8089)).startsWith("pub ");
        assertThat(List.of(
                        Traffic.ask(cluster.client, "10.88.0.1", 8088),
                        Traffic.ask(web1, "10.88.0.1", 8088),
                        Traffic.ask(host, "127.0.0.1", 8089)))
                .containsOnly("Connection refused");
        assertThatThrownBy(() -> published(
                        "pub2",
                        24,
                        List.of(hostPort(0, 1).toBuilder()
                                .setHostIp("10.88.0.2")
                                .build())))
                .hasMessageContaining("this host has no such address");
    }

    private Sandbox published(String id, int address, List<PortConfig> ports) {
        cluster.tables.task("front", id, "", "a", ThreeHosts.address("front", address), true);
        cluster.program();
        return cluster.overlays
                .get("a")
                .attach(ClusterTables.sandbox(
                        id, ClusterTables.attachment("front", ThreeHosts.address("front", address)), ports));
    }

    private static PortConfig hostPort(int published, int target) {
        return ClusterTables.port(PortProtocol.PROTOCOL_TCP, published, target).toBuilder()
                .setPublishMode(PublishMode.PUBLISH_HOST)
                .build();
    }
}
