package dev.muster.manager.service.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.Node;
import dev.muster.api.ReportedVolume;
import dev.muster.api.StorageOperations;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.stream.Stream;

/**
 * Finds the copies with writes that the home lacks, after the managers and the home were both restored and have gone on. Such a
 * copy has a generation that these managers have skipped. Pure.
 */
public final class DivergedCopies {
    /** So many ranges are kept in which the home was away, and as many others. */
    private static final int MAX_RANGES = 24;

    private DivergedCopies() {}

    /** Remembers the range below a new generation. Regular copies do not push out the ranges in which the home was away. */
    static void noteSkipped(ClusterState state, Volume.Builder volume, long next) {
        long last = Math.max(volume.getIssued(), volume.getVersion().getGeneration());
        if (volume.getIssued() == 0 || next <= last + 1) {
            return;
        }
        var since = state.node(volume.getHome())
                .orElse(Node.getDefaultInstance())
                .getStatus()
                .getSince();
        boolean away = Timestamps.instant(since).isAfter(DataGenerations.time(last));
        var alike = volume.getSkippedList().stream()
                .filter(range -> range.getHomeWasAway() == away)
                .toList();
        if (alike.size() >= MAX_RANGES) {
            volume.removeSkipped(volume.getSkippedList().indexOf(alike.getFirst()));
        }
        volume.addSkipped(
                Volume.Skipped.newBuilder().setAbove(last).setBelow(next).setHomeWasAway(away));
    }

    private static boolean isSkipped(VolumeOrBuilder volume, DataVersion version) {
        long generation = version.getGeneration();
        return volume.getVersion().getId().equals(version.getId())
                && volume.getSkippedList().stream()
                        .anyMatch(range -> generation > range.getAbove() && generation < range.getBelow());
    }

    /** Whether the node has such a copy. Nothing but a user's command may then touch it. */
    public static boolean areOn(ClusterState state, Volume volume, String nodeId) {
        return volume.getDivergence().getNodeId().equals(nodeId)
                || (volume.hasDivergence()
                        && newest(volume, state.volumeIndex().reported(volume.getName(), nodeId)) > 0);
    }

    /** 0 if the node has no skipped generation. */
    private static long newest(VolumeOrBuilder volume, ReportedVolume found) {
        return Stream.concat(Stream.of(found.getVersion()), found.getStandbyMap().values().stream())
                .filter(version -> isSkipped(volume, version))
                .mapToLong(DataVersion::getGeneration)
                .max()
                .orElse(0);
    }

    /** Looks at the report of a node other than the home. */
    public static void notice(Volume.Builder volume, ReportedVolume found) {
        record(
                volume,
                Volume.Divergence.newBuilder().setNodeId(found.getNodeId()).setGeneration(newest(volume, found)));
        if (!volume.hasStandby() || volume.getStandby().getNodeId().equals(found.getNodeId())) {
            CopyList.newestStandby(found, volume.getVersion().getId())
                    .filter(copy -> isSkipped(volume, copy.getVersion()))
                    .ifPresent(copy -> volume.setStandby(copy.toBuilder().setReplaced(true)));
        }
    }

    /** Looks at a backup at the target. Returns whether it has become the newest of these copies. */
    public static boolean notice(Volume.Builder volume, VolumeBackup backup) {
        return isSkipped(volume, backup.getVersion())
                && record(
                        volume,
                        Volume.Divergence.newBuilder()
                                .setBackupAt(backup.getAt())
                                .setGeneration(backup.getVersion().getGeneration()));
    }

    private static boolean record(Volume.Builder volume, Volume.Divergence.Builder found) {
        boolean newest = found.getGeneration() > volume.getDivergence().getGeneration();
        if (newest) {
            volume.setDivergence(found).clearImplicit();
        }
        return newest;
    }

    /** The name of the new volume into which the user is advised to restore a backup; empty if no backup has diverged. */
    public static String savedName(Volume volume) {
        var time = StorageOperations.time(volume.getDivergence().getBackupAt());
        return volume.getDivergence().hasBackupAt()
                ? volume.getName() + "-" + time.replaceAll("[-:Z]", "").replace('T', '-')
                : "";
    }

    /** Where the newest one is, such as "node-3" or "the backup of 2026-01-02T03:00:00Z". */
    public static String text(ClusterState state, Volume volume) {
        var newest = volume.getDivergence();
        return newest.hasBackupAt()
                ? "the backup of " + StorageOperations.time(newest.getBackupAt())
                : NodeName.of(state, newest.getNodeId());
    }
}
