package dev.muster.manager.dashboard.view.service;

import dev.muster.api.DeployRecord;
import dev.muster.api.DeployedService;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceVersion;
import dev.muster.api.Task;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What has become of a revision, as far as the cluster still knows. Pure.
 *
 * @param detail a sentence; may be empty
 * @param failed whether it is known not to have worked, or was rolled back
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
        Optional<RevisionResult> failed = worked || failure.isEmpty()
                ? Optional.empty()
                : Optional.of(new RevisionResult(Mark.BAD, "Its tasks failed", failure, true));
        if (version.getCurrent()) {
            boolean restored = !service.getUpdateStatus().getRollbackCause().isEmpty();
            String note = restored ? "An automatic rollback returned to it." : failure;
            var settled = worked
                    ? new RevisionResult(Mark.OK, "Rolled out", note, false)
                    : new RevisionResult(Mark.NEUTRAL, "No task runs it", "", false);
            return underWay(service, failure).orElse(failed.orElse(settled));
        }
        if (service.getPreStart().getUnpreparedRevisionsList().contains(version.getRevision())) {
            return new RevisionResult(Mark.WARN, "Its pre_start never succeeded", "", true);
        }
        if (tasks.stream().anyMatch(task -> TaskStates.runs(task) && !TaskStates.extra(task))) {
            return new RevisionResult(Mark.OK, Canaries.isOpen(service) ? "Stable" : "Still runs", "", false);
        }
        return failed.orElseGet(() -> ofEarlier(state, service, version.getRevision(), worked));
    }

    /** Ended tasks are soon deleted. The stack's deploys and the later revisions stay longer. */
    private static RevisionResult ofEarlier(ClusterState state, Service service, long number, boolean worked) {
        var deployed = StackDeploys.of(state, StackDeploys.stackOf(service)).stream()
                .sorted(Comparator.comparingLong(DeployRecord::getNumber).reversed())
                .flatMap(deploy -> deploy.getServicesList().stream())
                .filter(part -> part.getId().equals(service.getId()) && part.getRevision() == number)
                .findFirst()
                .orElse(DeployedService.getDefaultInstance());
        if (deployed.getResult() == DeployRecord.Result.FAILED) {
            return new RevisionResult(Mark.BAD, "Its deploy failed", deployed.getDetail(), true);
        }
        if (wasRolledBack(state, service, number)) {
            return new RevisionResult(Mark.OFF, "Rolled back on request", "", true);
        }
        boolean known = worked || deployed.getResult() == DeployRecord.Result.SUCCEEDED;
        return new RevisionResult(Mark.OFF, "Replaced", known ? "" : "It is no longer known whether it worked.", false);
    }

    /** Whether the service left this revision for an earlier one. */
    private static boolean wasRolledBack(ClusterState state, Service service, long number) {
        var later = state.revisions(service.getId()).values().stream()
                .filter(one -> one.getRevision() > number && one.getBasedOn() > 0)
                .toList();
        return number > service.getRevision()
                || later.stream()
                        .filter(one -> one.getBasedOn() <= number)
                        .max(Comparator.comparingLong(ServiceRevision::getRevision))
                        .filter(next ->
                                next.getBasedOn() < number || (next.getRestores() > 0 && next.getRestores() < number))
                        .isPresent();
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
        return updating ? Optional.of(new RevisionResult(Mark.RUN, "In progress", failure, false)) : Optional.empty();
    }
}
