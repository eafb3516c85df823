package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Explained;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A slot, or a node of a global service, with the task that is there now and those before it. Pure.
 *
 * @param former newest first
 * @param summary a short description of the former tasks
 */
public record SlotView(String name, Optional<Now> now, List<Former> former, String summary) {
    private static final int MAX_FORMER = 4;
    private static final Comparator<Task> NEWEST_FIRST = Comparator.comparing(
                    (Task task) -> Timestamps.instant(task.getMeta().getCreatedAt()))
            .reversed();

    /**
     * The task that is in a slot now.
     *
     * @param image the image of the revision that the task was created from
     */
    public record Now(
            String id,
            Mark mark,
            String status,
            String version,
            String image,
            String node,
            String address,
            Age age,
            String cpu,
            String memory) {}

    public record Former(String id, Age end, String how, String where) {}

    /** Whether the slot needs attention. */
    public boolean isTrouble() {
        return now.filter(task -> !task.mark().isTrouble()).isEmpty();
    }

    /** The same for a slot that has no view yet. */
    public static boolean isTrouble(ClusterState state, Collection<Task> tasks) {
        return tasks.stream()
                .filter(TaskStates::active)
                .min(NEWEST_FIRST)
                .filter(task -> !dot(state, task, tasks).mark().isTrouble())
                .isEmpty();
    }

    /** The view of the tasks of one slot, at least one. */
    public static SlotView of(PageModel model, Collection<Task> tasks) {
        ClusterState state = model.state();
        List<Task> newestFirst = tasks.stream().sorted(NEWEST_FIRST).toList();
        List<Task> former =
                newestFirst.stream().filter(task -> !TaskStates.active(task)).toList();
        Task any = newestFirst.getFirst();
        return new SlotView(
                name(state, any),
                newestFirst.stream().filter(TaskStates::active).findFirst().map(task -> now(model, task, former)),
                former.stream()
                        .limit(MAX_FORMER)
                        .map(task -> new Former(
                                task.getId(),
                                model.age(task.getStatus().getTimestamp()),
                                ExitTexts.brief(state, task),
                                where(state, task)))
                        .toList(),
                summary(state, former));
    }

    /** The slot's number; the node's name for a global service. */
    static String name(ClusterState state, Task task) {
        return task.getSlot() == 0 ? Nodes.hostname(state, task.getNodeId()) : Long.toString(task.getSlot());
    }

    private static Now now(PageModel model, Task task, List<Task> former) {
        ClusterState state = model.state();
        var status = task.getStatus();
        TaskMark dot = dot(state, task, former);
        String image = state.revision(task).getTask().getContainer().getImage();
        var usage = model.usage().task(task);
        return new Now(
                task.getId(),
                dot.mark(),
                dot.word()
                        + again(task, model.now())
                        + (dot.mark() == Mark.WARN && !status.getErr().isEmpty()
                                ? ": " + Cause.of(Explained.of(status)).brief()
                                : ""),
                Images.version(image),
                Images.name(image),
                Nodes.hostname(state, task.getNodeId()),
                TaskView.ownAddress(state, task),
                model.age(status.getTimestamp()),
                usage.map(use -> use.cpuPercent() + "%").orElse("–"),
                usage.map(use -> SizeText.of(use.memoryBytes())).orElse("–"));
    }

    /** The dot for a task, given its predecessors. A task that keeps restarting is shown as failed, not as starting. */
    public static TaskMark dot(ClusterState state, Task task, Collection<Task> former) {
        TaskMark dot = TaskMark.of(task);
        boolean afterFailure = former.stream()
                .filter(before -> !TaskStates.active(before) && before.getRevision() == task.getRevision())
                .min(NEWEST_FIRST)
                .filter(before -> ExitTexts.isFailure(state, before))
                .isPresent();
        boolean waits = task.getStatus().getState() == TaskState.TASK_PENDING
                && !task.getStatus().getErr().isEmpty();
        return dot.mark() != Mark.OK && afterFailure && !waits ? new TaskMark(Mark.BAD, "failed") : dot;
    }

    private static String again(Task task, Instant now) {
        Duration left = Duration.between(now, Timestamps.instant(task.getStartNotBefore()));
        boolean waits = task.hasStartNotBefore()
                && left.isPositive()
                && !TaskMark.of(task).mark().equals(Mark.OK);
        return waits ? ", starts again in " + Math.max(1, left.toSeconds()) + " s" : "";
    }

    private static String summary(ClusterState state, List<Task> former) {
        long failed =
                former.stream().filter(task -> ExitTexts.isFailure(state, task)).count();
        if (failed > 0) {
            return failed + " failed";
        }
        Optional<Task> last = former.stream().findFirst();
        if (last.filter(task -> task.getStatus().getState() == TaskState.TASK_ORPHANED)
                .isPresent()) {
            return "lost with " + Nodes.hostname(state, last.get().getNodeId());
        }
        return former.isEmpty() ? "" : former.size() + " ended";
    }

    private static String where(ClusterState state, Task task) {
        String node = Nodes.hostname(state, task.getNodeId());
        return (node.isEmpty() ? "" : "on " + node + ", ")
                + Images.version(state.revision(task).getTask().getContainer().getImage());
    }
}
