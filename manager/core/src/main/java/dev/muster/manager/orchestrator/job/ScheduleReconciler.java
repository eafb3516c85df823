package dev.muster.manager.orchestrator.job;

import dev.muster.api.ChangeSet;
import dev.muster.api.JobRun;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.label.ScheduleOptions;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.host.DurationText;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Begins and ends the runs of jobs that have a schedule; the other loops of this package create their tasks. The change
 * that begins a run also stores the time of the next one, so no leader can repeat it. Each job has its own wakeup.
 */
public final class ScheduleReconciler implements ControlLoop {
    /** A clock that is set back by more was wrong before, and the schedule follows it instead of waiting. */
    private static final Duration CLOCK_CORRECTION = Duration.ofHours(3);

    /** Tasks of one job that one pass stops; the accepted change triggers the next pass. */
    private static final int CHUNK = 500;

    @Override
    public String name() {
        return "schedule";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        var wakeups = new HashMap<String, Instant>();
        for (var job : jobs(state, touched)) {
            var changes = new ChangeSetBuilder(now, name());
            step(state, job, changes);
            changeSets.add(changes.build());
            if (changes.isEmpty()) {
                Stream.concat(JobRuns.next(job).stream(), deadline(job).stream())
                        .min(Comparator.naturalOrder())
                        .ifPresent(at -> wakeups.put(job.getId(), at));
            }
        }
        return new Decision(changeSets, Optional.empty(), wakeups);
    }

    private static List<Service> jobs(ClusterState state, Touched touched) {
        var ids = touched.everything() ? state.services().keySet() : touched.services();
        var awaitingNodes = touched.ids(Kind.KIND_NODE).isEmpty()
                ? Stream.<Service>empty()
                : state.selections().globalServices().values().stream().filter(job -> !ids.contains(job.getId()));
        return Stream.concat(ids.stream().flatMap(id -> state.service(id).stream()), awaitingNodes)
                .filter(job -> JobRuns.isScheduled(job) && !job.getPendingDelete())
                .toList();
    }

    /** Does the most urgent thing. The change touches the job, which brings the next step. */
    private static void step(ClusterState state, Service job, ChangeSetBuilder changes) {
        if (JobRuns.isIdle(job)) {
            stopTasks(state, job, changes);
        } else {
            endRun(state, job, changes);
        }
        if (!changes.isEmpty()) {
            return;
        }
        var now = changes.at();
        if (Timestamps.instant(job.getJobStatus().getSchedule().getPlannedAt()).isAfter(now.plus(CLOCK_CORRECTION))) {
            var next = job.toBuilder();
            ScheduledJobs.status(next).clearPlannedAt();
            ScheduledJobs.plan(next, now);
            changes.update(next.build());
        } else {
            JobRuns.next(job).filter(at -> !at.isAfter(now)).ifPresent(at -> beginRun(job, at, changes));
        }
    }

    /** The tasks stay, with their logs. */
    private static void stopTasks(ClusterState state, Service job, ChangeSetBuilder changes) {
        changes.require(job);
        state.tasksByService(job.getId()).stream()
                .filter(task -> JobSlot.isActive(task) && !TaskStates.extra(task))
                .limit(CHUNK)
                .forEach(task -> changes.update(NewTasks.desire(task, TaskState.TASK_SHUTDOWN)));
    }

    private static Optional<Instant> deadline(Service job) {
        var started = Timestamps.instant(job.getJobStatus().getLastExecution());
        return JobRuns.isIdle(job)
                ? Optional.empty()
                : ScheduleOptions.of(job.getSpec()).timeout().map(started::plus);
    }

    private static void endRun(ClusterState state, Service job, ChangeSetBuilder changes) {
        var now = changes.at();
        var outcome = RunOutcome.of(state, job).orElse(null);
        if (outcome == null && deadline(job).filter(at -> !at.isAfter(now)).isEmpty()) {
            return;
        }
        var next = job.toBuilder();
        if (outcome == null) {
            var timeout = ScheduleOptions.of(job.getSpec()).timeout().orElseThrow();
            ScheduledJobs.end(
                    next, JobRun.Result.TIMED_OUT, "not complete after " + DurationText.compact(timeout), now);
        } else {
            ScheduledJobs.status(next).getCurrentBuilder().setFailedTask(outcome.failedTask());
            var result = outcome.failure().isEmpty() ? JobRun.Result.COMPLETE : JobRun.Result.FAILED;
            ScheduledJobs.end(next, result, outcome.failure(), outcome.at().orElse(now));
        }
        var run = ScheduledJobs.status(next).getResultsList().getLast();
        if (JobRuns.isFailure(run)) {
            changes.automatic("EndRun", job, JobRuns.describe(run));
        }
        changes.update(next.build());
    }

    /** All times that have passed make one run, which counts as due at the first of them that is not too late. */
    private static void beginRun(Service job, Instant planned, ChangeSetBuilder changes) {
        var now = changes.at();
        var options = ScheduleOptions.of(job.getSpec());
        var times = ScheduledJobs.LABEL.of(job.getSpec()).orElseThrow();
        var earliest = now.minus(options.late());
        var first = planned.isBefore(earliest) ? times.next(earliest.minusNanos(1), options.zone()) : planned;
        var due = first;
        while (hasRun(job, due)) {
            due = times.next(due, options.zone());
        }
        var next = job.toBuilder();
        long last = job.getJobStatus().getIteration();
        if (first.isAfter(now)) {
            var why = "the managers could not start it within " + DurationText.compact(options.late());
            skip(next, planned, JobRun.Result.MISSED, why, changes);
        } else if (!due.isAfter(now) && !JobRuns.isIdle(job) && !options.replaces()) {
            skip(next, due, JobRun.Result.SKIPPED, "run " + last + " has not ended", changes);
        } else if (!due.isAfter(now)) {
            ScheduledJobs.begin(next, JobRun.newBuilder().setDueAt(Timestamps.of(due)), now);
            var replaced = JobRuns.isIdle(job) ? "" : ", and replaces run " + last;
            changes.automatic("RunJob", job, "run " + (last + 1) + " is due at " + due + replaced);
        }
        ScheduledJobs.plan(next, now);
        changes.update(next.build());
    }

    /** After a correction of the clock, a time can come again. */
    private static boolean hasRun(Service job, Instant due) {
        var status = job.getJobStatus().getSchedule();
        return Stream.concat(status.getResultsList().stream(), Stream.of(status.getCurrent()))
                .anyMatch(run -> run.getIteration() > 0 && run.getDueAt().equals(Timestamps.of(due)));
    }

    private static void skip(
            Service.Builder job, Instant due, JobRun.Result result, String why, ChangeSetBuilder changes) {
        var run = JobRun.newBuilder()
                .setDueAt(Timestamps.of(due))
                .setResult(result)
                .setMessage(why);
        ScheduledJobs.addResult(job, run, changes.at());
        changes.automatic("SkipRun", job.build(), JobRuns.describe(run.build()));
    }
}
