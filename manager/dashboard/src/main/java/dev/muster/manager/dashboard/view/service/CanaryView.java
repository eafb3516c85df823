package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.host.DurationText;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.Map;
import java.util.Optional;

/**
 * What the promotion of the canaries of a service needs. Pure.
 *
 * @param effect what a promotion does
 * @param warning empty unless the canaries fail
 * @param fields of the form that promotes: they name the trial that was shown
 */
public record CanaryView(String effect, String warning, Map<String, String> fields) {

    /** Empty if no trial is open. */
    static Optional<CanaryView> of(Service service) {
        if (!Canaries.isOpen(service) || service.hasStopped()) {
            return Optional.empty();
        }
        CanarySpec settings = CanarySpec.ofTrial(service.getSpec());
        return Optional.of(new CanaryView(
                effect(service, settings),
                CanarySpec.failing(service)
                        .map(text -> Words.sentence(text) + " A promotion gives this version to all tasks.")
                        .orElse(""),
                Map.of(
                        "id",
                        service.getId(),
                        "run",
                        Long.toString(service.getCanary().getRun()))));
    }

    static long running(ClusterState state, Service service) {
        return state.taskQueries().extraTasks(service.getId()).stream()
                .filter(task ->
                        task.getPurpose() == Task.Purpose.CANARY && TaskStates.active(task) && TaskStates.up(task))
                .count();
    }

    static String progress(ClusterState state, Service service) {
        return running(state, service) + " of "
                + Words.count(service.getCanary().getTasks(), "canary", "canaries") + " running";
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
