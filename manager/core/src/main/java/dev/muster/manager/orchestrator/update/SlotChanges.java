package dev.muster.manager.orchestrator.update;

import dev.muster.api.ChangeSet;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskUpdate;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.orchestrator.slot.StopFirst;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.fit.Fit;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The changes that one pass of an update makes to the slots of its service, each in a change set of its own: a report
 * that comes in between costs only its slot a retry. One thread, one pass.
 */
final class SlotChanges {
    private final ClusterState state;
    private final Service service;
    private final boolean startsFirst;
    private final Instant now;
    private final RandomGenerator random;
    private final Capacity room;
    private final Map<Slot, ChangeSetBuilder> changes = new TreeMap<>();

    SlotChanges(ClusterState state, Service service, boolean startsFirst, Instant now, RandomGenerator random) {
        this.state = state;
        this.service = service;
        this.startsFirst = startsFirst;
        this.now = now;
        this.random = random;
        this.room = new Capacity(state, service);
    }

    List<ChangeSet> changeSets() {
        return changes.values().stream().map(ChangeSetBuilder::build).toList();
    }

    /** Records the progress on a task, if it has changed. */
    void note(Slot slot, Task task, TaskUpdate mark) {
        if (!task.getUpdate().equals(mark)) {
            of(slot).update(task.toBuilder().setUpdate(mark).build());
        }
    }

    /** Adopts an up-to-date task that is already in the slot, or puts a new task into it. */
    void begin(SlotTasks slot, long run) {
        var mark = TaskUpdate.newBuilder().setRun(run);
        var upToDate = slot.upToDate(state, service);
        // A start-first task that is not prepared yet cannot be held back any more, if the order has changed.
        if (upToDate.filter(task -> startsFirst || !isUnprepared(slot, task)).isEmpty()) {
            replace(slot, mark);
            return;
        }
        var task = upToDate.get();
        note(slot.slot(), task, mark.build());
        if (TaskStates.up(task) || (!startsFirst && slot.waitingBeside(task).isEmpty())) {
            stopOthers(slot, task);
        }
    }

    /** Whether the task is not prepared, and an old task that users count on does not wait for that. */
    private static boolean isUnprepared(SlotTasks slot, Task task) {
        return !SlotTasks.hasStarted(task)
                && serving(slot).filter(old -> !StopFirst.waits(old)).isPresent();
    }

    /** Lets the node of the slot's old task pull the new image, since the new task will probably run there. */
    void pullAhead(SlotTasks slot) {
        var image = service.getSpec().getTask().getContainer().getImage();
        slot.furthest()
                .filter(old -> TaskStates.active(old) && old.getNextRevision() != service.getRevision())
                .filter(old ->
                        !state.revision(old).getTask().getContainer().getImage().equals(image))
                .ifPresent(old -> of(slot.slot())
                        .update(old.toBuilder()
                                .setNextRevision(service.getRevision())
                                .build()));
    }

    /** Ends the old tasks of a slot in which the new one runs. */
    void retireOld(SlotTasks slot) {
        slot.upToDate(state, service).filter(TaskStates::up).ifPresent(task -> stopOthers(slot, task));
    }

    /**
     * Helps a task that has no place. A start-first task is abandoned if it would fit in place of the old task, which
     * then stops first. An old task that waits stops immediately if its successor cannot be placed before that.
     */
    void makeRoom(SlotTasks slot, Task waiting, TaskUpdate mark) {
        if (Dependencies.isWaiting(waiting)) {
            return;
        }
        var first = slot.waitingBeside(waiting);
        if (first.isPresent()) {
            first.filter(old -> lacksOnlyItsAddress(waiting, old) || room.isDeadlocked(old))
                    .ifPresent(old -> stop(slot, old));
        } else if (startsFirst
                && old(slot, waiting)
                        .filter(task -> !fitsBeside(task) && room.isInPlaceOf(task))
                        .isPresent()) {
            stopFirst(slot, mark.toBuilder());
        }
    }

    /** Whether the task has got no address in networks in which the old task has one. */
    private boolean lacksOnlyItsAddress(Task waiting, Task old) {
        var before = state.revision(old);
        var after = state.revision(waiting);
        return waiting.getStatus().getState() == TaskState.TASK_NEW
                && old.getNetworksCount() > 0
                && networks(before).containsAll(networks(after))
                && (before.getEndpoint().getPortsCount() > 0
                        || after.getEndpoint().getPortsCount() == 0);
    }

    private static List<String> networks(ServiceRevision revision) {
        return revision.getTask().getNetworksList().stream()
                .map(NetworkAttachmentConfig::getTarget)
                .toList();
    }

    private void replace(SlotTasks slot, TaskUpdate.Builder mark) {
        mark.setAdded(slot.furthest().isEmpty());
        var living = serving(slot).or(() -> new SlotTasks(slot.slot(), slot.living()).furthest());
        if (!startsFirst
                || living.filter(task -> !fitsBeside(task) && room.isInPlaceOf(task))
                        .isPresent()) {
            stopFirst(slot, mark);
            return;
        }
        var task = newTask(slot, mark);
        // Only one old task is kept until the new one runs: the task that serves, or is closest to serving.
        living.ifPresent(kept -> {
            task.setReplaces(kept.getId());
            of(slot.slot())
                    .update(kept.toBuilder()
                            .setSuccessor(task.getId())
                            .clearStopsFirstSince()
                            .build());
        });
        stopAllBut(slot, living);
        of(slot.slot()).create(task.build());
    }

    private void stopFirst(SlotTasks slot, TaskUpdate.Builder mark) {
        var task = NewTasks.checked(state, service, newTask(slot, mark));
        var kept = serving(slot);
        kept.ifPresent(old -> of(slot.slot()).update(StopFirst.waitingFor(old, task.getId(), now)));
        stopAllBut(slot, kept);
        kept.or(slot::furthest).ifPresent(leaving -> NewTasks.after(task, leaving, now));
        of(slot.slot()).create(task.build());
    }

    /** The task that users count on: it runs, or is about to run again after a restart or a move. */
    private static Optional<Task> serving(SlotTasks slot) {
        return slot.tasks().stream()
                .filter(task -> TaskStates.active(task) && SlotTasks.hasStarted(task))
                .max(Comparator.comparingInt(
                        task -> TaskStates.order(task.getStatus().getState())));
    }

    private void stopAllBut(SlotTasks slot, Optional<Task> kept) {
        slot.living().stream().filter(task -> !kept.equals(Optional.of(task))).forEach(task -> stop(slot, task));
    }

    private void stop(SlotTasks slot, Task task) {
        of(slot.slot()).update(NewTasks.desire(task, TaskState.TASK_SHUTDOWN));
    }

    private Task.Builder newTask(SlotTasks slot, TaskUpdate.Builder mark) {
        var task =
                NewTasks.of(service, random, now).setSlot(slot.slot().number()).setUpdate(mark);
        if (NewTasks.needNoAllocation(state, service)) {
            NewTasks.pending(task);
        }
        return Mode.of(service).perNode() ? task.setNodeId(slot.slot().nodeId()) : task;
    }

    private boolean fitsBeside(Task old) {
        boolean stays = Mode.of(service).perNode()
                || Fit.tyingVolume(state, service, old).isPresent();
        return stays ? room.isBeside(old) : room.takePlace();
    }

    /** The task that still serves while the new one waits. */
    private static Optional<Task> old(SlotTasks slot, Task waiting) {
        var others =
                slot.living().stream().filter(task -> !task.equals(waiting)).toList();
        return new SlotTasks(slot.slot(), others).furthest();
    }

    void stopOthers(SlotTasks slot, Task kept) {
        slot.living().stream()
                .filter(task -> !task.getId().equals(kept.getId()))
                // Two up-to-date tasks: one is leaving its node, and stays until the other runs.
                .filter(task -> Dirtiness.dirty(state, service, task) || !slot.isMoving())
                .forEach(old -> stop(slot, old));
    }

    private ChangeSetBuilder of(Slot slot) {
        return changes.computeIfAbsent(slot, _ -> new ChangeSetBuilder(now, UpdateRun.ORIGIN).require(service));
    }
}
