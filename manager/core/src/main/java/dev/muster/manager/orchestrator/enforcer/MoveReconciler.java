package dev.muster.manager.orchestrator.enforcer;

import dev.muster.api.Kind;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Moves tasks away from nodes on which they cannot stay: see {@link MisplacedTasks}, and {@link MovePass} for how. The restart
 * loop handles the tasks of nodes that are down or gone. Looks at touched nodes and at the nodes of tasks whose
 * replacement runs or has no node.
 */
public final class MoveReconciler implements ControlLoop {
    @Override
    public String name() {
        return "move";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var pass = new MovePass(state, now, random, name());
        for (var nodeId : touched.everything() ? state.nodes().keySet() : nodes(state, touched)) {
            if (!pass.decideOn(nodeId)) {
                break;
            }
        }
        return pass.decision();
    }

    private static Set<String> nodes(ClusterState state, Touched touched) {
        var nodes = new TreeSet<>(touched.disturbedNodes());
        var misplaced = new MisplacedTasks(state);
        for (var id : touched.ids(Kind.KIND_TASK)) {
            state.task(id)
                    .filter(task -> MisplacedTasks.isRequested(task)
                            || !task.getSuccessor().isEmpty()
                            || misplaced.mayInclude(task))
                    .ifPresent(task -> nodes.add(task.getNodeId()));
            state.task(id)
                    .filter(task -> SlotTasks.alive(task) && (TaskStates.up(task) || SlotTasks.isPlaceless(task)))
                    .ifPresent(task -> nodes.addAll(replaced(state, task)));
        }
        return nodes;
    }

    /** The nodes of the tasks that this task may be replacing. */
    private static Set<String> replaced(ClusterState state, Task task) {
        var nodes = new TreeSet<String>();
        state.service(task.getServiceId())
                .ifPresent(service -> SlotTasks.around(state, service, task).living().stream()
                        .filter(other -> !other.getSuccessor().isEmpty())
                        .forEach(other -> nodes.add(other.getNodeId())));
        return nodes;
    }
}
