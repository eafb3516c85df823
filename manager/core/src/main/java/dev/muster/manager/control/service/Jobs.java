package dev.muster.manager.control.service;

import dev.muster.api.Actor;
import dev.muster.api.JobRun;
import dev.muster.api.Service;
import dev.muster.api.UpdateStatus;
import dev.muster.api.label.ScheduleOptions;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;

/** Runs of jobs that users ask for. Pure. */
final class Jobs {
    private Jobs() {}

    /** Begins an iteration. The time of the next scheduled run stays. */
    static Service run(ClusterState state, Service job, ChangeSetBuilder changes) {
        var name = job.getSpec().getAnnotations().getName();
        if (!job.hasJobStatus()) {
            throw ControlFailure.precondition(
                    "service " + name + " is not a job: `muster service update --force` restarts its tasks");
        }
        if (job.hasStopped()) {
            throw ControlFailure.precondition(
                    "job " + name + " is stopped: first run `muster service start " + name + "`");
        }
        if (!JobRuns.isScheduled(job)) {
            if (state.tasksByService(job.getId()).stream().anyMatch(TaskStates::active)) {
                throw ControlFailure.precondition(
                        "job " + name + " is still running: wait, or restart it with `muster service update --force`");
            }
        } else if (!JobRuns.isIdle(job) && !ScheduleOptions.of(job.getSpec()).replaces()) {
            throw ControlFailure.precondition(
                    "job " + name + " is still running: wait, or end the run with `muster service stop` and `start`");
        }
        var next = job.toBuilder();
        if (ScheduledJobs.LABEL.of(job.getSpec()).isEmpty()) {
            next.getJobStatusBuilder().clearSchedule();
        }
        ScheduledJobs.begin(
                next,
                JobRun.newBuilder().setUser(changes.actor().map(Actor::getName).orElse("")),
                changes.at());
        var started = next.build();
        changes.update(started);
        return started;
    }

    /** The job as clients see it. Docker's client would wait for the next run, but returns if an update is complete. */
    static Service shown(Service service) {

        if (!JobRuns.isScheduled(service) || service.hasStopped() || service.hasUpdateStatus()) {
            return service;
        }
        var plannedAt = service.getJobStatus().getSchedule().getPlannedAt();
        return service.toBuilder()
                .setUpdateStatus(UpdateStatus.newBuilder()
                        .setState(UpdateStatus.State.COMPLETED)
                        .setStartedAt(plannedAt)
                        .setCompletedAt(plannedAt)
                        .setMessage(JobRuns.outlook(service)))
                .build();
    }
}
