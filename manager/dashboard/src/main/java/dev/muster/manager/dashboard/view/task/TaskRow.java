package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;

/**
 * A task in the list of its service. Pure.
 *
 * @param purpose such as {@code canary}; empty for a replica
 * @param earlier how the earlier tasks of its slot have failed; empty if none has
 * @param since its last change of state
 * @param cpu a dash if it is not measured, like {@code memory}
 */
public record TaskRow(
        String id,
        String name,
        String purpose,
        TaskMark state,
        String earlier,
        String version,
        String image,
        String node,
        String address,
        Age since,
        String cpu,
        String memory) {

    /** The row of a task. {@code slot} has the tasks of its slot: none for a hook, a canary or a standby task. */
    public static TaskRow of(PageModel model, Service service, Task task, Collection<Task> slot) {
        ClusterState state = model.state();
        String image =
                Hooks.runBy(task, state.revision(task)).getTask().getContainer().getImage();
        var usage = model.usage().task(task);
        return new TaskRow(
                task.getId(),
                Hooks.isPreStart(task) ? "pre_start, step " + (task.getHookStep() + 1) : SlotNames.of(state, task),
                TaskStates.extra(task) && !Hooks.isPreStart(task) ? ReleaseText.purpose(task) : "",
                state(model, service, task, slot),
                TaskStates.active(task) ? earlier(state, slot) : "",
                Images.version(image) + ", revision " + task.getRevision(),
                Images.name(image),
                Nodes.hostname(state, task.getNodeId()),
                TaskView.ownAddress(state, task),
                model.age(task.getStatus().getTimestamp()),
                usage.map(use -> use.cpuPercent() + "%").orElse("–"),
                usage.map(use -> SizeText.of(use.memoryBytes())).orElse("–"));
    }

    private static TaskMark state(PageModel model, Service service, Task task, Collection<Task> slot) {
        ClusterState state = model.state();
        if (TaskStates.ended(task)) {
            return ExitTexts.isFailure(state, task)
                    ? new TaskMark(Mark.BAD, "failed" + ExitTexts.afterFailed(state, task))
                    : new TaskMark(Mark.OFF, ExitTexts.brief(state, task));
        }
        if (TaskStates.holds(task) && NodeEligibility.unreachable(state.node(task.getNodeId()))) {
            return new TaskMark(Mark.WARN, "unknown: its node is down");
        }
        if (TaskStates.stopRequested(task)) {
            return new TaskMark(Mark.OFF, "stopping");
        }
        TaskMark dot = TaskMark.inSlot(state, task, slot);
        String word = dot.word() + again(task, model.now());
        if (!task.getStatus().getErr().isEmpty() && dot.mark() != Mark.BAD) {
            return new TaskMark(
                    Mark.WARN,
                    Dependencies.isWaiting(task)
                            ? task.getStatus().getErr()
                            : word + ": " + Cause.of(task).brief());
        }
        boolean kept = task.getPurpose() == Task.Purpose.STANDBY
                && dot.mark() == Mark.OK
                && service.getCanary().hasKeepUntil();
        return new TaskMark(
                dot.mark(),
                kept
                        ? "kept for a rollback until "
                                + model.age(service.getCanary().getKeepUntil()).clock()
                        : word);
    }

    private static String again(Task task, Instant now) {
        Duration left = Duration.between(now, Timestamps.instant(task.getStartNotBefore()));
        boolean waits = task.hasStartNotBefore() && left.isPositive() && !TaskStates.runs(task);
        return waits ? ", starts again in " + Math.max(1, left.toSeconds()) + " s" : "";
    }

    private static String earlier(ClusterState state, Collection<Task> slot) {
        var failed =
                slot.stream().filter(task -> ExitTexts.isFailure(state, task)).toList();
        return failed.stream()
                .max(Comparator.comparing(TaskTimes::created))
                .map(last -> Words.count(failed.size(), "earlier task", "earlier tasks") + " failed: "
                        + ExitTexts.brief(state, last))
                .orElse("");
    }
}
