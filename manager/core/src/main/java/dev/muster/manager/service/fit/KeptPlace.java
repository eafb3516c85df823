package dev.muster.manager.service.fit;

import dev.muster.api.Hooks;
import dev.muster.api.Resources;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.manager.service.placement.GenericPool;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SlotNames;
import java.util.HashSet;
import java.util.Set;

/**
 * The room on a node that is kept for the next task of a slot. It also counts as one of the service's replicas there.
 *
 * @param task of the slot: the one that had the place, or any other if the slot arrives
 */
record KeptPlace(Claim claim, Task task, Resources reserved, Set<HostPort> ports) {
    enum Claim {
        /** The next task needs no more than the last one had here. */
        RETURNS,
        /** It needs more. Only what the last one had is kept. */
        GROWS,
        /** An operation brings the slot's data here. */
        ARRIVES;

        /**
         * Whether a slot has to leave room for another one. If the node is too small for both, they must not wait for
         * each other. Two that arrive wait no longer than their operations.
         */
        boolean yieldsTo(Claim other) {
            return switch (this) {
                case RETURNS -> false;
                case GROWS -> other != GROWS;
                case ARRIVES -> true;
            };
        }
    }

    static KeptPlace arriving(Task task, ServiceRevision revision) {
        return new KeptPlace(
                Claim.ARRIVES, task, revision.getTask().getResources().getReservations(), HostPort.of(revision));
    }

    /** What the last task had, as far as the next one needs it. */
    static KeptPlace between(Task last, ServiceRevision before, ServiceRevision next) {
        var had = before.getTask().getResources().getReservations();
        var needs = next.getTask().getResources().getReservations();
        var kept = needs.toBuilder()
                .setNanoCpus(Math.min(had.getNanoCpus(), needs.getNanoCpus()))
                .setMemoryBytes(Math.min(had.getMemoryBytes(), needs.getMemoryBytes()));
        if (!new GenericPool(last.getAssignedResourcesList()).covers(needs.getGenericList())) {
            kept.clearGeneric().addAllGeneric(had.getGenericList());
        }
        var ports = new HashSet<>(HostPort.of(next));
        boolean grows = ports.retainAll(HostPort.of(before)) || !kept.build().equals(needs);
        return new KeptPlace(grows ? Claim.GROWS : Claim.RETURNS, last, kept.build(), ports);
    }

    /** A pre_start step prepares the volumes of its slot, so it goes where the slot does. */
    boolean isFor(Task other) {
        return other.getSlot() == task.getSlot()
                && other.getServiceId().equals(task.getServiceId())
                && (!TaskStates.extra(other) || Hooks.isPreStart(other));
    }

    boolean isFor(TaskGroup group) {
        return group.serviceId().equals(task.getServiceId())
                && group.tasks().stream().anyMatch(this::isFor);
    }

    String describe(ClusterState state) {
        return SlotNames.of(state, task)
                + (claim == Claim.ARRIVES ? ", whose data is moving there" : ", which will start there again");
    }
}
