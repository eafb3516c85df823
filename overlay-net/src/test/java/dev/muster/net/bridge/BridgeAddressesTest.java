package dev.muster.net.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.IpamConfig;
import dev.muster.api.LocalAttachment;
import dev.muster.api.Network;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BridgeAddressesTest {
    private final Network.Builder network = Network.newBuilder();
    private final List<BridgeEndpoint> members = new ArrayList<>();

    private String join(String asked, String... promised) {
        var wanted = LocalAttachment.newBuilder().setNetwork(network).addAllPromised(List.of(promised));
        wanted.getConfigBuilder().setIpv4Address(asked);
        var assigned = new BridgeAddresses(new BridgeNetwork(network.build()), members).assign(wanted.build());
        members.add(new BridgeEndpoint(assigned));
        return (assigned.getAddress() + " " + assigned.getAddress6()).strip();
    }

    private IpamConfig.Builder subnet(String subnet, String gateway) {
        return network.getIpamBuilder().addConfigsBuilder().setSubnet(subnet).setGateway(gateway);
    }

    @Test
    void theLowestAddressThatNobodyHasOrHasAskedForIsGiven() {
        subnet("10.1.0.0/29", "10.1.0.2").putAuxiliary("printer", "10.1.0.3");
        subnet("10.2.0.0/30", "10.2.0.1");
        assertThat(List.of(join(""), join("", "10.1.0.4", "fd00::4"), join("10.1.0.4", "10.1.0.4"), join(""), join("")))
                .containsExactly("10.1.0.1/29", "10.1.0.5/29", "10.1.0.4/29", "10.1.0.6/29", "10.2.0.2/30");
        assertThatThrownBy(() -> join("")).hasMessageStartingWith("no free IPv4 address");
    }

    @Test
    void aFixedAddressMayBeOutsideOfTheRange() {
        subnet("10.1.0.0/24", "10.1.0.1").setRange("10.1.0.128/25");
        subnet("fd00::/64", "fd00::1").setRange("fd00::100/120");
        assertThat(List.of(join(""), join("10.1.0.9")))
                .containsExactly("10.1.0.128/24 fd00::100/64", "10.1.0.9/24 fd00::101/64");
    }

    @ParameterizedTest
    @CsvSource({"10.1.0.0,no subnet", "10.1.0.255,no subnet", "10.9.0.2,no subnet", "10.1.0.1,Address already in use"})
    void anAddressThatNoContainerCanHaveIsRefused(String asked, String why) {
        subnet("10.1.0.0/24", "10.1.0.1");
        assertThatThrownBy(() -> join(asked)).hasMessageStartingWith(why);
    }
}
