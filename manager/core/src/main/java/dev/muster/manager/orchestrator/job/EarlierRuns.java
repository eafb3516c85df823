package dev.muster.manager.orchestrator.job;

import dev.muster.api.ChangeSet;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.RunRetention;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.PassLimit;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Stops the tasks of a job's earlier iterations, and removes all but those of {@link RunRetention}. Pure. */
final class EarlierRuns {
    /** Changes in one change set. */
    private static final int CHUNK = 500;

    private EarlierRuns() {}

    static List<ChangeSet> retire(ClusterState state, Service job, PassLimit limit, Instant now, String origin) {
        var earlier = state.slots(job.getId()).values().stream()
                .flatMap(slot -> slot.values().stream())
                .filter(task -> JobRuns.isEarlier(job, task))
                .toList();
        var kept = RunRetention.of(job.getJobStatus().getSchedule()).stream()
                .flatMap(run -> RunRetention.tasks(run, earlier).stream().limit(RunRetention.MAX_TASKS))
                .map(Task::getId)
                .collect(Collectors.toSet());
        var changed = new ArrayList<Task>();
        for (var task : earlier) {
            var desired = kept.contains(task.getId()) ? TaskState.TASK_SHUTDOWN : TaskState.TASK_REMOVE;
            if (task.getDesiredState() != desired) {
                changed.add(NewTasks.desire(task, desired));
            }
        }
        return changed.stream()
                .limit(limit.changes(changed.size()))
                .gather(Gatherers.windowFixed(CHUNK))
                .map(chunk -> {
                    var changes = new ChangeSetBuilder(now, origin).require(job);
                    chunk.forEach(changes::update);
                    return changes.build();
                })
                .toList();
    }
}
