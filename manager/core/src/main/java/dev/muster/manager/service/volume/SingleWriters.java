package dev.muster.manager.service.volume;

import dev.muster.api.Mount;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A task that alone writes to some data starts only when the last one has certainly stopped. {@link VolumeHolder} asks here for
 * all data that is not in a local volume. A task on shared storage is waited for on any node, until it has ended or is frozen.
 * Pure.
 */
public final class SingleWriters {
    private SingleWriters() {}

    /** Whether a new task of the service may run beside the one that it replaces. */
    public static boolean startsFirst(ClusterState state, Service service, UpdateConfig config) {
        return config.getOrder() == UpdateConfig.Order.START_FIRST && !anyIn(state, service);
    }

    /** The same with the service's order for updates. */
    public static boolean startsFirst(ClusterState state, Service service) {
        return startsFirst(state, service, service.getSpec().getUpdate());
    }

    private static boolean anyIn(ClusterState state, Service service) {
        // Only a node knows whether a path is a socket.
        return !DataPlaces.keptVolumes(state, service).isEmpty()
                || DataMount.of(state, service, 1).stream()
                        .filter(data -> data.hasSingleWriter(service.getSpec()))
                        .anyMatch(data -> data.mount().getType() == Mount.Type.VOLUME
                                || state.tasksByService(service.getId()).stream()
                                        .anyMatch(task -> data.found(task).isPresent()));
    }

    /** The service, accepted as a further writer to this data too. It forgets the data that it no longer mounts. */
    public static Service accepting(Service service, Collection<String> names) {
        var all = DataMount.of(SpecChange.revision(service), 1).stream()
                .map(DataMount::name)
                .filter(name ->
                        names.contains(name) || service.getAcceptedDataList().contains(name))
                .distinct()
                .toList();
        return service.toBuilder().clearAcceptedData().addAllAcceptedData(all).build();
    }

    /** The shared data that only this task writes to. */
    public static List<DataMount> shared(ClusterState state, Task task) {
        var spec = state.service(task.getServiceId()).orElseThrow().getSpec();
        if (Replicas.isGlobal(spec) || TaskStates.extra(task)) {
            return List.of();
        }
        return DataMount.of(state, task).stream()
                .filter(data -> data.hasSingleWriter(spec) && data.isShared(task))
                .toList();
    }

    /** Whether the task gets a lease without a label: it alone writes to shared data, and no other data keeps it on its node. */
    public static boolean movesByItself(ClusterState state, Task task) {
        var service = state.service(task.getServiceId()).orElseThrow();
        return Replicas.isReplicated(service.getSpec())
                && !shared(state, task).isEmpty()
                && DataPlaces.local(state, service, task.getSlot()).isEmpty()
                && SlotVolumes.owned(state, task).stream()
                        .noneMatch(name -> state.nodesWithVolume(name).contains(task.getNodeId()));
    }

    /** Whether the service's next task is known to be such a task. */
    static boolean isOnSharedStorage(ClusterState state, Service service) {
        return DataMount.of(state, service, 1).stream()
                .filter(data -> data.hasSingleWriter(service.getSpec()))
                .anyMatch(data -> DataPlaces.of(state, service, data)
                        .map(place -> place.getFound().getShared())
                        .orElseGet(data::isSharedBySpec));
    }

    /** What keeps the task from starting on the node. */
    static Optional<VolumeHolder> against(ClusterState state, Task starting, String nodeId) {
        var service = state.service(starting.getServiceId()).orElseThrow();
        return DataMount.of(state, starting).stream()
                .filter(data -> !data.allowsSeveralWriters(service.getSpec()))
                .flatMap(data -> Stream.concat(
                                predecessors(state, service, starting, data), formerWriters(state, service, data))
                        .filter(other ->
                                !other.getId().equals(starting.getId()) && holds(state, other, data.name(), nodeId))
                        .map(other -> new VolumeHolder(other, data.name())))
                .findFirst();
    }

    private static Stream<Task> predecessors(ClusterState state, Service service, Task starting, DataMount data) {
        var spec = service.getSpec();
        if (Replicas.isGlobal(spec) || !data.hasSingleWriter(spec)) {
            return Stream.empty();
        }
        return data.isOfSlot() || service.getCreatedWithSeveral()
                ? state.tasksBySlot(service.getId(), starting.getSlot()).stream()
                : state.tasksByService(service.getId()).stream();
    }

    /** A service that comes to the data may be another one under a new name. Later, they are known to share it. */
    private static Stream<Task> formerWriters(ClusterState state, Service service, DataMount data) {
        if (DataPlaces.of(state, service, data)
                .filter(own -> own.getServiceId().equals(service.getId()))
                .isPresent()) {
            return Stream.empty();
        }
        return DataPlaces.ofOthers(state, data)
                .flatMap(place -> state.service(place.getServiceId()).stream())
                .flatMap(other -> state.tasksByService(other.getId()).stream()
                        .filter(task -> DataMount.of(state, task).stream()
                                .anyMatch(its ->
                                        its.name().equals(data.name()) && its.hasSingleWriter(other.getSpec()))));
    }

    private static boolean holds(ClusterState state, Task task, String name, String nodeId) {
        if (!TaskStates.holds(task)
                || task.getDesiredState() == TaskState.TASK_READY
                || !VolumeHolder.isLeaving(state, task, name)) {
            return false;
        }
        boolean here = task.getNodeId().equals(nodeId);
        return (here || !task.hasFence() || Fences.isPending(task))
                && DataMount.of(state, task).stream()
                        .anyMatch(data -> data.name().equals(name) && (here || data.isShared(task)));
    }
}
