package dev.muster.manager.loop;

import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.function.Predicate;

/** Work of the leader that waits for other servers. The job says what is due, and a {@link JobRunner} runs it. */
public interface LeaderJob {
    /** A short name for logs and metrics. */
    String name();

    /**
     * Lists the work, each second and after each run. One thread at a time; never waits for I/O. The state contains all
     * writes of the runs that have ended. The runner forgets the last run of a key that is not listed.
     */
    Collection<Work> plan(ClusterState state, Instant now, Runs runs);

    /** Whether to plan after each change of the state too. */
    default boolean watchesState() {
        return false;
    }

    /**
     * One piece of work.
     *
     * @param key has one run at a time, and appears in the log
     * @param pause the minimum time since the end of the key's last run
     * @param body blocks, on its own thread
     */
    record Work(Object key, Lane lane, Instant due, Duration pause, Runnable body) {}

    /** Work that shares a limit on threads. A run is interrupted after the timeout. */
    record Lane(String name, int limit, Duration timeout) {
        public Lane(String name, int limit) {
            this(name, limit, ChronoUnit.FOREVER.getDuration());
        }
    }

    /** The job's runs in progress. */
    interface Runs {
        boolean isRunning(Object key);

        void interrupt(Predicate<Work> which);
    }

    /** Ends a run whose change was not accepted, as when the term has ended or the managers' disks are full. */
    final class NotStored extends RuntimeException {
        public NotStored(String why) {
            super(why);
        }
    }
}
