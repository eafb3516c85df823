package dev.muster.manager.consensus.raft.ratis;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.statemachine.StateMachine;

/**
 * The truncations of the log that Ratis' writer has not finished, for {@link AcknowledgementLimit}. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: until a truncation is finished, its flush index counts entries of a deposed leader, while
 * the new entries are only in memory.
 *
 * <p>It can go when Ratis lowers its flush index before it takes the new entries, so that
 * {@code PowerCutTest.aRepeatedEntryIsNotAcknowledgedWhileTheDiskHasTheOneThatItReplaces} passes without it.
 */
public final class PendingTruncations implements StateMachine.DataApi {
    /** At most as many as the writer's queue holds. */
    private final Queue<Truncation> pending = new ConcurrentLinkedQueue<>();

    /** The writer asks for this result when it has cut the files, just before it lowers the flush index. */
    private static final class Truncation extends CompletableFuture<Void> {
        private final long index;
        private volatile boolean reached;

        Truncation(long index) {
            this.index = index;
            complete(null);
        }

        @Override
        public Void get() throws InterruptedException, ExecutionException {
            reached = true;
            return super.get();
        }
    }

    /** Called before the new entries are in memory. */
    @Override
    public CompletableFuture<Void> truncate(long index) {
        var truncation = new Truncation(index);
        pending.add(truncation);
        return truncation;
    }

    /** Called by the writer for each entry, so after the truncations that it has reached. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        pending.removeIf(truncation -> truncation.reached);
        return CompletableFuture.completedFuture(null);
    }

    /** A snapshot replaces the log, and the writer drops its queue. */
    public void clear() {
        pending.clear();
    }

    /** The last index that no pending truncation removes. */
    long lastKept() {
        return pending.stream()
                .mapToLong(truncation -> truncation.index - 1)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
