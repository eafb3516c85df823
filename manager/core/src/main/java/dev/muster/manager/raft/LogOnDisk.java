package dev.muster.manager.raft;

import dev.muster.manager.state.StateBounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/** Repairs the log that an earlier run left, so that the member can resume with it. One thread, before Ratis starts. */
final class LogOnDisk {
    /** Followed by the first index. A closed segment is log_FIRST-LAST. */
    private static final String OPEN_SEGMENT = "log_inprogress_";

    private LogOnDisk() {}

    /** Whether the group's directory holds a log to resume with. If so, the log is intact when this returns. */
    static boolean prepare(RaftConfig config, boolean seeded) throws IOException {
        var group = GroupDirectories.group(config.directory(), config.clusterId(), config.epoch());
        if (!Files.isDirectory(group)) {
            return false;
        }
        ReceivedSnapshots.repair(group);
        var snapshots = GroupDirectories.snapshots(group);
        if (seeded
                && (!Files.isDirectory(snapshots)
                        || SnapshotStorage.newestIn(snapshots).isEmpty())) {
            // An earlier start ended before the seed was in place, so it wrote nothing else either.
            GroupDirectories.delete(group);
            return false;
        }
        if (Files.isDirectory(snapshots)) {
            var newest = SnapshotStorage.newestIn(snapshots);
            requireMemory(newest.isPresent() ? Files.size(newest.get()) : 0);
        }
        LogTail.repair(GroupDirectories.log(group));
        RaftMeta.repair(group, config.member());
        deleteLogBeforeSnapshot(group);
        return true;
    }

    /**
     * Finishes the installation of a snapshot. If the old log ends before the snapshot, Ratis keeps its open segment,
     * and cannot append the entries after the snapshot to it.
     */
    private static void deleteLogBeforeSnapshot(Path group) throws IOException {
        var log = GroupDirectories.log(group);
        var snapshots = GroupDirectories.snapshots(group);
        if (!Files.isDirectory(log) || !Files.isDirectory(snapshots)) {
            return;
        }
        long snapshot = SnapshotStorage.newestIn(snapshots)
                .map(file -> SnapshotStorage.position(file).getIndex())
                .orElse(-1L);
        var segments = segments(log);
        if (!segments.isEmpty() && lastIndex(segments.getLast()) < snapshot) {
            for (var segment : segments) {
                PrivateFiles.delete(segment.getPath());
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

    /** Oldest first. */
    static List<LogSegmentPath> segments(Path log) throws IOException {
        var segments = new ArrayList<LogSegmentPath>();
        try (var files = Files.newDirectoryStream(log)) {
            for (var file : files) {
                var segment = LogSegmentPath.matchLogSegment(file);
                if (segment != null) {
                    segments.add(segment);
                }
            }
        }
        segments.sort(Comparator.comparing(LogSegmentPath::getStartEnd));
        return segments;
    }

    /** A member that ran out of memory as it starts would do so again and again, and take the host's daemon with it. */
    private static void requireMemory(long snapshotBytes) {
        StateBounds.refusalToResume(snapshotBytes, Runtime.getRuntime().maxMemory())
                .ifPresent(why -> {
                    throw RaftException.forNow(why, new IOException("too little memory to start"));
                });
    }
}
