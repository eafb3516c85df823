package dev.muster.manager.orchestrator.slot;

import dev.muster.api.Network;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.placement.FailureHistory;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Creates the tasks that replace crashed, lost and moved ones. A replacement has the service's current revision, unless
 * an update to it has not produced a running task yet: that revision may not work, or may need a migration that has not
 * completed. The replacement then has the revision of the task that it replaces, and the update deals with it later.
 * Caches its results; one thread, one pass.
 */
public final class Replacements {
    private final ClusterState state;
    private final RandomGenerator random;
    private final Instant now;
    private final Map<String, Boolean> unproven = new HashMap<>();

    public Replacements(ClusterState state, RandomGenerator random, Instant now) {
        this.state = state;
        this.random = random;
        this.now = now;
    }

    /**
     * The task that replaces another one in its slot. It inherits the restart and failure history if both have the same
     * revision.
     */
    public Task.Builder of(Service service, Task earlier) {
        var task = resuming(NewTasks.of(service, random, now), service, earlier).setSlot(earlier.getSlot());
        if (!SlotVolumes.hasRun(earlier)) {
            NewTasks.checked(state, service, task);
        }
        if (Mode.of(service).perNode()) {
            task.setNodeId(earlier.getNodeId());
        }
        if (earlier.getRevision() != task.getRevision()) {
            return task;
        }
        task.addAllFailures(FailureHistory.handedOn(earlier, now));
        return earlier.hasRestarts() ? task.setRestarts(earlier.getRestarts()) : task;
    }

    /** The same task, to start at this time or later: after the slot's old task if it has not ended, else after this one. */
    public Task.Builder after(Service service, Task earlier, Instant notBefore) {
        var leaving = SlotTasks.around(state, service, earlier)
                .waitingBeside(earlier)
                .or(() -> awaitedBy(earlier))
                .orElse(earlier);
        return NewTasks.after(of(service, earlier), leaving, notBefore);
    }

    /** The stopping task whose end this one waits for. It holds the slot's ports and devices longer than this one. */
    private Optional<Task> awaitedBy(Task task) {
        if (task.getDesiredState() != TaskState.TASK_READY) {
            return Optional.empty();
        }
        return state.task(task.getReplaces()).filter(old -> TaskStates.holds(old) && !TaskStates.active(old));
    }

    /** Gives a new task the revision with which the earlier task's work goes on, and frees it from dependencies. */
    public Task.Builder resuming(Task.Builder task, Service service, Task earlier) {
        if (!SlotTasks.hasStarted(earlier)) {
            return task;
        }
        if (keepsRevision(service, earlier)) {
            return task.setRevision(earlier.getRevision()).setResumes(true);
        }
        return task.setResumes(!Dirtiness.dirty(state, service, earlier) || !isUnproven(service));
    }

    /** The successors of this task that do not run. If the task is replaced otherwise, they have to stop. */
    public List<Task> successors(Service service, Task task) {
        return task.getSuccessor().isEmpty()
                ? List.of()
                : SlotTasks.around(state, service, task).living().stream()
                        .filter(other -> !other.getId().equals(task.getId()) && !TaskStates.up(other))
                        .toList();
    }

    /** The successors that an update has created in vain, and that are no replacement: they have no node, or have failed. */
    public List<Task> stuckBeside(Service service, Task task) {
        return successors(service, task).stream()
                .filter(other -> other.getRevision() != task.getRevision() && keepsRevision(service, task))
                .filter(other -> SlotTasks.isPlaceless(other)
                        || TaskStates.ended(other)
                        || TaskStates.unhealthy(other)
                        || other.getRestarts().getTotal() > 0)
                .toList();
    }

    /**
     * The old task that was not restarted because this one was to take its place, if this one could not be prepared or
     * placed, and leaves the slot empty.
     */
    public Optional<Task> lostBefore(Service service, Task task) {
        boolean rejected = task.getStatus().getState() == TaskState.TASK_REJECTED;
        if (!(rejected || SlotTasks.isPlaceless(task)) || task.getResumes() || !isUnproven(service)) {
            return Optional.empty();
        }
        var slot = SlotTasks.around(state, service, task);
        return slot.lostPredecessor()
                .filter(old -> slot.living().size() == 1 && keepsRevision(service, old))
                .filter(old -> rejected || !madeRoom(old, task));
    }

    /** Whether the old task was stopped so that this one can be placed, which may take a moment. */
    private boolean madeRoom(Task old, Task task) {
        return old.getSuccessor().equals(task.getId())
                && !SlotTasks.endedByItself(old)
                && !NodeEligibility.evicts(state.node(old.getNodeId()));
    }

    private boolean keepsRevision(Service service, Task task) {
        return SlotTasks.hasStarted(task)
                && Dirtiness.dirty(state, service, task)
                && isUnproven(service)
                && !hasLostItsData(service, task)
                && canBeCreated(state.revision(task).getTask());
    }

    /** Such a member starts empty, and the new revision may be what tells it to join the others, not to found a cluster. */
    private boolean hasLostItsData(Service service, Task task) {
        return Members.haveLocalVolumes(service)
                && !task.getNodeId().isEmpty()
                && (state.node(task.getNodeId()).isEmpty()
                        || SlotVolumes.owned(state, task).stream()
                                .anyMatch(name -> VolumeRecords.isForgotten(state, name, task.getNodeId())));
    }

    private boolean isUnproven(Service service) {
        return unproven.computeIfAbsent(service.getId(), _ -> {
            var update = service.getUpdateStatus().getState();
            boolean open = update == UpdateStatus.State.UPDATING
                    || update == UpdateStatus.State.PAUSED
                    || Dependencies.obstacle(state, service).isPresent();
            return open
                    && state.taskQueries()
                            .inSlots(service.getId())
                            .noneMatch(task -> task.getRevision() == service.getRevision() && TaskStates.up(task));
        });
    }

    /** Users may remove what only an earlier revision refers to. */
    private boolean canBeCreated(TaskSpec spec) {
        return spec.getContainer().getSecretsList().stream()
                        .allMatch(used -> state.secret(used.getSecretId()).isPresent())
                && spec.getContainer().getConfigsList().stream()
                        .allMatch(used -> state.config(used.getConfigId()).isPresent())
                && spec.getNetworksList().stream()
                        .noneMatch(used -> state.network(used.getTarget())
                                .map(Network::getPendingDelete)
                                .orElse(true));
    }
}
