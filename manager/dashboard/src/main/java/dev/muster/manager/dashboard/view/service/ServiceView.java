package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.api.service.Replicas;
import dev.muster.manager.dashboard.view.FailoverRow;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.RouteHealth;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The overview of a service: what is wrong with it, what is changing, and how it is used. Pure. */
public record ServiceView(
        ServiceHead head,
        Optional<Diagnosis> why,
        Optional<RunningStep> step,
        Optional<ServiceImage> sharedImage,
        List<FailoverRow> failovers,
        List<RunRow> runs,
        List<RouteHealth> routes)
        implements ServiceTab {
    public static ServiceView of(PageModel model, Service service) {
        var head = ServiceHead.of(model, service);

        return new ServiceView(
                head,
                Diagnosis.of(model, service, head.health()),
                RunningStep.of(model, service),
                ServiceImage.of(model, service),
                FailoverRow.of(model, List.of(service)),
                RunRow.of(model, service),
                model.routes(service));
    }

    /** What a rollback restores: the tag, the image or the revision, and the number of tasks, each only if it differs. */
    public static String previous(Service service) {
        if (!service.hasPreviousSpec()) {
            return "";
        }
        String version = previousVersion(service);
        long replicas = Replicas.slots(service.getPreviousSpec());
        if (replicas == Replicas.slots(service.getSpec())) {
            return version.isEmpty() ? "the previous settings" : version;
        }
        return (version.isEmpty() ? "" : version + " with ") + Words.count(replicas, "task", "tasks");
    }

    private static String previousVersion(Service service) {
        String before = service.getPreviousSpec().getTask().getContainer().getImage();
        String now = service.getSpec().getTask().getContainer().getImage();
        if (!Images.name(before).equals(Images.name(now))) {
            return Images.beside(before, now);
        }
        return service.getPreviousRevision() == service.getRevision()
                ? ""
                : "revision " + service.getPreviousRevision();
    }

    public static Map<String, String> fields(Service service) {
        return FormFields.of(service.getId(), service.getMeta());
    }
}
