package dev.muster.api.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubnetTest {

    private static Subnet subnet(String text) {
        return Subnet.parseAny(text).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.1.0/24, 10.0.0.0/8, true, false",
        "10.0.0.0/8, 10.0.1.0/24, true, true",
        "10.0.1.0/24, 10.0.2.0/23, false, false",
        "0.0.0.0/0, 255.255.255.255/32, true, true",
        "10.0.1.0/24, 10.0.1.7, true, true",
        "fd00::/8, fd00:1::/64, true, true",
        "fd00::/64, fd00:0:0:1::/64, false, false",
        "fd00::/65, fd00::8000:0:0:0/65, false, false",
        "fd00::2/127, fd00::3, true, true",
        "fd00::3, fd00::2, false, false",
        "::/0, [::1], true, true",
        "::/0, 0.0.0.0/0, false, false",
        "a00::/8, 10.0.0.0/8, false, false"
    })
    void knowsWhatLiesInIt(String one, String other, boolean overlaps, boolean contains) {
        assertThat(subnet(one).overlaps(subnet(other))).isEqualTo(overlaps);
        assertThat(subnet(other).overlaps(subnet(one))).isEqualTo(overlaps);
        assertThat(subnet(one).contains(subnet(other))).isEqualTo(contains);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.1.2.3, true",
        "10.0.0.0/8, 10.1.0.0/16, false",
        "0.0.0.0/0, ::1, false",
        "0.0.0.0/0, localhost, false",
        "fd00::/64, fd00::5, true"
    })
    void containsOnlySingleAddressesOfItsVersion(String subnet, String address, boolean contains) {
        assertThat(subnet(subnet).containsAddress(address)).isEqualTo(contains);
    }

    @Test
    void leavesOutTheBitsOfTheHost() {
        assertThat(subnet("200.0.1.5/24")).hasToString("200.0.1.0/24");
        assertThat(subnet("200.0.1.5/24").contains(Subnet.address("200.0.1.255").orElseThrow()))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.0.0.0", "10.0.0.0/33", "10.0.0.0/-1", "fd00::/64", "a/8"})
    void refusesWhatIsNone(String text) {
        assertThat(Subnet.parse(text)).isEmpty();
    }
}
