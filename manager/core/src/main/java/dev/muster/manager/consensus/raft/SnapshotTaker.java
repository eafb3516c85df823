package dev.muster.manager.consensus.raft;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.manager.state.ClusterState;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Writes snapshots on a thread of its own, one at a time: the state is an immutable value, so entries go on being
 * applied meanwhile. Any thread.
 */
final class SnapshotTaker {
    private static final System.Logger LOG = System.getLogger(SnapshotTaker.class.getName());

    /**
     * A failed snapshot is retried after this fraction of the interval: on a full disk, retrying at each entry is
     * pointless.
     */
    private static final long RETRY_DIVISOR = 10;

    /**
     * A snapshot is due when the log has grown by this much, and by more than the size of the last snapshot, however
     * few entries that were: the log fills the disk, and a restart reads all of it.
     */
    private static final long MIN_LOG_BYTES = 128L * 1024 * 1024;

    /**
     * The most entries that are kept for other members, about 50 MB of memory: Ratis keeps the position of each, and a
     * start reads them all.
     */
    private static final long MAX_KEPT = 500_000;

    /** A state of this size is written in a moment, so that there is no reason to delay its snapshot. */
    private static final long SMALL_BYTES = 16L * 1024 * 1024;

    /**
     * For a larger state, the interval counts only when the log has grown by this fraction of the state's heap, which is
     * about a third of its snapshot. So the bytes of snapshots grow with the writes, and not with writes times state.
     */
    private static final long GROWTH_DIVISOR = 8;

    /** A new member stores this many entries within a second, also on a slow disk. */
    private static final long FEW_ENTRIES = 100;

    /** An estimate of how much of a snapshot is written in the time of one sync. */
    private static final long BYTES_PER_SYNC = 100_000;

    private final SnapshotStorage storage;
    private final Sealer sealer;
    private final long standardInterval;
    private final DiskSpace disk;
    private final RaftMeters meters;
    private @Nullable Thread writing;
    private volatile boolean cancelled;
    private long newest = -1;
    private long reported = -1;
    private long loggedBytes;

    /** The last entry by which a secret was removed; -1 if there was none. */
    private long removedAt = -1;

    /** How large the state was that was written last. */
    private long writtenBytes;

    /** After a failed snapshot, the index before which it is not retried. */
    private long notBefore = -1;

    /** The last state that came. Ratis asks only after new entries, and a quiet cluster has none. */
    private @Nullable Offer offered;

    private record Offer(ClusterState state, TermIndex at) {}

    /**
     * @param standardInterval log entries between two snapshots, where the cluster does not say
     * @param disk asked for room before one is begun
     */
    SnapshotTaker(SnapshotStorage storage, Sealer sealer, long standardInterval, DiskSpace disk, RaftMeters meters) {
        this.storage = storage;
        this.sealer = sealer;
        this.standardInterval = standardInterval;
        this.disk = disk;
        this.meters = meters;
    }

    /**
     * Begins to write a snapshot, if it is time for one. If another is being written, this one follows it.
     *
     * @param needed whether a follower needs the log up to an index, although there is a snapshot
     * @return an index, not after the newest snapshot, before which the log may be purged from now on
     */
    synchronized OptionalLong next(ClusterState state, TermIndex at, LongPredicate needed) {
        offered = new Offer(state, at);
        beginIfDue(false);
        long end = newest - keptForSlowFollowers(state);
        if (end > reported && !(end - reported < MAX_KEPT && disk.canKeepLog() && needed.test(end))) {
            reported = end;
            return OptionalLong.of(end);
        }
        return OptionalLong.empty();
    }

    /** How many entries before the newest snapshot stay in the log. None stay if the disk is short of room. */
    private long keptForSlowFollowers(ClusterState state) {
        long wanted = state.cluster()
                .map(cluster -> cluster.getSpec().getLogEntriesForSlowFollowers())
                .orElse(0L);
        return wanted > 0 && disk.canKeepLog() ? wanted : 0;
    }

    /**
     * Writes a snapshot if many entries follow the newest one, because a new member would sync each of them separately.
     * Returns when the snapshot is written or has failed.
     */
    void writeForNewMember() throws InterruptedException {
        // If an older snapshot is being written, the first round just waits for it.
        for (int round = 0; round < 2 && logIsLong(); round++) {
            beginIfDue(true);
            awaitWritten();
        }
    }

    private synchronized boolean logIsLong() {
        return offered != null
                && offered.at().getIndex() - newest
                        > FEW_ENTRIES + offered.state().heapBytes() / BYTES_PER_SYNC;
    }

    /** @param early whether to begin before the interval is over */
    private synchronized void beginIfDue(boolean early) {
        var offer = offered;
        if (writing != null || offer == null || offer.at().getIndex() <= newest) {
            return;
        }
        var state = offer.state();
        var at = offer.at();
        long interval = interval(state);
        boolean due = early
                || intervalIsOver(at.getIndex() - newest, interval, loggedBytes, state.heapBytes())
                || loggedBytes > Math.max(MIN_LOG_BYTES, writtenBytes)
                || holdsRemoved(state, at.getIndex(), interval);
        if (at.getIndex() >= notBefore && due) {
            cancelled = false;
            loggedBytes = 0;
            writtenBytes = state.heapBytes();
            notBefore = at.getIndex() + Math.max(1, interval / RETRY_DIVISOR);
            writing = Thread.ofPlatform().name("raft-snapshot").daemon().start(() -> write(state, at));
        }
    }

    /** Whether the entries since the last snapshot, of that many bytes, call for a snapshot of a state of that size. */
    static boolean intervalIsOver(long entries, long interval, long logBytes, long heapBytes) {
        // The log for a member that is receiving a snapshot must reach to the next snapshot.
        return entries >= interval
                && (heapBytes < SMALL_BYTES || logBytes >= heapBytes / GROWTH_DIVISOR || entries >= MAX_KEPT / 2);
    }

    /**
     * Whether the last snapshot holds a secret that was removed since. On a quiet cluster the next regular snapshot may
     * be weeks away.
     */
    private boolean holdsRemoved(ClusterState state, long index, long interval) {
        return removedAt > newest && (state.heapBytes() < SMALL_BYTES || index - newest >= interval / RETRY_DIVISOR);
    }

    /** Notes an entry by which a secret was removed. */
    synchronized void secretRemoved(long index) {
        removedAt = index;
    }

    /** Notes that the log has grown by this many bytes. */
    synchronized void logged(long bytes) {
        loggedBytes += bytes;
    }

    private long interval(ClusterState state) {
        long configured = state.cluster()
                .map(cluster -> cluster.getSpec().getSnapshotInterval())
                .orElse(0L);
        return configured > 0 ? configured : standardInterval;
    }

    /** Notes a snapshot that was loaded and not written by this class. */
    synchronized void loaded(long index) {
        newest = Math.max(newest, index);
        reported = newest;
        offered = null;
    }

    /** Stops a snapshot that is being written and waits for that: a block takes a moment at most. */
    void cancel() {
        synchronized (this) {
            cancelled = true;
            offered = null;
        }
        try {
            awaitWritten();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitWritten() throws InterruptedException {
        Thread thread;
        synchronized (this) {
            thread = writing;
        }
        if (thread != null) {
            thread.join();
        }
    }

    private void write(ClusterState state, TermIndex at) {
        try {
            var refusal = disk.snapshotRefusal(SnapshotFile.bytes(state));
            if (refusal.isPresent()) {
                LOG.log(WARNING, "{0}", refusal.get());
                finished(-1);
                return;
            }
            var started = meters.start();
            var file = storage.write(state, at, sealer, () -> cancelled);
            meters.snapshotWritten(started);
            LOG.log(INFO, "wrote snapshot {0}", file);
            finished(at.getIndex());
        } catch (IOException | RuntimeException e) {
            if (!cancelled) {
                LOG.log(ERROR, "no snapshot was written at index " + at.getIndex() + "; the log is not compacted", e);
            }
            finished(-1);
        }
    }

    private synchronized void finished(long index) {
        writing = null;
        if (index >= 0) {
            notBefore = -1;
        }
        newest = Math.max(newest, index);
        beginIfDue(false);
    }
}
