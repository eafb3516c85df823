package dev.muster.manager.monitoring.health;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.service.ReleaseText;
import dev.muster.manager.state.ClusterState;

/** The messages of updates, in an operator's words. Pure. */
public final class UpdateTexts {
    private UpdateTexts() {}

    /** Replaces the id of a failed task with its slot, which users recognize. */
    public static String message(ClusterState state, Explained update) {
        if (!update.is(Code.TASK_FAILED)) {
            return update.text().replace("update starts its canaries", "the update is starting the canaries");
        }
        var task = "task " + update.subject();
        var slot = state.task(update.subject())
                .filter(one -> one.getSlot() > 0)
                .map(one -> "slot " + one.getSlot() + ReleaseText.suffix(one))
                .orElse("a task");
        return update.text()
                .replace("due to failure or early termination of " + task, "because " + slot + " failed")
                .replace(task, slot);
    }
}
