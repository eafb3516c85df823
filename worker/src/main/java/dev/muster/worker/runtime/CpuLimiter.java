package dev.muster.worker.runtime;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Limits how many CPU-bound steps run at the same time, and admits them in order of arrival. A step that takes long is
 * assumed to be blocked, for example by an unreachable file server or a frozen program. It no longer counts against the
 * limit, so that it does not delay other steps. Thread safe.
 */
public final class CpuLimiter {
    private final int width;
    private final long countedNanos;
    private final LongSupplier nanoClock;

    /** Fair, so that a woken thread goes before a newly arrived one. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Condition changed = lock.newCondition();
    private final Set<Permit> active = new HashSet<>();

    /**
     * @param width the limit for concurrent steps
     * @param counted a step that takes longer no longer counts against the limit
     * @param nanoClock monotonic
     */
    public CpuLimiter(int width, Duration counted, LongSupplier nanoClock) {
        this.width = width;
        this.countedNanos = counted.toNanos();
        this.nanoClock = nanoClock;
    }

    /** One admitted step, until it is closed. */
    public final class Permit implements AutoCloseable {
        private final long sinceNanos = nanoClock.getAsLong();

        private Permit() {}

        @Override
        public void close() {
            release();
        }

        /** Makes room for another step. A second call does nothing. */
        public void release() {
            lock.lock();
            try {
                if (active.remove(this)) {
                    changed.signal();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /** Waits for room. */
    public Permit acquire() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long wait = nanosUntilRoom();
            while (wait > 0) {
                changed.awaitNanos(wait);
                wait = nanosUntilRoom();
            }
            var permit = new Permit();
            active.add(permit);
            return permit;
        } finally {
            lock.unlock();
        }
    }

    /** Zero if there is room now; otherwise the time until there is room even if no step leaves. */
    private long nanosUntilRoom() {
        long now = nanoClock.getAsLong();
        var left = active.stream()
                .mapToLong(each -> countedNanos - (now - each.sinceNanos))
                .filter(each -> each > 0)
                .sorted()
                .toArray();
        return left.length < width ? 0 : left[left.length - width];
    }
}
