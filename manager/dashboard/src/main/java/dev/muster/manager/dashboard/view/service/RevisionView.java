package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.api.ServiceVersion;
import dev.muster.api.Task;
import dev.muster.api.label.CanarySpec;
import dev.muster.manager.control.service.ServiceHistory;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A revision of a service. Pure.
 *
 * @param by the user who created it; empty if not known
 * @param fields the fields that differ from the revision that it replaced; empty if that is not kept
 * @param action the text of the button that returns to it, which sends {@code back}
 */
public record RevisionView(
        long number,
        boolean current,
        Age made,
        String by,
        String image,
        RevisionResult result,
        List<PlanView.Field> fields,
        String action,
        Map<String, String> back) {
    private static final int MAX = 10;

    /** Newest first. Values that may be passwords are left out. */
    static List<RevisionView> of(PageModel model, Service service) {
        var state = model.state();
        Map<Long, List<Task>> tasks = Stream.concat(
                        state.slots(service.getId()).values().stream().flatMap(slot -> slot.values().stream()),
                        state.taskQueries().extraTasks(service.getId()).stream())
                .collect(Collectors.groupingBy(Task::getRevision));
        return ServiceHistory.of(model.state(), service, false).stream()
                .limit(MAX)
                .map(version -> of(model, service, version, tasks.getOrDefault(version.getRevision(), List.of())))
                .toList();
    }

    private static PlanView.Field shortened(PlanView.Field field) {
        return new PlanView.Field(
                field.name(), Words.shortDuration(field.before()), Words.shortDuration(field.after()));
    }

    private static RevisionView of(PageModel model, Service service, ServiceVersion version, List<Task> tasks) {
        var revision =
                model.state().revision(service.getId(), version.getRevision()).orElseThrow();
        var result = RevisionResult.of(model.state(), service, version, tasks);
        boolean trial = version.hasRejected()
                && CanarySpec.LABEL.of(revision.getServiceLabelsMap()).isPresent();
        var back = FormFields.with(ServiceView.fields(service), "revision", Long.toString(version.getRevision()));
        return new RevisionView(
                version.getRevision(),
                version.getCurrent(),
                model.age(version.getCreatedAt()),
                version.getActor().getName(),
                Images.name(revision.getTask().getContainer().getImage()),
                result,
                version.getChangesList().stream()
                        .map(PlanView::field)
                        .map(RevisionView::shortened)
                        .toList(),
                trial
                        ? "Try again as a canary…"
                        : result.failed() ? "Try again…" : "Roll back to " + version.getRevision() + "…",
                result.failed() ? FormFields.with(back, "retry", "true") : back);
    }
}
