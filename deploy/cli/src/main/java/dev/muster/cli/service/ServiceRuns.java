package dev.muster.cli.service;

import dev.muster.api.JobRun;
import dev.muster.api.JobRuns;
import dev.muster.api.ReleaseCalls;
import dev.muster.api.RunJobRequest;
import dev.muster.api.Service;
import dev.muster.api.ShownText;
import dev.muster.api.Timestamps;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.progress.Progress;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.time.Instant;

/** {@code service run}, and the runs of a scheduled job as other commands show them. */
final class ServiceRuns {
    private static final Listing LISTING =
            Listing.columns("Run", "Due", "Started", "Duration", "Revision", "Result", "Message");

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
        LISTING.print(invocation, JobRuns.newestFirst(job), run -> row(run, invocation.now()));
    }

    private static Row row(JobRun run, Instant now) {
        boolean started = run.hasStartedAt();
        Duration took = Duration.between(
                Timestamps.instant(run.getStartedAt()), run.hasEndedAt() ? Timestamps.instant(run.getEndedAt()) : now);
        String asked = run.getUser().isEmpty() ? "on request" : "by " + run.getUser();
        return Row.of(
                "Run", started ? Long.toString(run.getIteration()) : "",
                "Due", run.hasDueAt() ? Timestamps.instant(run.getDueAt()).toString() : asked,
                "Started", RelativeTime.ago(run.getStartedAt(), now),
                "Duration", started ? DurationText.compact(Duration.ofSeconds(Math.max(0, took.toSeconds()))) : "",
                "Revision", started ? Long.toString(run.getRevision()) : "",
                "Result", JobRuns.result(run),
                "Message", ShownText.line(run.getMessage()));
    }
}
