package dev.muster.cli.service;

import dev.muster.api.JobRun;
import dev.muster.api.LogSelector;
import dev.muster.api.RunJobRequest;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.RunRetention;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.progress.Progress;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** {@code service run}, and the runs of a scheduled job as other commands show them. */
final class ServiceRuns {
    private static final Listing LISTING =
            Listing.columns("Run", "Due", "Started", "Duration", "Revision", "Result", "Logs", "Message");

    private ServiceRuns() {}

    static Command command() {
        return Command.of(
                "run",
                "[OPTIONS] JOB",
                "Run a job now",
                () -> new Flags().bool("detach", 'd', "Return immediately: do not wait for the result"),
                ServiceRuns::run);
    }

    private static void run(Invocation invocation) {
        String name = invocation.first();
        var request = RunJobRequest.newBuilder()
                .setId(ServiceCommands.named(invocation, name).getId());
        Service job = invocation.call(ReleaseCalls.runJob(), request.build()).getService();
        invocation.print(name);
        if (!invocation.is("detach")) {
            new Progress(invocation, false).awaitRun(job);
        }
    }

    /** For the list of services; empty if the service has no schedule. */
    static String marks(Service service) {
        return JobRuns.lastOutcome(service)
                        .filter(JobRuns::isFailure)
                        .map(run -> " (last run " + JobRuns.result(run) + ")")
                        .orElse("")
                + JobRuns.next(service).map(at -> " (next run " + at + ")").orElse("");
    }

    /** Prints the current run and the results, newest first. */
    static void print(Invocation invocation, Service job) {
        if (!JobRuns.isScheduled(job)) {
            throw new CommandFailure("only a job with a schedule keeps the results of its runs");
        }
        LISTING.print(invocation.console(), invocation.text("format"), rows(invocation, job));
    }

    static List<Row> rows(Invocation invocation, Service job) {
        var tasks = Queries.tasksOf(invocation, List.of(job.getId()));
        return JobRuns.newestFirst(job).stream()
                .map(run -> row(run, RunRetention.tasks(run, tasks).size(), invocation.now()))
                .toList();
    }

    /** The logs of one run. */
    static LogTarget logs(Invocation invocation, Service job, long number) {
        String name = job.getSpec().getAnnotations().getName();
        if (!job.hasJobStatus()) {
            throw new CommandFailure("--run needs a job, and service " + name + " is not one");
        }
        long latest = job.getJobStatus().getIteration();
        if (number < 1 || number > latest) {
            throw new CommandFailure(
                    "job " + name + " has no run " + number + ": see `muster service history " + name + "`");
        }
        var run = JobRun.newBuilder().setIteration(number).build();
        var tasks = RunRetention.tasks(run, Queries.tasksOf(invocation, List.of(job.getId())));
        if (tasks.isEmpty()) {
            throw new CommandFailure("run " + number + " has no logs: "
                    + (number == latest
                            ? "none of its tasks is on a node"
                            : JobRuns.isScheduled(job)
                                    ? RunRetention.LIMITS
                                    : "a job without a schedule keeps only its latest run"));
        }
        if (tasks.size() > RunRetention.MAX_READ || (number < latest && tasks.size() >= RunRetention.MAX_TASKS)) {
            invocation.warn("warning: these are the logs of " + Math.min(tasks.size(), RunRetention.MAX_READ)
                    + " tasks, failed ones first: "
                    + (number < latest ? "an earlier run keeps no more" : "leave out --run for all of them"));
        }
        var ids = tasks.stream().limit(RunRetention.MAX_READ).map(Task::getId).toList();
        return LogTarget.of(LogSelector.newBuilder().addAllTaskIds(ids), job);
    }

    private static Row row(JobRun run, int tasks, Instant now) {
        boolean started = run.hasStartedAt();
        Duration took = Duration.between(
                Timestamps.instant(run.getStartedAt()), run.hasEndedAt() ? Timestamps.instant(run.getEndedAt()) : now);
        String asked = run.getUser().isEmpty() ? "on request" : "by " + run.getUser();
        return Row.of(
                        "Run",
                        started ? Long.toString(run.getIteration()) : "",
                        "Due",
                        run.hasDueAt() ? Timestamps.instant(run.getDueAt()).toString() : asked,
                        "Started",
                        RelativeTime.ago(run.getStartedAt(), now),
                        "Duration",
                        started ? DurationText.compact(Duration.ofSeconds(Math.max(0, took.toSeconds()))) : "",
                        "Revision",
                        started ? Long.toString(run.getRevision()) : "",
                        "Result",
                        JobRuns.result(run),
                        "Logs",
                        !started ? "" : tasks == 0 ? "none" : tasks + (tasks == 1 ? " task" : " tasks"),
                        "Message",
                        ShownText.line(run.getMessage()))
                .number("Run", started, run.getIteration())
                .time("Due", run.getDueAt())
                .time("Started", run.getStartedAt())
                .time("Ended", run.getEndedAt())
                .number("Duration", started, Math.max(0, took.toSeconds()))
                .number("Revision", started, run.getRevision())
                .number("Logs", started, tasks);
    }
}
