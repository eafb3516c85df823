package dev.muster.manager.consensus.raft;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * How much of the log is in the published state, for threads that wait for it. One thread advances it; any thread may
 * wait.
 */
final class AppliedIndex {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();
    private volatile long index = -1;

    /** Notes that the state has all entries up to this index. */
    void reached(long next) {
        index = next;
        lock.lock();
        try {
            moved.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the index is reached; false on timeout. */
    boolean await(long wanted, Duration atMost) throws InterruptedException {
        if (index >= wanted) {
            return true;
        }
        long nanos = atMost.toNanos();
        lock.lockInterruptibly();
        try {
            while (index < wanted && nanos > 0) {
                nanos = moved.awaitNanos(nanos);
            }
            return index >= wanted;
        } finally {
            lock.unlock();
        }
    }
}
