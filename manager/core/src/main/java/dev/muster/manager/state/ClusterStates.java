package dev.muster.manager.state;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * Holds the current {@link ClusterState} and wakes the threads that wait for the next one. Any thread reads; the thread
 * that applies the log publishes, one thread at a time. Publishing never waits for a reader: each subscription keeps
 * only what was touched since it was last read. So a slow reader costs a bounded amount of memory and misses no change,
 * only intermediate states.
 */
public final class ClusterStates {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition published = lock.newCondition();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private volatile ClusterState current;

    public ClusterStates() {
        this(ClusterState.EMPTY);
    }

    public ClusterStates(ClusterState initial) {
        current = initial;
    }

    public ClusterState current() {
        return current;
    }

    /** Makes a state the current one. */
    public void publish(ClusterState state, Touched touched) {
        lock.lock();
        try {
            current = state;
            if (!touched.nothing()) {
                subscriptions.forEach(subscription -> subscription.add(touched));
            }
            published.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the state has at least this version. Empty on timeout. */
    public Optional<ClusterState> awaitVersion(long version, Duration timeout) throws InterruptedException {
        return await(state -> state.version() >= version, timeout);
    }

    /** Waits for a state that matches the predicate. Empty on timeout. */
    public Optional<ClusterState> await(Predicate<ClusterState> like, Duration timeout) throws InterruptedException {
        long nanos = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (!like.test(current)) {
                if (nanos <= 0) {
                    return Optional.empty();
                }
                nanos = published.awaitNanos(nanos);
            }
            return Optional.of(current);
        } finally {
            lock.unlock();
        }
    }

    /** Begins to collect what is touched from now on. Close it when it is no longer read. */
    public Subscription subscribe() {
        return subscribe(0);
    }

    /**
     * The same for a reader that wants to see each change separately, including objects that are created and removed
     * between two reads.
     *
     * @param steps how many steps are kept for a slow reader; further ones are merged
     */
    public Subscription subscribe(int steps) {
        lock.lock();
        try {
            var subscription = new Subscription(current, steps);
            subscriptions.add(subscription);
            return subscription;
        } finally {
            lock.unlock();
        }
    }

    /**
     * From the state that a subscription saw last to the one it sees now.
     *
     * @param touched the objects that may differ between the two states
     */
    public record Update(ClusterState before, ClusterState after, Touched touched) {
        /** The same update, with the touched objects named even if they are very many. */
        public Update listed() {
            return touched.everything() ? new Update(before, after, Touched.between(before, after)) : this;
        }
    }

    /** The changes that one reader has not seen yet. One thread takes from it. */
    public final class Subscription implements AutoCloseable {
        private ClusterState seen;
        private final List<Touched> pending = new ArrayList<>();
        private int pendingKeys;
        private final int maxSteps;
        private final Deque<Update> steps = new ArrayDeque<>();
        private boolean closed;

        private Subscription(ClusterState seen, int maxSteps) {
            this.seen = seen;
            this.maxSteps = maxSteps;
        }

        /** The state that the last update led to; at first, the one at subscription. */
        public ClusterState seen() {
            return seen;
        }

        /** Whether there is something to take. */
        public boolean pending() {
            lock.lock();
            try {
                return !pending.isEmpty() || !steps.isEmpty();
            } finally {
                lock.unlock();
            }
        }

        /** The changes since the last update was taken; empty if there are none. Does not wait. */
        public Optional<Update> poll() {
            lock.lock();
            try {
                return take();
            } finally {
                lock.unlock();
            }
        }

        /** Waits for something to happen, no longer than the timeout, or until the subscription is closed. */
        public Optional<Update> await(Duration timeout) throws InterruptedException {
            long nanos = saturatedNanos(timeout);
            lock.lockInterruptibly();
            try {
                while (pending.isEmpty() && steps.isEmpty() && !closed && nanos > 0) {
                    nanos = published.awaitNanos(nanos);
                }
                return take();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {
            lock.lock();
            try {
                closed = true;
                steps.clear();
                forget();
                subscriptions.remove(this);
                published.signalAll();
            } finally {
                lock.unlock();
            }
        }

        /** Costs the publisher almost nothing: a slow reader merges its backlog itself. */
        private void add(Touched touched) {
            if (pending.isEmpty() && steps.size() < maxSteps) {
                var before = steps.isEmpty() ? seen : steps.getLast().after();
                steps.addLast(new Update(before, current, touched));
                return;
            }
            pendingKeys += touched.size();
            if (touched.everything() || pendingKeys > Touched.MAX_KEYS) {
                forget();
                pending.add(Touched.EVERYTHING);
            } else if (pending.isEmpty() || !pending.getFirst().everything()) {
                pending.add(touched);
            }
        }

        private Optional<Update> take() {
            if (!steps.isEmpty()) {
                seen = steps.getFirst().after();
                return Optional.of(steps.removeFirst());
            }
            if (pending.isEmpty()) {
                return Optional.empty();
            }
            var update = new Update(seen, current, Touched.union(pending));
            seen = current;
            forget();
            return Optional.of(update);
        }

        private void forget() {
            pending.clear();
            pendingKeys = 0;
        }

        private static long saturatedNanos(Duration timeout) {
            return timeout.compareTo(Duration.ofDays(365)) > 0 ? TimeUnit.DAYS.toNanos(365) : timeout.toNanos();
        }
    }
}
