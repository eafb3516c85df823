package dev.muster.worker.agent;

import dev.muster.host.Sleep;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/** Limits the bytes per second. After an idle time, it allows a burst of one second's worth. Thread-safe. */
final class RateLimit {
    private static final double NANOS_PER_SECOND = 1e9;

    private final long bytesPerSecond;
    private final LongSupplier nanoClock;
    private final ReentrantLock lock = new ReentrantLock(true);
    private double allowance;
    private long lastNanos;

    RateLimit(long bytesPerSecond, LongSupplier nanoClock) {
        this.bytesPerSecond = bytesPerSecond;
        this.nanoClock = nanoClock;
        this.allowance = bytesPerSecond;
        this.lastNanos = nanoClock.getAsLong();
    }

    /** Waits until the bytes may pass. Later callers wait behind earlier ones. */
    void pass(int bytes) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (long wait = nanosUntil(bytes); wait > 0; wait = nanosUntil(bytes)) {
                Sleep.interruptibly(Duration.ofNanos(wait));
            }
            allowance -= bytes;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The wait until the bytes may pass; zero: now. More than one second's worth passes once a full burst is available.
     */
    long nanosUntil(int bytes) {
        long now = nanoClock.getAsLong();
        allowance =
                Math.min((double) bytesPerSecond, allowance + (now - lastNanos) * (bytesPerSecond / NANOS_PER_SECOND));
        lastNanos = now;
        double missing = Math.min(bytes, bytesPerSecond) - allowance;
        return missing <= 0 ? 0 : (long) Math.ceil(missing / bytesPerSecond * NANOS_PER_SECOND);
    }
}
