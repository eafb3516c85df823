package dev.muster.manager.orchestrator.update;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.Optional;

/**
 * Ends a trial. Up-to-date tasks outside the slots become replicas, all in one change set: canaries after a promotion,
 * and standby tasks after a rollback. The tasks that they replace stop, or stand by. Used once, one thread.
 */
final class CanarySwitch {
    private final ClusterState state;
    private final Service service;
    private final Instant now;
    private final CanaryTasks tasks;
    private final ChangeSetBuilder changes;

    CanarySwitch(ClusterState state, Service service, Instant now) {
        this.state = state;
        this.service = service;
        this.now = now;
        this.tasks = new CanaryTasks(state, service);
        this.changes = new ChangeSetBuilder(now, CanaryReconciler.NAME).require(service);
    }

    /** Whether the rolling update has to wait, because a trial or its switch comes first. */
    static boolean holdsUpdate(ClusterState state, Service service) {
        var tasks = new CanaryTasks(state, service);
        return Canaries.isOpen(service)
                || tasks.living().stream()
                        .anyMatch(task -> task.getPurpose() == Task.Purpose.CANARY || tasks.isUpToDate(task));
    }

    Decision advance() {
        var until = Timestamps.instant(service.getCanary().getKeepUntil());
        boolean keeps = until.isAfter(now);
        var living = tasks.living();
        for (var task : living) {
            boolean usable = tasks.mayStay(task) && TaskStates.up(task);
            if (usable && tasks.isUpToDate(task)) {
                takeOver(task, keeps);
            } else if (!usable || !keeps || task.getPurpose() != Task.Purpose.STANDBY) {
                changes.update(CanaryTasks.stopped(task));
            }
        }
        var next = service.toBuilder();
        if (!Canaries.isOpen(service) && (!keeps || living.isEmpty())) {
            next.clearCanary();
        }
        if (!keeps && service.getCanary().hasKeepUntil()) {
            changes.automatic("StopStandby", service, "the time to keep the old tasks is over");
        }
        // Writing the service also wakes its rolling update.
        if (!changes.isEmpty() || next.hasCanary() != service.hasCanary()) {
            changes.update(next.build());
        }
        tasks.prune(changes);
        return keeps ? Decision.propose(changes).orWakeAt(until) : Decision.propose(changes);
    }

    private void takeOver(Task task, boolean keeps) {
        var replaced = SlotTasks.around(state, service, task).living();
        var kept = replaced.stream()
                .filter(old -> keeps && TaskStates.up(old) && !tasks.isUpToDate(old))
                .findFirst();
        for (var old : replaced) {
            changes.update(
                    kept.equals(Optional.of(old))
                            ? old.toBuilder()
                                    .setPurpose(Task.Purpose.STANDBY)
                                    .clearSuccessor()
                                    .clearStopsFirstSince()
                                    .build()
                            : CanaryTasks.stopped(old));
        }
        // A slot's newest task counts as its current one, so newer ones leave the slot.
        var purpose = task.getPurpose() == Task.Purpose.CANARY ? Task.Purpose.STANDBY : Task.Purpose.CANARY;
        SlotTasks.around(state, service, task).tasks().stream()
                .filter(old ->
                        TaskTimes.created(old).isAfter(TaskTimes.created(task)) && !kept.equals(Optional.of(old)))
                .forEach(old -> changes.update(
                        CanaryTasks.stopped(old).toBuilder().setPurpose(purpose).build()));
        changes.update(task.toBuilder().clearPurpose().build());
    }
}
