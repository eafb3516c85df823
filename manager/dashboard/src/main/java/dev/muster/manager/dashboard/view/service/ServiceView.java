package dev.muster.manager.dashboard.view.service;

import dev.muster.api.DeployRecord.Result;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.task.ExtraTaskRow;
import dev.muster.manager.dashboard.view.task.SlotView;
import dev.muster.manager.dashboard.view.task.UsageCharts;
import dev.muster.manager.monitoring.health.DeployHealth;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.node.usage.ClusterUsage.TaskPoint;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.StackDeploys;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A service's page: why it does not run as desired, and what has changed. Pure. Values of environment variables are
 * left out.
 *
 * @param fields that each form sends: which service, and which version of it was shown
 * @param previous the version that a rollback restores; empty if there is none
 * @param more slots that have no row
 */
public record ServiceView(
        Summary summary,
        ServiceHealth health,
        String stack,
        Map<String, String> fields,
        String previous,
        boolean job,
        boolean stopped,
        Optional<Diagnosis> why,
        Optional<UpdateView> update,
        Optional<CanaryView> canary,
        Optional<ServiceImage> sharedImage,
        List<Problem> problems,
        Automation automation,
        List<RunRow> runs,
        List<ExtraTaskRow> extraTasks,
        List<SlotView> slots,
        int more,
        ServiceRoutes routes,
        UsageCharts use,
        List<RevisionView> revisions,
        Timeline timeline,
        Definition definition)
        implements PageView {
    private static final int MAX_SLOTS = 100;
    private static final Duration SHOWN = Duration.ofMinutes(15);

    /**
     * Empty if there is no such service.
     *
     * @param history the recent resource usage of tasks
     */
    public static Optional<ServiceView> of(
            PageModel model, String nameOrId, Function<List<Task>, Map<String, List<TaskPoint>>> history) {
        ClusterState state = model.state();
        return state.serviceNamed(nameOrId)
                .or(() -> state.service(nameOrId))
                .map(service -> of(model, service, history));
    }

    private static ServiceView of(
            PageModel model, Service service, Function<List<Task>, Map<String, List<TaskPoint>>> history) {
        ClusterState state = model.state();
        ServiceRoutes routes = ServiceRoutes.of(model, service.getId());
        ServiceHealth health = ServiceHealth.of(state, service, model.now()).with(routes.routes());
        List<SlotView> slots = state.slots(service.getId()).values().stream()
                .map(slot -> Map.entry(SlotView.isTrouble(state, slot.values()), slot.values()))
                .sorted(Comparator.comparing(slot -> !slot.getKey()))
                .limit(MAX_SLOTS)
                .map(slot -> SlotView.of(model, slot.getValue()))
                .toList();
        Optional<UpdateView> update = UpdateView.of(model, service);
        List<Task> seen = state.tasksByService(service.getId()).stream()
                .filter(task -> TaskStates.active(task)
                        || Timestamps.instant(task.getStatus().getTimestamp())
                                .isAfter(model.now().minus(SHOWN)))
                .filter(task -> !task.getNodeId().isEmpty())
                .limit(MAX_SLOTS)
                .toList();
        List<Problem> problems = problems(model, service);
        return new ServiceView(
                ServiceSummaries.of(health, update.map(UpdateView::risk).orElse(""))
                        .with(problems),
                health,
                Stacks.of(service.getSpec().getAnnotations()),
                fields(service),
                previous(service),
                Mode.of(service).job(),
                service.hasStopped(),
                Diagnosis.of(model, service, health),
                update,
                CanaryView.of(model, service),
                ServiceImage.of(model, service),
                problems,
                Automation.of(model, service),
                RunRow.of(model, service),
                ExtraTaskRow.of(model, service),
                slots,
                state.slots(service.getId()).size() - slots.size(),
                routes,
                UsageCharts.of(model, seen, seen.isEmpty() ? Map.of() : history.apply(seen)),
                RevisionView.of(model, service),
                Timeline.of(model, service),
                Definition.of(state, service));
    }

    /** What a rollback restores: the tag, the image or the revision, and the number of tasks, each only if it differs. */
    static String previous(Service service) {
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

    /** What is wrong beside its tasks: a rollback of its update or of its deploy, or its shared image. */
    private static List<Problem> problems(PageModel model, Service service) {
        var stack = StackDeploys.stackOf(service);
        var image = StackDeploys.image(service.getSpec());
        boolean affected = DeployHealth.openRollback(model.state(), stack).stream()
                .flatMap(deploy -> deploy.getServicesList().stream())
                .anyMatch(part -> part.getResult() == Result.ROLLED_BACK
                        && (part.getId().equals(service.getId())
                                || part.getImage().equals(image)));
        return Stream.of(
                        model.problems(image, Topic.SHARED_IMAGE),
                        model.problems(service.getId(), Topic.UPDATE),
                        affected ? model.problems(stack, Topic.DEPLOY) : List.<Problem>of())
                .flatMap(List::stream)
                .toList();
    }
}
