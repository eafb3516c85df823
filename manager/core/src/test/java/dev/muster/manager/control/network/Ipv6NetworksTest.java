package dev.muster.manager.control.network;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.check.NetworkSpecCheck;
import dev.muster.manager.state.ClusterStateBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which networks with IPv6 may be created. */
class Ipv6NetworksTest {
    private static NetworkSpec spec(String text) throws TextFormat.ParseException {
        return TextFormat.parse("annotations { name: 'n' } " + text, NetworkSpec.class);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '"', textBlock = """
        ipam { configs { subnet: 'fd00::/64' } } => needs --ipv6
        ipv6: true ingress: true => published ports work over IPv6 without it
        ipv6: true driver { options { key: 'com.docker.network.driver.mtu' value: '1279' } } => at least 1280, not 1279
        ipv6: true ipam { configs { subnet: 'fd00::/64' } configs { subnet: 'fd01::/64' } } => at most one IPv6 subnet
        ipv6: true ipam { configs { subnet: 'fd00::' } } => invalid subnet fd00::
        ipv6: true ipam { configs { subnet: 'fd00::5/64' } } => it should be fd00::/64
        ipv6: true ipam { configs { subnet: 'fe80::/64' } } => part of 2000::/3 or fc00::/7
        ipv6: true ipam { configs { subnet: 'fd00::/8' } } => which published ports use
        ipv6: true ipam { configs { subnet: 'fd00::/64' range: 'fd00::/80' } } => are derived from the IPv4 addresses
        ipv6: true ipam { configs { subnet: 'fd00::/64' gateway: 'fd00::2' } } => it is fd00::1, not fd00::2
        ipv6: true ipam { configs { subnet: 'fd00::/120' } configs { subnet: '10.1.0.0/23' } } => 512 IPv4 addresses
        """)
    void refusalsSayWhatToChange(String text, String message) throws TextFormat.ParseException {
        var spec = spec(text);
        assertThatThrownBy(() -> NetworkSpecCheck.check(spec)).hasMessageContaining(message);
    }

    @Test
    void aSubnetBelongsToOneNetwork() throws TextFormat.ParseException {
        var first = spec("ipv6: true ipam { configs { subnet: '2001:DB8::/48' gateway: '2001:db8::fe' }"
                + " configs { subnet: '10.1.0.0/24' gateway: '10.1.0.254' } }");
        NetworkSpecCheck.check(first);
        var network = Network.newBuilder().setId("first").setSpec(first).build();
        var state = new ClusterStateBuilder();
        state.put(network);

        var second = spec("ipv6: true ipam { configs { subnet: '2001:db8:0:1::/64' } }").toBuilder();
        second.getAnnotationsBuilder().setName("other");
        assertThatThrownBy(() -> Networks.created(state.build(), "second", second.build()))
                .hasMessage("subnet 2001:db8:0:1::/64 overlaps with 2001:db8::/48 of network n");
    }
}
