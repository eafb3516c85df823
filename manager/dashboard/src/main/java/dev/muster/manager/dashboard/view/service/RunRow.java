package dev.muster.manager.dashboard.view.service;

import dev.muster.api.JobRun;
import dev.muster.api.JobRuns;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Age;
import java.time.Instant;
import java.util.List;

/**
 * A run of a scheduled job. Pure.
 *
 * @param failedTask its id; empty if there is none, or if it is no longer kept
 */
public record RunRow(Age at, Mark mark, String result, String duration, String by, String failedTask) {
    /** The newest first. */
    static List<RunRow> of(PageModel model, Service job) {
        return JobRuns.newestFirst(job).stream().map(run -> row(model, run)).toList();
    }

    private static RunRow row(PageModel model, JobRun run) {
        Age start = model.age(run.hasStartedAt() ? run.getStartedAt() : run.getDueAt());
        Instant end = run.hasEndedAt() ? Timestamps.instant(run.getEndedAt()) : model.now();
        Mark mark = switch (run.getResult()) {
            case RUNNING -> Mark.RUN;
            case COMPLETE -> Mark.OK;
            default -> JobRuns.isFailure(run) ? Mark.BAD : Mark.OFF;
        };
        return new RunRow(
                start,
                mark,
                JobRuns.describe(run),
                run.hasStartedAt() ? new Age(start.at(), end).text() : "–",
                run.hasDueAt() ? "the schedule" : run.getUser(),
                model.state().task(run.getFailedTask()).map(Task::getId).orElse(""));
    }
}
