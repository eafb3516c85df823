package dev.muster.manager.control.request;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Lets only a few requests do a step of their changes at a time, in the order of their arrival. Any thread. */
final class ChangeQueue {
    private static final System.Logger LOG = System.getLogger(ChangeQueue.class.getName());
    private static final int MAX_WAITING = 1000;

    /** Shorter than the usual timeouts of clients, so that they learn that their change was not made. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final ScopedValue<ChangeQueue> admitted = ScopedValue.newInstance();
    private final Semaphore places;
    private final int limit;
    private final Duration maxWait;
    private final AtomicInteger requests = new AtomicInteger();

    /** Whether a change was refused since the queue was last empty. */
    private final AtomicBoolean overloaded = new AtomicBoolean();

    ChangeQueue(int places) {
        this(places, MAX_WAITING, MAX_WAIT);
    }

    ChangeQueue(int places, int maxWaiting, Duration maxWait) {
        this.places = new Semaphore(places, true);
        this.limit = places + maxWaiting;
        this.maxWait = maxWait;
    }

    /** Runs the work when its turn has come. Throws {@link ControlFailure} if the queue is full, or the turn comes too late. */
    <T> T run(Supplier<T> work) {
        if (admitted.isBound()) {
            return work.get();
        }
        try {
            if (requests.incrementAndGet() > limit || !places.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                if (!overloaded.getAndSet(true)) {
                    LOG.log(System.Logger.Level.WARNING, "too many changes are waiting: this manager refuses some");
                }
                throw ControlFailure.unavailable("this manager is overloaded, because too many changes are waiting:"
                        + " try again in a moment, or use another manager");
            }
            try {
                return ScopedValue.where(admitted, this).call(work::get);
            } finally {
                places.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable("the request was interrupted");
        } finally {
            if (requests.decrementAndGet() == 0) {
                overloaded.set(false);
            }
        }
    }
}
