package dev.muster.manager.orchestrator.enforcer;

import dev.muster.api.ChangeSet;
import dev.muster.api.Explained;
import dev.muster.api.Kind;
import dev.muster.api.Task;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.BoundTasks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.ArrayList;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Marks the {@link BoundTasks} of nodes that are down, so that they do not count as running, and say why. Takes the mark
 * away when the node returns, or the task can run elsewhere after all: the usual loops then replace it.
 */
public final class BoundTaskReconciler implements ControlLoop {
    @Override
    public String name() {
        return "bound-tasks";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var tasks = new TreeMap<String, Task>();
        if (Stream.of(
                        Kind.KIND_NODE,
                        Kind.KIND_SERVICE,
                        Kind.KIND_VOLUME,
                        Kind.KIND_REPORTED_VOLUME,
                        Kind.KIND_DATA_PLACE,
                        Kind.KIND_CLUSTER)
                .anyMatch(touched::touches)) {
            tasks.putAll(state.taskQueries().tasksAwaitingNodes());
        }
        for (var nodeId : touched.everything() ? state.nodes().keySet() : touched.nodes()) {
            if (NodeEligibility.unreachable(state.node(nodeId))) {
                tasks.putAll(state.tasksByNode(nodeId));
            }
        }
        var bound = new BoundTasks(state);
        var changeSets = new ArrayList<ChangeSet>();
        for (var task : tasks.values()) {
            var reason = bound.reason(task);
            var next = task.toBuilder().setAwaitsNode(reason.isPresent());
            if (reason.isPresent() || task.getAwaitsNode()) {
                reason.orElse(Explained.NONE).into(next.getStatusBuilder());
            }
            if (!next.build().equals(task)) {
                changeSets.add(
                        new ChangeSetBuilder(now, name()).update(next.build()).build());
            }
        }
        return Decision.propose(changeSets);
    }
}
