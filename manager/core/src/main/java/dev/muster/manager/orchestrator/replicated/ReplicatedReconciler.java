package dev.muster.manager.orchestrator.replicated;

import dev.muster.api.ChangeSet;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.Canaries;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.PassLimit;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Keeps the number of slots of each replicated service equal to its replicas. New tasks get the service's current
 * revision; the update loop handles outdated tasks, and the restart loop handles ended ones. Slots that are no longer
 * alive and do not count as a replica are removed with their history.
 */
public final class ReplicatedReconciler implements ControlLoop {
    /** Tasks in one change set: enough to keep change sets few, and few enough that a conflict costs little. */
    private static final int CHUNK = 500;

    @Override
    public String name() {
        return "replicated";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        var limit = new PassLimit(state, now);
        for (var service : Mode.touched(state, touched, Mode.REPLICATED)) {
            if (!isComplete(state, service)) {
                reconcile(state, Canaries.stable(service), limit, now, random, changeSets);
            }
        }
        return limit.decided(Decision.propose(changeSets));
    }

    /** Whether the service has as many slots as replicas, and all are alive. Much cheaper than a look at each slot's history. */
    private static boolean isComplete(ClusterState state, Service service) {
        var slots = state.slots(service.getId());
        if (slots.size() != Mode.replicas(service)
                || (!slots.isEmpty() && slots.firstKey().number() == 0)) {
            return false;
        }
        for (var tasks : slots.values()) {
            if (!hasLiveTask(tasks.values())) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasLiveTask(Collection<Task> tasks) {
        for (var task : tasks) {
            if (SlotTasks.alive(task)) {
                return true;
            }
        }
        return false;
    }

    private void reconcile(
            ClusterState state,
            Service service,
            PassLimit limit,
            Instant now,
            RandomGenerator random,
            List<ChangeSet> changeSets) {
        var held = new ArrayList<SlotTasks>();
        var dead = new TreeMap<Long, SlotTasks>(Long::compareUnsigned);
        var slots = SlotTasks.all(state, service);
        for (var slot : slots) {
            if (slot.isHeld(service)) {
                held.add(slot);
            } else {
                dead.put(slot.slot().number(), slot);
            }
        }
        long replicas = Mode.replicas(service);
        List<SlotTasks> surplus = List.of();
        List<Long> returning = List.of();
        if (ReplicaIdentity.has(service.getSpec().getTask())) {
            var members = ScaleDown.lowest(slots, replicas);
            surplus = held.stream()
                    .filter(slot -> !members.contains(slot.slot().number()))
                    .toList();
            held.removeIf(slot -> !members.contains(slot.slot().number()));
            returning = dead.keySet().stream().filter(members::contains).toList();
        } else if (Long.compareUnsigned(held.size(), replicas) > 0) {
            surplus = ScaleDown.byPriority(held).subList((int) replicas, held.size());
        }
        if (Long.compareUnsigned(held.size(), replicas) < 0) {
            var numbers = numbers(held, returning, limit.creations(replicas - held.size()));
            fill(state, service, numbers, dead, now, random, changeSets);
        }
        returning.forEach(dead::remove);
        remove(service, surplus, limit, now, changeSets);
        remove(service, List.copyOf(dead.values()), limit, now, changeSets);
    }

    /** The slots to fill: first those of replicas that return, then the lowest free ones. */
    private static List<Long> numbers(List<SlotTasks> held, List<Long> returning, int count) {
        var taken = new HashSet<>(returning);
        held.forEach(slot -> taken.add(slot.slot().number()));
        var free = Stream.iterate(1L, number -> number + 1).filter(number -> !taken.contains(number));
        return Stream.concat(returning.stream(), free).limit(count).toList();
    }

    /** A dead slot that is used again keeps its history. */
    private void fill(
            ClusterState state,
            Service service,
            List<Long> numbers,
            Map<Long, SlotTasks> dead,
            Instant now,
            RandomGenerator random,
            List<ChangeSet> changeSets) {
        var changes = new ChangeSetBuilder(now, name()).require(service);
        boolean allocated = NewTasks.needNoAllocation(state, service);
        for (long number : numbers) {
            var leaving = Optional.ofNullable(dead.remove(number));
            var task = NewTasks.checked(state, service, NewTasks.inSlot(service, leaving, random, now))
                    .setSlot(number);
            changes.create((allocated ? NewTasks.pending(task) : task).build());
            if (changes.size() == CHUNK) {
                changeSets.add(changes.build());
                changes = new ChangeSetBuilder(now, name()).require(service);
            }
        }
        changeSets.add(changes.build());
    }

    private void remove(
            Service service, List<SlotTasks> slots, PassLimit limit, Instant now, List<ChangeSet> changeSets) {
        var changes = new ChangeSetBuilder(now, name()).require(service);
        var leaving = slots.stream()
                .filter(slot -> slot.tasks().stream().anyMatch(task -> task.getDesiredState() != TaskState.TASK_REMOVE))
                .toList();
        for (var slot : leaving.subList(0, limit.changes(leaving.size()))) {
            for (var task : slot.tasks()) {
                if (task.getDesiredState() != TaskState.TASK_REMOVE) {
                    changes.update(NewTasks.desire(task, TaskState.TASK_REMOVE));
                }
            }
            if (changes.size() >= CHUNK) {
                changeSets.add(changes.build());
                changes = new ChangeSetBuilder(now, name()).require(service);
            }
        }
        changeSets.add(changes.build());
    }
}
