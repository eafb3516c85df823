package dev.muster.manager.service.fit;

import dev.muster.api.Reason.Code;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.TaskLease;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.fit.ReservedPlace.Claim;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the places that are reserved on a node: for slots that are between two tasks and have their data or devices there,
 * for slots whose data an operation brings there, and for slots that would fail over there. They follow from tasks and
 * operations, so nothing has to release them. Caches its results; one thread, one state.
 */
public final class ReservedPlaces {
    private final ClusterState state;
    private final Map<String, List<ReservedPlace>> byNode = new HashMap<>();
    private @Nullable Map<String, List<StorageOperation>> operationsByTarget;
    private @Nullable Map<String, List<Task>> waitingByVolume;

    private @Nullable Map<String, List<Task>> leasedByStandbyNode;

    ReservedPlaces(ClusterState state) {
        this.state = state;
    }

    /** Whether the task's slot would lose its place if the task was deleted. */
    public static boolean dependOn(ClusterState state, Task task) {
        boolean onStandbyNode = state.taskQueries().leasedTasks().stream()
                .anyMatch(leased -> leased.getLease().getStandbyNode().equals(task.getNodeId()));
        return leftBy(state, task, onStandbyNode).isPresent()
                || (state.selections().failoverServices().containsKey(task.getServiceId())
                        && namingStandbyNode(SlotNames.tasksAround(state, task)).equals(Optional.of(task))
                        && wanted(state, task).isPresent());
    }

    List<ReservedPlace> on(String nodeId) {
        return byNode.computeIfAbsent(nodeId, this::find);
    }

    private List<ReservedPlace> find(String nodeId) {
        var places = new ArrayList<ReservedPlace>();
        var standingBy = standingBy(nodeId);
        // The node may have too little room for a failover. That must not cost any slot the place that it has had.
        boolean anySlot = !standingBy.isEmpty();
        for (var task : anySlot
                ? state.tasksByNode(nodeId).values()
                : state.taskQueries().tasksThatLeft(nodeId)) {
            leftBy(state, task, anySlot).ifPresent(places::add);
        }
        for (var operation : operationsTo(nodeId)) {
            var tasks = new ArrayList<>(state.tasksByNode(operation.getFrom()).values());
            // The old home may have been removed, with its tasks.
            StorageOperations.names(operation).forEach(name -> tasks.addAll(waitingFor(name)));
            for (var task : tasks) {
                if (places.stream().noneMatch(place -> place.isFor(task))) {
                    boolean expected = standingBy.stream().anyMatch(place -> place.isFor(task));
                    arriving(operation, task, expected ? Claim.TAKES_OVER : Claim.ARRIVES)
                            .ifPresent(places::add);
                }
            }
        }
        for (var standby : standingBy) {
            if (places.stream().noneMatch(place -> place.isFor(standby.task()))) {
                places.add(standby);
            }
        }
        return places;
    }

    private List<ReservedPlace> standingBy(String nodeId) {
        if (leasedByStandbyNode == null) {
            leasedByStandbyNode = state.selections().failoverServices().keySet().stream()
                    .flatMap(id -> state.slots(id).values().stream())
                    .flatMap(slot -> namingStandbyNode(slot.values()).stream())
                    .collect(Collectors.groupingBy(task -> task.getLease().getStandbyNode()));
        }
        var places = new ArrayList<ReservedPlace>();
        for (var task : leasedByStandbyNode.getOrDefault(nodeId, List.of())) {
            if (SlotNames.tasksAround(state, task).stream()
                    .noneMatch(other -> isPlaced(other) && other.getNodeId().equals(nodeId))) {
                var home = NodeEligibility.unreachable(state.node(task.getNodeId())) ? "" : task.getNodeId();
                wanted(state, task)
                        .ifPresent(next ->
                                places.add(ReservedPlace.whole(Claim.STANDS_BY, next, state.revision(next), home)));
            }
        }
        return places;
    }

    /** A new task gets its standby node only after it is placed. Until then that of the slot's last task counts. */
    private static Optional<Task> namingStandbyNode(Collection<Task> slot) {
        return slot.stream()
                .filter(task -> !task.getLease().equals(TaskLease.getDefaultInstance()))
                .max(Comparator.comparing(TaskTimes::created))
                .filter(task -> !task.getLease().getStandbyNode().isEmpty());
    }

    /** @param anySlot also if the slot has neither data nor devices there */
    private static Optional<ReservedPlace> leftBy(ClusterState state, Task last, boolean anySlot) {
        boolean briefly = anySlot || last.getAssignedResourcesList().stream().anyMatch(DeviceNames::isDevice);
        if (!wasPlaced(last) || !(briefly || HomeVolumes.hasLocal(state.revision(last)))) {
            return Optional.empty();
        }
        var slot = SlotNames.tasksAround(state, last);
        if (slot.stream().anyMatch(ReservedPlaces::isPlaced)) {
            return Optional.empty();
        }
        var next = wanted(state, last).orElse(null);
        var newest = slot.stream().filter(ReservedPlaces::wasPlaced).max(Comparator.comparing(TaskTimes::created));
        if (next == null || !newest.equals(Optional.of(last)) || next.getJobIteration() != last.getJobIteration()) {
            return Optional.empty();
        }
        // Room and devices may be found elsewhere too, so they are kept only until the scheduler has tried the
        // replacement.
        boolean refused = TaskStates.active(next)
                && !next.getStatus().getErr().isEmpty()
                && next.getStatus().getReason().getCode() != Code.VOLUME_HELD;
        if ((briefly && !refused) || needsDataOf(state, next, last)) {
            return Optional.of(ReservedPlace.between(last, state.revision(last), state.revision(next)));
        }
        return Optional.empty();
    }

    /** Does not ask what the node reports: after a reboot, its disk may come late. */
    private static boolean needsDataOf(ClusterState state, Task next, Task last) {
        var revision = state.revision(next);
        Predicate<String> used = name -> last.getRevision() == next.getRevision()
                || HomeVolumes.of(state.revision(last), last.getSlot()).contains(name);
        if (Replicas.isGlobal(state.service(last.getServiceId()).orElseThrow().getSpec())
                && HomeVolumes.of(revision, 0).stream().anyMatch(used)) {
            return true;
        }
        var owner = SlotVolumes.owner(state, next);
        if (SlotVolumes.owned(state, next).stream()
                .flatMap(name -> owner.record(state, name).stream())
                .anyMatch(volume -> volume.getHome().equals(last.getNodeId()))) {
            return true;
        }
        for (var name : exclusive(state, next)) {
            var home = state.volumes()
                    .getOrDefault(name, Volume.getDefaultInstance())
                    .getHome();
            if (VolumeRecords.on(state, name, last.getNodeId()).isPresent() || (home.isEmpty() && used.test(name))) {
                return true;
            }
        }
        return VolumeRecords.held(state, revision, last.getSlot(), last.getNodeId());
    }

    private Optional<ReservedPlace> arriving(StorageOperation operation, Task task, Claim claim) {
        var next = wanted(state, task).orElse(null);
        if (next == null || Collections.disjoint(exclusive(state, next), StorageOperations.names(operation))) {
            return Optional.empty();
        }
        for (var other : SlotNames.tasksAround(state, task)) {
            if (isPlaced(other) && !other.getNodeId().equals(operation.getFrom())) {
                return Optional.empty();
            }
        }
        return Optional.of(ReservedPlace.whole(claim, next, state.revision(next), ""));
    }

    /** The newest task of the same slot that is to run, or that has ended and may still be restarted. */
    private static Optional<Task> wanted(ClusterState state, Task task) {
        var service = state.service(task.getServiceId()).orElse(null);
        if (service == null
                || service.getPendingDelete()
                || service.hasStopped()
                || JobRuns.isIdle(service)
                || TaskStates.extra(task)) {
            return Optional.empty();
        }
        return SlotNames.tasksAround(state, task).stream()
                .filter(other -> !TaskStates.stopRequested(other) && !JobRuns.isEarlier(service, other))
                .filter(other ->
                        !Replicas.isJob(service.getSpec()) || other.getStatus().getState() != TaskState.TASK_COMPLETE)
                .max(Comparator.comparing(TaskTimes::created));
    }

    private static boolean isPlaced(Task task) {
        return TaskStates.active(task) && TaskStates.holds(task);
    }

    /** A slot that was removed has given up its place. */
    private static boolean wasPlaced(Task task) {
        return !task.getNodeId().isEmpty()
                && TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                && task.getDesiredState() != TaskState.TASK_REMOVE;
    }

    private static List<String> exclusive(ClusterState state, Task task) {
        return state.service(task.getServiceId())
                .map(service -> HomeVolumes.exclusive(service.getSpec(), state.revision(task), task.getSlot()))
                .orElse(List.of());
    }

    private List<StorageOperation> operationsTo(String nodeId) {
        if (operationsByTarget == null) {
            operationsByTarget = state.operations().values().stream()
                    .filter(one -> !StorageOperations.ended(one)
                            && StorageOperations.switches(one)
                            && !one.getTo().equals(one.getFrom()))
                    .collect(Collectors.groupingBy(StorageOperation::getTo));
        }
        return operationsByTarget.getOrDefault(nodeId, List.of());
    }

    private List<Task> waitingFor(String volume) {
        if (waitingByVolume == null) {
            var found = new HashMap<String, List<Task>>();
            for (var tasks : state.taskQueries().waitingTasks().values()) {
                if (!exclusive(state, tasks.firstEntry().getValue()).isEmpty()) {
                    for (var task : tasks.values()) {
                        exclusive(state, task)
                                .forEach(name -> found.computeIfAbsent(name, _ -> new ArrayList<>())
                                        .add(task));
                    }
                }
            }
            waitingByVolume = found;
        }
        return waitingByVolume.getOrDefault(volume, List.of());
    }
}
