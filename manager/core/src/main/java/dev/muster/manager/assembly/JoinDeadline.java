package dev.muster.manager.assembly;

import java.time.Duration;

/**
 * When to stop waiting for a new manager. The timeout counts from its last contact with a leader, because receiving and
 * loading a large snapshot may take minutes. Not thread-safe.
 */
final class JoinDeadline {
    /** The command waits five minutes for the whole join. */
    private static final Duration MAX_CATCH_UP = Duration.ofMinutes(3);

    private final Duration timeout;
    private final long startNanos;
    private long contactNanos;

    JoinDeadline(Duration timeout, long nowNanos) {
        this.timeout = timeout;
        this.startNanos = nowNanos;
        this.contactNanos = nowNanos;
    }

    boolean hasPassed(long nowNanos, boolean hasLeader) {
        if (hasLeader && nowNanos - startNanos <= MAX_CATCH_UP.toNanos()) {
            contactNanos = nowNanos;
        }
        return nowNanos - contactNanos >= timeout.toNanos();
    }
}
