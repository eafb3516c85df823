package dev.muster.manager.dashboard.view;

import dev.muster.api.Replicas;
import dev.muster.api.TaskTurnover;
import dev.muster.manager.control.service.PreparedChange;
import dev.muster.manager.dashboard.form.ServiceForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What the form of a service would do. Pure.
 *
 * @param tasks sentences on what happens to the tasks
 * @param stack the stack whose next deploy undoes the change; or empty
 * @param notes on the command
 * @param path the action that applies the plan, with {@code fields}
 */
public record ServicePlanView(
        String name,
        String title,
        List<PlanView.Field> changes,
        String tasks,
        List<String> warnings,
        String stack,
        String command,
        List<String> notes,
        String button,
        String path,
        Map<String, String> fields) {
    private static final int MAX_NAMES = 10;

    public static ServicePlanView of(
            PreparedChange.Plan plan, ServiceForm.Result form, boolean creates, Map<String, String> fields) {
        var annotations = form.spec().getAnnotations();
        boolean stops = !creates && form.changed().containsKey("replicas") && Replicas.slots(form.spec()) == 0;
        return new ServicePlanView(
                annotations.getName(),
                (creates ? "Create " : stops ? "Stop all tasks of " : "Change ") + annotations.getName() + "?",
                plan.changes().stream().map(PlanView::field).toList(),
                tasks(plan, creates),
                plan.warnings().stream().map(Words::sentence).toList(),
                creates ? "" : Stacks.of(annotations),
                form.command(),
                form.notes(),
                creates ? "Create" : stops ? "Change and stop" : "Change",
                creates ? "/do/create-service" : "/do/change",
                fields);
    }

    private static String tasks(PreparedChange.Plan plan, boolean creates) {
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
        if (tasks.getCanaries() > 0) {
            sentences.add("No task restarts before the canaries are promoted.");
        }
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
