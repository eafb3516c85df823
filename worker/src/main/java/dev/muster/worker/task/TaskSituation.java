package dev.muster.worker.task;

import dev.muster.api.TaskState;
import dev.muster.worker.health.HealthState;
import dev.muster.worker.runtime.ContainerSummary;
import java.util.Optional;

/**
 * Everything that decides what a task needs next.
 *
 * @param observed the task's own state
 * @param desired the state that managers want; SHUTDOWN too if they count the task as ended
 * @param withdrawn the task's object was deleted
 * @param complete everything that the task refers to (revision, secrets, configs) is here
 * @param container its state in the runtime
 * @param health HEALTHY if there is no check; STARTING also for an unhealthy task that is kept, since both wait for a check to pass
 * @param stopping a stop has been ordered
 * @param released only the log and the status are left
 * @param hook what its hooks need before it counts as running
 */
public record TaskSituation(
        TaskState observed,
        TaskState desired,
        boolean withdrawn,
        boolean complete,
        Container container,
        HealthState.Phase health,
        boolean stopping,
        boolean released,
        HookPhase hook) {

    /** How far the task's hooks have come. */
    public enum HookPhase {
        /** The container is that of a pre_start step. */
        PRE_START,
        /** A pre_start step has succeeded, and the next container is still to be created. */
        BETWEEN,
        /** The container is the task's own, and a post_start step is left. */
        POST_START,
        /** No step is left before the task runs. */
        DONE
    }

    /** The state of the task's container. */
    public enum Container {
        /** There is no container. */
        ABSENT,
        /** A record without a process: an interrupted creation, or the host was restarted. */
        EMPTY,
        /** Prepared without its {@link HeldPorts}: it is prepared again before it starts. */
        TRIAL,
        /** Prepared, not started. */
        CREATED,
        /** Running, or paused. */
        RUNNING,
        ENDED;

        static Container of(Optional<ContainerSummary> summary) {
            return summary.map(found -> switch (found.phase()) {
                        case EMPTY -> EMPTY;
                        case CREATED -> CREATED;
                        case RUNNING, PAUSED -> RUNNING;
                        case ENDED -> ENDED;
                    })
                    .orElse(ABSENT);
        }
    }
}
