package dev.muster.manager.consensus.raft.ratis;

import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/**
 * The files of snapshots that a leader sends. Ratis writes each transfer into a new directory below {@code tmp}. Then
 * it renames {@code sm} to {@code sm.tmpDATE}, renames the new directory to {@code sm}, and deletes the old log. Call
 * these methods under the member's lock, or while it does not run.
 *
 * <p>Fault of Ratis 3.3.0: it syncs none of this, does not recover from a crash between the steps, and removes nothing
 * that a broken transfer leaves.
 *
 * <p>It can go when Ratis syncs a received snapshot and cleans up after a broken installation, so that
 * {@code InterruptedMemberTest} and
 * {@code PowerCutTest.aManagerThatJoinsStartsFromItsDiskOfAnyMomentWithAllThatItAcknowledged} pass without it.
 */
public final class ReceivedSnapshots {
    /** Followed by the first index. A closed segment is log_FIRST-LAST. */
    private static final String OPEN_SEGMENT = "log_inprogress_";

    private ReceivedSnapshots() {}

    /** Syncs what was received, before it replaces the snapshots and the log. */
    public static void sync(Path group) throws IOException {
        try (var paths = Files.walk(transfers(group))) {
            for (var path : paths.toList()) {
                AtomicFiles.sync(path);
            }
        }
    }

    /** Deletes what unfinished transfers have written. */
    static void discard(Path group) throws IOException {
        FileTrees.delete(transfers(group));
    }

    /** Undoes an installation that a crash has interrupted between its two renames, and deletes all leftovers. */
    public static void repair(Path group) throws IOException {
        var snapshots = GroupDirectories.snapshots(group);
        for (var former : formerSnapshots(group)) {
            if (Files.exists(snapshots)) {
                FileTrees.delete(former);
            } else {
                AtomicFiles.move(former, snapshots);
            }
        }
        discard(group);
    }

    /**
     * Finishes the installation of a snapshot. If the old log ends before the snapshot, Ratis keeps its open segment,
     * and cannot append the entries after the snapshot to it.
     */
    public static void deleteLogBefore(Path group, long snapshotIndex) throws IOException {
        var log = GroupDirectories.log(group);
        var segments = Files.isDirectory(log) ? GroupDirectories.segments(log) : List.<LogSegmentPath>of();
        if (!segments.isEmpty() && lastIndex(segments.getLast()) < snapshotIndex) {
            for (var segment : segments) {
                AtomicFiles.delete(segment.getPath());
            }
        }
    }

    private static long lastIndex(LogSegmentPath segment) throws IOException {
        var name = segment.getPath().getFileName().toString();
        if (name.startsWith(OPEN_SEGMENT)) {
            var entry = LogTail.lastEntry(segment.getPath());
            return entry.isPresent()
                    ? LogEntryProto.parseFrom(entry.get()).getIndex()
                    : Long.parseLong(name.substring(OPEN_SEGMENT.length())) - 1;
        }
        return Long.parseLong(name.substring(name.indexOf('-') + 1));
    }

    /** Newest first. */
    private static List<Path> formerSnapshots(Path group) throws IOException {
        var found = new ArrayList<Path>();
        try (var directories = Files.newDirectoryStream(group, "sm.tmp*")) {
            directories.forEach(found::add);
        }
        return found.stream().sorted().toList().reversed();
    }

    private static Path transfers(Path group) {
        return group.resolve("tmp");
    }
}
