package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Canaries;
import dev.muster.api.CanaryCounts;
import dev.muster.api.CanaryStatus;
import dev.muster.api.Explained;
import dev.muster.api.ReleaseText;
import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.api.label.CanarySpec;
import dev.muster.host.DurationText;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.UpdateTexts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Counts;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The canaries of a service beside its stable tasks. Pure.
 *
 * @param next what ends the trial, in sentences
 * @param preview the host name that reaches only the canaries; empty if there is none
 * @param ready whether they can be promoted
 * @param effect what a promotion does
 * @param fields of the form that promotes: they name the trial that was shown
 */
public record CanaryView(
        List<Side> sides, String next, String preview, boolean ready, String effect, Map<String, String> fields) {
    public record Side(String name, String version, String tasks, String share, String requests, String errors) {}

    /** Empty if no trial is open. */
    static Optional<CanaryView> of(PageModel model, Service service) {
        if (!Canaries.isOpen(service) || service.hasStopped()) {
            return Optional.empty();
        }
        CanarySpec settings = CanarySpec.ofTrial(service.getSpec());
        return Optional.of(new CanaryView(
                sides(model.state(), service),
                next(model, service),
                settings.preview().orElse(""),
                service.getCanary().hasRunningSince(),
                effect(service, settings),
                Map.of(
                        "id",
                        service.getId(),
                        "run",
                        Long.toString(service.getCanary().getRun()))));
    }

    private static List<Side> sides(ClusterState state, Service service) {
        CanaryStatus trial = service.getCanary();
        CanaryCounts counts = trial.getCounts();
        long replicas = Replicas.of(service.getSpec());
        long share = trial.hasTrafficPercent()
                ? trial.getTrafficPercent()
                : Math.round(100.0 * trial.getTasks() / Math.max(1, replicas + trial.getTasks()));
        boolean counted = trial.hasCounts();
        return List.of(
                new Side(
                        "Canary",
                        version(service),
                        running(state, service) + " of " + trial.getTasks(),
                        share + "%",
                        counted ? Long.toString(counts.getRequests()) : "–",
                        counted ? ReleaseText.errors(counts.getErrors(), counts.getRequests()) : "–"),
                new Side(
                        "Stable",
                        version(Canaries.stable(service)),
                        Counts.of(state, service).getRunning() + " of " + replicas,
                        (100 - share) + "%",
                        counted ? Long.toString(counts.getStableRequests()) : "–",
                        counted ? ReleaseText.errors(counts.getStableErrors(), counts.getStableRequests()) : "–"));
    }

    private static String version(Service service) {
        return Images.version(service.getSpec().getTask().getContainer().getImage()) + ", revision "
                + service.getRevision();
    }

    private static long running(ClusterState state, Service service) {
        return state.taskQueries().extraTasks(service.getId()).stream()
                .filter(task ->
                        task.getPurpose() == Task.Purpose.CANARY && TaskStates.active(task) && TaskStates.up(task))
                .count();
    }

    static String progress(ClusterState state, Service service) {
        return running(state, service) + " of "
                + Words.count(service.getCanary().getTasks(), "canary", "canaries") + " running";
    }

    private static String next(PageModel model, Service service) {
        CanaryStatus trial = service.getCanary();
        String state = trial.hasPromotesAt()
                ? "the promotion is due in " + model.age(trial.getPromotesAt()).ahead()
                : UpdateTexts.message(model.state(), Explained.of(service.getUpdateStatus()));
        return Words.sentence(state)
                + (model.state().routes().ofService(service.getId()).isEmpty()
                        ? " Requests are not counted: the service has no route."
                        : "");
    }

    private static String effect(Service service, CanarySpec settings) {
        if (service.getCanary().getTasks() < Replicas.of(service.getSpec())) {
            return "The canaries become replicas. The other tasks are replaced by the update policy of the service.";
        }
        return "All new connections go to the new tasks. The old tasks "
                + settings.keep()
                        .map(time -> "stay for " + DurationText.exact(time) + ", for a rollback.")
                        .orElse("stop.");
    }
}
