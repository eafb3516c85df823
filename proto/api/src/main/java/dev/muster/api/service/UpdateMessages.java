package dev.muster.api.service;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.UpdateStatus;
import java.util.Optional;

/** The messages of updates, with their reasons. Pure. */
public final class UpdateMessages {
    /** The obstacle of an update whose tasks have all failed before they ran. */
    public static final Explained NONE_HAS_RUN =
            Explained.of(Code.NO_TASK_HAS_RUN, "waits for a task of this version to run");

    private static final String SEPARATOR = "; it ";

    private UpdateMessages() {}

    /** Appends an obstacle such as {@code waits for db to start}, in place of the one that the message has. */
    public static Explained withObstacle(String message, Optional<Explained> obstacle) {
        var plain = message.split(SEPARATOR + "waits for ", 2)[0];
        return obstacle.map(one -> one.withText(plain + SEPARATOR + one.text())).orElse(Explained.NONE.withText(plain));
    }

    public static Explained withFailures(String message, long tasks) {
        return tasks == 0
                ? Explained.NONE.withText(message)
                : Explained.of(
                        Code.SOME_TASKS_FAILED,
                        message + "; " + tasks + (tasks == 1 ? " task has" : " tasks have") + " failed");
    }

    public static boolean completedWithFailures(UpdateStatus status) {
        return Explained.of(status).is(Code.SOME_TASKS_FAILED);
    }

    /** Whether an update or a rollback has begun and not completed. It may be paused. */
    public static boolean isOpen(UpdateStatus status) {
        return status.getState() == UpdateStatus.State.UPDATING || isPaused(status) || isRollback(status);
    }

    public static boolean isPaused(UpdateStatus status) {
        return status.getState() == UpdateStatus.State.PAUSED
                || status.getState() == UpdateStatus.State.ROLLBACK_PAUSED;
    }

    public static boolean isRollback(UpdateStatus status) {
        return status.getState() == UpdateStatus.State.ROLLBACK_STARTED
                || status.getState() == UpdateStatus.State.ROLLBACK_PAUSED;
    }
}
