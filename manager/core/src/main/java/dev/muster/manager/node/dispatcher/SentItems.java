package dev.muster.manager.node.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The {@link NodeItems} that one agent has been sent, and the changes that bring them up to date. The change of a task
 * costs the same however many tasks its node has. Not thread-safe.
 */
final class SentItems {
    private final String nodeId;
    private final Predicate<String> holds;

    /** The tasks that the agent has, each with the items that it needs. */
    private final Map<String, List<ItemKey>> tasks = new HashMap<>();

    private final Map<ItemKey, Needed> needed = new HashMap<>();
    private List<ItemKey> own = List.of();

    /** The tasks that are to stop, and whose agent has not been told so. */
    private final Set<String> held = new HashSet<>();

    private Set<String> markedTasks = new TreeSet<>();
    private boolean ownMarked;

    /** An item, and the number of tasks that need it. The node itself counts as one. */
    private record Needed(Assignment item, int tasks) {}

    /** @param holds whether the agent must not be told yet that the task with this id is to stop */
    SentItems(String nodeId, Predicate<String> holds) {
        this.nodeId = nodeId;
        this.holds = holds;
    }

    void markAll(ClusterState target) {
        markedTasks.addAll(target.tasksByNode(nodeId).keySet());
        markOwn();
    }

    /** Tasks that come and go while the agent takes nothing leave no mark, so the marks are bounded. */
    void markTask(String taskId, ClusterState target) {
        if (tasks.containsKey(taskId) || visible(target, taskId).isPresent()) {
            markedTasks.add(taskId);
        } else {
            markedTasks.remove(taskId);
        }
    }

    void markHeld() {
        markedTasks.addAll(held);
    }

    void markOwn() {
        ownMarked = true;
    }

    boolean marked() {
        return ownMarked || !markedTasks.isEmpty();
    }

    /**
     * The changes of the marked items. They count as sent from now on.
     *
     * @param sent the state that the agent has, except for the held tasks
     */
    List<AssignmentChange> take(ClusterState sent, ClusterState target) {
        var changes = new ArrayList<AssignmentChange>();
        var released = new ArrayList<ItemKey>();
        for (var taskId : markedTasks) {
            Optional<Task> before = tasks.containsKey(taskId) ? visible(sent, taskId) : Optional.empty();
            var after = visible(target, taskId);
            released.addAll(tasks.getOrDefault(taskId, List.of()));
            if (after.isPresent()) {
                update(before, after.get(), changes);
                tasks.put(taskId, need(NodeItems.neededBy(target, after.get()), changes));
            } else if (tasks.remove(taskId) != null) {
                held.remove(taskId);
                changes.add(AssignmentMessages.remove(ItemKey.task(taskId)));
            }
        }
        if (ownMarked) {
            released.addAll(own);
            own = need(NodeItems.ofNode(target, nodeId), changes);
        }
        // Last, so that an item that passes from one task to another is not sent again.
        released.forEach(key -> release(key, changes));
        markedTasks = new TreeSet<>();
        ownMarked = false;
        return changes;
    }

    private Optional<Task> visible(ClusterState state, String taskId) {
        return state.task(taskId)
                .filter(task -> task.getNodeId().equals(nodeId) && NodeItems.visible(task))
                .map(task -> NodeItems.withVolumes(state, NodeItems.withHealthPolicy(state, task)));
    }

    private void update(Optional<Task> before, Task after, List<AssignmentChange> changes) {
        boolean wasHeld = held.remove(after.getId());
        boolean runs = wasHeld
                || before.filter(task -> !TaskStates.stopRequested(task)).isPresent();
        if (runs && TaskStates.stopRequested(after) && holds.test(after.getId())) {
            held.add(after.getId());
        } else if (wasHeld || before.filter(task -> NodeItems.same(task, after)).isEmpty()) {
            changes.add(AssignmentMessages.set(
                    Assignment.newBuilder().setTask(after).build()));
        }
    }

    private List<ItemKey> need(Map<ItemKey, Assignment> items, List<AssignmentChange> changes) {
        items.forEach((key, item) -> {
            var known = needed.get(key);
            if (known == null || !NodeItems.same(known.item(), item)) {
                changes.add(AssignmentMessages.set(item));
            }
            needed.put(key, new Needed(item, known == null ? 1 : known.tasks() + 1));
        });
        return List.copyOf(items.keySet());
    }

    private void release(ItemKey key, List<AssignmentChange> changes) {
        var left = needed.computeIfPresent(
                key, (_, known) -> known.tasks() == 1 ? null : new Needed(known.item(), known.tasks() - 1));
        if (left == null) {
            changes.add(AssignmentMessages.remove(key));
        }
    }
}
