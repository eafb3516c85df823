package dev.muster.worker.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CpuGateTest {
    private final AtomicLong now = new AtomicLong(7_000_000_000L);
    private final CpuGate gate = new CpuGate(1, now::get);

    private void passes(Duration time) {
        now.addAndGet(time.toNanos());
    }

    @Test
    void clearingAwayWaitsForAReplacementThatMayCome() {
        long wanted = now.get();

        assertEquals(Duration.ofMillis(500), gate.cleanupDelay(wanted));
        passes(Duration.ofMillis(500));
        assertEquals(Duration.ZERO, gate.cleanupDelay(wanted));
    }

    @Test
    void aStartPutsClearingAwayOff() throws InterruptedException {
        long wanted = now.get();
        passes(Duration.ofMillis(400));
        gate.pass(() -> {
            passes(Duration.ofMillis(300));
            return assertWaits(Duration.ofMillis(500), wanted);
        });

        passes(Duration.ofMillis(200));
        assertEquals(Duration.ofMillis(300), gate.cleanupDelay(wanted));
    }

    @Test
    void clearingAwayPutsNothingOff() throws InterruptedException {
        long wanted = now.get();
        gate.passCleanup(() -> {
            passes(Duration.ofMillis(600));
            return assertWaits(Duration.ZERO, wanted);
        });
    }

    @Test
    void patienceEnds() throws InterruptedException {
        long wanted = now.get();
        gate.pass(() -> {
            passes(Duration.ofMillis(4_900));
            assertWaits(Duration.ofMillis(100), wanted);
            passes(Duration.ofMillis(100));
            return assertWaits(Duration.ZERO, wanted);
        });
    }

    private Duration assertWaits(Duration expected, long wanted) {
        var left = gate.cleanupDelay(wanted);
        assertEquals(expected, left);
        return left;
    }
}
