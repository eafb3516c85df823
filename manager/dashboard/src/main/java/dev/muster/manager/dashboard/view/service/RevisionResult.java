package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Canaries;
import dev.muster.api.Explained;
import dev.muster.api.Hooks;
import dev.muster.api.Service;
import dev.muster.api.ServiceVersion;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.api.TaskTimes;
import dev.muster.api.UpdateMessages;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.UpdateTexts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What has become of a revision, as far as the cluster still knows. Pure.
 *
 * @param detail a sentence; may be empty
 * @param failed whether it is known not to have worked
 */
public record RevisionResult(Mark mark, String word, String detail, boolean failed) {

    /** @param tasks the kept tasks of this revision */
    static RevisionResult of(ClusterState state, Service service, ServiceVersion version, List<Task> tasks) {
        if (version.hasRejected()) {
            String cause = version.getRejected().getCause();
            return cause.isEmpty()
                    ? new RevisionResult(Mark.OFF, "Never promoted", "", true)
                    : new RevisionResult(Mark.WARN, "Rolled back automatically", Words.sentence(cause), true);
        }
        String failure = tasks.stream()
                .filter(task -> ExitTexts.isFailure(state, task))
                .max(Comparator.comparing(TaskTimes::created))
                .map(task -> "Last failure: " + ExitTexts.brief(state, task) + ".")
                .orElse("");
        boolean worked = tasks.stream().anyMatch(task -> hasWorked(state, task));
        var failed = Optional.of(new RevisionResult(Mark.BAD, "Its tasks failed", failure, true))
                .filter(_ -> !worked && !failure.isEmpty());
        if (version.getCurrent()) {
            String back = UpdateTexts.message(state, Explained.ofRollback(service.getUpdateStatus()));
            return underWay(service, failure)
                    .or(() -> failed)
                    .orElse(
                            worked
                                    ? new RevisionResult(
                                            Mark.OK,
                                            "Rolled out",
                                            back.isEmpty() ? failure : Words.sentence(back),
                                            false)
                                    : new RevisionResult(Mark.NEUTRAL, "No task runs it", "", false));
        }
        if (service.getPreStart().getUnpreparedRevisionsList().contains(version.getRevision())) {
            return new RevisionResult(Mark.WARN, "Its pre_start never succeeded", "", true);
        }
        if (tasks.stream().anyMatch(task -> TaskStates.runs(task) && !TaskStates.extra(task))) {
            return new RevisionResult(Mark.OK, Canaries.isOpen(service) ? "Stable" : "Still runs", "", false);
        }
        String word = version.getRevision() > service.getRevision() ? "Rolled back on request" : "Replaced";
        return failed.orElse(new RevisionResult(Mark.OFF, word, "", false));
    }

    /** A task that waited for its restart delay and was then stopped never had a container. */
    private static boolean hasWorked(ClusterState state, Task task) {
        return !Hooks.isPreStart(task)
                && (TaskStates.runs(task)
                        || (TaskStates.ended(task)
                                && !ExitTexts.isFailure(state, task)
                                && !task.getStatus()
                                        .getContainer()
                                        .getContainerId()
                                        .isEmpty()));
    }

    private static Optional<RevisionResult> underWay(Service service, String failure) {
        var status = service.getUpdateStatus();
        if (Hooks.hasFailed(service)) {
            return Optional.of(new RevisionResult(Mark.BAD, "Its pre_start failed", failure, true));
        }
        if (UpdateMessages.isPaused(status)) {
            return Optional.of(new RevisionResult(Mark.WARN, "Paused", failure, false));
        }
        if (Canaries.isOpen(service)) {
            return Optional.of(new RevisionResult(Mark.RUN, "On trial", failure, false));
        }
        boolean updating = status.getState() == UpdateStatus.State.UPDATING
                || status.getState() == UpdateStatus.State.ROLLBACK_STARTED
                || Hooks.isUnfinished(service);
        return Optional.of(new RevisionResult(Mark.RUN, "In progress", failure, false))
                .filter(_ -> updating);
    }
}
