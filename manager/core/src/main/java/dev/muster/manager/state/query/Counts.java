package dev.muster.manager.state.query;

import dev.muster.api.Service;
import dev.muster.api.ServiceCounts;
import dev.muster.api.TaskState;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;

/** How many tasks a service has, and should have. Pure. */
public final class Counts {
    private Counts() {}

    /** Tasks that are told to stop are not counted as running, though they may still run. A global job desires only the tasks that have yet to complete. */
    public static ServiceCounts of(ClusterState state, Service service) {
        var spec = service.getSpec();
        if (Replicas.isReplicated(spec)) {
            return ServiceCounts.newBuilder()
                    .setRunning(state.taskQueries().runningTasks(service.getId()))
                    .setDesired(service.hasStopped() ? 0 : Replicas.of(spec))
                    .build();
        }
        var isJob = Replicas.isJob(spec);
        var running = 0;
        var wanted = 0;
        var completed = 0;
        for (var slot : state.slots(service.getId()).values()) {
            // During an update, a slot also has the task that is to replace its old one.
            var slotIsWanted = false;
            for (var task : slot.values()) {
                if (isJob && task.getJobIteration() != service.getJobStatus().getIteration()) {
                    continue;
                }
                var complete = task.getStatus().getState() == TaskState.TASK_COMPLETE;

                if (TaskStates.healthy(task)) {
                    running++;
                }
                slotIsWanted |= TaskStates.active(task) && !(isJob && complete);
                if (complete) {
                    completed++;
                }
            }
            wanted += slotIsWanted ? 1 : 0;
        }
        long desired = spec.hasReplicatedJob() ? Replicas.maxConcurrent(spec.getReplicatedJob()) : wanted;
        return ServiceCounts.newBuilder()
                .setRunning(running)
                .setDesired(service.hasStopped() || JobRuns.isIdle(service) ? 0 : desired)
                .setCompleted(isJob ? completed : 0)
                .build();
    }
}
