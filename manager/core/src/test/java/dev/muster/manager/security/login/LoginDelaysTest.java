package dev.muster.manager.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LoginDelaysTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private final LoginDelays delays = new LoginDelays();

    private void fail(int times, String name, String address) {
        for (int i = 0; i < times; i++) {
            delays.failed(name, address, NOW);
        }
    }

    private long seconds(String name, String address) {
        return delays.wait(name, address, NOW).toSeconds();
    }

    @Test
    void waitsDoubleUpToAMinute() {
        fail(4, "ann", "10.0.0.1");
        assertThat(seconds("ann", "10.0.0.1")).isZero();
        for (long expected : new long[] {1, 2, 4, 8, 16, 32, 60, 60, 60}) {
            fail(1, "ann", "10.0.0.1");
            assertThat(seconds("ann", "10.0.0.1")).isEqualTo(expected);
        }
        fail(1000, "ann", "10.0.0.1");
        assertThat(seconds("ann", "10.0.0.1")).isEqualTo(60);
        assertThat(delays.wait("ann", "10.0.0.1", NOW.plusSeconds(60))).isEqualTo(Duration.ZERO);
        assertThat(delays.wait("ann", "10.0.0.1", NOW.minusSeconds(3600)))
                .as("a clock that was set back")
                .isEqualTo(Duration.ZERO);
    }

    @Test
    void othersDoNotWait() {
        fail(9, "ann", "10.0.0.1");
        assertThat(seconds("ANN", "10.0.0.1")).isPositive();
        assertThat(seconds("ann", "10.0.0.2")).isZero();
        assertThat(seconds("bob", "10.0.0.1")).isZero();
        delays.succeeded("ann", "10.0.0.1");
        assertThat(seconds("ann", "10.0.0.1")).isZero();
    }

    @Test
    void aWholeIpv6SubnetIsOneAddress() {
        fail(9, "ann", "2001:db8:1:2:3:4:5:6");
        assertThat(seconds("ann", "2001:db8:1:2:9:9:9:9")).isPositive();
        assertThat(seconds("ann", "2001:db8:1:3:3:4:5:6")).isZero();
    }
}
