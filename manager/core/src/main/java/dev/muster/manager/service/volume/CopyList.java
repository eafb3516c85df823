package dev.muster.manager.service.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.Ids;
import dev.muster.api.NodeState;
import dev.muster.api.ReportedVolume;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.query.UnconfirmedRestores;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The copies that nodes have of a volume, as one list: the standby copy, and the old copies that are set aside for a day. Pure. */
public final class CopyList {
    /** The node deletes an old copy a day after the time in its directory's name, by its own clock. */
    private static final Duration USABLE = Duration.ofDays(1).minusMinutes(5);

    /** Far more deletions than a person makes in a day. */
    private static final int MAX_OLD = 100;

    private static final String UNUSED = "-unused";

    private CopyList() {}

    /** Those in the record whose nodes are not removed. */
    public static List<StandbyCopy> recorded(ClusterState state, Volume volume) {
        return Stream.concat(Stream.of(volume.getStandby()), old(volume).stream())
                .filter(copy -> state.node(copy.getNodeId()).isPresent())
                .toList();
    }

    /** Those that their nodes still have, as far as is known. If the home fails, also those that only nodes know of. */
    public static List<StandbyCopy> existing(ClusterState state, Volume volume) {
        var copies = new ArrayList<StandbyCopy>();
        recorded(state, volume)
                .forEach(copy -> existing(state, volume.getName(), copy).ifPresent(copies::add));
        if (VolumeRecords.isSingle(volume) && VolumeState.of(state, volume).isUnusable()) {
            for (var found : state.volumeIndex().reportedAs(volume.getName()).values()) {
                if (state.node(found.getNodeId()).isPresent()) {
                    copies.addAll(unrecorded(volume, found));
                }
            }
            if (copies.isEmpty() && volume.getBackupsCount() == 0) {
                copies.addAll(withoutGeneration(state, volume));
            }
        }
        return copies;
    }

    /** What earlier moves have left of a volume that had no copies. Nothing shows whether other copies are newer. */
    private static List<StandbyCopy> withoutGeneration(ClusterState state, Volume volume) {
        var copies = new ArrayList<StandbyCopy>();
        for (var found : state.volumeIndex().reportedAs(volume.getName()).values()) {
            new TreeMap<>(found.getAsideMap()).forEach((directory, version) -> {
                var seconds = directory.split("-", 2)[0];
                if (version.getId().equals(volume.getVersion().getId())
                        && seconds.matches("\\d{1,11}")
                        && state.node(found.getNodeId()).isPresent()) {
                    copies.add(reported(found, version)
                            .setAside(directory)
                            .setAt(Timestamps.of(Instant.ofEpochSecond(Long.parseLong(seconds))))
                            .build());
                }
            });
        }
        return copies;
    }

    /** The copies on a node that the record lacks: their operation has failed, their host is a new node now, or the managers were restored. */
    public static List<StandbyCopy> unrecorded(Volume volume, ReportedVolume found) {
        var copies = new ArrayList<StandbyCopy>();
        if (!found.getNodeId().equals(volume.getStandby().getNodeId())) {
            newestStandby(found, volume.getVersion().getId()).ifPresent(copies::add);
        }
        new TreeMap<>(found.getAsideMap()).forEach((directory, version) -> {
            if (version.getGeneration() > 0
                    && version.getId().equals(volume.getVersion().getId())
                    && !directory.endsWith(UNUSED)
                    && old(volume).stream().noneMatch(old -> old.getAside().equals(directory))) {
                copies.add(reported(found, version).setAside(directory).build());
            }
        });
        copies.replaceAll(copy -> copy.toBuilder()
                .setReplaced(copy.getVersion().getGeneration() < volume.getDiscardedBelow())
                .build());
        for (var old : old(volume)) {
            if (found.containsAside(old.getAside()) && !old.getNodeId().equals(found.getNodeId())) {
                copies.add(old.toBuilder().setNodeId(found.getNodeId()).build());
            }
        }
        return copies;
    }

    /** The directory for what a failed restore or promotion has installed. That has old data under a new generation. */
    public static String unusedDirectory(Instant now, RandomGenerator random) {
        return now.getEpochSecond() + "-" + Ids.create(random) + UNUSED;
    }

    private static StandbyCopy.Builder reported(ReportedVolume found, DataVersion version) {
        return StandbyCopy.newBuilder()
                .setNodeId(found.getNodeId())
                .setVersion(version)
                .setAt(Timestamps.of(DataGenerations.time(version.getGeneration())));
    }

    /** The copy itself, or the standby copy that its node has instead: an earlier one on an older disk, or one whose end was not recorded. */
    public static Optional<StandbyCopy> existing(ClusterState state, String name, StandbyCopy copy) {
        var nodeId = copy.getNodeId();
        if (state.node(nodeId).isEmpty()) {
            return Optional.empty();
        }
        if (VolumeReports.isAwaited(state, nodeId)) {
            return Optional.of(copy);
        }
        var reported = state.volumeIndex().reported(name, nodeId);
        if (!copy.getAside().isEmpty()) {
            boolean there = reported.containsAside(copy.getAside()) || arrivesOrLeaves(state, name, nodeId);
            return there ? Optional.of(copy) : Optional.empty();
        }
        var found = reported.getStandbyMap().get(copy.getDirectory());
        var newest = newestStandby(reported, copy.getVersion().getId());
        if (found != null
                && DataCheck.of(copy.getVersion(), found) == DataCheck.OK
                && newest.stream().allMatch(one -> one.getVersion().equals(copy.getVersion()))) {
            return Optional.of(copy);
        }
        return newest.map(
                other -> other.toBuilder().setReplaced(copy.getReplaced()).build());
    }

    /** A standby copy on the node that the record lacks, and that may have writes which a restore has given up since. */
    public static Optional<StandbyCopy> fromFormerHome(ClusterState state, Volume volume, String nodeId) {
        if (nodeId.equals(volume.getStandby().getNodeId()) || volume.hasDivergence()) {
            return Optional.empty();
        }
        var reported = state.volumeIndex().reported(volume.getName(), nodeId);
        return newestStandby(reported, volume.getVersion().getId())
                .filter(copy -> Timestamps.instant(copy.getAt()).isBefore(Timestamps.instant(volume.getHomedAt())));
    }

    /** The newest standby copy of this data that a node has reported. */
    public static Optional<StandbyCopy> newestStandby(ReportedVolume reported, String dataId) {
        return reported.getStandbyMap().entrySet().stream()
                .filter(entry -> entry.getValue().getId().equals(dataId)
                        && entry.getValue().getGeneration() > 0)
                .max(Comparator.comparingLong(entry -> entry.getValue().getGeneration()))
                .map(entry -> reported(reported, entry.getValue())
                        .setDirectory(entry.getKey())
                        .build());
    }

    /** Whether a promotion could use the copy now. */
    public static boolean isReachable(ClusterState state, StandbyCopy copy) {
        var node = state.node(copy.getNodeId());
        return !NodeEligibility.unreachable(node)
                && FailingNodes.cause(state, copy.getNodeId(), List.of()).isEmpty()
                && !node.orElseThrow().getVolumeList().getReadOnly()
                && node.orElseThrow().getVolumeList().getError().isEmpty();
    }

    /** The other node whose volume of that name is all that the home should have: its disk in another host, or a clone of it. */
    public static Optional<String> otherNodeWithData(ClusterState state, Volume volume) {
        if (!volume.hasVersion()) {
            return namesake(state, volume);
        }
        return reportsWithData(state, volume).map(ReportedVolume::getNodeId).findFirst();
    }

    /** For a home that was lost before it could report an id: a node of its host name that has the volume. */
    private static Optional<String> namesake(ClusterState state, Volume volume) {
        return state.nodesCalled(volume.getHomeName()).keySet().stream()
                .filter(id -> NodeEligibility.unreachable(state.node(volume.getHome()))
                        && !NodeEligibility.unreachable(state.node(id)))
                .filter(state.nodesWithVolume(volume.getName())::contains)
                .findFirst();
    }

    /** A further node whose volume has the same generation as that of {@link #otherNodeWithData}. Nothing shows which is newer. */
    static Optional<String> secondNodeWithData(ClusterState state, Volume volume) {
        var best = reportsWithData(state, volume).limit(2).toList();
        return best.size() == 2
                        && best.getFirst().getVersion().equals(best.getLast().getVersion())
                ? Optional.of(best.getLast().getNodeId())
                : Optional.empty();
    }

    private static Stream<ReportedVolume> reportsWithData(ClusterState state, Volume volume) {
        var name = volume.getName();
        return state.volumeIndex().reportedAs(name, volume.getVersion().getId()).values().stream()
                .filter(found -> DataCheck.of(volume.getVersion(), found) == DataCheck.OK)
                .sorted(Comparator.comparingLong(
                                (ReportedVolume found) -> -found.getVersion().getGeneration())
                        .thenComparing(found -> NodeEligibility.unreachable(state.node(found.getNodeId())))
                        // A clone was there beside the home, and its disk appears only afterwards.
                        .thenComparing(
                                found -> Timestamps.instant(found.getMeta().getCreatedAt()), Comparator.reverseOrder()))
                .filter(found -> {
                    var id = found.getNodeId();
                    return !id.equals(volume.getHome())
                            && state.node(id).isPresent()
                            && !arrivesOrLeaves(state, name, id)
                            && VolumeRecords.on(state, name, id)
                                    .filter(VolumeRecords::hasHome)
                                    .isEmpty();
                });
    }

    /** The node with a newer volume of that name, which restored managers do not know. It was copied later than this one. */
    static Optional<String> madeAnew(ClusterState state, Volume volume) {
        return state.volumeIndex().reportedAs(volume.getName()).values().stream()
                .filter(found -> DataCheck.of(volume.getVersion(), found) == DataCheck.OTHER
                        && found.getVersion().getGeneration()
                                > volume.getVersion().getGeneration()
                        && DivergedCopies.isForeign(volume, found.getVersion().getGeneration()))
                .filter(found -> state.node(found.getNodeId()).isPresent()
                        && !VolumeRecords.hasOwn(state, volume.getName(), found.getNodeId()))
                .max(Comparator.comparingLong(found -> found.getVersion().getGeneration()))
                .map(ReportedVolume::getNodeId);
    }

    /** Whether the volume starts empty when a user lets its tasks go on elsewhere: its home is lost or failing, and nothing else has it. */
    public static boolean isGivenUp(ClusterState state, Volume volume) {
        return volume.getImplicit()
                && VolumeState.of(state, volume).isOutOfReach()
                && otherNodeWithData(state, volume).isEmpty();
    }

    /** Whether the node is to set its volume aside, because that has another home now. */
    public static boolean isRetiring(ClusterState state, String name, String nodeId) {
        return state.operations().values().stream()
                .anyMatch(one -> one.getType() == StorageOperation.Type.RETIRE
                        && !one.getRetire().getStandby()
                        && one.getTo().equals(nodeId)
                        && StorageOperations.names(one).contains(name));
    }

    /** Whether the node's volume is an outdated copy of data that a user has deleted: on a former home, or on a clone. */
    public static boolean isLeftOver(ClusterState state, String name, String nodeId) {
        if (state.nodesWithVolume(name).contains(nodeId) && isRetiring(state, name, nodeId)) {
            return true;
        }
        var volume = state.volumes().get(name);
        var id = state.volumeIndex().reported(name, nodeId).getVersion().getId();
        return volume != null
                && !id.isEmpty()
                && !VolumeRecords.hasHome(volume)
                && !VolumeRecords.hasOwn(state, name, nodeId)
                && Stream.concat(
                                recorded(state, volume).stream().map(StandbyCopy::getVersion),
                                volume.getBackupsList().stream().map(VolumeBackup::getVersion))
                        .anyMatch(copy -> copy.getId().equals(id));
    }

    /** Whether an operation is installing the volume on the node, or setting it aside. */
    static boolean arrivesOrLeaves(ClusterState state, String name, String nodeId) {
        return state.operations().values().stream()
                .anyMatch(one -> one.getTo().equals(nodeId)
                        && (one.getType() == StorageOperation.Type.RETIRE
                                || one.getStep() == StorageOperation.Step.SWITCHING)
                        && StorageOperations.names(one).contains(name));
    }

    /** Newest first. */
    public static List<StandbyCopy> old(VolumeOrBuilder volume) {
        return volume.hasOldCopy()
                ? Stream.concat(Stream.of(volume.getOldCopy()), volume.getOlderCopiesList().stream())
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

    /** The volume goes on with this data. Copies that may have more are kept for a day, and never overwritten. */
    public static void markReplaced(Volume.Builder volume, DataVersion data) {
        UnaryOperator<StandbyCopy> marked = copy -> copy.getVersion().getId().equals(data.getId())
                        && copy.getVersion().getGeneration() > 0
                        && copy.getVersion().getGeneration() < data.getGeneration()
                ? copy
                : copy.toBuilder().setReplaced(true).build();
        setOld(volume, old(volume).stream().map(marked));
        if (volume.hasStandby()) {
            volume.setStandby(marked.apply(volume.getStandby()));
        }
    }

    /** The copy, once it is set aside now. Empty if its node is removed. */
    public static Optional<StandbyCopy> setAside(
            ClusterState state, StandbyCopy copy, Instant now, RandomGenerator random) {
        return state.node(copy.getNodeId())
                .map(_ -> copy.toBuilder()
                        .setAside(now.getEpochSecond() + "-" + Ids.create(random))
                        .setUnwantedSince(Timestamps.of(now))
                        .build());
    }

    /** Whether the node must keep its old copies of that name beyond their day: they may be all that is left. */
    public static boolean areNeeded(ClusterState state, String name, String nodeId) {
        if (UnconfirmedRestores.isIn(state)) {
            return true;
        }
        return Stream.of(name, VolumeRecords.ownId(name, nodeId))
                .flatMap(id -> Stream.ofNullable(state.volumes().get(id)))
                .anyMatch(volume -> areNeeded(state, volume));
    }

    public static boolean areNeeded(ClusterState state, Volume volume) {
        var found = VolumeState.of(state, volume);
        // After all hosts were off, the day is over before a home that has not survived counts as down.
        boolean awaited = found instanceof VolumeState.Unconfirmed
                || state.node(volume.getHome())
                        .filter(home -> home.getStatus().getState() != NodeState.NODE_READY)
                        .isPresent();
        return volume.hasDivergence() || found.isUnusable() || awaited;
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
