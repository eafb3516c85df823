package dev.muster.manager.orchestrator.slot;

import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;

/**
 * The order stop-first: the old task runs on while its successor is placed and prepared, then it stops, and then the
 * successor starts. The two never run at the same time, so the successor may be placed into the ports and reservations
 * of the old task. Pure.
 */
public final class StopFirst {

    private StopFirst() {}

    /** The old task, marked to stop when this successor, or one that replaces it, is prepared. */
    public static Task waitingFor(Task old, String successorId, Instant now) {
        return old.toBuilder()
                .setSuccessor(successorId)
                .setStopsFirstSince(Timestamps.of(now))
                .build();
    }

    /** Whether the task stays until its successor is prepared. */
    public static boolean waits(Task task) {
        return task.hasStopsFirstSince() && TaskStates.active(task);
    }

    /** Whether the task needs no room of its own, because it starts after a task on the same node has stopped. */
    public static boolean sharesPlace(ClusterState state, Task task) {
        return task.getDesiredState() == TaskState.TASK_READY
                && state.task(task.getReplaces())
                        .filter(old -> waits(old) && old.getNodeId().equals(task.getNodeId()))
                        .isPresent();
    }
}
