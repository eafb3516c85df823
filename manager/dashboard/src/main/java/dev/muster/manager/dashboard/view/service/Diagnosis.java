package dev.muster.manager.dashboard.view.service;

import dev.muster.api.FieldChange;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.ServiceVersion;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.service.ServiceHistory;
import dev.muster.manager.dashboard.view.Fix;
import dev.muster.manager.dashboard.view.MissingLabel;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageText;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.monitoring.health.SlotHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;

/**
 * Why a service is not healthy: the last task that failed or why tasks wait, what was changed before, and what fixes
 * it. Pure.
 *
 * @param task the task whose last log lines may explain more; empty if none has started
 * @param where {@code slot 2 on larch, ended 20 s ago}; empty if no task has failed
 * @param hint a note on which settings the last revision did and did not change; empty if the revision is older than
 *     the problem
 * @param original the error as it is stored; empty if the page already shows it as it is
 */
public record Diagnosis(
        String task,
        String where,
        String what,
        String hint,
        String original,
        List<Fix> fixes,
        Optional<MissingLabel> label) {

    /** Empty if all is well, or the summary of the page says all that is known. */
    static Optional<Diagnosis> of(PageModel model, Service service, ServiceHealth health) {
        ClusterState state = model.state();
        if (!health.mark().isTrouble()) {
            return Optional.empty();
        }
        Optional<SlotHealth> slot = SlotHealth.failing(SlotHealth.all(state, service, model.now()));
        Optional<Task> task = health.failedTask(state, slot);
        if (task.isEmpty() && (health.cause().isUnknown() || health.cause().is(Code.ON_REQUEST))) {
            return Optional.empty();
        }
        Cause cause = task.map(one -> ExitTexts.cause(state, one)).orElse(health.cause());
        // The summary of the page has the reason, and one error is printed once.
        boolean shown = health.cause().text().equals(cause.text());
        long times = slot.map(SlotHealth::times).orElse(1L);
        String often =
                times > 1 ? ", " + Words.times(times) + " since " + new Age(health.since(), model.now()).clock() : "";
        return Optional.of(new Diagnosis(
                task.filter(Problem::hasRun).map(Task::getId).orElse(""),
                task.map(one -> where(model, one)).orElse(""),
                Words.sentence((shown ? cause.brief() : PageText.of(cause.text())) + often),
                hint(state, service, health),
                cause.stored().text().equals(cause.text()) ? "" : cause.stored().text(),
                Fix.of(state, service, slot, cause),
                cause.is(Code.CONSTRAINTS) ? MissingLabel.of(state, service) : Optional.empty()));
    }

    private static String where(PageModel model, Task task) {
        String node = Nodes.hostname(model.state(), task.getNodeId());
        return (task.getSlot() == 0 ? "" : "slot " + task.getSlot() + " ") + (node.isEmpty() ? "" : "on " + node)
                + ", ended " + model.age(task.getStatus().getTimestamp()).text() + " ago";
    }

    private static String hint(ClusterState state, Service service, ServiceHealth health) {
        List<ServiceVersion> versions = ServiceHistory.of(state, service, false);
        return versions.stream()
                .filter(ServiceVersion::getCurrent)
                .filter(version -> !Timestamps.instant(version.getCreatedAt()).isAfter(health.since()))
                .findFirst()
                .map(version -> RevisionChanges.text(
                        version.getRevision(),
                        version.getChangesList().stream()
                                .map(FieldChange::getField)
                                .toList()))
                .orElse("");
    }
}
