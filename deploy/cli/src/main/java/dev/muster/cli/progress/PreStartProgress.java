package dev.muster.cli.progress;

import dev.muster.api.PreStartStatus;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Hooks;
import java.util.List;
import java.util.Optional;

/** The progress of a service while its tasks wait for pre_start, or after that has failed. Pure. */
final class PreStartProgress {
    private PreStartProgress() {}

    /**
     * Empty if the tasks and the update tell the progress.
     *
     * @param changed whether a rollback is about the awaited change, and not about an earlier one
     */
    static Optional<View> of(Snapshot now, boolean changed) {
        var service = now.service();
        var status = service.getPreStart();
        var name = service.getSpec().getAnnotations().getName();
        var update = service.getUpdateStatus().getState();
        return switch (status.getState()) {
            case DUE -> update == UpdateStatus.State.PAUSED ? Optional.empty() : waiting(now);
            // The managers are about to pause the update or to roll it back, which decides the advice.
            case FAILED ->
                update == UpdateStatus.State.UPDATING
                        ? waiting(now)
                        : failed(status, "No new tasks will start. To retry: muster service update --force " + name);
            case ROLLED_BACK ->
                changed && service.hasUpdateStatus() ? failed(status, "The update was rolled back.") : Optional.empty();
            case DONE, UNRECOGNIZED -> Optional.empty();
        };
    }

    private static Optional<View> waiting(Snapshot now) {
        var service = now.service();
        var status = service.getPreStart();
        var error = now.tasks().stream()
                .filter(task -> task.getId().equals(status.getTaskId()))
                .map(task -> task.getStatus().getErr())
                .filter(err -> !err.isEmpty())
                .findFirst()
                .map(err -> ": " + err.replace('\n', ' '))
                .orElse("");
        var text = Hooks.describe(Hooks.of(service.getSpec()), Hooks.PRE_START, status.getStep())
                + (status.getTaskId().isEmpty() ? " has not started" : " in task " + status.getTaskId() + error);
        return Optional.of(new View(List.of(new View.Line("overall progress", text)), false, Optional.empty()));
    }

    private static Optional<View> failed(PreStartStatus status, String advice) {
        var task = Optional.of(status.getTaskId()).filter(id -> !id.isEmpty());
        return Optional.of(
                new View(List.of(), false, Optional.of(new View.End.Failed(status.getErr() + "\n" + advice, task))));
    }
}
