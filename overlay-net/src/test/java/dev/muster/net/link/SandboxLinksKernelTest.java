package dev.muster.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

@InLab
final class SandboxLinksKernelTest {
    /** A route to the address alone is what makes the kernel deliver its packets. */
    private static boolean receives(Ipv4 address) {
        var route = HexFormat.of().formatHex(DerivedIpv6Requests.derived(address)) + " 80 ";
        try {
            return Files.readString(Path.of("/proc/thread-self/net/ipv6_route")).contains(route);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void anIpv6AddressReceivesAsSoonAsItIsAdded() {
        try (var lab = Lab.open()) {
            lab.host("a", "10.88.0.1").run(() -> {
                for (int i = 2; i < 200; i++) {
                    var address = InterfaceAddress.parse("172.30.0." + i + "/24");
                    var links = new SandboxLinks();
                    links.reachIpv6(SandboxLinks.Link.at(0), address, Ipv4.parse("172.30.0.1"));
                    links.execute();

                    assertThat(receives(address.address())).as("%s", address).isTrue();
                }
            });
        }
    }
}
