package dev.muster.manager.simulation;

import dev.muster.api.Resources;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The resources that a node's tasks hold at the same time, for rules about states. A task that was told to stop holds
 * all its resources until it has ended. A task that has not started shares resources with its predecessors: it waits
 * for them, or will never start. A task that replaces another shares with it too: if it has started, the reason is that
 * the other did not end in time.
 */
public final class Held {
    private final ClusterState state;
    private final Collection<List<Task>> lines;

    public Held(ClusterState state, String nodeId) {
        this.state = state;
        this.lines = lines(state, nodeId);
    }

    /** The sum of a reservation on the node. */
    public long sum(ToLongFunction<Resources> amount) {
        ToLongFunction<Task> reserved = task ->
                amount.applyAsLong(state.revision(task).getTask().getResources().getReservations());
        return lines.stream()
                .mapToLong(tasks -> Math.max(
                        tasks.stream()
                                .filter(task -> !shares(task, tasks))
                                .mapToLong(reserved)
                                .sum(),
                        tasks.stream().mapToLong(reserved).max().orElse(0)))
                .sum();
    }

    /** The tasks that hold an exclusive resource. */
    public List<Task> alone() {
        var alone = new ArrayList<Task>();
        for (var tasks : lines) {
            var started = tasks.stream().filter(task -> !shares(task, tasks)).toList();
            alone.addAll(started.isEmpty() ? tasks.subList(0, 1) : started);
        }
        return alone;
    }

    /** Tasks that follow one another, together: a slot's, or those of two iterations of a job. */
    private static Collection<List<Task>> lines(ClusterState state, String nodeId) {
        var holding = new TreeMap<String, Task>();
        state.tasksByNode(nodeId).forEach((id, task) -> {
            if (TaskStates.holds(task)) {
                holding.put(id, task);
            }
        });
        var lines = new TreeMap<String, List<Task>>();
        for (var task : holding.values()) {
            var first = task;
            while (holding.containsKey(first.getReplaces())) {
                first = holding.get(first.getReplaces());
            }
            var key = first.getReplaces().isEmpty() ? first.getId() : first.getReplaces();
            lines.computeIfAbsent(key, _ -> new ArrayList<>()).add(task);
        }
        return lines.values();
    }

    private static boolean shares(Task task, List<Task> line) {
        return task.getDesiredState() == TaskState.TASK_READY
                || (!TaskStates.active(task)
                        && TaskStates.before(task.getStatus().getState(), TaskState.TASK_STARTING))
                || line.stream()
                        .anyMatch(other -> other.getId().equals(task.getReplaces()) && !TaskStates.active(other));
    }
}
