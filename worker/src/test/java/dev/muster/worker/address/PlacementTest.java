package dev.muster.worker.address;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.FloatingAddress;
import dev.muster.api.Ids;
import dev.muster.net.link.HostInterfaces;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kernel")
class PlacementTest {
    @Test
    void reportsALinkThatWasRemovedAfterItsAddressWasListed() {
        var address = FloatingAddress.newBuilder().setId("a".repeat(Ids.LENGTH));
        address.getSpecBuilder().setName("web").addAddresses("192.0.2.100");
        var own = address.addCandidatesBuilder().setDataPathAddress("192.0.2.1").build();
        var listed = List.of(new HostInterfaces.Assigned(Integer.MAX_VALUE, InetAddress.ofLiteral("192.0.2.1"), 24));

        try (var host = new HostInterfaces()) {
            assertThatThrownBy(() -> Placement.of(address.build(), own, host, listed, "mu"))
                    .isInstanceOf(Placement.Unable.class)
                    .hasMessageContaining("has just been removed");
        }
    }
}
