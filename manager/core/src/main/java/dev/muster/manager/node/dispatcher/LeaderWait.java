package dev.muster.manager.node.dispatcher;

import dev.muster.host.Sleep;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Holds agents' registrations during an election, so that they need not ask again and again. One of the waiting threads
 * looks for the leader, and the others wait behind it. Any thread.
 */
final class LeaderWait {
    /** An agent waits for five seconds. If this manager is cut off from the others, the agent must try them soon. */
    static final Duration MAX = Duration.ofSeconds(3);

    private static final Duration POLL = Duration.ofMillis(20);

    private final ReentrantLock turn = new ReentrantLock(true);
    private final BooleanSupplier known;
    private final LongSupplier nanoTime;

    /** @param known whether this manager serves agents, or can name the one that does */
    LeaderWait(BooleanSupplier known, LongSupplier nanoTime) {
        this.known = known;
        this.nanoTime = nanoTime;
    }

    /** Returns when the leader is known, or after {@link #MAX}. */
    void await() {
        long deadline = nanoTime.getAsLong() + MAX.toNanos();
        try {
            if (known.getAsBoolean() || !turn.tryLock(MAX.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        try {
            while (!known.getAsBoolean() && deadline - nanoTime.getAsLong() > 0) {
                if (!Sleep.trySleep(POLL)) {
                    return;
                }
            }
        } finally {
            turn.unlock();
        }
    }
}
