package dev.muster.worker.container;

import dev.muster.api.ContainerStatus;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneContainer.Phase;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.worker.runtime.ContainerExit;
import java.time.Duration;
import java.time.Instant;

/**
 * Everything that decides what a stand-alone container needs next, and how each event changes it. Pure.
 *
 * @param container the only part that is stored
 * @param exits how many runs this process has seen end or fail to start
 * @param exitCode of the last run that ended
 * @param restartDelay the restart policy's latest delay; zero after a user's start
 * @param userRestarts the restart commands in progress, whose stop must not remove the container
 */
record StandaloneState(
        StandaloneContainer container,
        long exits,
        int exitCode,
        Duration restartDelay,
        int userRestarts,
        boolean removed) {
    private static final int NOT_STARTED = 128;

    static StandaloneState of(StandaloneContainer stored) {
        return new StandaloneState(stored, 0, stored.getStatus().getContainer().getExitCode(), Duration.ZERO, 0, false);
    }

    boolean runs() {
        return container.getPhase() == Phase.RUNNING;
    }

    StandaloneState with(StandaloneContainer.Builder next) {
        return new StandaloneState(next.build(), exits, exitCode, restartDelay, userRestarts, removed);
    }

    StandaloneState plusUserRestarts(int change) {
        return new StandaloneState(container, exits, exitCode, restartDelay, userRestarts + change, removed);
    }

    StandaloneState asRemoved() {
        return new StandaloneState(container, exits, exitCode, restartDelay, userRestarts, true);
    }

    StandaloneState startedByUser() {
        var next = container.toBuilder().setStopped(false).clearRestartCount();
        return new StandaloneState(next.build(), exits, exitCode, Duration.ZERO, userRestarts, removed);
    }

    StandaloneState startedByPolicy() {
        return with(container.toBuilder().setRestartCount(container.getRestartCount() + 1));
    }

    /** A run continues until its processes have ended; a pending restart is cancelled. */
    StandaloneState stoppedByUser() {
        return with(container.toBuilder().setStopped(true).setPhase(runs() ? Phase.RUNNING : Phase.RESTING));
    }

    /** @param now stands in for an unknown time of the exit */
    StandaloneState exited(ContainerExit exit, Instant now) {
        var ran = Duration.between(Timestamps.instant(container.getStartedAt()), exit.exitedAt());
        return ended(exit, "", ran, Restarts.after(container, exit.exitCode()), now);
    }

    /** Only a start by the restart policy is tried again: a user gets the error instead. */
    StandaloneState failedToStart(String error, boolean byPolicy, Instant now) {
        boolean again = byPolicy && Restarts.after(container, NOT_STARTED);
        return ended(new ContainerExit(NOT_STARTED, now, false), error, Duration.ZERO, again, now);
    }

    private StandaloneState ended(ContainerExit exit, String error, Duration ran, boolean again, Instant now) {
        var status = Explained.of(Code.OTHER, error)
                .into(TaskStatus.newBuilder())
                .setState(error.isEmpty() ? TaskState.TASK_COMPLETE : TaskState.TASK_REJECTED)
                .setTimestamp(Timestamps.of(exit.exitedAt().equals(Instant.EPOCH) ? now : exit.exitedAt()))
                .setContainer(ContainerStatus.newBuilder()
                        .setExitCode(exit.exitCode())
                        .setOomKilled(exit.oomKilled()));
        var next = container.toBuilder()
                .setPhase(again ? Phase.RESTARTING : Phase.RESTING)
                .clearPlaces()
                .setStatus(status);
        return new StandaloneState(
                next.build(), exits + 1, exit.exitCode(), Restarts.delay(restartDelay, ran), userRestarts, removed);
    }

    /** Whether a wait is over that began in the earlier state. The conditions are those of Docker's API. */
    boolean satisfies(String condition, StandaloneState earlier) {
        return removed
                || switch (condition) {
                    case "removed" -> false;
                    case "next-exit" -> exits > earlier.exits;
                    default -> exits > earlier.exits || !runs();
                };
    }
}
