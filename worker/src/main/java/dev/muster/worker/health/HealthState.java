package dev.muster.worker.health;

import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.service.TaskStates;
import java.time.Duration;

/**
 * A container's health state and the rule for its transitions. Immutable.
 *
 * @param failingStreak the number of consecutive failures that count
 */
public record HealthState(Phase phase, int failingStreak) {

    /** Docker's three health states. */
    public enum Phase {
        /** No probe has succeeded yet, and not too many have failed. */
        STARTING,
        /** A probe has succeeded, and not too many have failed since. */
        HEALTHY,
        /** Too many failures in a row. */
        UNHEALTHY
    }

    public static final HealthState STARTING = new HealthState(Phase.STARTING, 0);
    public static final HealthState HEALTHY = new HealthState(Phase.HEALTHY, 0);

    /** What a task's last status says about its health. */
    public static HealthState of(TaskStatus status, HealthCheck check) {
        if (status.getUnhealthy()) {
            return new HealthState(Phase.UNHEALTHY, check.retries());
        }
        return TaskStates.before(status.getState(), TaskState.TASK_RUNNING) ? STARTING : HEALTHY;
    }

    /**
     * The state after a probe.
     *
     * @param startedAfter how long the container had run when the probe began
     */
    public HealthState after(boolean success, Duration startedAfter, HealthCheck check) {
        if (success) {
            return HEALTHY;
        }
        if (phase == Phase.STARTING && startedAfter.compareTo(check.startPeriod()) < 0) {
            return this;
        }
        int streak = failingStreak + 1;
        return new HealthState(streak >= check.retries() ? Phase.UNHEALTHY : phase, streak);
    }

    /**
     * How long to wait for the next probe.
     *
     * @param runningFor how long the container has run by now
     */
    public Duration delay(Duration runningFor, HealthCheck check) {
        return phase == Phase.STARTING && runningFor.compareTo(check.startPeriod()) < 0
                ? check.startInterval()
                : check.interval();
    }
}
