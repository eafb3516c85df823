package dev.muster.manager.service.fit;

import dev.muster.api.GenericResource;
import dev.muster.api.Node;
import dev.muster.api.Resources;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.FreeResources;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NodeLoad;
import dev.muster.manager.state.index.NodeRanking;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node with its tasks, including those that this pass has placed on it. A task that was told to stop holds its
 * reservations and ports until it has ended; only the task that waits for that end may count on them. Mutable, one
 * thread, one pass.
 */
public final class Candidate {
    /** The order of a {@link NodeRanking}. */
    public static final Comparator<Candidate> EMPTIEST_FIRST =
            Comparator.comparingInt(Candidate::activeTasks).thenComparing(one -> one.node.getId());

    private final ClusterState state;
    private final Node node;
    private final ReservedPlaces places;
    private final Set<String> gone;
    private final NodeLoad load;
    private final Map<String, Integer> placedByService = new HashMap<>();
    private final Map<String, Integer> leavingByService = new HashMap<>();
    private final FreeResources free;
    private int placed;
    private int leaving;
    private boolean exact;
    private @Nullable Map<HostPort, Set<String>> hostPorts;
    private @Nullable List<ReservedPlace> reservedPlaces;
    private boolean withheld;

    /** @param gone tasks that count as ended */
    Candidate(ClusterState state, Node node, ReservedPlaces places, Collection<Task> gone) {
        this.state = state;
        this.node = node;
        this.places = places;
        this.gone = gone.isEmpty() ? Set.of() : gone.stream().map(Task::getId).collect(Collectors.toSet());
        var rest = state.load(node.getId());
        for (var task : gone) {
            if (isHere(task) && TaskStates.holds(task) && !Hooks.isPreStart(task)) {
                rest = rest.change(task.getServiceId(), TaskStates.active(task), reservations(task), -1);
            }
        }
        this.load = rest;
        this.free = FreeResources.of(node);
        free.take(load.nanoCpus(), load.memoryBytes());
    }

    public Node node() {
        return node;
    }

    public int activeTasks() {
        return load.activeTasks() + placed - leaving;
    }

    /** The service's tasks that count for spreading. */
    public int activeOf(String serviceId) {
        return replicasOf(serviceId, Optional.empty()) - leavingByService.getOrDefault(serviceId, 0);
    }

    /** The service's tasks that could run beside a new one. A task that waits for another successor may stay for ever. */
    int replicasOf(String serviceId, Optional<Task> former) {
        return load.activeOf(serviceId)
                + placedByService.getOrDefault(serviceId, 0)
                - (former.filter(task -> TaskStates.active(task) && isHere(task))
                                .isPresent()
                        ? 1
                        : 0);
    }

    public void leaves(Task former) {
        leaving++;
        leavingByService.merge(former.getServiceId(), 1, Integer::sum);
    }

    FreeResources free() {
        return free;
    }

    /**
     * Whether the node has these resources free.
     *
     * @param former the task that ends before the new one starts, if there is one
     */
    public boolean covers(Resources reserved, Optional<Task> former) {
        if (reserved.getGenericCount() > 0) {
            readTasks();
        }
        if (free.covers(reserved)) {
            return true;
        }
        if (load.stoppingTasks() == 0 && former.isEmpty()) {
            return false;
        }
        // The sums count both a stopping task and its successor.
        readTasks();
        return free.covers(reserved)
                || former.map(this::freeWithout)
                        .filter(all -> all.covers(reserved))
                        .isPresent();
    }

    /** Whether a task of the group leaves enough for the places that are reserved for other slots. */
    boolean leavesReservedPlaces(TaskGroup group, Optional<Task> former) {
        var others = placesOfOthers(group);
        if (others.stream().anyMatch(ReservedPlace::standsBy) && onlyReplaces(group, former)) {
            others = others.stream().filter(place -> !place.standsBy()).toList();
        }
        if (others.isEmpty()) {
            return true;
        }
        long replicas = replicasOf(group.serviceId(), former)
                + others.stream()
                        .filter(place ->
                                !place.standsBy() && place.task().getServiceId().equals(group.serviceId()))
                        .count();
        var ports = HostPort.of(group.revision());
        boolean leaves = (group.maxReplicas() <= 0 || replicas < group.maxReplicas())
                && others.stream().allMatch(place -> Collections.disjoint(place.ports(), ports))
                && freeBeside(others, group.reservations(), former).covers(group.reservations());
        withheld |= !leaves;
        return leaves;
    }

    /** Whether a task of the group would take no more than the room of one that it replaces here. */
    private boolean onlyReplaces(TaskGroup group, Optional<Task> former) {
        Predicate<Task> makesRoom = task -> isHere(task)
                && TaskStates.holds(task)
                && task.getServiceId().equals(group.serviceId())
                && ReservedPlace.between(task, state.revision(task), group.revision())
                                .claim()
                        == ReservedPlace.Claim.RETURNS;
        return former.filter(makesRoom).isPresent()
                || gone.stream()
                                .flatMap(id -> state.task(id).stream())
                                .filter(makesRoom)
                                .count()
                        > placedByService.getOrDefault(group.serviceId(), 0);
    }

    /** The places that a task of the group has to leave room for. */
    List<ReservedPlace> placesOfOthers(TaskGroup group) {
        if (reservedPlaces().isEmpty()) {
            return List.of();
        }
        var own = reservedPlaces().stream().filter(place -> place.isFor(group)).findFirst();
        return reservedPlaces().stream()
                .filter(place ->
                        !place.isFor(group) && group.competesWith(place.task(), place.reserved(), place.ports()))
                .filter(place -> own.isEmpty() || own.get().yieldsTo(place))
                .toList();
    }

    private List<ReservedPlace> reservedPlaces() {
        if (reservedPlaces == null) {
            reservedPlaces = new ArrayList<>(places.on(node.getId()));
        }
        return reservedPlaces;
    }

    /** A task that is still stopping holds the resources of its place itself. */
    private FreeResources freeBeside(List<ReservedPlace> others, Resources wanted, Optional<Task> former) {
        if (wanted.getGenericCount() > 0 || load.stoppingTasks() > 0 || former.isPresent()) {
            readTasks();
        }
        return former.map(this::freeWithout)
                .orElse(free)
                .beside(others.stream()
                        .filter(place -> !holdsHere(place.task()))
                        .map(ReservedPlace::reserved)
                        .toList());
    }

    /** Whether a task was left out because of a reserved place. */
    boolean hasWithheldRoom() {
        return withheld;
    }

    /** Whether none of the ports is in use by others. */
    boolean hasFree(Set<HostPort> ports, Optional<Task> former) {
        var own = former.map(task -> Set.of(task.getId())).orElse(Set.of());
        return ports.stream().allMatch(port -> own.containsAll(hostPorts().getOrDefault(port, Set.of())));
    }

    /** Counts a task that this pass puts here, and returns the generic resources that it holds from now on. */
    public List<GenericResource> place(TaskGroup group, Task task, Optional<Task> former) {
        var reserved = group.reservations();
        if (group.needsRoom()
                && !TaskStates.extra(task)
                && !reservedPlaces().isEmpty()
                && !reservedPlaces().removeIf(place -> place.isFor(task))) {
            // The tasks of a group can take each other's places.
            reservedPlaces().stream()
                    .filter(place -> place.isFor(group))
                    .findFirst()
                    .ifPresent(reservedPlaces()::remove);
        }
        if (reserved.getGenericCount() > 0) {
            // A task that can use any device must not pick the only one that suits a reserved place.
            var picked = freeBeside(reservedPlaces(), reserved, former).claim(reserved);
            if (picked.isPresent()) {
                reserved = reserved.toBuilder()
                        .clearGeneric()
                        .addAllGeneric(picked.get())
                        .build();
            }
        }
        placed++;
        placedByService.merge(group.serviceId(), 1, Integer::sum);
        if (group.hasHostPorts()) {
            hold(task.getId(), group.revision(), hostPorts());
        }
        var claimed = former.isPresent() ? inherit(reserved, former.get()) : free.claim(reserved);
        return claimed.orElseThrow(() ->
                new IllegalStateException("a task was placed on node " + node.getId() + " that has no room for it"));
    }

    private Optional<List<GenericResource>> inherit(Resources reserved, Task former) {
        readTasks();
        var all = freeWithout(former);
        var claimed = all.claim(reserved);
        free.keepCommon(all);
        return claimed;
    }

    private FreeResources freeWithout(Task former) {
        return free.without(reservations(former), former.getAssignedResourcesList());
    }

    private Resources reservations(Task task) {
        return state.revision(task).getTask().getResources().getReservations();
    }

    /** Reads the tasks one by one, because the sums cover neither generic resources nor which task waits for which. */
    private void readTasks() {
        if (exact) {
            return;
        }
        exact = true;
        var successors = new ArrayList<Task>();
        for (var task : state.tasksByNode(node.getId()).values()) {
            if (holdsHere(task)) {
                if (formerOf(state, task).filter(this::holdsHere).isPresent()) {
                    successors.add(task);
                } else {
                    free.takeGeneric(task.getAssignedResourcesList());
                }
            }
        }
        for (var successor : successors) {
            var reserved = reservations(successor);
            // The sum includes the successor's full reservation. Undo that, and count it again allowing for what it
            // inherits.
            free.take(-reserved.getNanoCpus(), -reserved.getMemoryBytes());
            var all = freeWithout(formerOf(state, successor).orElseThrow());
            all.take(reserved.getNanoCpus(), reserved.getMemoryBytes());
            all.takeGeneric(successor.getAssignedResourcesList());
            free.keepCommon(all);
        }
    }

    private boolean holdsHere(Task task) {
        return TaskStates.holds(task) && isHere(task) && !gone.contains(task.getId());
    }

    private boolean isHere(Task task) {
        return task.getNodeId().equals(node.getId());
    }

    /**
     * The task of the same slot that stops before this one starts: this task waits for it, or was waiting for when it was told to stop itself.
     * On the same node, this task may use the resources that the other still holds.
     */
    public static Optional<Task> formerOf(ClusterState state, Task task) {
        boolean startsLater = task.getDesiredState() == TaskState.TASK_READY
                || (!TaskStates.active(task) && !TaskStates.reached(task, TaskState.TASK_STARTING));
        return task.getReplaces().isEmpty() || !startsLater
                ? Optional.empty()
                : state.task(task.getReplaces())
                        .filter(former -> former.getSlot() == task.getSlot())
                        .filter(former -> TaskStates.holds(former)
                                && (!TaskStates.active(former) || former.hasStopsFirstSince()));
    }

    private Map<HostPort, Set<String>> hostPorts() {
        var ports = hostPorts;
        if (ports == null) {
            var read = new HashMap<HostPort, Set<String>>();
            state.tasksByNode(node.getId()).values().stream()
                    .filter(task -> holdsHere(task) && !Hooks.isPreStart(task))
                    .forEach(task -> hold(task.getId(), state.revision(task), read));
            hostPorts = read;
            ports = read;
        }
        return ports;
    }

    private static void hold(String taskId, ServiceRevision revision, Map<HostPort, Set<String>> holders) {
        HostPort.of(revision)
                .forEach(port ->
                        holders.computeIfAbsent(port, _ -> new HashSet<>()).add(taskId));
    }
}
