package dev.muster.manager.dashboard.view.task;

import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;

/**
 * The page of a task that is not kept, or of a slot without a task. Pure.
 *
 * @param service the service that the address names; empty if it names none
 */
public record MissingTaskView(Summary summary, String service) implements PageView {

    public static MissingTaskView of(PageModel model, String reference) {
        String service = reference.split("\\.", 2)[0];
        return new MissingTaskView(
                new Summary(
                        Mark.OFF,
                        reference.isEmpty()
                                ? "This address does not refer to a task."
                                : "There is no" + " task " + reference + ".",
                        "Each slot keeps only its last few tasks, as many as the cluster's settings say.  "
                                + "A task is also deleted, with its logs, when its service is scaled down or removed.",
                        "No such task"),
                model.state().serviceNamed(service).map(_ -> service).orElse(""));
    }
}
