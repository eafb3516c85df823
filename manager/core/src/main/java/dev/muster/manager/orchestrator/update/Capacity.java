package dev.muster.manager.orchestrator.update;

import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.orchestrator.slot.StopFirst;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.fit.Candidate;
import dev.muster.manager.service.fit.Fit;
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
    private final Fit fit;
    private final Iterator<Node> unchecked;
    private long places;

    Capacity(ClusterState state, Service service) {
        this.state = state;
        this.service = service;
        this.fit = new Fit(state);
        this.unchecked = state.nodes().values().iterator();
    }

    /** Whether there is a place in addition to all tasks that are to run. If so, the place is taken. */
    boolean takePlace() {
        var next = next(Set.of());
        while (places == 0 && unchecked.hasNext()) {
            var node = unchecked.next();
            if (next.suits(fit.node(node, List.of()))) {
                places = next.fill(node(node, Set.of()), MAX);
            }
        }
        if (places == 0) {
            return false;
        }
        places--;
        return true;
    }

    /** Whether the task's node has room for a new task while this one still runs. */
    boolean isBeside(Task task) {
        return fits(task, Set.of());
    }

    /** Whether the task's node has room for a new task once this one has gone. */
    boolean isInPlaceOf(Task task) {
        return fits(task, Set.of(task.getId()));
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
        return fits(old, gone)
                && others.stream().allMatch(task -> {
                    var theirs = new Capacity(
                            state, state.service(task.getServiceId()).orElseThrow());
                    return !theirs.isInPlaceOf(task) && theirs.fits(task, gone);
                });
    }

    private boolean fits(Task task, Set<String> without) {
        var node = state.node(task.getNodeId());
        return node.isPresent() && next(without).fill(node(node.get(), without), 1) > 0;
    }

    private Fit.NextTask next(Set<String> without) {
        return fit.next(service, 0, task -> isGone(task, without));
    }

    private Candidate node(Node node, Set<String> without) {
        return fit.node(
                node,
                state.tasksByNode(node.getId()).values().stream()
                        .filter(task -> TaskStates.holds(task) && isGone(task, without))
                        .toList());
    }

    private boolean isGone(Task task, Set<String> without) {
        return !SlotTasks.isPlaced(task) || without.contains(task.getId()) || StopFirst.sharesPlace(state, task);
    }
}
