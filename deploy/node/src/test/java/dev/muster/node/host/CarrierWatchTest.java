package dev.muster.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CarrierWatchTest {
    private static final CountDownLatch RELEASE = new CountDownLatch(1);

    /** Each virtual thread that needs this class keeps its carrier until the release. */
    private static final class SlowClass {
        static final boolean RELEASED = await(RELEASE);
    }

    private static boolean await(CountDownLatch latch) {
        try {
            return latch.await(2, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aVirtualThreadRunsAlthoughMoreThreadsThanCarriersWaitForAClass() throws InterruptedException {
        int carriers = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class)
                .getParallelism();
        int waiting = carriers + 300;
        var started = new CountDownLatch(waiting);
        try (var _ = CarrierWatch.start(Duration.ofMillis(10))) {
            for (int i = 0; i < waiting; i++) {
                Thread.ofVirtual().start(() -> {
                    started.countDown();
                    var _ = SlowClass.RELEASED;
                });
            }
            assertThat(started.await(1, TimeUnit.MINUTES))
                    .as("all threads get a carrier")
                    .isTrue();
            assertThat(Thread.ofVirtual().start(RELEASE::countDown).join(Duration.ofMinutes(1)))
                    .isTrue();
        } finally {
            RELEASE.countDown();
        }
    }
}
