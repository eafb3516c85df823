package dev.muster.manager.state.index;

import dev.muster.api.Ids;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Resources;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.collection.Index;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.object.Slot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The indexes of tasks. Immutable: {@link #with} gives the index of the next state.
 *
 * @param bySlot tasks of each slot of each service
 * @param extra tasks of each service that are outside its slots
 * @param byNode tasks of each node, ended ones too
 * @param leftByNode tasks of each node that stop or have ended, and had mounts or generic resources
 * @param byState tasks by desired and observed state
 * @param byNetwork tasks not ended that have an address in a network
 * @param byRevision how many tasks name a revision
 * @param running how many tasks of a service run and are not told to stop
 * @param waiting tasks that wait for the scheduler and are still wanted, by revision
 * @param placeless wanted tasks that were considered, and got no node or no address
 * @param awaitingNode tasks that are kept although their node is down
 * @param fenced tasks with a fence that have not ended
 * @param leased tasks with a lease that have not ended
 * @param failing wanted tasks in whose slot others failed lately, by revision
 * @param loads the total load of the tasks assigned to each node
 */
public record TaskIndex(
        PersistentMap<String, Index<Slot, Task>> bySlot,
        Index<String, Task> extra,
        Index<String, Task> byNode,
        Index<String, Task> leftByNode,
        Index<StatePair, Task> byState,
        Index<String, Task> byNetwork,
        PersistentMap<String, Integer> byRevision,
        PersistentMap<String, Integer> running,
        Index<String, Task> waiting,
        PersistentMap<String, Task> placeless,
        PersistentMap<String, Task> awaitingNode,
        PersistentMap<String, Task> fenced,
        PersistentMap<String, Task> leased,
        Index<String, Task> failing,
        PersistentMap<String, NodeLoad> loads) {
    static final TaskIndex EMPTY = new TaskIndex(
            PersistentMap.ofTexts(),
            Index.ofTexts(),
            Index.ofTexts(),
            Index.ofTexts(),
            Index.rankedBy(StatePair::rank),
            Index.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            Index.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            Index.ofTexts(),
            PersistentMap.ofTexts());

    private static final Index<Slot, Task> NO_SLOTS = Index.rankedBy(Slot::rankInService);

    /** Desired and observed state of a task. */
    public record StatePair(TaskState desired, TaskState observed) implements Comparable<StatePair> {
        static StatePair of(Task task) {
            return new StatePair(task.getDesiredState(), task.getStatus().getState());
        }

        private long rank() {
            return (long) TaskStates.order(desired) << Integer.SIZE | TaskStates.order(observed);
        }

        @Override
        public int compareTo(StatePair other) {
            return Long.compare(rank(), other.rank());
        }
    }

    public NodeLoad load(String nodeId) {
        return loads.getOrDefault(nodeId, NodeLoad.NONE);
    }

    /** The slots of a service that have tasks. */
    public Index<Slot, Task> slots(String serviceId) {
        return bySlot.getOrDefault(serviceId, NO_SLOTS);
    }

    /** The index after a task was created ({@code before} null), changed, or deleted ({@code after} null). */
    TaskIndex with(
            String id, @Nullable Task before, @Nullable Task after, PersistentMap<String, ServiceRevision> revisions) {
        if (before != null && after != null && !sameRevision(before, after)) {
            return with(id, before, null, revisions).with(id, null, after, revisions);
        }
        return new TaskIndex(
                slots(id, replica(before), replica(after)),
                extra.with(id, extraOf(before), extraOf(after), after),
                byNode.with(id, node(before), node(after), after),
                leftByNode.with(id, leftNode(before, revisions), leftNode(after, revisions), after),
                byState.with(id, state(before), state(after), after),
                byNetwork.withAll(id, liveNetworks(before), liveNetworks(after), after),
                count(before, after),
                countRunning(replica(before), replica(after)),
                waiting.with(id, awaitedRevision(before), awaitedRevision(after), after),
                after != null && isPlaceless(after) ? placeless.plus(id, after) : placeless.minus(id),
                after != null && after.getAwaitsNode() ? awaitingNode.plus(id, after) : awaitingNode.minus(id),
                after != null && after.hasFence() && !TaskStates.ended(after)
                        ? fenced.plus(id, after)
                        : fenced.minus(id),
                after != null && after.hasLease() && !TaskStates.ended(after)
                        ? leased.plus(id, after)
                        : leased.minus(id),
                failing.with(id, failingRevision(before), failingRevision(after), after),
                weigh(before, after, revisions));
    }

    private static boolean sameRevision(Task one, Task other) {
        return one.getRevision() == other.getRevision() && one.getServiceId().equals(other.getServiceId());
    }

    private static @Nullable Task replica(@Nullable Task task) {
        return task == null || TaskStates.extra(task) ? null : task;
    }

    private static @Nullable String extraOf(@Nullable Task task) {
        return task != null && TaskStates.extra(task) ? task.getServiceId() : null;
    }

    private static @Nullable String node(@Nullable Task task) {
        return task == null || task.getNodeId().isEmpty() ? null : task.getNodeId();
    }

    private static @Nullable String leftNode(@Nullable Task task, PersistentMap<String, ServiceRevision> revisions) {
        if (task == null || TaskStates.active(task)) {
            return null;
        }
        // The revision may be deleted just before its last task, which must still leave the index.
        var revision = revisions.get(Ids.revision(task));
        boolean mounts = revision == null
                || revision.getTask().getContainer().getMountsCount() > 0
                || task.getStatus().getContainer().getFoundMountsCount() > 0;
        return mounts || task.getAssignedResourcesCount() > 0 ? node(task) : null;
    }

    private static @Nullable StatePair state(@Nullable Task task) {
        return task == null ? null : StatePair.of(task);
    }

    private static @Nullable String awaitedRevision(@Nullable Task task) {
        return task != null && task.getStatus().getState() == TaskState.TASK_PENDING && TaskStates.active(task)
                ? Ids.revision(task)
                : null;
    }

    private static boolean isPlaceless(Task task) {
        return !TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                && !task.getStatus().getErr().isEmpty()
                && !TaskStates.stopRequested(task);
    }

    private static @Nullable String failingRevision(@Nullable Task task) {
        return task != null
                        && task.getFailuresCount() > 0
                        && TaskStates.order(task.getDesiredState()) <= TaskStates.order(TaskState.TASK_COMPLETE)
                ? Ids.revision(task)
                : null;
    }

    private PersistentMap<String, Index<Slot, Task>> slots(String id, @Nullable Task before, @Nullable Task after) {
        if (before == null && after == null) {
            return bySlot;
        }
        var serviceId = (after == null ? Objects.requireNonNull(before) : after).getServiceId();
        var slots = slots(serviceId)
                .with(id, before == null ? null : Slot.filed(before), after == null ? null : Slot.filed(after), after);
        return slots.entries().isEmpty() ? bySlot.minus(serviceId) : bySlot.plus(serviceId, slots);
    }

    private static Set<String> liveNetworks(@Nullable Task task) {
        if (task == null || TaskStates.ended(task) || task.getNetworksCount() == 0) {
            return Set.of();
        }
        var networks = new TreeSet<String>();
        for (NetworkAttachment attachment : task.getNetworksList()) {
            networks.add(attachment.getNetworkId());
        }
        return networks;
    }

    private PersistentMap<String, Integer> count(@Nullable Task before, @Nullable Task after) {
        if (before != null && after != null) {
            return byRevision;
        }
        var revisionId = Ids.revision(after == null ? Objects.requireNonNull(before) : after);
        int count = byRevision.getOrDefault(revisionId, 0) + (after == null ? -1 : 1);
        return count == 0 ? byRevision.minus(revisionId) : byRevision.plus(revisionId, count);
    }

    private PersistentMap<String, Integer> countRunning(@Nullable Task before, @Nullable Task after) {
        if (runs(before) == runs(after)) {
            return running;
        }
        var serviceId = (after == null ? Objects.requireNonNull(before) : after).getServiceId();
        int count = running.getOrDefault(serviceId, 0) + (runs(after) ? 1 : -1);
        return count == 0 ? running.minus(serviceId) : running.plus(serviceId, count);
    }

    private static boolean runs(@Nullable Task task) {
        return task != null && TaskStates.healthy(task);
    }

    private PersistentMap<String, NodeLoad> weigh(
            @Nullable Task before, @Nullable Task after, PersistentMap<String, ServiceRevision> revisions) {
        // The most frequent change, a report that does not affect the task's load, leaves the sums alone.
        if (before != null && after != null && weighsTheSame(before, after)) {
            return loads;
        }
        return weigh(weigh(loads, before, revisions, -1), after, revisions, 1);
    }

    private static boolean weighsTheSame(Task before, Task after) {
        return TaskStates.holds(before) == TaskStates.holds(after)
                && TaskStates.active(before) == TaskStates.active(after)
                && before.getNodeId().equals(after.getNodeId());
    }

    /** A task of a global service comes with its node, but adds no load there until the scheduler has confirmed it. */
    private static PersistentMap<String, NodeLoad> weigh(
            PersistentMap<String, NodeLoad> loads,
            @Nullable Task task,
            PersistentMap<String, ServiceRevision> revisions,
            int by) {
        if (task == null || !TaskStates.holds(task) || Hooks.isPreStart(task)) {
            return loads;
        }
        var revision = revisions.get(Ids.revision(task));
        var reserved = revision == null
                ? Resources.getDefaultInstance()
                : revision.getTask().getResources().getReservations();
        var changed = loads.getOrDefault(task.getNodeId(), NodeLoad.NONE)
                .change(task.getServiceId(), TaskStates.active(task), reserved, by);
        return changed.isNone() ? loads.minus(task.getNodeId()) : loads.plus(task.getNodeId(), changed);
    }

    public Collection<Task> inSlot(Slot slot) {
        var slots = slots(slot.serviceId());
        if (slot.number() != 0 || !slot.nodeId().isEmpty()) {
            return slots.at(slot).values();
        }
        // The first task of a job: it is filed under the node that it was given.
        var tasks = new ArrayList<Task>();
        slots.entries()
                .headMap(Slot.replica(slot.serviceId(), 1))
                .values()
                .forEach(filed -> tasks.addAll(filed.values()));
        return Collections.unmodifiableList(tasks);
    }
}
