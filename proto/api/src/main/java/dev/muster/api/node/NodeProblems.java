package dev.muster.api.node;

import dev.muster.api.Node;
import dev.muster.api.NodeProblem;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import java.util.List;
import java.util.stream.Stream;

/** What a node says that it cannot apply. The last report of a node that is not connected does not count. Pure. */
public final class NodeProblems {
    private NodeProblems() {}

    public static List<String> of(Node node) {
        return current(node).map(NodeProblem::getMessage).toList();
    }

    /** Those problems of a task's node that affect the task. */
    public static List<String> of(Node node, Task task) {
        return current(node)
                .filter(problem -> affects(problem, task))
                .map(NodeProblem::getMessage)
                .toList();
    }

    /** The problems of its runtime and its disks. While it has any, it gets no new tasks. */
    public static List<NodeProblem> failedChecks(Node node) {
        return node.getDescription().getProblemsCount() == 0
                ? List.of()
                : current(node)
                        .filter(problem -> problem.getFailedCheck() != NodeProblem.Check.NONE)
                        .toList();
    }

    private static Stream<NodeProblem> current(Node node) {
        return node.getStatus().getState() == NodeState.NODE_READY
                ? node.getDescription().getProblemsList().stream()
                : Stream.empty();
    }

    public static boolean affects(NodeProblem problem, Task task) {
        boolean inNetwork = task.getNetworksList().stream()
                .anyMatch(place -> problem.getNetworkIdsList().contains(place.getNetworkId()));
        return problem.getTaskId().equals(task.getId())
                || (TaskStates.holds(task)
                        && (problem.getAllTasks()
                                || inNetwork
                                || problem.getTaskIdsList().contains(task.getId())));
    }
}
