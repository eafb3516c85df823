package dev.muster.worker.image.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class LayerTurnTest {

    @Test
    void aLargeLayerHasTheLinkToItselfUntilItHasArrived() throws Exception {
        var large = new LayerTurn(null, Long.MAX_VALUE);
        large.awaitDownload();
        waitsFor(new LayerTurn(large, 1)::awaitDownload, large::awaitUnpack);
    }

    @Test
    void aLayerBeginsAfterASmallOneButDoesNotWaitForItsEnd() throws Exception {
        var small = new LayerTurn(null, 1);
        waitsFor(new LayerTurn(small, 1)::awaitDownload, small::awaitDownload);
    }

    @Test
    void aLayerIsUnpackedAfterTheOneBelow() throws Exception {
        var below = new LayerTurn(null, 1);
        waitsFor(new LayerTurn(below, 1)::awaitUnpack, below::unpacked);
    }

    private interface Step {
        void run() throws InterruptedException;
    }

    private static void waitsFor(Step waiting, Step releasing) throws Exception {
        var result = new FutureTask<>(() -> {
            waiting.run();
            return true;
        });
        Thread thread = Thread.ofVirtual().start(result);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> thread.getState() != Thread.State.RUNNABLE);
        assertThat(result).isNotDone();
        releasing.run();
        assertThat(result.get(30, TimeUnit.SECONDS)).isTrue();
    }
}
