package dev.muster.manager.service.volume;

import com.google.protobuf.Timestamp;
import dev.muster.api.Cluster;
import dev.muster.api.DataVersion;
import dev.muster.api.ReportedVolume;
import dev.muster.api.StandbyCopy;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the copies of a volume. Every command and every piece of advice that chooses one asks here. Pure.
 *
 * @param standby the newest copy on a node; one that cannot be reached only if there is no other
 * @param backup the newest one at the present target
 */
public record NewestCopy(
        ClusterState state, Volume volume, Optional<StandbyCopy> standby, Optional<VolumeBackup> backup) {
    private static final Comparator<StandbyCopy> BY_AGE =
            (one, other) -> compare(rank(one), one.getAt(), rank(other), other.getAt());

    /** Among the copies of the present data, or of any if the volume is deleted. */
    public static NewestCopy of(ClusterState state, Volume volume) {
        return among(state, volume, copy -> !copy.getReplaced() || !VolumeRecords.hasHome(volume));
    }

    /** The copies between which a restore and a promotion choose. A home that is well lacks only replaced data. */
    public static NewestCopy toBringBack(ClusterState state, Volume volume) {
        return VolumeRecords.hasHome(volume) && !VolumeState.of(state, volume).isUnusable()
                ? among(state, volume, StandbyCopy::getReplaced)
                : of(state, volume);
    }

    public static NewestCopy among(ClusterState state, Volume volume, Predicate<StandbyCopy> allowed) {
        boolean target = state.cluster().filter(Cluster::hasBackupTarget).isPresent();
        var backups = target ? backups(volume) : List.<VolumeBackup>of();
        return new NewestCopy(
                state,
                volume,
                CopyList.existing(state, volume).stream()
                        .filter(allowed)
                        .max(Comparator.comparing((StandbyCopy copy) -> CopyList.isReachable(state, copy))
                                .thenComparing(BY_AGE)),
                backups.stream()
                        .max((one, other) ->
                                compare(one.getVersion(), one.getAt(), other.getVersion(), other.getAt())));
    }

    /** The listed backups without those of {@link #passedOver}, oldest first. */
    public static List<VolumeBackup> backups(Volume volume) {
        var replaced = replacedIds(volume);
        return volume.getBackupsList().stream()
                .filter(backup -> !backup.getDiscarded()
                        && !replaced.contains(backup.getVersion().getId()))
                .toList();
    }

    /** What a restore without a time leaves out: the ids of other data, and of the backups that a user has gone back from. */
    public static List<String> passedOver(Volume volume) {
        var discarded = volume.getBackupsList().stream().filter(VolumeBackup::getDiscarded);
        return Stream.concat(replacedIds(volume).stream(), discarded.map(VolumeBackup::getSnapshot))
                .toList();
    }

    /** The ids of the other data that the volume has had. Their backups count only if the present data has none. */
    private static Set<String> replacedIds(Volume volume) {
        var ids = new TreeSet<String>();
        volume.getBackupsList().forEach(backup -> ids.add(backup.getVersion().getId()));
        var present = volume.getVersion().getId();
        // Only data from before the ids has backups without one.
        boolean saved = ids.contains(present) || (ids.contains("") && present.startsWith(DataCheck.DERIVED_ID));
        ids.removeAll(List.of(present, ""));
        return saved && !present.isEmpty() ? ids : Set.of();
    }

    /** A volume that was set aside also has what was written after the copy of its generation. */
    private static DataVersion rank(StandbyCopy copy) {
        var version = copy.getVersion();
        return copy.getAside().isEmpty() || version.getGeneration() == 0
                ? version
                : version.toBuilder().setGeneration(version.getGeneration() + 1).build();
    }

    /** The times decide only between copies without different generations. */
    private static int compare(DataVersion one, Timestamp oneAt, DataVersion other, Timestamp otherAt) {
        int order = Long.compare(one.getGeneration(), other.getGeneration());
        return order != 0 && one.getGeneration() > 0 && other.getGeneration() > 0
                ? order
                : Timestamps.instant(oneAt).compareTo(Timestamps.instant(otherAt));
    }

    private boolean isAsNewAsBackup(StandbyCopy copy) {
        return backup.stream().allMatch(one -> compare(rank(copy), copy.getAt(), one.getVersion(), one.getAt()) >= 0);
    }

    /** The backup, unless it is one of other data that the volume has had. */
    public Optional<VolumeBackup> ownBackup() {
        return StorageOperations.lastBackup(volume).isPresent() ? backup : Optional.empty();
    }

    /** Whether there is a standby copy, and no newer backup. */
    public boolean isStandby() {
        return standby.filter(this::isAsNewAsBackup).isPresent();
    }

    /** The standby copy, if no label asks for new ones any more. */
    public Optional<StandbyCopy> noLongerUpdated() {
        return standby.filter(
                copy -> copy.getAside().isEmpty() && !volume.getPolicy().hasStandby());
    }

    /** Whether the standby copy is the newest, and can be reached. */
    public boolean isUsableStandby() {
        return isStandby() && CopyList.isReachable(state, standby.orElseThrow());
    }

    /** Whether the usable standby copy has a higher generation than the node's volume. */
    boolean isAheadOf(String nodeId) {
        var found = state.volumeIndex().reported(volume.getName(), nodeId);
        return isUsableStandby() && DataCheck.of(standby.orElseThrow().getVersion(), found) == DataCheck.OLDER;
    }

    /** Whether the home has outdated data, and the newest usable copy has later data. */
    public boolean isNewerThanHome() {
        var version = isUsableStandby()
                ? standby.orElseThrow().getVersion()
                : backup.orElse(VolumeBackup.getDefaultInstance()).getVersion();
        return VolumeState.of(state, volume) instanceof VolumeState.Wrong(var check, var found)
                && check == DataCheck.OLDER
                && DataCheck.of(version, found) == DataCheck.OLDER;
    }

    /** The clones and former homes whose volume is outdated, but no older than the usable copies and newer than the home's. Newest first. */
    public List<String> withEarlierState() {
        var name = volume.getName();
        var id = volume.getVersion().getId();
        var home = state.volumeIndex().reported(name, volume.getHome()).getVersion();
        long copied = (isUsableStandby()
                        ? rank(standby.orElseThrow())
                        : backup.orElse(VolumeBackup.getDefaultInstance()).getVersion())
                .getGeneration();
        long least = DataCheck.of(volume.getVersion(), home) == DataCheck.OLDER
                ? Math.max(copied, home.getGeneration() + 1)
                : Math.max(copied, standby.isPresent() ? 1 : 0);
        // A copy that was made before the volume had an id has no generation, however new it is.
        boolean undated = copied == 0
                && (backup.isPresent()
                        || standby.filter(CopyList.recorded(state, volume)::contains)
                                .isPresent());
        if (id.isEmpty() || !VolumeRecords.isSingle(volume) || undated) {
            return List.of();
        }
        return state.volumeIndex().reportedAs(name).values().stream()
                .filter(found -> !found.getNodeId().equals(volume.getHome())
                        && DataCheck.of(volume.getVersion(), found) == DataCheck.OLDER
                        && found.getVersion().getGeneration() >= Math.max(least, volume.getDiscardedBelow()))
                .sorted(Comparator.comparingLong(found -> -found.getVersion().getGeneration()))
                .map(ReportedVolume::getNodeId)
                .filter(node -> state.node(node).isPresent() && !VolumeRecords.hasOwn(state, name, node))
                .filter(node ->
                        NodeEligibility.unreachable(state.node(node)) || !CopyList.arrivesOrLeaves(state, name, node))
                .toList();
    }

    /** Whether another node has the volume itself, with data that is at least as new as the copies. */
    public boolean isBetterOnOtherNode() {
        return VolumeState.of(state, volume).isUnusable()
                && (CopyList.otherNodeWithData(state, volume).isPresent()
                        || !withEarlierState().isEmpty());
    }

    /** The id of the node that has {@link #standby}; empty if there is none. */
    public String standbyNode() {
        return standby.map(StandbyCopy::getNodeId).orElse("");
    }

    public String standbyText() {
        return CopyList.text(state, standby.orElseThrow());
    }

    public String backupText() {
        return "the backup of " + StorageOperations.time(backup.orElseThrow().getAt());
    }

    /** A copy that is newer than all usable ones, but whose node or disk is away. */
    public Optional<StandbyCopy> away() {
        return allAway().stream().findFirst();
    }

    /** Newest first. */
    List<StandbyCopy> allAway() {
        var usable = standby.filter(copy -> CopyList.isReachable(state, copy));
        return Stream.concat(CopyList.recorded(state, volume).stream(), CopyList.existing(state, volume).stream())
                .filter(copy -> !copy.getReplaced() && isAsNewAsBackup(copy))
                .filter(copy -> usable.isEmpty() || BY_AGE.compare(copy, usable.get()) > 0)
                .sorted(BY_AGE.reversed())
                .toList();
    }
}
