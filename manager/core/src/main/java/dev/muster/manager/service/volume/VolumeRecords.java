package dev.muster.manager.service.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the record of a volume on a node, and gives it another home. Pure. */
public final class VolumeRecords {
    private VolumeRecords() {}

    /** The id of a record if other nodes have their own volumes of that name. */
    public static String ownId(String name, String nodeId) {
        return name + "@" + nodeId;
    }

    public static boolean anyNamed(ClusterState state, String name) {
        return named(state, name).findAny().isPresent();
    }

    /** The records of that name, on any node. */
    public static Stream<Volume> named(ClusterState state, String name) {
        // 'A' follows '@' directly.
        return Stream.concat(
                Stream.ofNullable(state.volumes().get(name)),
                state.volumes().subMap(name + "@", name + "A").values().stream());
    }

    public static String nameIn(String id) {
        return id.split("@", 2)[0];
    }

    /** Whether it is the one volume of its name that tasks follow. Only such a volume can have a standby copy, or move. */
    public static boolean isSingle(VolumeOrBuilder volume) {
        return volume.getId().equals(volume.getName());
    }

    /** False if it is {@link VolumeState.Deleted}. */
    public static boolean hasHome(VolumeOrBuilder volume) {
        return !volume.getHome().isEmpty();
    }

    /** Whether the home is known to have had the volume, so that its absence is a fault. A new record may be ahead of the home's report. */
    static boolean mustExist(Volume volume) {
        return volume.hasVersion()
                || (volume.getReportedGeneration() > 0 && volume.getReportedGeneration() == volume.getGeneration());
    }

    /** Whether it has data, or is about to get some. The record of deleted data only lists its copies. */
    static boolean binds(Volume volume) {
        return hasHome(volume) || !volume.getHeldBy().isEmpty();
    }

    /** Whether the node has its own volume of that name, with a record. */
    public static boolean hasOwn(ClusterState state, String name, String nodeId) {
        return binds(state.volumes().getOrDefault(ownId(name, nodeId), Volume.getDefaultInstance()));
    }

    /** The record with the node as its home, and with the data that is there. */
    public static Volume.Builder homed(ClusterState state, Volume.Builder volume, String nodeId, Instant now) {
        var id = volume.getVersion().getId();
        boolean sameData = volume.hasVersion()
                && state.volumeIndex()
                        .reported(volume.getName(), nodeId)
                        .getVersion()
                        .getId()
                        .equals(id);
        volume.setHome(nodeId)
                .setHomeName(NodeName.of(state, nodeId))
                .setHomedAt(Timestamps.of(now))
                .setGeneration(volume.getGeneration() + 1)
                .clearVersion()
                .clearDivergence();
        if (sameData) {
            DivergedCopies.acceptKnown(state, identified(state, volume, now));
        } else {
            DivergedCopies.noticeAll(state, identified(state, volume.clearSkipped(), now));
        }
        return volume;
    }

    /** The record with the version that its home has reported, if any. What other nodes have now counts as older. */
    public static Volume.Builder identified(ClusterState state, Volume.Builder volume, Instant now) {
        var found = state.volumeIndex().reported(volume.getName(), volume.getHome());
        if (found.hasVersion()) {
            DataGenerations.issue(state, volume.setVersion(found.getVersion()), now);
        }
        return volume;
    }

    /** The record after a user has deleted its data, or has given it up. */
    public static Volume.Builder deleted(Volume.Builder volume) {
        CopyList.markReplaced(volume, DataVersion.getDefaultInstance());
        return volume.clearHome()
                .clearVersion()
                .clearOwners()
                .clearLeftBy()
                .clearSkipped()
                .clearDivergence()
                .clearStandbyFailure();
    }

    /** Whether its tasks have given the data up. It is still on its node, but none of them waits for it. */
    public static boolean isForgotten(VolumeOrBuilder volume) {
        return volume.getOwnersCount() == 0 && !volume.getLeftBy().isEmpty();
    }

    public static boolean isForgotten(ClusterState state, String name, String nodeId) {
        return on(state, name, nodeId).filter(VolumeRecords::isForgotten).isPresent();
    }

    /** Whether another record describes what its node has under the name, as after a move to that node. */
    public static boolean isSuperseded(ClusterState state, VolumeOrBuilder volume) {
        var named = state.volumes().get(volume.getName());
        return !isSingle(volume)
                && hasHome(volume)
                && named != null
                && named.getHome().equals(volume.getHome());
    }

    public static Optional<Volume> on(ClusterState state, String name, String nodeId) {
        return Optional.ofNullable(state.volumes().get(name))
                .filter(volume -> volume.getHome().equals(nodeId))
                .or(() -> Optional.ofNullable(state.volumes().get(ownId(name, nodeId))));
    }

    /** What a command calls the volume on the node, with or without a record. */
    public static String idOn(ClusterState state, String name, String nodeId) {
        return on(state, name, nodeId).map(Volume::getId).orElse(ownId(name, nodeId));
    }

    /** The name of a volume in use that the node lacks. Its disk may be mounted yet, and would hide what is put there meanwhile. */
    public static Optional<String> missingOn(ClusterState state, String nodeId) {
        for (var volume : state.volumeIndex().homedOn(nodeId).values()) {
            if (VolumeState.of(state, volume) instanceof VolumeState.Wrong(var check, var _)
                    && check == DataCheck.MISSING
                    && (volume.hasPolicy()
                            || !SlotVolumes.services(state, volume).isEmpty())) {
                return Optional.of(volume.getName());
            }
        }
        return Optional.empty();
    }

    /** The names of the local volumes of a slot, with those that may start empty. */
    public static Stream<String> names(ServiceRevision revision, long slot) {
        return ServiceMounts.of(revision).stream()
                .filter(HomeVolumes::isLocal)
                .flatMap(mount -> HomeVolumes.name(revision, mount.getSource(), slot).stream());
    }

    /** Whether an operation keeps the tasks of this slot away from their volumes on the node. */
    public static boolean held(ClusterState state, ServiceRevision revision, long slot, String nodeId) {
        return !state.volumes().isEmpty()
                && names(revision, slot)
                        .flatMap(name -> on(state, name, nodeId).stream())
                        .anyMatch(volume -> !volume.getHeldBy().isEmpty());
    }

    /** The tasks on the node that use one of the volumes, or are about to. */
    public static List<Task> users(ClusterState state, Collection<String> names, String nodeId) {
        return nodeId.isEmpty()
                ? List.of()
                : state.tasksByNode(nodeId).values().stream()
                        .filter(task -> TaskStates.holds(task)
                                && names(state.revision(task), task.getSlot()).anyMatch(names::contains))
                        .toList();
    }
}
