package dev.muster.api.service;

import dev.muster.api.JobRun;
import dev.muster.api.ScheduleStatusOrBuilder;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which earlier runs of a scheduled job keep tasks, and so their logs on the nodes. The limits hold however often the
 * job runs, and on however many nodes. The latest run keeps all its tasks until the next one begins. Pure.
 */
public final class RunRetention {
    /** Of the last runs, and again of the last failed ones. */
    public static final int MAX_RUNS = 5;

    /** Of each earlier run. */
    public static final int MAX_TASKS = 10;

    /** How many tasks of the latest run are read at once: each node that is asked gets the ids of all. */
    public static final int MAX_READ = 100;

    /** The limits, for users. */
    public static final String LIMITS = "the last " + MAX_RUNS + " runs and the last " + MAX_RUNS
            + " failed runs keep their logs, of up to " + MAX_TASKS + " tasks each";

    private RunRetention() {}

    /** The results whose tasks stay. */
    public static List<JobRun> of(ScheduleStatusOrBuilder status) {
        var started = status.getResultsList().reversed().stream()
                .filter(run -> run.getIteration() > 0)
                .toList();
        return Stream.concat(
                        started.stream().limit(MAX_RUNS),
                        started.stream().filter(JobRuns::isFailure).limit(MAX_RUNS))
                .distinct()
                .toList();
    }

    /** The run's tasks that may have logs. The one that made it fail comes first, then others that did not complete. */
    public static List<Task> tasks(JobRun run, Collection<Task> ofJob) {
        return ofJob.stream()
                .filter(task -> task.getJobIteration() == run.getIteration() && !TaskStates.extra(task))
                .filter(task -> task.getDesiredState() != TaskState.TASK_REMOVE && TaskStates.mayHaveLogs(task))
                .sorted(Comparator.comparing((Task task) -> task.getId().equals(run.getFailedTask()))
                        .thenComparing(TaskStates::failed)
                        .thenComparing(task -> task.getStatus().getState() != TaskState.TASK_COMPLETE)
                        .thenComparing(TaskTimes::created)
                        .thenComparing(Task::getId)
                        .reversed())
                .toList();
    }
}
