package dev.muster.manager.monitoring.metrics;

import dev.muster.api.NodeState;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.ClusterState;
import dev.muster.metrics.Families;
import java.util.Arrays;
import java.util.Optional;

/**
 * The metrics that Docker's daemon has for a swarm, with the same names and labels, so that existing dashboards and
 * alerts keep working. Pure.
 */
public final class SwarmMetrics {
    private SwarmMetrics() {}

    /**
     * Adds all metrics that do not need the node's own identity.
     *
     * @param leaderState the cluster's state if this node is the leader; otherwise empty, and all counts are 0
     */
    public static void add(Optional<ClusterState> leaderState, Families to) {
        to.gauge("swarm_manager_leader", "Indicates if this manager node is a leader")
                .add(leaderState.isPresent() ? 1 : 0);
        var state = leaderState.orElse(ClusterState.EMPTY);
        var nodes = to.gauge("swarm_manager_nodes", "The number of nodes", "state");
        Arrays.stream(NodeState.values())
                .filter(value -> value != NodeState.UNRECOGNIZED)
                .forEach(value -> nodes.add(0, LetterCase.word(value, "NODE_")));
        state.nodes().values().forEach(node -> nodes.add(1, ClusterMetrics.state(node)));
        var tasks = to.gauge("swarm_manager_tasks_total", "The number of tasks in the cluster object store", "state");
        Arrays.stream(TaskState.values())
                .filter(value -> value != TaskState.UNRECOGNIZED)
                .forEach(value -> tasks.add(count(state, value), TaskStates.display(value)));
        total(to, "services", state.services().size());
        total(to, "networks", state.networks().size());
        total(to, "secrets", state.secrets().size());
        total(to, "configs", state.configs().size());
    }

    private static int count(ClusterState state, TaskState observed) {
        return Arrays.stream(TaskState.values())
                .filter(TaskStates::desirable)
                .mapToInt(desired ->
                        state.taskQueries().tasksIn(desired, observed).size())
                .sum();
    }

    private static void total(Families to, String kind, int count) {
        to.gauge("swarm_manager_" + kind + "_total", "The number of " + kind + " in the cluster object store")
                .add(count);
    }
}
