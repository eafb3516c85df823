package dev.muster.manager.orchestrator.slot;

import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.label.CsiLabel;
import dev.muster.api.service.JobRuns;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.Slot;
import java.util.HashSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The slot of a global service or global job on one node.
 *
 * @param node empty if the node is gone
 * @param fits the service is not stopped, and the node is one of its {@link GlobalNodes} and neither drained nor down
 */
public record GlobalSlot(Service service, Slot slot, Optional<Node> node, boolean fits) {
    /** Visits the slots of this mode that may need work: those of touched services, and those on touched nodes. */
    public static void forEachTouched(ClusterState state, Touched touched, Mode mode, Consumer<GlobalSlot> action) {
        var visited = new HashSet<String>();
        for (var service : Mode.touched(state, touched, mode)) {
            visited.add(service.getId());
            forEach(state, service, allNodes(state, service), action);
        }
        var touchedNodes = touched.ids(Kind.KIND_NODE);
        if (!touchedNodes.isEmpty()) {
            for (var service : state.selections().globalServices().values()) {
                if (Mode.of(service) == mode && !visited.contains(service.getId())) {
                    boolean all = GlobalNodes.dependsOn(state, service, touchedNodes);
                    forEach(state, service, all ? allNodes(state, service) : touchedNodes, action);
                }
            }
        }
    }

    /** With the nodes that are gone and still have tasks. */
    private static SortedSet<String> allNodes(ClusterState state, Service service) {
        var nodes = new TreeSet<>(state.nodes().keySet());
        state.slots(service.getId()).keySet().forEach(slot -> nodes.add(slot.nodeId()));
        return nodes;
    }

    private static void forEach(
            ClusterState state, Service service, SortedSet<String> nodeIds, Consumer<GlobalSlot> action) {
        var wanted = GlobalNodes.of(state, service);
        for (var nodeId : nodeIds) {
            var node = state.node(nodeId);
            // A drained node still needs its CSI drivers, to unmount the volumes of the tasks that leave it.
            boolean evicts = CsiLabel.LABEL.of(service.getSpec()).isPresent()
                    ? NodeEligibility.unreachable(node)
                    : NodeEligibility.evicts(node);
            boolean fits = !service.hasStopped() && !evicts && wanted.contains(node.orElseThrow());
            action.accept(new GlobalSlot(service, Slot.global(service.getId(), nodeId), node, fits));
        }
    }

    /**
     * For a node that does not fit: stops its active tasks, or removes all if the node is gone or the service is stopped.
     * A stopped job with a schedule keeps the logs of its runs.
     */
    public void evict(SlotTasks tasks, Predicate<Task> active, ChangeSetBuilder changes) {
        boolean all = node.isEmpty() || (service.hasStopped() && !JobRuns.isScheduled(service));
        for (var task : tasks.tasks()) {
            if (all || active.test(task)) {
                var stopped = NewTasks.desire(task, all ? TaskState.TASK_REMOVE : TaskState.TASK_SHUTDOWN);
                if (!stopped.equals(task)) {
                    changes.update(stopped);
                }
            }
        }
    }
}
