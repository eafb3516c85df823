package dev.muster.api.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubnetTest {

    private static Subnet subnet(String text) {
        return Subnet.parse(text).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.1.0/24, 10.0.0.0/8, true, false",
        "10.0.0.0/8, 10.0.1.0/24, true, true",
        "10.0.1.0/24, 10.0.2.0/23, false, false",
        "0.0.0.0/0, 255.255.255.255/32, true, true"
    })
    void knowsWhatLiesInIt(String one, String other, boolean overlaps, boolean contains) {
        assertThat(subnet(one).overlaps(subnet(other))).isEqualTo(overlaps);
        assertThat(subnet(other).overlaps(subnet(one))).isEqualTo(overlaps);
        assertThat(subnet(one).contains(subnet(other))).isEqualTo(contains);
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
