package dev.muster.manager.control.request;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Lets only a few requests compute their changes at a time, in the order of their arrival. Otherwise reads and the reports
 * of nodes would wait for a processor behind all of them. A request that waits for the log or a registry takes no place.
 * Any thread.
 */
final class ChangeQueue {
    /** A small manager works these off before clients give up. */
    static final int MAX_WAITING = 1000;

    private static final ScopedValue<ChangeQueue> ADMITTED = ScopedValue.newInstance();

    private final Semaphore places;
    private final int limit;
    private final AtomicInteger requests = new AtomicInteger();

    ChangeQueue(int places, int maxWaiting) {
        this.places = new Semaphore(places, true);
        this.limit = places + maxWaiting;
    }

    /** Runs work that does not block, when its turn has come. Throws {@link ControlFailure} if the queue is full. */
    <T> T run(Supplier<T> work) {
        if (ADMITTED.isBound()) {
            return work.get();
        }
        try {
            if (requests.incrementAndGet() > limit) {
                throw ControlFailure.unavailable(
                        "this manager is overloaded, because too many changes are waiting: try again in a moment");
            }
            places.acquire();
            try {
                return ScopedValue.where(ADMITTED, this).call(work::get);
            } finally {
                places.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable("the request was interrupted");
        } finally {
            requests.decrementAndGet();
        }
    }
}
