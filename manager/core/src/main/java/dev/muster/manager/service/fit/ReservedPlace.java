package dev.muster.manager.service.fit;

import dev.muster.api.Resources;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.GenericPool;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/**
 * The room on a node that is reserved for the next task of a slot. Unless it only stands by, it also counts as one of the
 * service's replicas there.
 *
 * @param task of the slot: the one that had the place, or any other if the slot arrives
 * @param home only for a standby place, while the slot's node is up: the id of that node
 */
record ReservedPlace(Claim claim, Task task, Resources reserved, Set<HostPort> ports, String home) {
    private static final Comparator<Task> PRECEDENCE =
            Comparator.comparing(Task::getServiceId).thenComparingLong(Task::getSlot);

    enum Claim {
        /** The next task needs no more than the last one had here. */
        RETURNS,
        /** It needs more. Only what the last one had is kept. */
        GROWS,
        /** An operation brings the slot's data here. */
        ARRIVES,
        /** The slot would come here in a failover. */
        STANDS_BY,
        /** It arrives where it has stood by. */
        TAKES_OVER;

        /**
         * Whether a slot has to leave room for another one. If the node is too small for both, they must not wait for
         * each other. Two that arrive wait no longer than their operations.
         */
        boolean yieldsTo(Claim other) {
            return switch (this) {
                case RETURNS -> false;
                case GROWS -> other != GROWS;
                case ARRIVES -> true;
                case STANDS_BY, TAKES_OVER -> other != STANDS_BY;
            };
        }
    }

    /** All that a task of the revision needs. */
    static ReservedPlace whole(Claim claim, Task task, ServiceRevision revision, String home) {
        return new ReservedPlace(
                claim, task, revision.getTask().getResources().getReservations(), HostPort.of(revision), home);
    }

    /** What the last task had, as far as the next one needs it. */
    static ReservedPlace between(Task last, ServiceRevision before, ServiceRevision next) {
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
        return new ReservedPlace(grows ? Claim.GROWS : Claim.RETURNS, last, kept.build(), ports, "");
    }

    boolean standsBy() {
        return claim == Claim.STANDS_BY;
    }

    /**
     * Slots that would lose their node together need room together, so one of them has to look for another standby node.
     * Once that node is lost, the first to fail over gets the room.
     */
    boolean yieldsTo(ReservedPlace other) {
        return claim.yieldsTo(other.claim)
                || (!home.isEmpty() && home.equals(other.home) && PRECEDENCE.compare(other.task, task) < 0);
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

    String describe(ClusterState state, String host) {
        var slot = SlotNames.of(state, task);
        return switch (claim) {
            case RETURNS, GROWS -> host + " keeps room for " + slot + ", which will start there again";
            case ARRIVES, TAKES_OVER -> host + " keeps room for " + slot + ", whose data is moving there";
            case STANDS_BY -> "room on " + host + " is kept for a failover of " + slot;
        };
    }
}
