package dev.muster.manager.service.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the copies with writes that the home lacks, after the managers and the home were both restored and have gone on. Such a
 * copy has a generation that these managers have skipped. Pure.
 */
public final class DivergedCopies {
    /** The nodes that are up report long before so many further copies are made. */
    private static final int MAX_REGULAR = 24;

    /** About 5 kB. Older ones are merged, which may ask a user needlessly, but forgets nothing. */
    private static final int MAX_INTERRUPTED = 256;

    private DivergedCopies() {}

    /** Remembers the range below a new generation. */
    static void noteSkipped(ClusterState state, Volume.Builder volume, long next) {
        long last = Math.max(volume.getIssued(), volume.getVersion().getGeneration());
        if (volume.getIssued() == 0 || next <= last + 1) {
            return;
        }
        boolean interrupted = Stream.of(volume.getHome(), volume.getStandby().getNodeId())
                .flatMap(id -> state.node(id).stream())
                .anyMatch(
                        node -> Timestamps.instant(node.getStatus().getSince()).isAfter(DataGenerations.time(last)));
        if (interrupted && volume.getSkippedCount() > 0) {
            // Managers that were restored with their memory notice the absence only after an order.
            volume.getSkippedBuilder(volume.getSkippedCount() - 1).setInterrupted(true);
        }
        volume.addSkippedBuilder().setAbove(last).setBelow(next).setInterrupted(interrupted);

        var regular = positions(volume, false);
        if (regular.length > MAX_REGULAR) {
            volume.removeSkipped(regular[0]);
        }
        for (var old = positions(volume, true); old.length > MAX_INTERRUPTED; old = positions(volume, true)) {
            volume.getSkippedBuilder(old[0])
                    .setBelow(volume.getSkipped(old[1]).getBelow())
                    .setMerged(true);
            volume.removeSkipped(old[1]);
        }
    }

    /** A user has chosen among the known copies of this data. Later ones may still turn up. */
    static void acceptKnown(ClusterState state, Volume.Builder volume) {
        var listed = Stream.concat(
                Stream.of(volume.getStandby().getVersion()),
                volume.getBackupsList().stream().map(VolumeBackup::getVersion));
        var known = LongStream.concat(
                        DataGenerations.known(state, volume), listed.mapToLong(DataVersion::getGeneration))
                .toArray();
        for (var range : volume.getSkippedBuilderList()) {
            range.setAbove(LongStream.of(known)
                    .filter(generation -> generation < range.getBelow())
                    .reduce(range.getAbove(), Math::max));
        }
    }

    /** For a change of the home that is no choice between the two sides. */
    public static Volume.Builder carryOver(Volume before, Volume.Builder volume) {
        volume.clearSkipped().addAllSkipped(before.getSkippedList());
        return before.hasDivergence() ? volume.setDivergence(before.getDivergence()) : volume;
    }

    /** For data that the record has not known so far. Nobody has been told of its copies. */
    static void noticeAll(ClusterState state, Volume.Builder volume) {
        if (volume.getSkippedCount() > 0) {
            DataGenerations.reports(state, volume).stream()
                    .filter(found -> !found.getNodeId().equals(volume.getHome()))
                    .forEach(found -> notice(state, volume, found));
        }
    }

    private static int[] positions(VolumeOrBuilder volume, boolean interrupted) {
        return IntStream.range(0, volume.getSkippedCount())
                .filter(i -> volume.getSkipped(i).getInterrupted() == interrupted)
                .toArray();
    }

    /** Whether it is certain that these managers have not named the generation. */
    static boolean isForeign(Volume volume, long generation) {
        return generation > volume.getIssued()
                || volume.getSkippedList().stream().anyMatch(range -> !range.getMerged() && has(range, generation));
    }

    private static boolean has(Volume.Skipped range, long generation) {
        return generation > range.getAbove() && generation < range.getBelow();
    }

    /** @param known whether the managers have heard of this copy before, which is enough for a merged range */
    private static Optional<Volume.Divergence.Builder> judge(
            VolumeOrBuilder volume, DataVersion version, boolean known) {
        long generation = version.getGeneration();
        if (!volume.getVersion().getId().equals(version.getId())) {
            return Optional.empty();
        }
        return volume.getSkippedList().stream()
                .filter(range -> has(range, generation))
                .filter(range -> !(known && range.getMerged()))
                .findFirst()
                .map(range ->
                        Volume.Divergence.newBuilder().setGeneration(generation).setUncertain(range.getMerged()));
    }

    private static Stream<DataVersion> versions(ReportedVolume found) {
        return Stream.concat(Stream.of(found.getVersion()), found.getStandbyMap().values().stream());
    }

    /** Whether the node has such a copy. Nothing but a user's command may then touch it. */
    public static boolean areOn(ClusterState state, Volume volume, String nodeId) {
        return volume.hasDivergence()
                && (volume.getDivergence().getNodeId().equals(nodeId)
                        || versions(state.volumeIndex().reported(volume.getName(), nodeId))
                                .anyMatch(
                                        version -> judge(volume, version, false).isPresent()));
    }

    /** Looks at the new report of a node other than the home. */
    public static void notice(ClusterState state, Volume.Builder volume, ReportedVolume found) {
        var before = state.volumeIndex().reported(found.getName(), found.getNodeId());
        var standby = CopyList.newestStandby(found, volume.getVersion().getId());
        for (var version : versions(found).toList()) {
            boolean known = versions(before).anyMatch(one -> DataCheck.of(version, one) == DataCheck.OK);
            judge(volume, version, known).ifPresent(copy -> record(volume, copy.setNodeId(found.getNodeId())));
        }
        if (standby.isPresent()
                && volume.hasDivergence()
                && judge(volume, standby.get().getVersion(), false).isPresent()
                && (!volume.hasStandby() || volume.getStandby().getNodeId().equals(found.getNodeId()))) {
            volume.setStandby(standby.get().toBuilder().setReplaced(true));
        }
    }

    /** Looks at a backup at the target. Returns whether it has become the newest of these copies. */
    public static boolean notice(Volume.Builder volume, VolumeBackup backup) {
        boolean known = volume.getBackupsList().stream()
                .anyMatch(one -> one.getSnapshot().equals(backup.getSnapshot()));
        var copy = judge(volume, backup.getVersion(), known);
        return copy.isPresent() && record(volume, copy.get().setBackupAt(backup.getAt()));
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
