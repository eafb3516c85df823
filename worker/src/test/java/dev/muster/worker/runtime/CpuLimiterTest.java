package dev.muster.worker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class CpuLimiterTest {
    private final AtomicLong now = new AtomicLong(7_000_000_000L);
    private final CpuLimiter limiter = new CpuLimiter(2, Duration.ofSeconds(10), now::get);

    private Thread another() {
        return Thread.ofVirtual().start(() -> {
            try (var _ = limiter.acquire()) {
                Thread.onSpinWait();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void aStepWaitsUntilAnotherEnds() throws InterruptedException {
        var first = limiter.acquire();
        try (var _ = limiter.acquire()) {
            var third = another();
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .dontCatchUncaughtExceptions()
                    .until(() -> third.getState() == Thread.State.TIMED_WAITING);

            first.release();
            third.join();
            first.release();

            assertThat(third.isAlive()).isFalse();
        }
    }

    @Test
    void aHangingStepBlocksNoOther() throws InterruptedException {
        try (var _ = limiter.acquire();
                var _ = limiter.acquire()) {
            now.addAndGet(Duration.ofSeconds(10).toNanos());

            another().join();
            try (var _ = limiter.acquire();
                    var last = limiter.acquire()) {
                assertThat(last).isNotNull();
            }
        }
    }
}
