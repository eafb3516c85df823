package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Age;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The states that a task went through. Pure.
 *
 * @param note what is not known; empty if all is
 */
public record TaskSteps(List<Step> steps, String note) {
    /** A state, and how long the task was in it. That text is empty if it is not known. */
    public record Step(Mark mark, String name, Age at, String took) {}

    private record Entered(String name, Instant at) {}

    static TaskSteps of(Task task, Instant now) {
        var status = task.getStatus();
        boolean ended = TaskStates.ended(task);
        var entered = new ArrayList<Entered>();
        entered.add(new Entered("created", Timestamps.instant(task.getMeta().getCreatedAt())));
        for (var state : TaskTimes.STATES) {
            TaskTimes.entered(task, state).ifPresent(at -> entered.add(new Entered(TaskStates.display(state), at)));
        }
        if (ended) {
            entered.add(new Entered("ended", Timestamps.instant(status.getTimestamp())));
        }
        // Every task that was prepared has this time, unless its times were not recorded.
        boolean incomplete = status.getPreparingAt() == 0
                && (status.hasContainer()
                        || (!ended && TaskStates.before(TaskState.TASK_PREPARING, status.getState())));
        var steps = new ArrayList<Step>();
        for (int i = 0; i < entered.size() - 1; i++) {
            var one = entered.get(i);
            steps.add(new Step(
                    Mark.OFF,
                    one.name(),
                    new Age(one.at(), now),
                    incomplete ? "" : took(one.at(), entered.get(i + 1).at())));
        }
        var last = new Age(entered.getLast().at(), now);
        steps.add(new Step(
                TaskMark.of(task).mark(), entered.getLast().name(), last, ended ? "" : last.text() + " so far"));
        return new TaskSteps(steps, incomplete ? "The times of its other states were not recorded." : "");
    }

    /** The clocks of the leader and the node may differ, so the difference may be negative. */
    private static String took(Instant from, Instant to) {
        long millis = Math.max(0, Duration.between(from, to).toMillis());
        return millis < 60_000
                ? String.format(Locale.ROOT, millis < 10_000 ? "%.2f s" : "%.0f s", millis / 1000.0)
                : new Age(from, to).text();
    }
}
