package dev.muster.manager.consensus.raft;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;

import dev.muster.manager.state.proposal.Leadership;
import dev.muster.manager.state.proposal.LeadershipListener;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns what Ratis says about leadership, from many threads and under its locks, into strictly alternating calls of a
 * listener from one thread of its own. It also polls Ratis, because a step-down without a notification must not leave a
 * leadership open.
 */
final class LeadershipWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LeadershipWatch.class.getName());

    /** Only a second line of defence; the fence keeps a leadership that is over from doing harm. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    /** Creates and closes the proposer of a leadership. */
    interface Proposals {
        Leadership open(long term);

        void close();
    }

    private final Semaphore signals = new Semaphore(0);
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    /** @param leadingTerm the term in which this member leads and has applied all earlier entries; 0 if it does not */
    void start(LongSupplier leadingTerm, Proposals proposals, LeadershipListener listener) {
        var notifier = new Notifier(proposals, listener);
        thread = Thread.ofPlatform().name("raft-leadership").daemon().start(() -> {
            while (awaitSignal()) {
                notifier.follow(leadingTerm.getAsLong());
            }
            notifier.follow(0);
        });
    }

    /** Something about leadership may have changed: asks Ratis soon. */
    void changed() {
        signals.release();
    }

    /** Ends an open leadership; the listener has been told when this returns. */
    @Override
    public void close() {
        closed = true;
        signals.release();
        var running = thread;
        if (running != null) {
            try {
                if (!running.join(CLOSE_TIMEOUT)) {
                    LOG.log(ERROR, "stepping down as leader takes longer than {0}", CLOSE_TIMEOUT);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for a signal, or until it is time to poll. False when the watch is closed. */
    private boolean awaitSignal() {
        try {
            var _ = signals.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            signals.drainPermits();
            return !closed;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** Tells the listener of each leadership in turn. Runs on the watch's thread. */
    private static final class Notifier {
        private final Proposals proposals;
        private final LeadershipListener listener;
        private @Nullable Leadership current;

        Notifier(Proposals proposals, LeadershipListener listener) {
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
                LOG.log(ERROR, "the leadership of term " + term + " could not begin; retrying", e);
                proposals.close();
                current = null;
            }
        }

        private void end(Leadership leadership) {
            LOG.log(INFO, "this manager is no longer the leader; its term was {0}", Long.toString(leadership.term()));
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
