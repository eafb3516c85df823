package dev.muster.manager.raft;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;

import dev.muster.manager.state.Leadership;
import dev.muster.manager.state.LeadershipListener;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Turns what Ratis says about leadership, from many threads and under its locks, into strictly alternating calls of a
 * listener from one thread of its own. It also polls Ratis, because a step-down without a notification must not leave a
 * leadership open.
 */
final class LeadershipWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LeadershipWatch.class.getName());

    /** Only a second line of defence; the fence keeps a leadership that is over from doing harm. */
    private static final Duration ASK_EVERY = Duration.ofMillis(500);

    private static final Duration CLOSE_BOUND = Duration.ofSeconds(30);

    /** A query for the current leadership status in Ratis. */
    interface Probe {
        /** The term in which this member leads and has applied all earlier entries; 0 if it does not. */
        long leadingTerm();
    }

    /** Creates and closes the proposer of a leadership. */
    interface Proposals {
        Leadership open(long term);

        void close();
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private @Nullable Thread thread;
    private boolean signalled;
    private boolean closed;

    void start(Probe probe, Proposals proposals, LeadershipListener listener) {
        var follower = new Follower(probe, proposals, listener);
        lock.lock();
        try {
            thread = Thread.ofPlatform().name("raft-leadership").daemon().start(() -> run(follower));
        } finally {
            lock.unlock();
        }
    }

    /** Something about leadership may have changed: asks Ratis soon. */
    void changed() {
        lock.lock();
        try {
            signalled = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Ends an open leadership; the listener has been told when this returns. */
    @Override
    public void close() {
        Thread running;
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
            running = thread;
        } finally {
            lock.unlock();
        }
        if (running != null) {
            try {
                if (!running.join(CLOSE_BOUND)) {
                    LOG.log(ERROR, "the end of a leadership takes longer than {0}", CLOSE_BOUND);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void run(Follower follower) {
        while (awaitSignal()) {
            follower.follow(follower.probe.leadingTerm());
        }
        follower.follow(0);
    }

    /** Waits for a signal, or until it is time to poll. False when the watch is closed. */
    private boolean awaitSignal() {
        lock.lock();
        try {
            long nanos = ASK_EVERY.toNanos();
            while (!signalled && !closed && nanos > 0) {
                nanos = changed.awaitNanos(nanos);
            }
            signalled = false;
            return !closed;
        } catch (InterruptedException e) {
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Tells the listener of each leadership in turn. Runs on the watch's thread. */
    private static final class Follower {
        private final Probe probe;
        private final Proposals proposals;
        private final LeadershipListener listener;
        private @Nullable Leadership current;

        Follower(Probe probe, Proposals proposals, LeadershipListener listener) {
            this.probe = probe;
            this.proposals = proposals;
            this.listener = listener;
        }

        private void follow(long term) {
            var open = Optional.ofNullable(current);
            if (open.map(Leadership::term).orElse(0L) == term) {
                return;
            }
            open.ifPresent(this::end);
            if (term != 0) {
                begin(term);
            }
        }

        private void begin(long term) {
            LOG.log(INFO, "this manager leads in term {0}", Long.toString(term));
            var leadership = proposals.open(term);
            current = leadership;
            try {
                listener.leadershipBegan(leadership);
            } catch (RuntimeException e) {
                LOG.log(ERROR, "the leadership of term " + term + " could not begin; it is tried again", e);
                proposals.close();
                current = null;
            }
        }

        private void end(Leadership leadership) {
            LOG.log(INFO, "this manager leads no longer; its term was {0}", Long.toString(leadership.term()));
            proposals.close();
            current = null;
            try {
                listener.leadershipEnded(leadership);
            } catch (RuntimeException e) {
                LOG.log(ERROR, "the leadership of term " + leadership.term() + " did not end cleanly", e);
            }
        }
    }
}
