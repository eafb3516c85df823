package dev.muster.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManagerAddressTest {
    @ParameterizedTest
    @CsvSource({"m1,m1:2377", "m1:1,m1:1", "fe80::1,[fe80::1]:2377", "[fe80::1]:1,[fe80::1]:1"})
    void readsHostsWithAndWithoutAPort(String text, String whole) {
        assertThat(ManagerAddress.parse(text).text()).isEqualTo(whole);
        assertThat(ManagerAddress.parse(whole).text()).isEqualTo(whole);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":1", "m1:", "m1:0", "m1:65536", "[::1", "[::1]1", "::]", "[[::1]:1"})
    void refusesWhatNamesNoPlace(String text) {
        assertThatThrownBy(() -> ManagerAddress.parse(text)).hasMessageContaining("expected HOST:PORT");
    }
}
