package dev.muster.net.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.PortProbeSpec;
import dev.muster.api.PortReport;
import dev.muster.net.ThreeHosts;
import dev.muster.net.Traffic;
import dev.muster.net.lb.Nftables;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new host and a node probe each other, as they do before a join. */
@InLab
class PortProbeKernelTest {
    private static final String HOST = ThreeHosts.CLIENT;
    private static final String NODE = "10.88.0.1";

    private static PortProbeSpec.Builder spec(String own, String peer) {
        return PortProbeSpec.newBuilder()
                .setSeed(7)
                .setAddress(own)
                .setDataPathPort(4789)
                .addPeers(peer);
    }

    /** The faults that both report. Each connects to the other's port 2377. */
    private static List<String> check(NetworkNamespace host, NetworkNamespace node) {
        var listen = List.of(new InetSocketAddress(2377));
        var manager = spec(NODE, HOST).setSeed(8).build();
        try (var _ = node.call(() -> PortProbe.open(manager, listen));
                var ofHost = host.call(() -> PortProbe.open(
                        spec(HOST, NODE).addEndpoints(NODE + ":2377").build(), listen));
                var ofNode = node.call(() -> PortProbe.open(
                        spec(NODE, HOST).addEndpoints(HOST + ":2377").build(), List.of()))) {
            var report = new FutureTask<>(ofNode::finish);
            Thread.ofVirtual().start(report);
            assertThat(ofHost.sendUntil(report::isDone)).isTrue();
            return Stream.concat(lines("host", ofHost.finish()), lines("node", report.resultNow()))
                    .toList();
        }
    }

    private static Stream<String> lines(String side, PortReport report) {
        return report.getFaultsList().stream().map(fault -> side + " " + fault.getKind() + " " + fault.getPort());
    }

    @Test
    void probesPassMustersRuleForStrangersAtAPortThatVxlanHolds() {
        try (var cluster = new ThreeHosts()) {
            cluster.web("a", "web1", 11);
            var node = cluster.hosts.get("a");
            assertThat(Lab.procNet(node, "udp")).contains(":%04X ".formatted(4789));
            assertThat(Lab.tables(node)).contains("udp dport 4789 drop");

            assertThat(check(cluster.client, node)).isEmpty();

            assertThat(Lab.tables(node) + Lab.tables(cluster.client)).doesNotContain("muster-ports");
            assertThat(Traffic.ask(cluster.client, "10.88.0.3", 80)).startsWith("web1");
        }
    }

    @Test
    @Tag("group.networks")
    void aFirewallBehindMustersRuleStillDropsThem() {
        try (var cluster = new ThreeHosts()) {
            cluster.program();
            var node = cluster.hosts.get("a");
            Lab.shell(node, "iptables -A INPUT -p udp --dport 4789 -s " + HOST + " -j REJECT");
            assertThat(check(cluster.client, node)).containsExactly("node DROPPED_HERE 4789");
        }
    }

    @Test
    void findsPortsThatTheNetworkClosesInOneDirectionAndBearsWithLoss() {
        try (var lab = Lab.open()) {
            var host = lab.host("host", HOST);
            var node = lab.host("node", NODE);
            Nftables.runIn(lab.outside(), """
                table bridge way {
                  chain through {
                    type filter hook forward priority 0;
                    ip daddr %1$s udp dport 4789 drop
                    ip daddr %2$s tcp dport 2377 drop
                    ip daddr %1$s udp dport 4792 numgen inc mod 5 != 4 drop
                    ip daddr %2$s udp dport 4792 numgen inc mod 5 != 4 drop
                  }
                }
                """.formatted(HOST, NODE));
            assertThat(check(host, node)).containsExactly("host NOT_ARRIVED 4789", "host NOT_CONNECTED 2377");
        }
    }

    @Test
    void aFirewallThatAdmitsOnlyRepliesIsClosed() {
        try (var lab = Lab.open()) {
            var host = lab.host("host", HOST);
            var node = lab.host("node", NODE);
            Nftables.runIn(host, """
                table inet wall {
                  chain in { type filter hook input priority 10; policy drop; ct state established,related accept; }
                }
                """);
            assertThat(check(host, node))
                    .containsExactly(
                            "host DROPPED_HERE 4789",
                            "host DROPPED_HERE 4792",
                            "host DROPPED_HERE 4793",
                            "node NOT_CONNECTED 2377");
        }
    }

    @Test
    void findsDatagramsThatMayNotLeaveOrComeFromAnotherAddress() {
        try (var lab = Lab.open()) {
            var host = lab.host("host", HOST);
            var node = lab.host("node", NODE);
            Nftables.runIn(host, """
                table ip wall {
                  chain out { type filter hook output priority 0; udp dport 4793 drop; }
                  chain hide { type nat hook postrouting priority 100; udp dport 4789 snat to 10.88.0.10; }
                }
                """);
            assertThat(check(host, node))
                    .containsExactly("host NOT_SENT 4793", "node NOT_ARRIVED 4789", "node NOT_ARRIVED 4793");
        }
    }

    @Test
    void theDatagramsOfAnotherCheckDoNotCount() {
        try (var lab = Lab.open()) {
            var host = lab.host("host", HOST);
            var node = lab.host("node", NODE);
            try (var ofHost = host.call(
                            () -> PortProbe.open(spec(HOST, NODE).setSeed(9).build(), List.of()));
                    var ofNode = node.call(() -> PortProbe.open(spec(NODE, HOST).build(), List.of()))) {
                var report = new FutureTask<>(ofNode::finish);
                Thread.ofVirtual().start(report);
                assertThat(ofHost.sendUntil(report::isDone)).isTrue();
                assertThat(lines("node", report.resultNow()))
                        .containsExactly("node NOT_ARRIVED 4789", "node NOT_ARRIVED 4792", "node NOT_ARRIVED 4793");
            }
        }
    }

    @Test
    void theTableBelongsToTheProcessAndAPortInUseIsRefused() {
        try (var lab = Lab.open()) {
            var host = lab.host("host", HOST);
            var listen = List.of(new InetSocketAddress(2377));
            try (var _ = host.call(() -> PortProbe.open(spec(HOST, NODE).build(), listen))) {
                assertThat(Lab.tables(host)).contains("flags owner");
                assertThatThrownBy(() ->
                                host.call(() -> PortProbe.open(spec(HOST, NODE).build(), listen)))
                        .hasMessageStartingWith("the host cannot listen on 2377/tcp: ");
            }
            assertThatThrownBy(() ->
                            host.call(() -> PortProbe.open(spec(NODE, HOST).build(), listen)))
                    .hasMessageStartingWith("the host cannot send from 10.88.0.1: ");
            assertThat(Lab.tables(host)).isEmpty();
        }
    }
}
