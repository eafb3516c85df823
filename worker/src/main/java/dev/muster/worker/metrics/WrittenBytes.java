package dev.muster.worker.metrics;

import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * How much containers have written to their own file systems. The values may be some minutes old: containerd has to
 * visit every file, so they are measured in the background. Any thread.
 */
public final class WrittenBytes {
    private static final Duration KEPT = Duration.ofMinutes(5);

    private final ToLongFunction<String> measure;
    private final LongSupplier nanoTime;
    private final AtomicLong dueNanos;
    private volatile Map<String, Long> known = Map.of();

    /** @param measure the bytes of a container; throws {@link RuntimeFailure} if it is gone */
    public WrittenBytes(ToLongFunction<String> measure, LongSupplier nanoTime) {
        this.measure = measure;
        this.nanoTime = nanoTime;
        this.dueNanos = new AtomicLong(nanoTime.getAsLong());
    }

    /** Returns the cached sizes, and starts a new measurement in the background if one is due. */
    Map<String, Long> of(Collection<String> containers) {
        long due = dueNanos.get();
        long now = nanoTime.getAsLong();
        if (now - due >= 0 && dueNanos.compareAndSet(due, now + KEPT.toNanos())) {
            Thread.ofVirtual().name("written-bytes").start(() -> measure(containers));
        }
        return known;
    }

    private void measure(Collection<String> containers) {
        var found = new HashMap<String, Long>();
        for (var container : containers) {
            try {
                found.put(container, measure.applyAsLong(container));
            } catch (RuntimeFailure _) {
                // The container has been removed meanwhile.
            }
        }
        known = Map.copyOf(found);
    }
}
