package dev.muster.net.lb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortProtocol;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.PublishedPort;
import dev.muster.net.plan.Slots;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The commands that are generated for a change. The kernel tests show that the kernel accepts them. */
final class TableTextTest {
    private static final Ipv4 VIP = Ipv4.parse("10.0.1.100");
    private static final VipText VIPS = new VipText(IpVersion.V4);
    private static final PublishedPort HTTP = new PublishedPort(PortProtocol.PROTOCOL_TCP, 80);

    private static Slots slots(int port, String... backends) {
        return new Slots(List.of(backends).stream().map(Ipv4::parse).toList(), port);
    }

    private static <K extends Comparable<K>> Balance<K> balance(K key, Slots slots) {
        return new Balance<>(new TreeMap<>(Map.of(key, slots)));
    }

    private static VipTable.State vips(Balance<Ipv4> balance, String... local) {
        return new VipTable.State(
                Ipv4.parse("10.0.1.2"),
                balance,
                new TreeSet<>(List.of(local).stream().map(Ipv4::parse).toList()));
    }

    @Test
    void aReplacedTaskIsOneElement() {
        assertThat(VIPS.elements(
                        vips(balance(VIP, slots(0, "10.0.1.11", "10.0.1.12"))),
                        vips(balance(VIP, slots(0, "10.0.1.11", "10.0.1.13")))))
                .isEqualTo("""
                    delete element ip muster slots { 10.0.1.100 . 1 }
                    add element ip muster slots { 10.0.1.100 . 1 : 10.0.1.13 }
                    """);
    }

    @Test
    void oneTaskMoreIsOneElementAndTheRuleThatCounts() {
        assertThat(VIPS.elements(
                        vips(balance(VIP, slots(0, "10.0.1.11"))),
                        vips(balance(VIP, slots(0, "10.0.1.11", "10.0.1.12")), "10.0.1.12")))
                .isEqualTo("""
                    add element ip muster selfcalls { 10.0.1.12 . 10.0.1.12 }
                    add element ip muster slots { 10.0.1.100 . 1 : 10.0.1.12 }
                    flush chain ip muster vip-0a000164
                    add rule ip muster vip-0a000164 dnat to ip daddr . numgen inc mod 2 map @slots
                    """);
    }

    @Test
    void theFirstTaskOpensAnAddressAndTheLastClosesIt() {
        var none = vips(balance(VIP, slots(0)));
        var one = vips(balance(VIP, slots(0, "10.0.1.11")));
        assertThat(VIPS.elements(none, one)).isEqualTo("""
            add chain ip muster vip-0a000164
            add element ip muster slots { 10.0.1.100 . 0 : 10.0.1.11 }
            add rule ip muster vip-0a000164 dnat to ip daddr . numgen inc mod 1 map @slots
            add element ip muster vips { 10.0.1.100 : goto vip-0a000164 }
            """);
        assertThat(VIPS.elements(one, none)).isEqualTo("""
            delete element ip muster vips { 10.0.1.100 }
            flush chain ip muster vip-0a000164
            delete chain ip muster vip-0a000164
            delete element ip muster slots { 10.0.1.100 . 0 }
            """);
        assertThat(VIPS.elements(vips(Balance.empty()), none)).isEmpty();
    }

    private static HostTable.State host(Balance<PublishedPort> mesh, Map<PublishedPort, HostTable.Target> hostPorts) {
        return new HostTable.State(
                new HostTable.Frame(
                        "mu-egress", InterfaceAddress.parse("172.18.0.1/16"), "mu-ingress", 4789, Optional.empty()),
                new TreeSet<>(Set.of(Ipv4.parse("10.88.0.2"))),
                mesh,
                new TreeMap<>(hostPorts),
                Map.of(),
                Set.of(),
                Set.of());
    }

    @Test
    void aPublishedPortWithoutTasksIsRefused() {
        var served = host(balance(HTTP, slots(8080, "10.0.0.11")), Map.of());
        var unserved = host(balance(HTTP, slots(8080)), Map.of());
        assertThat(HostTable.changes("muster-mu", served, unserved)).isEqualTo("""
            delete element ip muster-mu published { tcp . 80 }
            flush chain ip muster-mu port-tcp-80
            delete chain ip muster-mu port-tcp-80
            delete element ip muster-mu slots { tcp . 80 . 0 }
            add element ip muster-mu unserved { tcp . 80 }
            """);
        assertThat(HostTable.changes("muster-mu", unserved, served)).isEqualTo("""
            delete element ip muster-mu unserved { tcp . 80 }
            add chain ip muster-mu port-tcp-80
            add element ip muster-mu slots { tcp . 80 . 0 : 10.0.0.11 }
            add rule ip muster-mu port-tcp-80 meta l4proto tcp ct timeout set "unanswered" dnat to meta l4proto . th dport . numgen inc mod 1 map @slots:8080
            add element ip muster-mu published { tcp . 80 : goto port-tcp-80 }
            """);
    }

    @Test
    void anotherTargetPortIsAnotherRule() {
        assertThat(HostTable.changes(
                        "muster-mu",
                        host(balance(HTTP, slots(8080, "10.0.0.11")), Map.of()),
                        host(balance(HTTP, slots(9090, "10.0.0.11")), Map.of())))
                .isEqualTo("""
                    flush chain ip muster-mu port-tcp-80
                    add rule ip muster-mu port-tcp-80 meta l4proto tcp ct timeout set "unanswered" dnat to meta l4proto . th dport . numgen inc mod 1 map @slots:9090
                    """);
    }

    @Test
    void hostPortsAreElements() {
        var one = host(Balance.empty(), Map.of(HTTP, new HostTable.Target(Ipv4.parse("172.18.0.2"), 8080)));
        var other = host(Balance.empty(), Map.of(HTTP, new HostTable.Target(Ipv4.parse("172.18.0.3"), 8080)));
        assertThat(HostTable.changes("muster-mu", one, other)).isEqualTo("""
            delete element ip muster-mu hostports { tcp . 80 }
            add element ip muster-mu hostports { tcp . 80 : 172.18.0.3 . 8080 }
            """);
        assertThat(HostTable.changes("muster-mu", other, other)).isEmpty();
    }

    @Test
    void eachPortClosedToContainersIsASetElement() {
        var open = host(Balance.empty(), Map.of());
        var closed = new HostTable.State(
                open.frame(),
                open.peers(),
                open.mesh(),
                open.hostPorts(),
                Map.of(),
                Set.of(
                        new HostTable.Target(Ipv4.parse("10.88.0.3"), 9377),
                        new HostTable.Target(Ipv4.parse("10.88.0.2"), 9377)),
                Set.of());
        assertThat(HostTable.changes("muster-mu", open, closed))
                .isEqualTo("add element ip muster-mu closed { 10.88.0.2 . 9377, 10.88.0.3 . 9377 }\n");
        assertThat(HostTable.changes("muster-mu", closed, open))
                .isEqualTo("delete element ip muster-mu closed { 10.88.0.2 . 9377, 10.88.0.3 . 9377 }\n");
    }

    @Test
    void aHostOnTheIngressNetworkIsOneElementInEachMap() {
        assertThat(SandboxTable.entries(new TreeSet<>(Set.of(Ipv4.parse("10.0.0.2"), Ipv4.parse("10.0.0.3")))))
                .isEqualTo("""
                    flush map ip muster entries
                    flush map ip muster zones
                    flush map netdev muster exits
                    add element ip muster entries { 02:42:0a:00:00:02 : 0x4d000002, 02:42:0a:00:00:03 : 0x4d000003 }
                    add element ip muster zones { 02:42:0a:00:00:02 : 2, 02:42:0a:00:00:03 : 3 }
                    add element netdev muster exits { 0x4d000002 : 02:42:0a:00:00:02, 0x4d000003 : 02:42:0a:00:00:03 }
                    """);
    }
}
