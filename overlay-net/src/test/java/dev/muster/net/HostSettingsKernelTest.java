package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.config.OverlayConfig;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Hosts that do not route, that have jumbo frames, or that ignore pings. */
@InLab
final class HostSettingsKernelTest {
    @AutoClose
    private ThreeHosts cluster;

    @BeforeEach
    void threeHosts() {
        cluster = new ThreeHosts();
    }

    /** A namespace behind a second link of host a, which the client routes to through that host. */
    private NetworkNamespace privateNetwork() {
        var behind = cluster.lab.host("private", "10.88.0.20");
        Lab.shell(cluster.hosts.get("a"), """
            ip link add eth1 up type veth peer name eth1 netns %s; ip addr add 192.168.7.1/24 dev eth1
            """.formatted(cluster.lab.path("private")));
        Lab.shell(behind, """
            ip link delete eth0; ip link set eth1 up; ip addr add 192.168.7.2/24 dev eth1
            ip route add default via 192.168.7.1
            """);
        Lab.shell(cluster.client, "ip route add 192.168.7.0/24 via 10.88.0.1");
        return behind;
    }

    private static boolean reaches(NetworkNamespace from, String address) {
        return Lab.shell(from, "ping -c 1 -W 1 " + address + " || true").contains("1 received");
    }

    @Test
    void aHostThatDidNotForwardRoutesOnlyForContainersUnlessItIsAllowed() {
        var host = cluster.hosts.get("a");
        cluster.overlays.get("a").close();
        Overlay.destroyAll(cluster.config("a"));
        Lab.shell(host, "echo 0 >/proc/sys/net/ipv4/ip_forward");
        cluster.start("a");
        var behind = privateNetwork();
        var web = cluster.web("a", "web1", 11);

        assertThat(reaches(web, "192.168.7.2")).isTrue();
        assertThat(Traffic.ask(behind, "192.168.7.1", 80)).startsWith("web1");
        assertThat(reaches(cluster.client, "192.168.7.2")).isFalse();

        Lab.shell(host, "nft flush ruleset");
        cluster.permit(OverlayConfig.Permission.ROUTING, false);
        assertThat(reaches(cluster.client, "192.168.7.2"))
                .as("under the next daemon")
                .isFalse();

        Lab.shell(host, """
            ip addr flush dev eth1; ip link add docker0 up type bridge; ip link set eth1 master docker0
            ip addr add 192.168.7.1/24 dev docker0
            """);
        Traffic.until("the bridge of another program is routed", () -> reaches(behind, ThreeHosts.CLIENT));

        cluster.permit(OverlayConfig.Permission.ROUTING, true);
        assertThat(reaches(cluster.client, "192.168.7.2")).isTrue();
    }

    @Test
    void forwardingEndsWithTheOverlayIfItBeganWithIt() {
        var host = cluster.hosts.get("a");
        Lab.shell(host, "echo 0 >/proc/sys/net/ipv4/ip_forward");
        cluster.overlays.get("a").check();
        cluster.overlays.remove("a").close();

        Overlay.destroyAll(cluster.config("a"));

        assertThat(Lab.shell(host, "cat /proc/sys/net/ipv4/ip_forward")).isEqualTo("0\n");
        assertThat(Lab.tables(host)).isEmpty();
    }

    @Test
    void jumboFramesOfAHostDoNotRaiseTheMtuOfNetworks() {
        cluster.overlays.get("a").close();
        Lab.shell(cluster.hosts.get("a"), "ip link set eth0 mtu 9001");
        cluster.start("a");
        cluster.program();
        assertThat(Lab.shell(cluster.hosts.get("a"), "ip link show mu-ingress")).contains("mtu 1450 ");
    }

    @Test
    void aHostThatHasJoinedAgainIsNotSilentForItsFormerNode() {
        cluster.tables.node("former", "10.88.0.2").member("ingress", "former", "10.0.0.9/24");
        cluster.web("a", "web1", 11);
        cluster.web("b", "web2", 12);

        var other = cluster.hosts.get("b");
        Traffic.until("the host has answered many rounds", () -> Lab.icmpCount(other, "OutEchoReps") > 30);

        cluster.overlays
                .values()
                .forEach(overlay -> assertThat(overlay.silentHosts()).isEmpty());
    }

    @Test
    void aHostThatStopsAnsweringPingsIsNotSilent() {
        cluster.web("a", "web1", 11);
        cluster.web("b", "web2", 12);
        var other = cluster.hosts.get("b");
        Traffic.until("the host has answered", () -> Lab.icmpCount(other, "OutEchoReps") > 5);

        Lab.shell(other, "echo 1 >/proc/sys/net/ipv4/icmp_echo_ignore_all");
        long before = Lab.icmpCount(other, "InEchos");
        Traffic.until("it has ignored many pings", () -> Lab.icmpCount(other, "InEchos") > before + 20);

        assertThat(cluster.overlays.get("c").describe().getSilentHostsList()).isEmpty();
        cluster.silence("b", "c");
    }
}
