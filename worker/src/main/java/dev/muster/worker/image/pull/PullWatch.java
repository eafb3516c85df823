package dev.muster.worker.image.pull;

import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.store.ImageIntake;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Ends the pulls of a node that make no progress, whatever they wait for. Pulls of the same image share their progress.
 * An image without a download of its own waits for its turn, so the progress of any pull counts for it. Thread safe.
 */
public final class PullWatch {
    /** Leaves time for a shorter attempt before it, within the five minutes that the manual promises. */
    static final Duration MAX_IDLE = Duration.ofMinutes(3);

    private final LongSupplier nanos;
    private final Duration checkInterval;
    private final Set<Pull> pulls = new HashSet<>();

    public PullWatch(LongSupplier nanos, Duration checkInterval) {
        this.nanos = nanos;
        this.checkInterval = checkInterval;
    }

    /** The work of a pull, which ends when it is interrupted. */
    @FunctionalInterface
    public interface Work<T> {
        T run(PullProgress progress) throws InterruptedException;
    }

    /**
     * Runs the work on a thread of its own, and returns when that has ended.
     *
     * @param origin what the user should check after a stall, such as "the registry"
     */
    public <T> T run(String image, String origin, PullProgress listener, Work<T> work) throws InterruptedException {
        try (var pull = begin(image, listener);
                var thread = Executors.newVirtualThreadPerTaskExecutor()) {
            var result = thread.submit(() -> work.run(pull));
            try {
                while (true) {
                    try {
                        return result.get(checkInterval.toNanos(), TimeUnit.NANOSECONDS);
                    } catch (TimeoutException e) {
                        if (isStalled(pull)) {
                            throw new ImageFailure(
                                    Kind.UNREACHABLE,
                                    "image " + image + ": no data arrives; check " + origin + " and this node's"
                                            + " connection to it");
                        }
                    }
                }
            } catch (ExecutionException e) {
                throw ImageIntake.asFailure(e.getCause());
            } finally {
                thread.shutdownNow();
            }
        }
    }

    synchronized Pull begin(String image, PullProgress listener) {
        var pull = new Pull(image, listener);
        pulls.add(pull);
        return pull;
    }

    synchronized boolean isStalled(Pull pull) {
        pulls.stream().filter(other -> other.unpacks > 0).forEach(this::progressed);
        return nanos.getAsLong() - pull.progressNanos >= MAX_IDLE.toNanos();
    }

    private synchronized void progressed(Pull source) {
        var downloading = new HashSet<String>();
        pulls.stream().filter(pull -> pull.downloads > 0).forEach(pull -> downloading.add(pull.image));
        long now = nanos.getAsLong();
        for (var pull : pulls) {
            if (pull.image.equals(source.image) || !downloading.contains(pull.image)) {
                pull.progressNanos = now;
            }
        }
    }

    /** One pull. Its fields are guarded by the watch. */
    final class Pull implements PullProgress, AutoCloseable {
        private final String image;
        private final PullProgress listener;
        private long progressNanos = nanos.getAsLong();
        private int downloads;
        private int unpacks;

        private Pull(String image, PullProgress listener) {
            this.image = image;
            this.listener = listener;
        }

        @Override
        public void layer(String layer, Phase phase, long doneBytes, long totalBytes) {
            // The other phases are reported for layers that an earlier attempt has brought, too.
            if (phase == Phase.DOWNLOADING) {
                progressed(this);
            }
            listener.layer(layer, phase, doneBytes, totalBytes);
        }

        @Override
        public void downloads(int change) {
            synchronized (PullWatch.this) {
                downloads += change;
            }
        }

        @Override
        public void unpacks(int change) {
            synchronized (PullWatch.this) {
                unpacks += change;
            }
        }

        @Override
        public void close() {
            synchronized (PullWatch.this) {
                pulls.remove(this);
            }
        }
    }
}
