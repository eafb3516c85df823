package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Names;
import dev.muster.api.PreStartStatus;
import dev.muster.api.Service;
import dev.muster.api.TaskTurnover;
import dev.muster.api.service.Canaries;
import dev.muster.manager.control.service.PreparedChange;
import dev.muster.manager.dashboard.form.Effect;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a restart or a rollback would do. Pure.
 *
 * @param tasks sentences on what happens to the tasks
 * @param stack the stack whose next deploy undoes the change; empty if there is none, or if a warning says it
 *
 * @param path the action that applies the plan, with {@code fields}
 */
public record ServicePlanView(
        String name,
        String title,
        List<Effect> effects,
        List<PlanView.Field> changes,
        String tasks,
        List<String> warnings,
        String stack,
        String command,

        String button,
        String path,
        Map<String, String> fields) {
    private static final int MAX_NAMES = 10;

    public static ServicePlanView ofRestart(PreparedChange.Plan plan, Service service, Map<String, String> fields) {
        String name = Names.of(service);
        return new ServicePlanView(
                name,
                "Restart " + name + "?",
                Effect.of(plan.consequences()),
                List.of(),
                tasks(plan, false),
                warnings(plan),
                "",
                "muster service update --force " + name,
                "Restart",
                "/do/restart",
                fields);
    }

    /**
     * Revision 0 stands for the previous spec.
     *
     * @param retry whether that revision has failed or was rolled back
     * @param current whether content of that time is gone, so that the plan has today's
     */
    public static ServicePlanView ofRollback(
            PreparedChange.Plan plan,
            Service service,
            long revision,
            boolean retry,
            boolean current,
            Map<String, String> fields) {
        var annotations = service.getSpec().getAnnotations();
        String name = annotations.getName();
        String extraTasks = "";
        if (Canaries.isOpen(service) && plan.tasks().getCanaries() == 0) {
            extraTasks = "The canaries are removed. ";
        } else if (service.getCanary().hasKeepUntil() && revision == 0) {
            extraTasks = "All new connections go to the old tasks that were kept. ";
        }
        String title = retry
                ? "Try revision " + revision + " of " + name + " again"
                        + (plan.tasks().getCanaries() > 0 ? " as a canary?" : "?")
                : "Roll " + name + " back to "
                        + (revision == 0 ? ServiceView.previous(service) : "revision " + revision) + "?";
        if (service.getPreStart().getState() == PreStartStatus.State.DUE
                && !service.getPreStart().getTaskId().isEmpty()) {
            extraTasks += "A pre_start step that has started is not stopped: it runs until it ends or times out. ";
        }
        return new ServicePlanView(
                name,
                title,
                Effect.of(plan.consequences()),
                plan.changes().stream().map(PlanView::field).toList(),
                extraTasks + tasks(plan, false),
                warnings(plan),
                plan.followed() ? "" : Stacks.of(annotations),
                "muster service rollback " + (current ? "--current-content " : "")
                        + (revision == 0 ? "" : "--to " + revision + " ") + name,
                (retry ? "Try again" : "Roll back") + (current ? " with today's content" : ""),
                "/do/rollback",
                fields);
    }

    private static List<String> warnings(PreparedChange.Plan plan) {
        return plan.warnings().stream().map(Words::sentence).toList();
    }

    static String tasks(PreparedChange.Plan plan, boolean creates) {
        TaskTurnover tasks = plan.tasks();
        List<String> sentences = new ArrayList<>();
        if (tasks.getReplacedTotal() > 0) {
            boolean named = tasks.getReplacedCount() > 0 && tasks.getReplacedCount() <= MAX_NAMES;
            sentences.add(Words.count(tasks.getReplacedTotal(), "task restarts", "tasks restart") + pace(tasks)
                    + (named ? ": " + Words.list(tasks.getReplacedList()) : "") + ".");
        } else if (!creates && tasks.getStopped() == 0) {
            sentences.add("No task restarts.");
        }
        if (tasks.getStopped() > 0) {
            sentences.add(Words.count(tasks.getStopped(), "task stops.", "tasks stop."));
        }
        if (tasks.getStarted() > 0) {
            sentences.add(Words.count(tasks.getStarted(), "task starts.", "tasks start."));
        } else if (creates) {
            sentences.add("No task starts.");
        }
        sentences.addAll(PlanView.first(tasks));
        if (tasks.getWaitsForCount() > 0) {
            sentences.add("New tasks wait for " + Words.list(tasks.getWaitsForList()) + ".");
        }
        if (!plan.dependents().isEmpty()) {
            sentences.add("The tasks of " + Words.list(plan.dependents()) + " restart too.");
        }
        return String.join(" ", sentences);
    }

    private static String pace(TaskTurnover tasks) {
        long atOnce = tasks.getUpdate().getParallelism();
        if (tasks.getReplacedTotal() == 1) {
            return "";
        }
        return atOnce == 0 || atOnce >= tasks.getReplacedTotal() ? ", all at once" : ", " + atOnce + " at a time";
    }
}
