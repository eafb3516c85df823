package dev.muster.manager.state;

import dev.muster.api.Ids;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import java.util.List;
import java.util.Optional;

/** What the standby nodes of tasks keep ready for a failover, and what they have reported about it. Pure. */
public final class StandbyNodes {
    private StandbyNodes() {}

    /** The revisions whose images the node keeps. */
    public static List<ServiceRevision> revisions(ClusterState state, String nodeId) {
        return state.taskQueries().leasedTasks().stream()
                .filter(task -> task.getLease().getStandbyNode().equals(nodeId))
                .map(state::revision)
                .distinct()
                .toList();
    }

    /** A clause: why the node is not known to be able to start the task. It must not hold back a failover, which tries again. */
    public static Optional<String> obstacle(ClusterState state, Task task, String nodeId) {
        var host = NodeName.of(state, nodeId);
        var check = state.node(nodeId)
                .map(node -> node.getDescription().getStandbyChecksMap().get(Ids.revision(task)));
        if (check.isEmpty()) {
            return Optional.of(host + " does not have the image yet");
        }
        return check.filter(found -> !found.getProblem().isEmpty())
                .map(found -> host
                        + (found.getLacksImage() ? " cannot get the image: " : " could not start the task: ")
                        + found.getProblem());
    }
}
