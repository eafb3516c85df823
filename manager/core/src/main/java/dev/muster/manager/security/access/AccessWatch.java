package dev.muster.manager.security.access;

import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.TouchedPart;
import java.time.Duration;

/**
 * Ends the open streams of nodes that are removed or demoted, so that their certificate neither opens a call nor keeps
 * one open. One virtual thread.
 */
public final class AccessWatch implements AutoCloseable {
    /** Long, because the thread is woken when there is work. */
    private static final Duration IDLE = Duration.ofDays(1);

    private final AccessInterceptor access;
    private final ClusterStates.Subscription updates;
    private final Thread thread;

    public AccessWatch(AccessInterceptor access, ClusterStates states) {
        this.access = access;
        this.updates = states.subscribe();
        this.thread = Thread.ofVirtual().name("access-watch").unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                var update = updates.await(IDLE);
                if (update.filter(one -> one.touched().touches(TouchedPart.NODE_RIGHTS))
                        .isPresent()) {
                    access.closeUnauthorized();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        updates.close();
    }
}
