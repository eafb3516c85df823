package dev.muster.manager.service.volume;

import dev.muster.api.DataCheck;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Ids;
import dev.muster.api.ReportedVolume;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperations;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The copies that nodes have of a volume, as one list: the standby copy, and the old copies that are set aside for a day. Pure. */
public final class CopyList {
    /** The node deletes an old copy a day after the time in its directory's name, by its own clock. */
    private static final Duration USABLE = Duration.ofDays(1).minusMinutes(5);

    /** Far more deletions than a person makes in a day. */
    private static final int MAX_OLD = 100;

    private CopyList() {}

    /** Those in the record whose nodes are not removed. */
    public static List<StandbyCopy> recorded(ClusterState state, Volume volume) {
        return Stream.concat(Stream.of(volume.getStandby()), old(volume).stream())
                .filter(copy -> state.node(copy.getNodeId()).isPresent())
                .toList();
    }

    /** Those that their nodes still have, as far as is known. */
    public static List<StandbyCopy> existing(ClusterState state, Volume volume) {
        return recorded(state, volume).stream()
                .flatMap(copy -> existing(state, volume.getName(), copy).stream())
                .toList();
    }

    /** The copy itself, or an earlier standby copy if its node has come back with an older disk. */
    public static Optional<StandbyCopy> existing(ClusterState state, String name, StandbyCopy copy) {
        var nodeId = copy.getNodeId();
        if (!LegacyVolumes.reportsVersions(state, nodeId)) {
            return state.node(nodeId).map(_ -> copy);
        }
        var reported = state.volumeIndex().reported(name, nodeId);
        if (!copy.getAside().isEmpty()) {
            boolean there = reported.containsAside(copy.getAside()) || arrivesOrLeaves(state, name, nodeId);
            return there ? Optional.of(copy) : Optional.empty();
        }
        var found = reported.getStandbyMap().get(copy.getDirectory());
        return found != null && DataCheck.of(copy.getVersion(), found) == DataCheck.OK
                ? Optional.of(copy)
                : newestStandby(reported, copy.getVersion().getId())
                        .map(earlier -> earlier.toBuilder()
                                .setReplaced(copy.getReplaced())
                                .build());
    }

    /** The newest standby copy of this data that a node has reported. */
    public static Optional<StandbyCopy> newestStandby(ReportedVolume reported, String dataId) {
        return reported.getStandbyMap().entrySet().stream()
                .filter(entry -> entry.getValue().getId().equals(dataId)
                        && entry.getValue().getGeneration() > 0)
                .max(Comparator.comparingLong(entry -> entry.getValue().getGeneration()))
                .map(entry -> StandbyCopy.newBuilder()
                        .setNodeId(reported.getNodeId())
                        .setDirectory(entry.getKey())
                        .setVersion(entry.getValue())
                        .setAt(Timestamps.of(
                                DataGenerations.time(entry.getValue().getGeneration())))
                        .build());
    }

    /** Whether a promotion could use the copy now. */
    public static boolean isReachable(ClusterState state, StandbyCopy copy) {
        var node = state.node(copy.getNodeId());
        return !NodeEligibility.unreachable(node)
                && !node.orElseThrow().getVolumeList().getReadOnly()
                && node.orElseThrow().getVolumeList().getError().isEmpty();
    }

    /** The other node whose volume of that name is all that the home should have: its disk in another host, or a clone of it. */
    public static Optional<String> elsewhere(ClusterState state, Volume volume) {
        if (!volume.hasVersion()) {
            return LegacyVolumes.namesake(state, volume);
        }
        var name = volume.getName();
        return state.volumeIndex().reportedAs(name, volume.getVersion().getId()).values().stream()
                .filter(found -> DataCheck.of(volume.getVersion(), found) == DataCheck.OK)
                .sorted(Comparator.comparingLong(
                                (ReportedVolume found) -> -found.getVersion().getGeneration())
                        .thenComparing(found -> NodeEligibility.unreachable(state.node(found.getNodeId()))))
                .map(ReportedVolume::getNodeId)
                .filter(id ->
                        !id.equals(volume.getHome()) && state.node(id).isPresent() && !arrivesOrLeaves(state, name, id))
                .filter(id -> VolumeRecords.on(state, name, id)
                        .filter(VolumeRecords::hasHome)
                        .isEmpty())
                .findFirst();
    }

    /** Whether an operation is installing the volume on the node, or setting it aside. */
    private static boolean arrivesOrLeaves(ClusterState state, String name, String nodeId) {
        return state.operations().values().stream()
                .anyMatch(one -> one.getTo().equals(nodeId)
                        && (one.getType() == StorageOperation.Type.RETIRE
                                || one.getStep() == StorageOperation.Step.SWITCHING)
                        && StorageOperations.names(one).contains(name));
    }

    /** Newest first. */
    public static List<StandbyCopy> old(VolumeOrBuilder volume) {
        return volume.hasOldCopy()
                ? Stream.concat(
                                Stream.of(LegacyVolumes.marked(volume, volume.getOldCopy())),
                                volume.getOlderCopiesList().stream())
                        .toList()
                : List.of();
    }

    public static void setOld(Volume.Builder volume, Stream<StandbyCopy> newestFirst) {
        var copies = newestFirst.limit(MAX_OLD).toList();
        volume.clearOldCopy().clearOlderCopies();
        if (!copies.isEmpty()) {
            volume.setOldCopy(copies.getFirst()).addAllOlderCopies(copies.subList(1, copies.size()));
        }
    }

    /** The volume no longer has the data of its copies. They are kept for a day, and never overwritten. */
    public static void markReplaced(Volume.Builder volume) {
        setOld(
                volume,
                old(volume).stream()
                        .map(copy -> copy.toBuilder().setReplaced(true).build()));
        if (volume.hasStandby()) {
            volume.getStandbyBuilder().setReplaced(true);
        }
    }

    /** The copy, once it is set aside now. Empty if its node is of an earlier version, which chooses the directory itself. */
    public static Optional<StandbyCopy> setAside(
            ClusterState state, StandbyCopy copy, Instant now, RandomGenerator random) {
        return state.node(copy.getNodeId())
                .filter(node ->
                        Math.min(node.getDescription().getFeatureLevel(), state.featureLevel()) >= FeatureLevel.V0_2_0)
                .map(_ -> copy.toBuilder()
                        .setAside(now.getEpochSecond() + "-" + Ids.create(random))
                        .setUnwantedSince(Timestamps.of(now))
                        .build());
    }

    public static Instant usableUntil(StandbyCopy old) {
        return Timestamps.instant(old.getUnwantedSince()).plus(USABLE);
    }

    /** Such as "the standby copy of 2026-01-02T03:00:00Z on node-3". */
    public static String text(ClusterState state, StandbyCopy copy) {
        return (copy.getAside().isEmpty() ? "the standby copy of " : "the old copy of ")
                + StorageOperations.time(copy.getAt()) + " on " + NodeName.of(state, copy.getNodeId());
    }
}
