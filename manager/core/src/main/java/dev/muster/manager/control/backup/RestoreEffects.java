package dev.muster.manager.control.backup;

import dev.muster.api.Cluster;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.NodeItem;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.query.UnconfirmedRestores;
import dev.muster.manager.storage.Operations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the confirmation of a restore stops and starts. Pure.
 *
 * @param running the containers of tasks, by the id of each node that has answered
 */
record RestoreEffects(ClusterState state, Map<String, List<NodeItem>> running) {
    private static final int MAX_NAMES = 50;

    List<String> sentences() {
        var silent = state.nodes().values().stream()
                .filter(node ->
                        UnconfirmedRestores.leavesAlone(state, node.getId()) && !running.containsKey(node.getId()))
                .collect(Collectors.partitioningBy(this::isReady, Collectors.mapping(this::name, Collectors.toList())));
        var target = state.cluster()
                .filter(Cluster::hasBackupTarget)
                .map(one -> one.getBackupTarget().getAddress());
        return Stream.of(
                        sentence("Stops these tasks, which do not run in the restored state", stopped()),
                        sentence("Starts tasks of", started()),
                        sentence(
                                "Runs on schedule",
                                state.services().values().stream()
                                        .filter(JobRuns::isScheduled)
                                        .map(Names::of)),
                        sentence(
                                "Continues",
                                Operations.active(state).stream().map(one -> "the " + Operations.title(state, one))),
                        sentence(
                                "May stop and start tasks on nodes that have not said what they run",
                                silent.getOrDefault(true, List.of()).stream()),
                        sentence(
                                "Replaces the tasks of nodes that are not connected, even if they still run there",
                                silent.getOrDefault(false, List.of()).stream()),
                        sentence("Writes to the backup target, and prunes it", target.stream()),
                        sentence(
                                "Keeps old nodes that have the name of a new one. Remove them after you have restored their volumes",
                                namesakes()))
                .flatMap(Optional::stream)
                .toList();
    }

    private Stream<String> stopped() {
        return running.entrySet().stream()
                .flatMap(node -> node.getValue().stream()
                        .filter(item -> state.task(item.getTaskId())
                                .filter(TaskStates::active)
                                .isEmpty())
                        .map(item -> item.getName() + " on " + NodeName.of(state, node.getKey())));
    }

    private Stream<String> started() {
        return state.services().keySet().stream()
                .flatMap(id -> state.tasksByService(id).stream())
                .filter(task -> TaskStates.active(task) && !mayRun(task))
                .map(Task::getServiceName);
    }

    private boolean mayRun(Task task) {
        var found = running.get(task.getNodeId());
        return found == null
                ? state.node(task.getNodeId()).filter(this::isReady).isPresent()
                : found.stream().anyMatch(item -> item.getTaskId().equals(task.getId()));
    }

    private Stream<String> namesakes() {
        var added = state.nodes().values().stream()
                .filter(node -> !UnconfirmedRestores.leavesAlone(state, node.getId()))
                .map(this::name)
                .collect(Collectors.toSet());
        return state.nodes().values().stream()
                .filter(node -> UnconfirmedRestores.leavesAlone(state, node.getId())
                        && !isReady(node)
                        && added.contains(name(node)))
                .map(node -> "muster node rm " + node.getId() + " (" + name(node) + ")");
    }

    private boolean isReady(Node node) {
        return node.getStatus().getState() == NodeState.NODE_READY;
    }

    private String name(Node node) {
        return node.getDescription().getHostname();
    }

    private static Optional<String> sentence(String beginning, Stream<String> subjects) {
        var all = subjects.distinct().sorted().toList();
        var more = all.size() > MAX_NAMES ? " and " + (all.size() - MAX_NAMES) + " more" : "";
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        beginning + ": " + all.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")) + more);
    }
}
