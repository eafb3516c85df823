package dev.muster.manager.state.index;

import dev.muster.api.Task;
import dev.muster.api.TaskState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the tasks of one state by their states and revisions, as loops do to find their work. Immutable. */
public final class TaskQueries {
    private final TaskIndex index;

    public TaskQueries(TaskIndex index) {
        this.index = index;
    }

    /** Tasks in exactly these states, by id. */
    public SortedMap<String, Task> tasksIn(TaskState desired, TaskState observed) {
        return index.byState().at(new TaskIndex.StatePair(desired, observed));
    }

    /** Tasks in this observed state whatever is desired, ordered by desired state, then id. */
    public List<Task> tasksObserved(TaskState observed) {
        return tasks(pair -> pair.observed() == observed);
    }

    /** Tasks with this desired state whatever is observed, ordered by observed state, then id. */
    public List<Task> tasksDesired(TaskState desired) {
        return tasks(pair -> pair.desired() == desired);
    }

    private List<Task> tasks(Predicate<TaskIndex.StatePair> wanted) {
        var tasks = new ArrayList<Task>();
        index.byState().entries().forEach((pair, found) -> {
            if (wanted.test(pair)) {
                tasks.addAll(found.values());
            }
        });
        return Collections.unmodifiableList(tasks);
    }

    /** The tasks in a service's slots, and then its {@link #extraTasks}. */
    public List<Task> ofService(String serviceId) {
        var tasks = new ArrayList<Task>();
        index.slots(serviceId).entries().values().forEach(slot -> tasks.addAll(slot.values()));
        tasks.addAll(extraTasks(serviceId));
        return Collections.unmodifiableList(tasks);
    }

    /** The tasks in all slots of a service, without its {@link #extraTasks}. */
    public Stream<Task> inSlots(String serviceId) {
        return index.slots(serviceId).entries().values().stream().flatMap(slot -> slot.values().stream());
    }

    /** The service's tasks that are outside its slots, by id. */
    public Collection<Task> extraTasks(String serviceId) {
        return index.extra().at(serviceId).values();
    }

    /** The node's tasks that stop or have ended, and had mounts or generic resources. */
    public Collection<Task> tasksThatLeft(String nodeId) {
        return index.leftByNode().at(nodeId).values();
    }

    /** How many tasks name the revision. */
    public int tasksOfRevision(String revisionId) {
        return index.byRevision().getOrDefault(revisionId, 0);
    }

    /** How many tasks of the service run and are not told to stop. */
    public int runningTasks(String serviceId) {
        return index.running().getOrDefault(serviceId, 0);
    }

    /** The ids of the services that have tasks, removed services too. */
    public Set<String> servicesWithTasks() {
        return index.bySlot().keySet();
    }

    /** Tasks that wait for a node and are still wanted: by revision id, then by id. */
    public SortedMap<String, ? extends SortedMap<String, Task>> waitingTasks() {
        return index.waiting().entries();
    }

    /** Wanted tasks that were considered, and got no node or no address, by id. */
    public Collection<Task> placelessTasks() {
        return index.placeless().values();
    }

    /** Tasks that are kept although their node is down, by id. */
    public Map<String, Task> tasksAwaitingNodes() {
        return index.awaitingNode();
    }

    /** Wanted tasks of the revision that remember failures in their slot, by id. */
    public SortedMap<String, Task> tasksWithFailures(String revisionId) {
        return index.failing().at(revisionId);
    }

    /** Tasks with a fence that have not ended, by id. */
    public Collection<Task> fencedTasks() {
        return index.fenced().values();
    }

    /** Tasks with a lease that have not ended, by id. */
    public Collection<Task> leasedTasks() {
        return index.leased().values();
    }
}
