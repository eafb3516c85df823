package dev.muster.manager.node.logs;

import dev.muster.api.LogSelector;
import dev.muster.api.log.LogOrder;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the nodes that have the requested logs. Pure. */
final class LogTargets {
    private LogTargets() {}

    /**
     * The nodes that have, or had, tasks of the selection. A selector with only nodes selects those nodes; together
     * with services or tasks, its nodes act as a filter.
     */
    static SortedSet<String> nodes(ClusterState state, LogSelector selector) {
        var nodes = new TreeSet<String>();
        for (var serviceId : selector.getServiceIdsList()) {
            state.tasksByService(serviceId).stream()
                    .filter(TaskStates::mayHaveLogs)
                    .forEach(task -> nodes.add(task.getNodeId()));
        }
        for (var taskId : selector.getTaskIdsList()) {
            state.task(taskId).filter(TaskStates::mayHaveLogs).ifPresent(task -> nodes.add(task.getNodeId()));
        }
        if (LogOrder.isNarrowed(selector)) {
            nodes.retainAll(selector.getNodeIdsList());
        } else {
            selector.getNodeIdsList().stream()
                    .filter(nodeId -> state.node(nodeId).isPresent())
                    .forEach(nodes::add);
        }
        return nodes;
    }

    /** The reasons why selected tasks wait for a node, each with the number of tasks. These tasks have no logs yet. */
    static List<String> reasonsToWait(ClusterState state, LogSelector selector) {
        var tasks = Stream.concat(
                selector.getServiceIdsList().stream().flatMap(id -> state.tasksByService(id).stream()),
                selector.getTaskIdsList().stream().flatMap(id -> state.task(id).stream()));
        var counts = new TreeMap<String, Integer>();
        tasks.filter(task -> TaskStates.active(task)
                        && task.getNodeId().isEmpty()
                        && !task.getStatus().getErr().isEmpty())
                .forEach(task -> counts.merge(task.getStatus().getErr(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(each -> (each.getValue() == 1 ? "1 task has" : each.getValue() + " tasks have") + " not started: "
                        + each.getKey())
                .toList();
    }

    /** The selector to send to a node, where the node's own id would select all its tasks. */
    static LogSelector onEachNode(LogSelector selector) {
        return LogOrder.isNarrowed(selector)
                ? selector.toBuilder().clearNodeIds().build()
                : selector;
    }

    /** Whether the changes may affect which nodes have the logs. */
    static boolean affected(Touched touched, LogSelector selector) {
        return touched.everything()
                || selector.getServiceIdsList().stream()
                        .anyMatch(id -> touched.services().contains(id))
                || touched.keys().stream()
                        .anyMatch(key -> selector.getTaskIdsList().contains(key.id())
                                || selector.getNodeIdsList().contains(key.id()));
    }
}
