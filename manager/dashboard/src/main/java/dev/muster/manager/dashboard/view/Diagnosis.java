package dev.muster.manager.dashboard.view;

import dev.muster.api.FieldChange;
import dev.muster.api.Service;
import dev.muster.api.ServiceVersion;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.service.ServiceHistory;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Why a service is not healthy: the last task that failed, how often it did, and what was changed before. Pure.
 *
 * @param task the task whose last log lines may explain more
 * @param where {@code slot 2 on larch, ended 20 s ago}
 * @param hint a note on which settings the last revision did and did not change; empty if the revision is older than
 *     the problem
 */
public record Diagnosis(String task, String where, String what, String hint) {

    /** Empty if all is well, or no task has failed. */
    static Optional<Diagnosis> of(PageModel model, Service service, ServiceHealth health) {
        ClusterState state = model.state();
        if (!health.mark().isTrouble()) {
            return Optional.empty();
        }
        Optional<SlotHealth> slot = ServiceHealth.failing(ServiceHealth.slots(state, service, model.now()));
        // A paused update may have left the old task running.
        return slot.flatMap(SlotHealth::last)
                .or(() -> state.tasksByService(service.getId()).stream()
                        .filter(task -> task.getRevision() == service.getRevision() && ExitTexts.isFailure(state, task))
                        .max(Comparator.comparing(
                                task -> Timestamps.instant(task.getStatus().getTimestamp()))))
                .map(task -> of(
                        model,
                        service,
                        health,
                        task,
                        slot.map(SlotHealth::times).orElse(1L)));
    }

    private static Diagnosis of(PageModel model, Service service, ServiceHealth health, Task task, long times) {
        ClusterState state = model.state();
        String node = SlotView.hostname(state, task.getNodeId());

        String age = model.age(task.getStatus().getTimestamp()).text();
        return new Diagnosis(
                task.getId(),
                (task.getSlot() == 0 ? "" : "slot " + task.getSlot() + " ") + (node.isEmpty() ? "" : "on " + node)
                        + ", ended " + age + " ago",
                Words.capitalized(ExitTexts.how(state, task))
                        + (times > 1
                                ? ", " + times + " times since " + new Age(health.since(), model.now()).clock()
                                : "")
                        + ".",
                hint(state, service, health));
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
