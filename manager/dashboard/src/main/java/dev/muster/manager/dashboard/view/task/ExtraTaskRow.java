package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Hooks;
import dev.muster.api.ReleaseText;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import java.util.Comparator;
import java.util.List;

/** A task outside the slots of its service: a hook, a canary or a standby task. Pure. */
public record ExtraTaskRow(String id, String name, Mark mark, String status, String version, String node, Age since) {
    private static final int MAX_ROWS = 100;

    /** Those in trouble first, then the active ones. */
    public static List<ExtraTaskRow> of(PageModel model, Service service) {
        return model.state().taskQueries().extraTasks(service.getId()).stream()
                .sorted(Comparator.comparing(
                                (Task task) -> !TaskMark.of(task).mark().isTrouble())
                        .thenComparing(task -> !TaskStates.active(task))
                        .thenComparingLong(Task::getSlot))
                .limit(MAX_ROWS)
                .map(task -> row(model, service, task))
                .toList();
    }

    private static ExtraTaskRow row(PageModel model, Service service, Task task) {
        ClusterState state = model.state();
        TaskMark dot = TaskMark.of(task);
        String error = task.getStatus().getErr();
        if (ExitTexts.isFailure(state, task)) {
            dot = new TaskMark(Mark.BAD, ExitTexts.failed(ExitTexts.brief(state, task), 1));
        } else if (TaskStates.stopRequested(task) && !TaskStates.ended(task)) {
            dot = new TaskMark(Mark.OFF, "stopping");
        } else if (TaskStates.active(task) && !error.isEmpty()) {
            dot = new TaskMark(
                    Mark.WARN,
                    Dependencies.isWaiting(task)
                            ? error
                            : dot.word() + ": " + Cause.of(task).brief());
        } else if (task.getPurpose() == Task.Purpose.STANDBY
                && dot.mark() == Mark.OK
                && service.getCanary().hasKeepUntil()) {
            dot = new TaskMark(
                    Mark.OK,
                    "kept for a rollback until "
                            + model.age(service.getCanary().getKeepUntil()).clock());
        }
        return new ExtraTaskRow(
                task.getId(),
                ReleaseText.purpose(task)
                        + (Hooks.isPreStart(task) ? ", step " + (task.getHookStep() + 1) : ", slot " + task.getSlot()),
                dot.mark(),
                dot.word(),
                Images.version(Hooks.runBy(task, state.revision(task))
                                .getTask()
                                .getContainer()
                                .getImage()) + ", revision " + task.getRevision(),
                Nodes.hostname(state, task.getNodeId()),
                model.age(task.getStatus().getTimestamp()));
    }
}
