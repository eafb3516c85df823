package dev.muster.manager.dashboard.view.service;

import dev.muster.api.JobRun;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.RunRetention;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.logs.LogsView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A run of a scheduled job. Pure.
 *
 * @param logs the address of its logs; empty if it has none
 * @param note why logs are missing, or that they are not of all tasks; may be empty
 * @param failedTask the id of the task whose last line tells why the run failed; empty if none can be read
 */
public record RunRow(
        Age at, Mark mark, String result, String duration, String by, String logs, String note, String failedTask) {
    /** The newest first. */
    static List<RunRow> of(PageModel model, Service job) {
        if (!JobRuns.isScheduled(job)) {
            return List.of();
        }
        var byRun = model.state().tasksByService(job.getId()).stream()
                .collect(Collectors.groupingBy(Task::getJobIteration));
        return JobRuns.newestFirst(job).stream()
                .map(run -> row(
                        model, job, run, RunRetention.tasks(run, byRun.getOrDefault(run.getIteration(), List.of()))))
                .toList();
    }

    private static RunRow row(PageModel model, Service job, JobRun run, List<Task> tasks) {
        Age start = model.age(run.hasStartedAt() ? run.getStartedAt() : run.getDueAt());
        Instant end = run.hasEndedAt() ? Timestamps.instant(run.getEndedAt()) : model.now();
        Mark mark = switch (run.getResult()) {
            case RUNNING -> Mark.RUN;
            case COMPLETE -> Mark.OK;
            default -> JobRuns.isFailure(run) ? Mark.BAD : Mark.OFF;
        };
        String name = Names.of(job);
        var readable =
                tasks.stream().filter(task -> !isAway(model.state(), task)).toList();
        return new RunRow(
                start,
                mark,
                Words.sentence(JobRuns.describe(run)),
                run.hasStartedAt() ? new Age(start.at(), end).text() : "–",
                run.hasDueAt() ? "the schedule" : run.getUser(),
                readable.isEmpty()
                        ? ""
                        : "/services/" + name + "/logs?task=" + Query.encoded(name + LogsView.RUN + run.getIteration()),
                note(model.state(), job, run, tasks),
                tasks.stream()
                        .limit(JobRuns.isFailure(run) ? 1 : 0)
                        .filter(task ->
                                !isAway(model.state(), task) && task.getStatus().getState() != TaskState.TASK_COMPLETE)
                        .map(Task::getId)
                        .findFirst()
                        .orElse(""));
    }

    private static boolean isAway(ClusterState state, Task task) {
        return NodeEligibility.unreachable(state.node(task.getNodeId()));
    }

    private static String note(ClusterState state, Service job, JobRun run, List<Task> tasks) {
        boolean latest = run.getIteration() == job.getJobStatus().getIteration();
        if (tasks.isEmpty()) {
            return !run.hasStartedAt() ? "" : !run.hasEndedAt() ? "None yet" : latest ? "None" : "Not kept";
        }
        var away = tasks.stream()
                .filter(task -> isAway(state, task))
                .map(Task::getNodeId)
                .distinct()
                .toList();
        if (away.size() > 1) {
            return away.size() + " of its nodes are down or removed";
        }
        if (away.size() == 1) {
            return state.node(away.getFirst())
                    .map(node -> Nodes.name(node) + " is down")
                    .orElse("A node was removed");
        }
        if (tasks.size() > RunRetention.MAX_READ) {
            return RunRetention.MAX_READ + " of " + tasks.size() + " tasks";
        }
        return tasks.size() > 1 ? tasks.size() + " tasks" : "";
    }
}
