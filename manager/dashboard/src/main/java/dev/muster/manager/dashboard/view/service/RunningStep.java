package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.host.DurationText;
import dev.muster.manager.dashboard.view.PageModel;
import java.util.Optional;

/** A pre_start step that runs now. It goes on after a rollback, while the service is healthy. Pure. */
public record RunningStep(String task, boolean awaited, String title, String text) {
    static Optional<RunningStep> of(PageModel model, Service service) {
        return model.state().taskQueries().extraTasks(service.getId()).stream()
                .filter(task -> Hooks.isPreStart(task) && TaskStates.active(task) && task.hasHookStartedAt())
                .findFirst()
                .map(task -> of(model, service, task));
    }

    private static RunningStep of(PageModel model, Service service, Task task) {
        var hooks = model.state()
                .revision(service.getId(), task.getRevision())
                .orElseThrow()
                .getTask()
                .getContainer()
                .getHooks();
        var timeout = Hooks.timeout(hooks.getPreStart(task.getHookStep()));
        boolean awaited = task.getId().equals(service.getPreStart().getTaskId());
        return new RunningStep(
                task.getId(),
                awaited,
                Hooks.describe(hooks, Hooks.PRE_START, task.getHookStep()) + " of revision " + task.getRevision()
                        + " has been running for "
                        + model.age(task.getHookStartedAt()).text() + ".",
                (awaited
                                ? "New tasks wait for it."
                                : "The service has left that revision, but a step that has started may finish.")
                        + " It times out after " + DurationText.exact(timeout) + ". To cancel it, stop the service.");
    }
}
