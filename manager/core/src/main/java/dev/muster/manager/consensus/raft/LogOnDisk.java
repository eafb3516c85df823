package dev.muster.manager.consensus.raft;

import dev.muster.host.FileTrees;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import dev.muster.manager.consensus.raft.ratis.LogTail;
import dev.muster.manager.consensus.raft.ratis.RaftMeta;
import dev.muster.manager.consensus.raft.ratis.ReceivedSnapshots;
import dev.muster.manager.state.StateBounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.server.protocol.TermIndex;

/** Repairs the log that an earlier run left, so that the member can resume with it. One thread, before Ratis starts. */
final class LogOnDisk {
    private LogOnDisk() {}

    /** Whether the group's directory holds a log to resume with. If so, the log is intact when this returns. */
    static boolean prepare(RaftConfig config, boolean seeded) throws IOException {
        var group = GroupDirectories.group(config.directory(), config.clusterId(), config.epoch());
        if (!Files.isDirectory(group)) {
            return false;
        }
        ReceivedSnapshots.repair(group);
        var snapshots = GroupDirectories.snapshots(group);
        var newest = Files.isDirectory(snapshots) ? SnapshotStorage.newestIn(snapshots) : Optional.<Path>empty();
        if (seeded && newest.isEmpty()) {
            // An earlier start ended before the seed was in place, so it wrote nothing else either.
            FileTrees.delete(group);
            return false;
        }
        if (Files.isDirectory(snapshots)) {
            requireMemory(newest.isPresent() ? Files.size(newest.get()) : 0);
        }
        var snapshot = newest.map(SnapshotStorage::position).orElse(TermIndex.valueOf(0, -1));
        LogTail.repair(GroupDirectories.log(group));
        RaftMeta.repair(group, config.member().text(), snapshot.getTerm());
        ReceivedSnapshots.deleteLogBefore(group, snapshot.getIndex());
        return true;
    }

    /** A member that ran out of memory as it starts would do so again and again, and take the host's daemon with it. */
    private static void requireMemory(long snapshotBytes) {
        StateBounds.refusalToResume(snapshotBytes, Runtime.getRuntime().maxMemory())
                .ifPresent(why -> {
                    throw RaftException.temporary(why, new IOException("not enough memory to start"));
                });
    }
}
