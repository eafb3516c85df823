package dev.muster.manager.consensus.raft.disk;

import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/**
 * Where a manager's directory holds the logs of its groups: one directory for each epoch of the cluster, of which the
 * newest counts and the others are about to be deleted.
 */
public final class GroupDirectories {
    private static final String LOG_DIRECTORY = "log";
    private static final int RADIX = 36;

    private GroupDirectories() {}

    /**
     * A cluster's id is 128 bits in base 36; the id of its first group has the same bits, and each later epoch has a
     * different id. So managers of an older epoch, which may come back at any time, get no vote and no entry from those
     * of the newer one.
     */
    public static RaftGroupId groupId(String clusterId, long epoch) {
        var bits = new BigInteger(clusterId, RADIX);
        return RaftGroupId.valueOf(new UUID(bits.shiftRight(Long.SIZE).longValue(), bits.longValue() ^ epoch));
    }

    /** The storage directory that Ratis is given. Ratis starts every group in it, so it holds only one. */
    public static Path storage(Path directory, long epoch) {
        return directory.resolve(epoch == 0 ? LOG_DIRECTORY : LOG_DIRECTORY + "-" + Long.toUnsignedString(epoch));
    }

    /** The group's own directory: {@code current} with the log and {@code sm} with the snapshots. */
    public static Path group(Path directory, String clusterId, long epoch) {
        return storage(directory, epoch)
                .resolve(groupId(clusterId, epoch).getUuid().toString());
    }

    public static Path log(Path group) {
        return group.resolve("current");
    }

    public static Path snapshots(Path group) {
        return group.resolve("sm");
    }

    /** Puts Ratis' renames on the disk: of term and vote, of the members, and of the directory of snapshots. */
    public static void sync(Path group) throws IOException {
        AtomicFiles.sync(log(group));
        AtomicFiles.sync(group);
    }

    /** Deletes what other epochs have left. */
    public static void deleteOthers(Path directory, long epoch) throws IOException {
        var own = storage(directory, epoch);
        try (var found = Files.newDirectoryStream(
                directory, path -> path.getFileName().toString().matches("log(-[0-9]+)?") && !path.equals(own))) {
            for (var other : found) {
                FileTrees.delete(other);
            }
        }
    }

    /** The log's segments, oldest first. */
    public static List<LogSegmentPath> segments(Path log) throws IOException {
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
}
