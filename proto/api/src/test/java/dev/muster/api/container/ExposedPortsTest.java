package dev.muster.api.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExposedPortsTest {
    @Test
    void everyPortGetsOneEntry() {
        assertThat(ExposedPorts.each(List.of("8000-8002/tcp", "8001", "53/UDP", "9/sctp")))
                .containsExactly("9/sctp", "8000/tcp", "8001/tcp", "8002/tcp", "53/udp");
    }

    @Test
    void otherTextStays() {
        var odd = List.of("9-8/tcp", "0", "1-65536", "80/quic", "");
        assertThat(ExposedPorts.each(odd)).isEqualTo(odd);
    }
}
