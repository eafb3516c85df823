package dev.muster.worker.image.pull;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PullWatchTest {
    private final AtomicLong nanos = new AtomicLong();
    private final PullWatch watch = new PullWatch(nanos::get, Duration.ofMillis(1));

    private PullWatch.Pull waiting(String image) {
        return watch.begin(image, PullProgress.ignored());
    }

    private PullWatch.Pull downloading(String image) {
        var pull = waiting(image);
        pull.downloads(1);
        return pull;
    }

    private void theLimitPasses() {
        nanos.addAndGet(PullWatch.MAX_IDLE.toNanos());
    }

    @Test
    void aStalledPullIsInterruptedAndFails() {
        assertThatThrownBy(() -> watch.run("app", "the registry", PullProgress.ignored(), _ -> {
                    theLimitPasses();
                    new CountDownLatch(1).await();
                    return "pulled";
                }))
                .isInstanceOf(ImageFailure.class)
                .hasMessageStartingWith("image app: no data arrives");
    }

    @Test
    void theTimeBehindAStalledPullCounts() {
        var ahead = downloading("app");
        var task = waiting("app");
        var queued = waiting("other");
        theLimitPasses();
        ahead.close();
        task.layer("base", Phase.PRESENT, 1, 1);
        task.downloads(1);

        assertThat(watch.isStalled(task)).isTrue();
        assertThat(watch.isStalled(queued)).isTrue();
    }

    @Test
    void progressCountsForThePullsThatWaitForIt() {
        var moving = downloading("app");
        var same = waiting("app");
        var queued = waiting("queued");
        var stalled = downloading("stalled");
        var behindStalled = waiting("stalled");
        theLimitPasses();
        moving.layer("top", Phase.DOWNLOADING, 1, 2);

        assertThat(watch.isStalled(moving)).isFalse();
        assertThat(watch.isStalled(same)).isFalse();
        assertThat(watch.isStalled(queued)).isFalse();
        assertThat(watch.isStalled(stalled)).isTrue();
        assertThat(watch.isStalled(behindStalled)).isTrue();
    }

    @Test
    void unpackingIsProgress() {
        var same = waiting("app");
        waiting("app").unpacks(1);
        theLimitPasses();

        assertThat(watch.isStalled(same)).isFalse();
    }
}
