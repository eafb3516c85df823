package dev.muster.manager.service.volume;

import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.api.Volume;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the record of a volume on a node. Pure. */
public final class VolumeRecords {
    private VolumeRecords() {}

    /** The id of a record if other nodes have their own volumes of that name. */
    public static String ownId(String name, String nodeId) {
        return name + "@" + nodeId;
    }

    /** Whether the node has its own volume of that name, with a record. The record of deleted data only lists its backups. */
    public static boolean hasOwn(ClusterState state, String name, String nodeId) {
        var own = state.volumes().getOrDefault(ownId(name, nodeId), Volume.getDefaultInstance());
        return !own.getHome().isEmpty() || !own.getHeldBy().isEmpty();
    }

    public static Optional<Volume> on(ClusterState state, String name, String nodeId) {
        return Optional.ofNullable(state.volumes().get(name))
                .filter(volume -> volume.getHome().equals(nodeId))
                .or(() -> Optional.ofNullable(state.volumes().get(ownId(name, nodeId))));
    }

    /** The names of the local volumes of a slot, with those that may start empty. */
    public static Stream<String> names(ServiceRevision revision, long slot) {
        return revision.getTask().getContainer().getMountsList().stream()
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
