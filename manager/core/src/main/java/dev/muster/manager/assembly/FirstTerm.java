package dev.muster.manager.assembly;

import dev.muster.manager.ManagerFailure;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Whether this manager has been the leader at least once. Any thread. */
final class FirstTerm {
    /** A group of one elects itself within a second; longer means that something is broken. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final CountDownLatch started = new CountDownLatch(1);

    void markStarted() {
        started.countDown();
    }

    /** Waits until this manager has led; throws {@link ManagerFailure} on timeout. */
    void await() {
        try {
            if (!started.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new ManagerFailure("the first manager did not become leader within " + TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ManagerFailure("interrupted while creating the cluster", e);
        }
    }
}
