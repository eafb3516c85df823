package dev.muster.cli.progress;

import dev.muster.api.Dependency;
import dev.muster.api.Explained;
import dev.muster.api.Names;
import dev.muster.api.PreStartStatus;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of a service at one moment, as the daemon reports it.
 *
 * @param tasks the replicas of the service's current revision; all its tasks during a stop, pre_start or a trial
 * @param activeNodes ids of the tasks' nodes that are not down
 * @param matchesNoNode whether it is global, and no node meets its constraints
 */
record Snapshot(Service service, List<Task> tasks, Set<String> activeNodes, boolean matchesNoNode) {

    private static final int MAX_NOTES = 3;

    static boolean isOnTrial(Service service) {
        return Canaries.isOpen(service) && service.getUpdateStatus().getState() == UpdateStatus.State.UPDATING;
    }

    /** Whether tasks outside the slots tell the progress. A list of up-to-date tasks leaves them out. */
    static boolean needsAllTasks(Service service) {
        return isOnTrial(service) || isInPreStart(service);
    }

    /** Whether the service waits for the task of a pre_start step. */
    static boolean isInPreStart(Service service) {
        return service.getPreStart().getState() == PreStartStatus.State.DUE
                && !service.getPreStart().getTaskId().isEmpty()
                && service.getUpdateStatus().getState() != UpdateStatus.State.PAUSED;
    }

    /** Whether an update or a rollback is under way. */
    boolean isUpdating() {
        var state = service.getUpdateStatus().getState();
        return state == UpdateStatus.State.UPDATING || state == UpdateStatus.State.ROLLBACK_STARTED;
    }

    /** The dependencies that hold up the update or a task, as their reasons name them. */
    List<Dependency> awaited() {
        var names = Stream.concat(
                        Stream.of(Explained.of(service.getUpdateStatus())),
                        tasks.stream().filter(TaskStates::active).map(Explained::of))
                .filter(why -> why.is(Code.WAITS_FOR_SERVICE, Code.SERVICE_FAILED, Code.SERVICE_UNAVAILABLE))
                .flatMap(why -> why.reason().getSubjectsList().stream())
                .map(Names::key)
                .toList();
        return service.getSpec().getDependenciesList().stream()
                .filter(dependency -> names.contains(Names.key(dependency.getService())))
                .toList();
    }

    /** The notes on the placement of the active tasks. */
    List<String> notes() {
        return tasks.stream()
                .filter(TaskStates::active)
                .map(Task::getPlacementNote)
                .filter(note -> !note.isEmpty())
                .distinct()
                .limit(MAX_NOTES)
                .toList();
    }
}
