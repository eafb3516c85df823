package dev.muster.api;

import java.util.Optional;

/**
 * Writes and reads the facts that an update's status has only in its message. Stored states and older managers have
 * these texts and no fields for them, so the texts must stay as they are. Pure.
 */
public final class UpdateMessages {
    /** The obstacle of an update whose tasks have all failed before they ran. */
    public static final String NONE_HAS_RUN = "waits for a task of this version to run";

    public static final String PAUSED_ON_REQUEST = " paused on request";

    private static final String SEPARATOR = "; it ";
    private static final String WAITING = SEPARATOR + "waits for ";
    private static final String FAILED = " failed";

    private UpdateMessages() {}

    /** Appends an obstacle such as {@code waits for db to start}, in place of the one that the message has. */
    public static String withObstacle(String message, Optional<String> obstacle) {
        return message.split(WAITING, 2)[0] + obstacle.map(SEPARATOR::concat).orElse("");
    }

    public static boolean isWaiting(UpdateStatus status) {
        return status.getMessage().contains(WAITING);
    }

    public static String withFailures(String message, long tasks) {
        return tasks == 0 ? message : message + "; " + tasks + (tasks == 1 ? " task has" : " tasks have") + FAILED;
    }

    public static boolean completedWithFailures(UpdateStatus status) {
        return status.hasCompletedAt() && status.getMessage().endsWith(FAILED);
    }
}
