package dev.muster.api.service;

import dev.muster.api.JobRun;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.text.LetterCase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the runs of a job that has a schedule. Pure. */
public final class JobRuns {
    private JobRuns() {}

    /** Also true from the removal of its schedule until a user runs it: no change of its spec starts a run. */
    public static boolean isScheduled(Service service) {
        return service.getJobStatus().hasSchedule();
    }

    /** Whether the job has a schedule, and is between two runs. */
    public static boolean isIdle(Service service) {
        return isScheduled(service) && !service.getJobStatus().getSchedule().hasCurrent();
    }

    /** Whether the task belongs to a run before the job's latest one. Such a task stays only for its logs. */
    public static boolean isEarlier(Service service, Task task) {
        return !TaskStates.extra(task)
                && task.getJobIteration() != service.getJobStatus().getIteration();
    }

    /** Empty if the job has no schedule, or is stopped. */
    public static Optional<Instant> next(Service service) {
        var status = service.getJobStatus().getSchedule();
        return status.hasNextAt() ? Optional.of(Timestamps.instant(status.getNextAt())) : Optional.empty();
    }

    /** When a job that is {@linkplain #isScheduled scheduled} and not stopped runs again. */
    public static String outlook(Service job) {
        return next(job)
                .map(at -> "next run at " + at)
                .orElse("no schedule: the job waits for `muster service run "
                        + job.getSpec().getAnnotations().getName() + "`");
    }

    /** The current run and the results. They are stored as they end, so a skipped run precedes the one that caused it. */
    public static List<JobRun> newestFirst(Service service) {
        var status = service.getJobStatus().getSchedule();
        var runs = new ArrayList<>(status.getResultsList());
        if (status.hasCurrent()) {
            runs.add(status.getCurrent());
        }
        return runs.stream()
                .sorted(Comparator.comparing(
                        run -> Timestamps.instant(run.hasStartedAt() ? run.getStartedAt() : run.getDueAt())))
                .toList()
                .reversed();
    }

    /** The last run that has completed or is a {@linkplain #isFailure failure}. */
    public static Optional<JobRun> lastOutcome(Service service) {
        return service.getJobStatus().getSchedule().getResultsList().reversed().stream()
                .filter(run -> run.getResult() == JobRun.Result.COMPLETE || isFailure(run))
                .findFirst();
    }

    public static boolean isFailure(JobRun run) {
        return switch (run.getResult()) {
            case FAILED, TIMED_OUT, MISSED -> true;
            case RUNNING, COMPLETE, REPLACED, STOPPED, SKIPPED, UNRECOGNIZED -> false;
        };
    }

    /** Such as {@code timed out}. */
    public static String result(JobRun run) {
        return LetterCase.lower(run.getResult().name()).replace('_', ' ');
    }

    /** Such as {@code run 4 failed on node-3 with exit code 1}, or {@code run 7 timed out: not complete after 2h}. */
    public static String describe(JobRun run) {
        String message = run.getMessage();
        // The message about a failed task begins with its node.
        return "run " + (run.getIteration() == 0 ? "" : run.getIteration() + " ") + result(run)
                + (message.isEmpty() ? "" : (run.getFailedTask().isEmpty() ? ": " : " ") + message);
    }
}
