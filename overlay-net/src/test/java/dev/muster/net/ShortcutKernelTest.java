package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.config.OverlayConfig;
import dev.muster.net.lb.Nftables;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Busy connections skip the bridge, and nobody can tell the difference. */
@InLab
final class ShortcutKernelTest {
    private static final String VIP = "10.0.1.100";
    private static final int EXCHANGES = 200;

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace web1;
    private NetworkNamespace web2;
    private NetworkNamespace inner;
    private NetworkNamespace front;

    @BeforeEach
    void aClientBesideOneOfTwoTasks() {
        cluster = new ThreeHosts();
        web1 = cluster.web("a", "web1", 11);
        web2 = cluster.web("b", "web2", 12);
        inner = cluster.standalone("a", "inner", 20, "front");
        front = cluster.hidden("a", "net-front");
        Nftables.runIn(front, "table ip watch { chain bridged { type filter hook forward priority 0; counter; }; }");
    }

    private long bridged() {
        return Long.parseLong(
                Nftables.runIn(front, "list table ip watch").replaceFirst("(?s).*counter packets (\\d+) .*", "$1"));
    }

    /** Uses a connection until hardly any of its packets cross the bridge. Every answer must be the expected one. */
    private void awaitShortcut(Traffic.Call call, String answer) {
        Traffic.until("the connection takes the shortcut to " + answer, () -> {
            long before = bridged();
            for (int i = 0; i < EXCHANGES; i++) {
                assertThat(call.ask()).isEqualTo(answer);
            }
            return bridged() - before < EXCHANGES / 10;
        });
    }

    private void everyPathTakesTheShortcut() {
        for (var server : List.of("web1", "web2")) {
            try (var byVip = cluster.callUntil(server, inner, VIP, 8080);
                    var direct = Traffic.call(inner, server.equals("web1") ? "10.0.1.11" : "10.0.1.12", 8080)) {
                awaitShortcut(byVip, server + " 10.0.1.20");
                awaitShortcut(direct, server + " 10.0.1.20");
            }
        }
        try (var own = cluster.callUntil("web1", web1, VIP, 8080)) {
            awaitShortcut(own, "web1 10.0.1.2");
        }
    }

    @Test
    void checksumsAreRightWhoeverComputesThem() {
        // The links between the hosts compute them after the translation, and the containers before it.
        cluster.hosts.values().forEach(host -> Lab.shell(host, "ethtool -K eth0 tx off"));
        everyPathTakesTheShortcut();
        Lab.shell(inner, "ethtool -K eth0 tx off");
        List.of(web1, web2).forEach(task -> Lab.shell(task, "ethtool -K eth0 tx off"));
        everyPathTakesTheShortcut();
        for (var container : List.of(inner, web1, web2)) {
            assertThat(Lab.shell(container, "nstat -as TcpInCsumErrors IpExtInCsumErrors IpInHdrErrors"))
                    .doesNotContain("Errors");
        }
    }

    @Test
    void aNewConnectionFromTheSamePortGoesToItsOwnTask() {
        // Frees the port as soon as its connection has ended.
        Lab.shell(inner, "sysctl net.ipv4.tcp_max_tw_buckets=0");
        var answers = new TreeSet<String>();
        for (int i = 0; i < 4; i++) {
            var call = Traffic.call(inner, 20000, VIP, 8080);
            var answer = call.ask();
            answers.add(answer);
            awaitShortcut(call, answer);
            // Renews the route just before the connection ends.
            assertThat(call.ask()).isEqualTo(answer);
            call.finish();
        }
        assertThat(answers).containsExactly("web1 10.0.1.20", "web2 10.0.1.20");
    }

    @Test
    void aConnectionThatBecomesIdleIsRememberedForDaysUntilItIsReset() {
        try (var call = cluster.callUntil("web2", inner, VIP, 8080)) {
            awaitShortcut(call, "web2 10.0.1.20");
            assertThat(secondsLeft()).isGreaterThan(4 * 24 * 3600);
            call.abort();
            Traffic.until("the reset has been seen", () -> secondsLeft() <= 10);
        }
    }

    @Test
    void aResetOfTheServerEndsTheConnectionForBothSides() {
        List.of(inner, web2).forEach(end -> Lab.shell(end, "ethtool -K eth0 tx off"));
        try (var call = cluster.callUntil("web2", inner, VIP, 8080)) {
            awaitShortcut(call, "web2 10.0.1.20");
            Lab.shell(
                    web2,
                    "nft 'table ip end { chain in { type filter hook input priority 0; tcp dport 8080 reject with tcp reset; }; }'");
            assertThat(call.ask()).contains("reset");
            assertThat(secondsLeft()).isLessThanOrEqualTo(10);
        }
    }

    @Test
    void connectionsToALostHostAreForgottenWhenItsTaskIsGivenUp() {
        try (var call = cluster.callUntil("web2", inner, VIP, 8080)) {
            awaitShortcut(call, "web2 10.0.1.20");
            cluster.silence("b", "a");
            assertThat(secondsLeft()).isPositive();
            cluster.tables.task("front", "web2", "s1", "b", "10.0.1.12/24", false);
            cluster.overlays.get("a").program(cluster.tables.of("a"));
            assertThat(secondsLeft()).isZero();
        }
    }

    /** How long the kernel will remember the connection to web2. */
    private int secondsLeft() {
        return Integer.parseInt(Lab.shell(
                        front,
                        "awk '/ tcp .*src=10.0.1.12/ { left = $5 } END { print left + 0 }' /proc/net/nf_conntrack")
                .strip());
    }

    @Test
    void theContainersStatisticsCountEveryPacket() {
        try (var call = Traffic.call(inner, "10.0.1.12", 8080)) {
            awaitShortcut(call, "web2 10.0.1.20");
            var counts = Lab.shell(
                    inner, "nstat -as TcpInSegs | awk 'NR > 1 { print $2 }'; awk '/eth0:/ { print $3 }' /proc/net/dev");
            var segmentsAndPackets = counts.lines().map(Integer::parseInt).toList();
            assertThat(segmentsAndPackets.getLast()).isGreaterThanOrEqualTo(segmentsAndPackets.getFirst());
        }
    }

    @Test
    void shortcutsComeBackAndOutliveTheDaemon() {
        var faults = List.of(
                "tc qdisc delete dev p0a000114 clsact",
                "tc filter delete block 1",
                "tc filter delete block 2",
                "ip link delete vx0",
                "ip link delete p0a000114");
        try (var call = cluster.callUntil("web2", inner, VIP, 8080)) {
            for (var fault : faults) {
                Lab.shell(front, fault);
                cluster.overlays.get("a").check();
                awaitShortcut(call, "web2 10.0.1.20");
            }
            cluster.overlays.get("a").close();
            awaitShortcut(call, "web2 10.0.1.20");
            cluster.start("a");
            cluster.program();
            awaitShortcut(call, "web2 10.0.1.20");
        }
    }

    @Test
    void switchingShortcutsOffRemovesThemAndKeepsOpenConnections() {
        try (var call = cluster.callUntil("web2", inner, VIP, 8080)) {
            awaitShortcut(call, "web2 10.0.1.20");

            cluster.permit(OverlayConfig.Permission.SHORTCUTS, false);
            var late = cluster.standalone("a", "late", 21, "front");
            cluster.overlays.get("a").check();

            for (var network : List.of(front, cluster.hidden("a", "net-ingress"), cluster.hidden("b", "net-back"))) {
                assertThat(Lab.shell(network, "tc qdisc show")).doesNotContain("clsact");
            }
            long before = bridged();
            for (int i = 0; i < EXCHANGES; i++) {
                assertThat(call.ask()).isEqualTo("web2 10.0.1.20");
            }
            assertThat(bridged() - before).isGreaterThanOrEqualTo(2 * EXCHANGES);
            assertThat(ThreeHosts.answers(late, VIP, 8080)).containsExactly("web1 10.0.1.21", "web2 10.0.1.21");

            cluster.permit(OverlayConfig.Permission.SHORTCUTS, true);
            awaitShortcut(call, "web2 10.0.1.20");
        }
    }

    @Test
    @Tag("group.networks")
    void tunnelsAreTrackedOnlyOnceAnotherFirewallMayNeedIt() {
        var host = cluster.hosts.get("b");
        var tunnels = "grep -o 'sport=[0-9]* dport=4789' /proc/net/nf_conntrack | cat";
        // Probes of other hosts may have arrived while this one was being set up.
        var earlier = Lab.shell(host, tunnels).lines().toList();
        assertThat(Traffic.ask(inner, "10.0.1.12", 8080)).startsWith("web2");
        assertThat(Lab.shell(host, tunnels).lines()).isSubsetOf(earlier);

        Lab.shell(host, "iptables -A INPUT -p udp -m state --state NEW,ESTABLISHED -j ACCEPT; iptables -P INPUT DROP");
        cluster.overlays.get("b").check();
        assertThat(Traffic.ask(inner, "10.0.1.12", 8080)).startsWith("web2");

        Lab.shell(host, "nft flush ruleset");
        cluster.overlays.get("b").check();
        assertThat(Lab.tables(host)).contains("chain screening").doesNotContain("notrack");
    }

    @Test
    @Tag("group.networks")
    void rulesOfLegacyIptablesTurnTrackingOnToo() {
        var host = cluster.hosts.get("b");
        Lab.shell(host, "iptables-legacy -A INPUT -p udp -m state --state UNTRACKED -j DROP");
        cluster.overlays.get("b").check();
        assertThat(Traffic.ask(inner, "10.0.1.12", 8080)).startsWith("web2");
    }

    /** The kernel refuses the program, because a filter of another kind has its place. */
    @Test
    void aNetworkWorksWithoutShortcuts() {
        // In one process, so that no periodic repair comes between the two.
        Lab.shell(front, """
            tc -batch - <<END
            filter delete block 1
            filter add block 1 prio 1 protocol ip u32 match u32 0 0
            END
            """);
        cluster.overlays.get("a").check();

        var late = cluster.standalone("a", "late", 21, "front");

        assertThat(Lab.shell(front, "tc filter show block 1")).doesNotContain("bpf");
        assertThat(ThreeHosts.answers(late, VIP, 8080)).containsExactly("web1 10.0.1.21", "web2 10.0.1.21");
    }
}
