package dev.muster.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.pki.EnrollmentFailure.Reason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EnrollmentTest {
    private static final String TOKEN = new JoinToken("0".repeat(50), "0".repeat(25)).text();

    /** Half a second goes by with each look at the clock. */
    private final AtomicLong nanos = new AtomicLong();

    private void join(String address) {
        var enrollment = new Enrollment(
                new SecureRandom(),
                Clock.systemUTC(),
                () -> nanos.addAndGet(Duration.ofMillis(500).toNanos()));
        enrollment.enroll(List.of(address), TOKEN, Availability.AVAILABILITY_ACTIVE, Duration.ofHours(1));
    }

    @Test
    void whereNobodyListensItIsNotTriedForLong() throws IOException {
        int closed;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = socket.getLocalPort();
        }
        assertThatThrownBy(() -> join("127.0.0.1:" + closed))
                .isInstanceOfSatisfying(
                        EnrollmentFailure.class, e -> assertThat(e.reason()).isEqualTo(Reason.UNREACHABLE))
                .hasMessageContaining("refused");
        assertThat(Duration.ofNanos(nanos.get())).isLessThan(Duration.ofSeconds(10));
    }

    @Test
    void aNameThatNoHostHasIsSaidToBeOne() {
        assertThatThrownBy(() -> join("nobody.invalid:2377"))
                .hasMessageContaining("(the host name cannot be resolved)");
    }
}
