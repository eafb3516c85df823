package dev.muster.manager.node.dispatcher;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets only a few sessions start at a time. A start lasts from the registration until the first set of assignments is
 * sent, so a leader that falls behind starts fewer. If thousands started together, all would time out and begin again.
 * Any thread.
 */
final class SessionQueue {
    /** Enough to share log entries and to hide round trips. Their sets take a large cluster's leader a second or two. */
    static final int PLACES = 50;

    /** A waiting call costs less than a repeated one. An agent that has a connection gives up after 20 s. */
    static final Duration MAX_WAIT = Duration.ofSeconds(15);

    /** An agent that never asks for its assignments keeps its place for this long. */
    private static final Duration MAX_START = Duration.ofSeconds(10);

    private final Semaphore places;
    private final Duration maxWait;

    SessionQueue(int places, Duration maxWait) {
        this.places = new Semaphore(places, true);
        this.maxWait = maxWait;
    }

    /**
     * Registers a session when its turn has come, or throws UNAVAILABLE.
     *
     * @param beforeWaiting runs if no place is free
     */
    void start(Supplier<AgentSession> register, Runnable beforeWaiting) throws InterruptedException {
        if (!places.tryAcquire(0, TimeUnit.SECONDS)) {
            beforeWaiting.run();
            if (!places.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw DispatcherStatus.busy();
            }
        }
        AgentSession session;
        try {
            session = register.get();
        } catch (RuntimeException e) {
            places.release();
            throw e;
        }
        Thread.startVirtualThread(() -> {
            try {
                session.awaitStart(MAX_START);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                places.release();
            }
        });
    }
}
