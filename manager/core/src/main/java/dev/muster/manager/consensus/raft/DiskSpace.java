package dev.muster.manager.consensus.raft;

import dev.muster.host.SizeText;
import dev.muster.manager.state.ProposalResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The free disk space for a manager's log, and what it may be used for. A member stops if its log cannot be written, so
 * a leader refuses new changes before that happens: entries in flight and elections fit into the reserve. A follower
 * has to take what the leader sends. If its disk fills up completely, it stops, and starts again when there is space. A
 * check costs microseconds. Any thread.
 */
public final class DiskSpace {
    /**
     * Space for the entries that may wait for the log (64 MB), and half as much for Raft's own entries and preallocated
     * segments.
     */
    static final long RESERVE_BYTES = 96L * 1024 * 1024;

    /**
     * A snapshot may use a third of the reserve, since purging the log before it frees more than that. The space for
     * waiting entries is left.
     */
    static final long SNAPSHOT_LEAVES_BYTES = 64L * 1024 * 1024;

    /** A log is kept longer than this manager needs it while this much space is free. */
    static final long KEEP_LOG_BYTES = 1024L * 1024 * 1024;

    /** Enough for a few segments: a member that starts with less would stop again immediately. */
    static final long START_BYTES = 32L * 1024 * 1024;

    private final Path directory;
    private final LongSupplier free;

    DiskSpace(Path directory, LongSupplier free) {
        this.directory = directory;
        this.free = free;
    }

    /** The space on the file system that holds the directory. */
    static DiskSpace of(Path directory) {
        var file = directory.toFile();
        return new DiskSpace(directory, file::getUsableSpace);
    }

    public long freeBytes() {
        return free.getAsLong();
    }

    /** Why nothing can be written; empty if it can. */
    public Optional<ProposalResult> refusal() {
        long now = freeBytes();
        return now >= RESERVE_BYTES
                ? Optional.empty()
                : Optional.of(new ProposalResult.Refused(
                        "the leader's disk is full: " + directory + " has " + SizeText.of(now)
                                + " left, and the last " + SizeText.of(RESERVE_BYTES)
                                + " are reserved for the Raft log;"
                                + " changes are refused until there is space again, but containers and reads still"
                                + " work"));
    }

    /**
     * Whether a leader accepts changes, and will for a while: the free space is at least a third more than the reserve.
     */
    public boolean hasFreeSpace() {
        return freeBytes() >= RESERVE_BYTES / 3 * 4;
    }

    /** Whether there is space to keep log entries that only other members need. */
    boolean canKeepLog() {
        return freeBytes() >= KEEP_LOG_BYTES;
    }

    /** Why there can be no snapshot of that size now; empty if there can. */
    Optional<String> snapshotRefusal(long bytes) {
        long now = freeBytes();
        return now - bytes >= SNAPSHOT_LEAVES_BYTES
                ? Optional.empty()
                : Optional.of("a snapshot of " + SizeText.of(bytes) + " does not fit on the"
                        + " disk: " + directory + " has "
                        + SizeText.of(now) + " left, of which " + SizeText.of(SNAPSHOT_LEAVES_BYTES)
                        + " are for the log; the log is not compacted until there is space");
    }

    /**
     * Checks the space before a member starts.
     *
     * @throws RaftException temporary, if there is too little space
     */
    void requireToStart() {
        if (freeBytes() < START_BYTES) {
            throw full(null);
        }
    }

    /** The failure itself, or, where the disk was full, one that says so. */
    Throwable explain(Throwable failure) {
        return isFull(failure) ? full(failure) : failure;
    }

    private RaftException full(@Nullable Throwable cause) {
        var message = "the disk of this manager is full: " + directory + " has " + SizeText.of(freeBytes())
                + " left; nothing is lost, and it continues automatically when " + SizeText.of(START_BYTES)
                + " are free";
        return RaftException.temporary(
                message, cause == null ? new IOException("not enough disk space to" + " start") : cause);
    }

    /** Recognizes Linux's messages for ENOSPC and EDQUOT, which Java passes on as text only. */
    private static boolean isFull(Throwable failure) {
        for (Throwable at = failure; at != null; at = at.getCause()) {
            var message = at instanceof IOException ? String.valueOf(at.getMessage()) : "";
            if (message.contains("No space left on device") || message.contains("Disk quota exceeded")) {
                return true;
            }
        }
        return false;
    }
}
