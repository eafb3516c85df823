package dev.muster.worker.image.store;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * When a layer of a pull may be downloaded and unpacked. Downloads that share a link end together, and nothing is
 * unpacked until then. So each download has a head start on the next. The head start is limited, because some registries
 * limit the speed of each connection. Thread safe; the waits end when the pull interrupts them.
 */
final class LayerTurn {

    /** About the speed of unpacking. So a download waits at most as long as the layer below takes to unpack. */
    private static final long HEAD_START_BYTES_PER_MILLI = 50_000;

    private final @Nullable LayerTurn below;
    private final Duration headStart;
    private final CountDownLatch downloading = new CountDownLatch(1);
    private final CountDownLatch downloaded = new CountDownLatch(1);
    private final CountDownLatch unpacked = new CountDownLatch(1);

    /** @param below null for the lowest missing layer */
    LayerTurn(@Nullable LayerTurn below, long sizeBytes) {
        this.below = below;
        this.headStart = Duration.ofMillis(sizeBytes / HEAD_START_BYTES_PER_MILLI);
    }

    void awaitDownload() throws InterruptedException {
        if (below != null) {
            below.downloading.await();
            var _ = below.downloaded.await(below.headStart.toMillis(), TimeUnit.MILLISECONDS);
        }
        downloading.countDown();
    }

    /** Ends the download's head start, and waits until the layer below is unpacked. */
    void awaitUnpack() throws InterruptedException {
        downloaded.countDown();
        if (below != null) {
            below.unpacked.await();
        }
    }

    void unpacked() {
        unpacked.countDown();
    }
}
