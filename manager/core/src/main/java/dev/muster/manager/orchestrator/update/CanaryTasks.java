package dev.muster.manager.orchestrator.update;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The canaries and standby tasks of one service. Pure. */
record CanaryTasks(ClusterState state, Service service) {
    /** How many stay after their end, so that users can read their errors and logs. */
    private static final int HISTORY = 5;

    /** Those that managers want to run, by slot. */
    List<Task> living() {
        return all().filter(SlotTasks::alive)
                .sorted(Comparator.comparingLong(Task::getSlot))
                .toList();
    }

    boolean isUpToDate(Task task) {
        return !Dirtiness.dirty(state, service, task);
    }

    /** Whether the task can go on running where it is, beside a replica. */
    boolean mayStay(Task task) {
        return !service.hasStopped()
                && !TaskStates.ended(task)
                && !task.getReplaceRequested()
                && (task.getNodeId().isEmpty() || !NodeEligibility.evicts(state.node(task.getNodeId())))
                && SlotTasks.around(state, service, task).isHeld(Canaries.stable(service));
    }

    static Task stopped(Task task) {
        return NewTasks.desire(task, TaskState.TASK_SHUTDOWN);
    }

    /** Removes the stopped tasks beyond the history. Rejected revisions have their own, which no success displaces. */
    void prune(ChangeSetBuilder changes) {
        all().filter(task -> task.getDesiredState() == TaskState.TASK_SHUTDOWN)
                .collect(Collectors.partitioningBy(
                        task -> Rejections.of(service, task.getRevision()).isPresent()))
                .values()
                .forEach(stopped -> prune(stopped, changes));
    }

    /** Of one revision, those that have failed stay longest. */
    private void prune(List<Task> stopped, ChangeSetBuilder changes) {
        stopped.stream()
                .sorted(Comparator.comparingLong(Task::getRevision)
                        .thenComparing(SlotTasks::endedByItself)
                        .reversed())
                .skip(service.hasStopped() ? 0 : HISTORY)
                .forEach(task -> changes.update(NewTasks.desire(task, TaskState.TASK_REMOVE)));
    }

    private Stream<Task> all() {
        return state.taskQueries().extraTasks(service.getId()).stream()
                .filter(task -> task.getPurpose() != Task.Purpose.PRE_START);
    }
}
