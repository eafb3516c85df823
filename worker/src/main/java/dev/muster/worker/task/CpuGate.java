package dev.muster.worker.task;

import dev.muster.host.StateLock;
import dev.muster.worker.runtime.CpuLimiter;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits how many CPU-bound steps (creating namespaces, starting containers) run at the same time. More concurrency
 * makes each step slower and none earlier, so the first of many tasks would finish as late as the last. Starts have
 * priority over cleanup, because a task that ends is usually replaced and users wait for the replacement. Thread safe.
 */
public final class CpuGate {
    /** Two per core: such a step waits for the kernel about half of its time. */
    private static final int PER_CORE = 2;

    /** A step that takes longer is assumed to hang, for example on an unreachable file server. */
    private static final Duration COUNTED = Duration.ofSeconds(10);

    /** No further start is expected this long after the last one: a replacement comes with the managers' answer. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(500);

    /** The longest delay for cleanup on a node that starts containers all the time. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final CpuLimiter limiter;
    private final LongSupplier nanoClock;
    private final StateLock lock = new StateLock();
    private int starting;
    private long quietSinceNanos;

    /** @param nanoClock monotonic */
    public CpuGate(int cores, LongSupplier nanoClock) {
        this.limiter = new CpuLimiter(PER_CORE * cores, COUNTED, nanoClock);
        this.nanoClock = nanoClock;
        this.quietSinceNanos = nanoClock.getAsLong();
    }

    /** CPU-bound work. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws InterruptedException;
    }

    /** Runs a step that leads to a running container. */
    <T> T pass(Work<T> work) throws InterruptedException {
        count(1);
        try {
            return admitted(work);
        } finally {
            count(-1);
        }
    }

    /** Runs a cleanup step, which the caller has postponed as {@link #cleanupDelay} says. */
    <T> T passCleanup(Work<T> work) throws InterruptedException {
        return admitted(work);
    }

    /**
     * How long to postpone cleanup before asking again. Zero if no container has been started recently, or if cleanup
     * has waited long enough.
     *
     * @param sinceNanos when the cleanup was first requested
     */
    Duration cleanupDelay(long sinceNanos) {
        try (var _ = lock.hold()) {
            long now = nanoClock.getAsLong();
            long quiet = starting > 0 ? 0 : now - Math.max(quietSinceNanos, sinceNanos);
            long left = Math.min(QUIET_PERIOD.toNanos() - quiet, TIMEOUT.toNanos() - (now - sinceNanos));
            return Duration.ofNanos(Math.max(0, left));
        }
    }

    private <T> T admitted(Work<T> work) throws InterruptedException {
        try (var _ = limiter.acquire()) {
            return work.run();
        }
    }

    private void count(int change) {
        try (var _ = lock.hold()) {
            starting += change;
            quietSinceNanos = nanoClock.getAsLong();
        }
    }
}
