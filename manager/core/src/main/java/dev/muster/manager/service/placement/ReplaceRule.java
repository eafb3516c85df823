package dev.muster.manager.service.placement;

import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import java.util.Optional;

/** Which tasks a user can have replaced. Pure. */
public final class ReplaceRule {
    private ReplaceRule() {}

    /** Why the task cannot be replaced, to follow its name; empty if it can. */
    public static Optional<String> refusal(ClusterState state, Task task) {
        var service = state.service(task.getServiceId()).filter(found -> !found.getPendingDelete());
        if (service.isEmpty()) {
            return Optional.of("belongs to a service that is removed");
        }
        if (Replicas.isJob(service.get().getSpec())) {
            return Optional.of("belongs to a job: run the job again with muster service run " + task.getServiceName());
        }
        if (TaskStates.ended(task)) {
            return Optional.of("has ended: only a running or starting task can be replaced");
        }
        if (TaskStates.stopRequested(task)) {
            return Optional.of("is already stopping");
        }
        if (!TaskStates.holds(task)) {
            return Optional.of("is waiting for a node: a new task would wait for the same reason");
        }
        if (NodeEligibility.unreachable(state.node(task.getNodeId()))) {
            return Optional.of("is on a node that is down");
        }
        boolean shared = SlotNames.tasksAround(state, task).stream()
                        .filter(TaskStates::active)
                        .count()
                > 1;
        // A task that has to stop before its successor starts may be held back by the limit on planned stops.
        return task.getReplaceRequested() || (shared && !task.hasStopsFirstSince())
                ? Optional.of("is in a slot whose task is already being replaced: wait until that is done")
                : Optional.empty();
    }
}
