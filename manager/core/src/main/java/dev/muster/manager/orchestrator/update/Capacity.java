package dev.muster.manager.orchestrator.update;

import dev.muster.api.Hooks;
import dev.muster.api.Node;
import dev.muster.api.PortAddresses;
import dev.muster.api.PortConfig;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.orchestrator.slot.StopFirst;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.FreeResources;
import dev.muster.manager.service.placement.HostAccess;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ClusterState;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds where another task of a service would fit. Stopping tasks count as gone, since their resources become free
 * anyway. The scheduler does the actual placement; this class only tells whether an old task has to stop first to make
 * room. Hands out each place once; one thread, one pass.
 */
final class Capacity {
    /** Places counted on one node: about as many slots as one pass begins. */
    private static final int MAX = 200;

    private final ClusterState state;
    private final Service service;
    private final Constraints constraints;
    private final List<PortConfig> hostPorts;
    private final Iterator<Node> unchecked;
    private long places;

    Capacity(ClusterState state, Service service) {
        this.state = state;
        this.service = service;
        this.constraints =
                Constraints.of(service.getSpec().getTask().getPlacement().getConstraintsList());
        this.hostPorts = service.getSpec().getEndpoint().getPortsList().stream()
                .filter(PortAddresses::isOnHost)
                .toList();
        this.unchecked = state.nodes().values().iterator();
    }

    /** Whether there is a place in addition to all tasks that are to run. If so, the place is taken. */
    boolean takePlace() {
        while (places == 0 && unchecked.hasNext()) {
            places = places(unchecked.next(), Set.of());
        }
        if (places == 0) {
            return false;
        }
        places--;
        return true;
    }

    /** Whether the task's node has room for a new task while this one still runs. */
    boolean isBeside(Task task) {
        return places(task, Set.of()) > 0;
    }

    /** Whether the task's node has room for a new task once this one has gone. */
    boolean isInPlaceOf(Task task) {
        return places(task, Set.of(task.getId())) > 0;
    }

    /**
     * Whether this task and tasks of other services on its node each hold what another's successor needs, as when two
     * services swap their host ports. One of them then has to stop without waiting.
     */
    boolean isDeadlocked(Task old) {
        var others = state.tasksByNode(old.getNodeId()).values().stream()
                .filter(task -> StopFirst.waits(task) && !task.getServiceId().equals(old.getServiceId()))
                .filter(task -> state.task(task.getSuccessor())
                        .filter(next -> SlotTasks.isPlaceless(next) && !Dependencies.isWaiting(next))
                        .isPresent())
                .toList();
        if (others.isEmpty() || isInPlaceOf(old)) {
            return false;
        }
        var gone = others.stream().map(Task::getId).collect(Collectors.toCollection(HashSet::new));
        gone.add(old.getId());
        return places(old, gone) > 0
                && others.stream().allMatch(task -> {
                    var theirs = new Capacity(
                            state, state.service(task.getServiceId()).orElseThrow());
                    return !theirs.isInPlaceOf(task) && theirs.places(task, gone) > 0;
                });
    }

    private long places(Task task, Set<String> without) {
        return state.node(task.getNodeId()).map(node -> places(node, without)).orElse(0L);
    }

    private long places(Node node, Set<String> without) {
        var spec = service.getSpec().getTask();
        if (!NodeEligibility.takesTasks(node)
                || !constraints.matches(node)
                || !HostAccess.fits(spec, node)
                || !Platforms.fits(spec.getPlacement().getPlatformsList(), node)) {
            return 0;
        }
        var free = FreeResources.of(node);
        Set<PortKey> taken = new HashSet<>();
        long ofService = 0;
        for (var task : state.tasksByNode(node.getId()).values()) {
            if (SlotTasks.isPlaced(task) && !without.contains(task.getId()) && !StopFirst.sharesPlace(state, task)) {
                var revision = Hooks.runBy(task, state.revision(task));
                var reserved = revision.getTask().getResources().getReservations();
                free.take(reserved.getNanoCpus(), reserved.getMemoryBytes());
                free.takeGeneric(task.getAssignedResourcesList());
                revision.getEndpoint().getPortsList().stream()
                        .filter(PortAddresses::isOnHost)
                        .forEach(port -> taken.add(PortKey.of(port)));
                ofService += task.getServiceId().equals(service.getId()) ? 1 : 0;
            }
        }
        if (hostPorts.stream().map(PortKey::of).anyMatch(taken::contains)) {
            return 0;
        }
        long maximum = hostPorts.isEmpty() ? MAX : 1;
        if (spec.getPlacement().getMaxReplicas() > 0 && !Mode.of(service).perNode()) {
            maximum = Math.min(maximum, spec.getPlacement().getMaxReplicas() - ofService);
        }
        long found = 0;
        while (found < maximum
                && free.claim(spec.getResources().getReservations()).isPresent()) {
            found++;
        }
        return found;
    }

    private record PortKey(int protocol, int number) {
        static PortKey of(PortConfig port) {
            return new PortKey(port.getProtocolValue(), port.getPublishedPort());
        }
    }
}
