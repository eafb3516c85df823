package dev.muster.manager.service.volume;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Optional;

/**
 * A task that is leaving, and holds a volume until it has ended: no task that writes to it starts before that. Volumes
 * that all replicas of both services write to are meant for several writers, and are not held. Pure.
 */
public record VolumeHolder(Task task, String volume) {

    /** What keeps the task from starting on the node. */
    public static Optional<VolumeHolder> against(ClusterState state, Task starting, String nodeId) {
        return ofLocalVolume(state, starting, nodeId).or(() -> SingleWriters.against(state, starting, nodeId));
    }

    private static Optional<VolumeHolder> ofLocalVolume(ClusterState state, Task starting, String nodeId) {
        var wanted = written(state.revision(starting), starting.getSlot());
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        return state.tasksByNode(nodeId).values().stream()
                .filter(other -> TaskStates.holds(other) && !other.getId().equals(starting.getId()))
                .flatMap(other -> written(state.revision(other), other.getSlot()).stream()
                        .filter(volume -> wanted.contains(volume)
                                && isLeaving(state, other, volume)
                                && (isOnlyWriter(state, other, volume)
                                        || isOnlyWriter(state, starting, volume)
                                        || isSameOwner(state, other, starting, volume)))
                        .map(volume -> new VolumeHolder(other, volume)))
                .findFirst();
    }

    /** Whether a later task would have to wait for this one. */
    public static boolean holdsAny(ClusterState state, Task task) {
        return written(state.revision(task), task.getSlot()).stream()
                        .anyMatch(volume -> isOnlyWriter(state, task, volume))
                || !SingleWriters.shared(state, task).isEmpty();
    }

    /** Why a task waits. */
    public Explained reason() {
        return Explained.of(
                Code.VOLUME_HELD,
                volume,
                (volume.startsWith("/") ? "" : "volume ") + volume + " is held for task " + task.getId() + " of "
                        + task.getServiceName() + " until it has ended");
    }

    /** The local volumes that the tasks of a slot write to. */
    public static List<String> written(ServiceRevision revision, long slot) {
        return ServiceMounts.of(revision).stream()
                .filter(mount -> HomeVolumes.isLocal(mount) && !mount.getReadOnly())
                .flatMap(mount -> HomeVolumes.name(revision, mount.getSource(), slot).stream())
                .toList();
    }

    /** The service decides too: its tasks are told to stop a moment after it has changed. */
    static boolean isLeaving(ClusterState state, Task task, String name) {
        var service = state.service(task.getServiceId()).orElseThrow();
        var current = state.revision(service.getId(), service.getRevision()).orElseThrow();
        return TaskStates.stopRequested(task)
                || service.getPendingDelete()
                || service.hasStopped()
                || (Replicas.isReplicated(service.getSpec()) && Replicas.of(service.getSpec()) == 0)
                || JobRuns.isEarlier(service, task)
                || ServiceMounts.of(current).stream()
                        .filter(mount -> !mount.getReadOnly())
                        .noneMatch(mount ->
                                DataMount.name(current, mount, task.getSlot()).equals(Optional.of(name)));
    }

    /** A numbered replica returns to its data, where its last task may still be stopping. */
    private static boolean isSameOwner(ClusterState state, Task one, Task other, String volume) {
        return SlotVolumes.owned(state, other).contains(volume)
                && SlotVolumes.owner(state, one).equals(SlotVolumes.owner(state, other));
    }

    private static boolean isOnlyWriter(ClusterState state, Task task, String volume) {
        return HomeVolumes.hasOneTaskOnNode(
                        state.service(task.getServiceId()).orElseThrow().getSpec())
                || !written(state.revision(task), task.getSlot() + 1).contains(volume);
    }
}
