package dev.muster.manager.notify;

import dev.muster.api.Hooks;
import dev.muster.api.JobRun;
import dev.muster.api.JobRuns;
import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.UpdateMessages;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.notify.Finding.Ended;
import dev.muster.manager.notify.Finding.Failed;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.revision.Dirtiness;
import dev.muster.manager.state.ClusterState;
import dev.muster.stack.label.FollowSpec;
import java.util.Optional;

/** The findings about one service. Pure. */
record ServiceFindings(ClusterState state, Service service) {
    /** By default a job's task is restarted for ever, so its third failure counts as the job's. */
    private static final int JOB_RESTARTS = 2;

    private static final Finding UPDATED = new Ended("is up to date");
    private static final Finding COMPLETED = new Ended("has completed");

    static Optional<ServiceFindings> of(ClusterState state, String id) {
        return state.service(id)
                .filter(service -> !service.getPendingDelete())
                .map(service -> new ServiceFindings(state, service));
    }

    Finding tag() {
        return FollowSpec.LABEL.isIn(service.getSpec())
                ? Finding.of(
                        subject(), "cannot follow its tag", service.getFollow().getError(), "follows its tag again")
                : new Ended("no longer follows a tag");
    }

    /** About its update, or its run if it is a job. */
    Finding work(boolean reported) {
        if (Hooks.hasFailed(service)) {
            return failedUpdate(service.getPreStart().getErr());
        }
        if (Hooks.isUnfinished(service)) {
            return Finding.UNDECIDED;
        }
        return Mode.of(service).job() ? job() : update(reported);
    }

    private Finding update(boolean reported) {
        var status = service.getUpdateStatus();
        var message = status.getMessage();
        boolean requested = message.endsWith(UpdateMessages.PAUSED_ON_REQUEST);
        if (status.getState() == UpdateStatus.State.ROLLBACK_PAUSED && !requested) {
            return new Failed(subject(), "could not be rolled back: " + explained(message), "rollback");
        }
        if (!status.getRollbackCause().isEmpty()) {
            return failedUpdate(status.getRollbackCause());
        }
        if (UpdateMessages.completedWithFailures(status) || message.endsWith(UpdateMessages.NONE_HAS_RUN)) {
            return failedUpdate(message);
        }
        return switch (status.getState()) {
            case PAUSED -> requested ? Finding.UNDECIDED : failedUpdate(message);
            case UPDATING, ROLLBACK_STARTED, ROLLBACK_PAUSED -> Finding.UNDECIDED;
            case COMPLETED -> UPDATED;
            case ROLLBACK_COMPLETED -> new Ended("was rolled back on request");
            case UNKNOWN, UNRECOGNIZED -> reported && runsLatestRevision() ? UPDATED : Finding.UNDECIDED;
        };
    }

    private Finding failedUpdate(String message) {
        return new Failed(
                subject(), "could not be updated: " + explained(message), Long.toString(service.getLatestRevision()));
    }

    /** Adds the error of the task whose id ends the message. */
    private String explained(String message) {
        return message
                + state.task(message.substring(message.lastIndexOf(' ') + 1))
                        .map(task -> " (" + error(task) + ")")
                        .orElse("");
    }

    /** A change that replaces no task gets no update status. */
    private boolean runsLatestRevision() {
        return service.getRevision() == service.getLatestRevision()
                && state.taskQueries().runningTasks(service.getId()) > 0
                && state.tasksByService(service.getId()).stream()
                        .filter(task -> SlotTasks.alive(task) && !TaskStates.extra(task))
                        .allMatch(task -> TaskStates.up(task) && !Dirtiness.dirty(state, service, task));
    }

    private Finding job() {
        long completed = 0;
        long begun = 0;
        for (var slot : state.slots(service.getId()).values()) {
            var tasks = slot.values().stream()
                    .filter(task ->
                            task.getJobIteration() == service.getJobStatus().getIteration())
                    .toList();
            begun += tasks.isEmpty() ? 0 : 1;
            if (tasks.stream().anyMatch(task -> task.getStatus().getState() == TaskState.TASK_COMPLETE)) {
                completed++;
            } else if (!JobRuns.isIdle(service)) {
                var failed = tasks.stream().filter(this::failsJob).findFirst();
                if (failed.isPresent()) {
                    return new Failed(subject(), "has failed: " + error(failed.get()));
                }
            }
        }
        if (JobRuns.isScheduled(service)) {
            return JobRuns.lastOutcome(service).map(this::outcome).orElse(Finding.UNDECIDED);
        }
        return completed >= Math.max(begun, Replicas.slots(service.getSpec())) ? COMPLETED : Finding.UNDECIDED;
    }

    private boolean failsJob(Task task) {
        return SlotTasks.endedByItself(task)
                && task.getDesiredState() != TaskState.TASK_REMOVE
                && (task.getRestarts().getTotal() >= JOB_RESTARTS
                        || !RestartRule.again(RestartRule.policy(service), Mode.of(service), task));
    }

    private Finding outcome(JobRun run) {
        if (JobRuns.isFailure(run)) {
            return new Failed(subject(), "has failed: " + JobRuns.describe(run));
        }
        // An earlier success says nothing about a run that has begun since.
        return run.getIteration() == service.getJobStatus().getIteration() ? COMPLETED : Finding.UNDECIDED;
    }

    private static String error(Task task) {
        var status = task.getStatus();
        return status.getErr().isEmpty() ? "task " + TaskStates.display(status.getState()) : status.getErr();
    }

    private String subject() {
        return (Mode.of(service).job() ? "Job " : "Service ")
                + service.getSpec().getAnnotations().getName();
    }
}
