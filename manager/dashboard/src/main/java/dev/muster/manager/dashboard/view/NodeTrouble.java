package dev.muster.manager.dashboard.view;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The problem of a node that is down or not connected. Pure. */
final class NodeTrouble {
    private NodeTrouble() {}

    static Problem of(ClusterState state, Node node, Instant now) {
        Age since = Nodes.since(node, now);
        String page = "/nodes/" + node.getId();
        boolean down = node.getStatus().getState() == NodeState.NODE_DOWN;
        List<Fix> fixes = new ArrayList<>();
        if (down && node.getSpec().getAvailability() != Availability.AVAILABILITY_DRAIN) {
            fixes.add(new Fix("Drain…", page, "drain", UserRole.ADMIN));
        }
        if (down) {
            // A manager cannot be removed before it is demoted.
            fixes.add(
                    node.hasManagerStatus()
                            ? new Fix("Demote…", page, "role", UserRole.ADMIN)
                            : new Fix("Remove…", page, "remove", UserRole.ADMIN));
        }
        String reason = (why(state, node, since) + " " + (down ? tasks(state, node) : "")).strip();
        return new Problem(
                since, Nodes.mark(node), Nodes.name(node), page, "is " + Nodes.status(node), reason, fixes, "");
    }

    private static String why(ClusterState state, Node node, Age since) {
        if (isSilent(node)) {
            return "No heartbeat since " + since.minute() + ".";
        }
        return state.managers().values().stream()
                .filter(leader -> awaitsLeader(node)
                        && leader.getManagerStatus().getLeader()
                        && !leader.getId().equals(node.getId()))
                .findFirst()
                .map(leader -> Nodes.name(leader) + " is the new leader, and has not heard from it since "
                        + since.minute() + ".")
                .orElseGet(() -> reason(node));
    }

    /** The stored message in an operator's words. */
    static String reason(Node node) {
        if (isSilent(node)) {
            return "It sends no heartbeat: the host, its network or musterd is down.";
        }
        if (awaitsLeader(node)) {
            return "The managers have a new leader, which has not heard from it yet.";
        }
        String message = node.getStatus().getMessage();
        return message.contains("trying to find new manager")
                ? "It has lost the connection to its manager."
                : Words.sentence(message);
    }

    private static boolean isSilent(Node node) {
        String message = node.getStatus().getMessage();
        return message.isEmpty() || message.startsWith("heartbeat failure");
    }

    private static boolean awaitsLeader(Node node) {
        return node.getStatus().getMessage().contains("leadership change");
    }

    /** What became of the tasks that ran there. Those of global services do not move. */
    private static String tasks(ClusterState state, Node node) {
        List<Task> lost = state.tasksByNode(node.getId()).values().stream()
                .filter(task -> task.getSlot() > 0
                        && task.getDesiredState() != TaskState.TASK_REMOVE
                        && !TaskStates.ended(task))
                .toList();
        long waiting = lost.stream()
                .filter(task -> state.tasksBySlot(task.getServiceId(), task.getSlot()).stream()
                        .noneMatch(other -> !other.getNodeId().equals(node.getId())
                                && TaskStates.active(other)
                                && other.getStatus().getState() == TaskState.TASK_RUNNING))
                .count();
        if (waiting > 0) {
            return Words.count(waiting, "of its tasks does", "of its tasks do") + " not run on another node.";
        }
        return lost.isEmpty() ? "" : "Its tasks run on other nodes.";
    }
}
