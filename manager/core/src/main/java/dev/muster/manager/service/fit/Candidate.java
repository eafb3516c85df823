package dev.muster.manager.service.fit;

import dev.muster.api.GenericResource;
import dev.muster.api.Hooks;
import dev.muster.api.Node;
import dev.muster.api.PortAddresses;
import dev.muster.api.PortConfig;
import dev.muster.api.Resources;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.manager.service.placement.FreeResources;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeLoad;
import dev.muster.manager.state.NodeRanking;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private final NodeLoad load;
    private final Map<String, Integer> placedByService = new HashMap<>();
    private final Map<String, Integer> leavingByService = new HashMap<>();
    private final FreeResources free;
    private int placed;
    private int leaving;
    private boolean exact;
    private @Nullable Map<HostPort, Set<String>> hostPorts;
    private @Nullable Map<String, List<GenericResource>> keptDevices;
    private boolean withheld;

    private record HostPort(int protocol, int number) {}

    Candidate(ClusterState state, Node node) {
        this.state = state;
        this.node = node;
        this.load = state.load(node.getId());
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

    /** @param former the task that ends before the new one starts, if there is one */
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

    /** Whether the group's task leaves enough devices for the replacements of other services' tasks. */
    boolean leavesKeptDevices(TaskGroup group, Optional<Task> former) {
        if (keptDevices == null) {
            keptDevices = KeptDevices.on(state, node.getId());
        }
        var together = group.reservations().toBuilder();
        keptDevices.forEach((service, kept) -> {
            if (!service.equals(group.serviceId()) && !placedByService.containsKey(service)) {
                together.addAllGeneric(kept);
            }
        });
        boolean leaves = covers(together.build(), former);
        withheld |= !leaves;
        return leaves;
    }

    /** Whether a task was left out because of kept devices. */
    public boolean hasWithheldDevices() {
        return withheld;
    }

    /** Whether none of the ports, where they are published on the node itself, is in use there by others. */
    boolean hasFree(List<PortConfig> ports, Optional<Task> former) {
        var own = former.map(task -> Set.of(task.getId())).orElse(Set.of());
        return ports.stream()
                .filter(PortAddresses::isOnHost)
                .allMatch(port -> own.containsAll(hostPorts().getOrDefault(hostPort(port), Set.of())));
    }

    /** Counts a task that this pass puts here, and returns the generic resources that it holds from now on. */
    public List<GenericResource> place(TaskGroup group, Task task, Optional<Task> former) {
        var reserved = group.reservations();
        if (reserved.getGenericCount() > 0) {
            readTasks();
        }
        placed++;
        placedByService.merge(group.serviceId(), 1, Integer::sum);
        if (group.hasHostPorts()) {
            hold(task.getId(), group.ports(), hostPorts());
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
            if (TaskStates.holds(task)) {
                if (formerOf(state, task).filter(this::isHere).isPresent()) {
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
                    .filter(task -> TaskStates.holds(task) && !Hooks.isPreStart(task))
                    .forEach(task -> hold(
                            task.getId(), state.revision(task).getEndpoint().getPortsList(), read));
            hostPorts = read;
            ports = read;
        }
        return ports;
    }

    private static void hold(String taskId, List<PortConfig> ports, Map<HostPort, Set<String>> holders) {
        for (var port : ports) {
            if (PortAddresses.isOnHost(port)) {
                holders.computeIfAbsent(hostPort(port), _ -> new HashSet<>()).add(taskId);
            }
        }
    }

    private static HostPort hostPort(PortConfig port) {
        return new HostPort(port.getProtocol().getNumber(), port.getPublishedPort());
    }
}
