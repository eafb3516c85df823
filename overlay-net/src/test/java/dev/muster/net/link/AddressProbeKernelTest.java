package dev.muster.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.plan.Ipv4;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

@InLab
final class AddressProbeKernelTest {
    private static Optional<AddressProbe> probe(NetworkNamespace host, String address) {
        return host.call(() -> AddressProbe.of(Ipv4.parse(address)));
    }

    private static Set<String> others(NetworkNamespace host) {
        return host.call(probe(host, "10.88.0.1").orElseThrow()::others);
    }

    @Test
    void findsAnotherHostWithTheAddressAndChangesNoCache() {
        try (var lab = Lab.open()) {
            var original = lab.host("a", "10.88.0.1");
            var clone = lab.host("b", "10.88.0.2");
            var peer = lab.host("c", "10.88.0.3");
            Lab.shell(peer, "ip neigh add 10.88.0.1 lladdr 02:42:0a:58:00:01 dev eth0 nud stale");
            assertThat(others(original)).isEmpty();

            Lab.shell(clone, "ip addr flush dev eth0; ip addr add 10.88.0.1/24 dev eth0");

            assertThat(others(original)).containsExactly("02:42:0a:58:00:02");
            assertThat(others(clone)).containsExactly("02:42:0a:58:00:01");
            assertThat(Lab.shell(peer, "ip -4 neigh")).contains("02:42:0a:58:00:01");
        }
    }

    @Test
    void anotherLinkOfThisHostIsNoOtherHost() {
        try (var lab = Lab.open()) {
            var host = lab.host("a", "10.88.0.1");
            Lab.shell(
                    lab.outside(),
                    "ip link add second master fabric up type veth peer name eth1 netns " + lab.path("a"));
            Lab.shell(host, "ip link set eth1 up");

            assertThat(others(host)).isEmpty();
        }
    }

    @Test
    void needsTheAddressOnALinkWithArp() {
        try (var lab = Lab.open()) {
            var host = lab.host("a", "10.88.0.1");
            assertThat(probe(host, "10.88.0.1").map(AddressProbe::mac)).contains("02:42:0a:58:00:01");
            assertThat(probe(host, "10.88.0.2")).isEmpty();
            assertThat(probe(host, "127.0.0.1")).isEmpty();
            Lab.shell(host, "ip link set eth0 arp off");
            assertThat(probe(host, "10.88.0.1")).isEmpty();
        }
    }
}
