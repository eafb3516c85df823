package dev.muster.host;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A reentrant lock for an object's state, on which threads can wait for changes. Unlike {@link Object#wait}, its timed
 * waits need no clock. A wait takes the lock if necessary, and releases it while it blocks.
 */
public final class StateLock {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Held held = lock::unlock;

    /** A held lock; closing releases it. */
    @FunctionalInterface
    public interface Held extends AutoCloseable {
        @Override
        void close();
    }

    public Held hold() {
        lock.lock();
        return held;
    }

    public Held holdInterruptibly() throws InterruptedException {
        lock.lockInterruptibly();
        return held;
    }

    public <T> T read(Supplier<T> state) {
        try (var _ = hold()) {
            return state.get();
        }
    }

    /** Makes a change, and wakes all waiting threads. */
    public void update(Runnable change) {
        try (var _ = hold()) {
            change.run();
            signalAll();
        }
    }

    /** Wakes all waiting threads. The caller holds the lock. */
    public void signalAll() {
        changed.signalAll();
    }

    /** A further condition, for threads that are woken one by one. */
    public Condition newCondition() {
        return lock.newCondition();
    }

    public void await(BooleanSupplier condition) throws InterruptedException {
        try (var _ = holdInterruptibly()) {
            while (!condition.getAsBoolean()) {
                changed.await();
            }
        }
    }

    /** False if the condition does not hold at the timeout. */
    public boolean await(BooleanSupplier condition, Duration atMost) throws InterruptedException {
        try (var _ = holdInterruptibly()) {
            for (long left = TimeUnit.NANOSECONDS.convert(atMost);
                    !condition.getAsBoolean();
                    left = changed.awaitNanos(left)) {
                if (left <= 0) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Waits for the next signal. The caller holds the lock, and checks its state afterwards. */
    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    public void awaitSignal() throws InterruptedException {
        changed.await();
    }

    /** Waits for the next signal; false at the timeout. The caller holds the lock, and checks its state afterwards. */
    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    public boolean awaitSignal(Duration atMost) throws InterruptedException {
        return changed.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    }
}
