package dev.muster.api.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Network;
import java.math.BigInteger;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DualStackTest {
    @ParameterizedTest
    @CsvSource({
        "FD00:0001:0:0:0:0:0:0/64, fd00:1::/64",
        "fd00::1:0:0:5/64, fd00::/64",
        "::/0, ::/0",
        "2001:db8:0:1:1:1:1:1/128, 2001:db8:0:1:1:1:1:1/128",
        "2001:0:0:1:0:0:0:1/128, 2001:0:0:1::1/128",
        "2001:db8:0:0:1:0:0:1/128, 2001:db8::1:0:0:1/128"
    })
    void subnetsAreWrittenInTheirShortestForm(String given, String written) {
        assertThat(Subnet.parse6(given).orElseThrow()).hasToString(written);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "fd00::",
                "fd00::/129",
                "fd00::/-1",
                "[fd00::]/64",
                "fd00::%1/64",
                "10.0.0.0/8",
                "::ffff:10.0.0.0/104",
                "fd00:::/64"
            })
    void anythingElseIsNoSubnet(String text) {
        assertThat(Subnet.parse6(text)).isEmpty();
    }

    @Test
    void writtenAddressesAreReadAgain() {
        var random = new SplittableRandom(16);
        for (int i = 0; i < 1000; i++) {
            var address = BigInteger.valueOf(0xfd00);
            for (int group = 1; group < 8; group++) {
                address = address.shiftLeft(16).add(BigInteger.valueOf(random.nextLong(2) * random.nextLong(65536)));
            }
            assertThat(Subnet.address6(Subnet.text(address))).contains(address);
            assertThat(new BigInteger(1, Subnet.octets(address))).isEqualTo(address);
        }
    }

    @Test
    void subnetsAreCountedOneAfterTheOther() {
        var network = Network.newBuilder().setSubnet6("fd00:1::/64");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.7.0/24").setGateway("10.0.7.254");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.1.0/28");
        assertThat(DualStack.interfaceAddress(network.build(), "10.0.7.5/24")).isEqualTo("fd00:1::5/64");
        assertThat(DualStack.interfaceAddress(network.build(), "10.0.1.2/28")).isEqualTo("fd00:1::102/64");
        assertThat(DualStack.interfaceAddress(network.build(), "10.0.2.2/24")).isEmpty();
        assertThat(DualStack.gateway(network.build())).isEqualTo("fd00:1::fe");

        var stack = DualStack.of(network.build()).orElseThrow();
        assertThat(Subnet.address6("fd00:1::102").flatMap(stack::ipv4)).isEqualTo(Subnet.address("10.0.1.2"));
        assertThat(Subnet.address6("fd00:1::110").flatMap(stack::ipv4)).isEmpty();
        assertThat(Subnet.address6("fd00:1:0:0:1::5").flatMap(stack::ipv4)).isEmpty();
        assertThat(Subnet.address6("fd00::5").flatMap(stack::ipv4)).isEmpty();
    }
}
