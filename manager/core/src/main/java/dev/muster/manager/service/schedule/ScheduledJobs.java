package dev.muster.manager.service.schedule;

import dev.muster.api.AuditText;
import dev.muster.api.JobRun;
import dev.muster.api.ScheduleStatus;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.label.Label;
import dev.muster.api.label.ScheduleOptions;
import dev.muster.api.label.ValueType;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.RunRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The changes of a scheduled job's status, for calls and loops alike. Each method changes only its argument. */
public final class ScheduledJobs {

    /** {@link ScheduleOptions#TIMES} with its fields read. */
    public static final Label<Schedule> LABEL = ScheduleOptions.TIMES
            .as(ValueType.CRON.map(ScheduledJobs::parse))
            .unless((_, service) -> ScheduleOptions.needsJob(service));

    private static final int MAX_RESULTS = 20;

    private ScheduledJobs() {}

    /** Throws {@link SyntaxFailure}. */
    public static Schedule parse(String text) {
        try {
            return Schedule.parse(text);
        } catch (IllegalArgumentException e) {
            throw ValueType.invalid("schedule", text, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Makes the status follow the job's new spec, and starts no run. A job whose schedule is removed keeps this status,
     * without a next run, until a user runs it. Returns false for any other job without a schedule.
     */
    public static boolean follow(Service.Builder job, ServiceSpec before, Instant now) {
        var spec = job.getSpec();
        if (LABEL.of(spec).isEmpty() && !job.getJobStatus().hasSchedule()) {
            return false;
        }
        var old = job.getJobStatus();
        if (!old.hasSchedule() && old.getIteration() > 0) {
            // What the job began without a schedule goes on.
            status(job)
                    .getCurrentBuilder()
                    .setIteration(old.getIteration())
                    .setStartedAt(old.getLastExecution())
                    .setRevision(job.getRevision());
        }
        if (!old.hasSchedule()
                || !ScheduleOptions.TIMES.of(spec).equals(ScheduleOptions.TIMES.of(before))
                || !ScheduleOptions.of(spec)
                        .zone()
                        .equals(ScheduleOptions.of(before).zone())) {
            plan(job, now);
        }
        return true;
    }

    /** Sets the time of the next run. A clock that is behind brings back no time that has been dealt with. */
    public static void plan(Service.Builder job, Instant now) {
        var status = status(job).clearNextAt();
        var from = Collections.max(List.of(now, Timestamps.instant(status.getPlannedAt())));
        status.setPlannedAt(Timestamps.of(from));
        if (!job.hasStopped()) {
            var zone = ScheduleOptions.of(job.getSpec()).zone();
            LABEL.of(job.getSpec()).ifPresent(times -> status.setNextAt(Timestamps.of(times.next(from, zone))));
        }
    }

    /** Begins an iteration, which replaces a current run. */
    public static void begin(Service.Builder job, JobRun.Builder run, Instant now) {
        long iteration = job.getJobStatus().getIteration() + 1;
        job.getJobStatusBuilder().setIteration(iteration).setLastExecution(Timestamps.of(now));
        if (job.getJobStatus().hasSchedule()) {
            end(job, JobRun.Result.REPLACED, "run " + iteration + " began", now);
            status(job)
                    .setCurrent(run.setIteration(iteration)
                            .setStartedAt(Timestamps.of(now))
                            .setRevision(job.getRevision()));
        }
    }

    /** Ends the current run, if there is one. */
    public static void end(Service.Builder job, JobRun.Result result, String message, Instant at) {
        if (status(job).hasCurrent()) {
            addResult(
                    job,
                    status(job).getCurrent().toBuilder().setResult(result).setMessage(AuditText.shortened(message)),
                    at);
            status(job).clearCurrent();
        }
    }

    /** The oldest result makes room, unless it keeps its logs or decides the health of the job. */
    public static void addResult(Service.Builder job, JobRun.Builder run, Instant at) {
        var status = status(job).addResults(run.setEndedAt(Timestamps.of(at)));
        if (status.getResultsCount() > MAX_RESULTS) {
            var kept = new ArrayList<>(RunRetention.of(status));
            JobRuns.lastOutcome(job.build()).ifPresent(kept::add);
            int oldest = 0;
            while (kept.contains(status.getResults(oldest))) {
                oldest++;
            }
            status(job).removeResults(oldest);
        }
    }

    public static ScheduleStatus.Builder status(Service.Builder job) {
        return job.getJobStatusBuilder().getScheduleBuilder();
    }
}
