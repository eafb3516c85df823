package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.task.UsageCharts;
import dev.muster.manager.node.usage.ClusterUsage.TaskPoint;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The overview of a service: what is wrong with it, what is changing, and how it is used. Pure. */
public record ServiceView(
        ServiceHead head,
        Optional<Diagnosis> why,
        Optional<ServiceImage> sharedImage,
        List<RunRow> runs,
        ServiceRoutes routes,
        UsageCharts use)
        implements ServiceTab {
    private static final int MAX_SLOTS = 100;
    private static final Duration SHOWN = Duration.ofMinutes(15);

    /** @param history the recent resource usage of tasks */
    public static ServiceView of(
            PageModel model, Service service, Function<List<Task>, Map<String, List<TaskPoint>>> history) {
        var head = ServiceHead.of(model, service);
        List<Task> seen = model.state().tasksByService(service.getId()).stream()
                .filter(task -> TaskStates.active(task)
                        || Timestamps.instant(task.getStatus().getTimestamp())
                                .isAfter(model.now().minus(SHOWN)))
                .filter(task -> !task.getNodeId().isEmpty())
                .limit(MAX_SLOTS)
                .toList();
        return new ServiceView(
                head,
                Diagnosis.of(model, service, head.health()),
                ServiceImage.of(model, service),
                RunRow.of(model, service),
                ServiceRoutes.of(model, service.getId()),
                UsageCharts.of(model, seen, seen.isEmpty() ? Map.of() : history.apply(seen)));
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
            return Images.repository(before).equals(Images.repository(now))
                    ? Images.version(before)
                    : Images.name(before);
        }
        return service.getPreviousRevision() == service.getRevision()
                ? ""
                : "revision " + service.getPreviousRevision();
    }

    public static Map<String, String> fields(Service service) {
        return FormFields.of(service.getId(), service.getMeta());
    }
}
