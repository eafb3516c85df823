package dev.muster.manager.scheduler;

import dev.muster.api.Explained;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.label.PlacementLabels;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.fit.TaskGroup;
import dev.muster.manager.service.volume.DataMount;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Gives each waiting task a node, or the reason why there is none. A task without a suitable node is checked again when
 * a node can take more than before. A task that waits for another service is checked again when that service changes.
 * Each placement relies on its node being unchanged: if the node was drained in between, the placement is rejected, and
 * the next pass places the task elsewhere. Services with a higher priority come first.
 */
public final class SchedulerReconciler implements ControlLoop {
    /** Tasks placed or explained in one pass: more would only delay the first ones. */
    private static final int MAX_TASKS = 4000;

    /**
     * How long a reason may be out of date after nodes changed: an explanation has to check all nodes for all waiting
     * tasks.
     */
    private static final Duration REVIEW = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "scheduler";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        if (state.taskQueries().waitingTasks().isEmpty()) {
            return Decision.NOTHING;
        }
        var pass = new PlacementPass(state, now, name(), MAX_TASKS);
        var groups = touched.everything() ? all(state) : worthRetrying(state, pass, touched);
        for (var group : byPriority(state, groups)) {
            if (pass.full()) {
                break;
            }
            pass.place(group);
        }
        var decision = new Decision(pass.changeSets(), pass.nextReview());
        if (pass.full()) {
            return decision.orWakeAt(now);
        }
        return touched.roomierNodes().isEmpty() && !pass.hasWithheldRoom()
                ? decision
                : decision.orWakeAt(now.plus(REVIEW));
    }

    private static List<TaskGroup> byPriority(ClusterState state, Collection<TaskGroup> groups) {
        var sorted = new TreeMap<Integer, List<TaskGroup>>(Comparator.reverseOrder());
        for (var group : groups) {
            int priority = state.service(group.serviceId())
                    .flatMap(service -> PlacementLabels.PRIORITY.of(service.getSpec()))
                    .orElse(0);
            sorted.computeIfAbsent(priority, _ -> new ArrayList<>()).add(group);
        }
        return sorted.values().stream()
                .flatMap(same -> same.stream().sorted(Comparator.comparing(group -> !hasLittleChoice(group))))
                .toList();
    }

    /** Whether a task of the group replaces one that had devices or local data. */
    private static boolean hasLittleChoice(TaskGroup group) {
        return (group.reservesDevices() || HomeVolumes.hasLocal(group.revision()))
                && group.tasks().stream().anyMatch(Task::getResumes);
    }

    private static Collection<TaskGroup> all(ClusterState state) {
        return state.taskQueries().waitingTasks().values().stream()
                .map(tasks -> group(state, tasks))
                .toList();
    }

    /**
     * The tasks worth trying: new ones, those that fit on a node that has more room now, and those whose service may no
     * longer have to wait.
     */
    private static Collection<TaskGroup> worthRetrying(ClusterState state, PlacementPass pass, Touched touched) {
        var groups = new TreeMap<String, TaskGroup>();
        for (var id : touched.ids(Kind.KIND_TASK)) {
            var task = state.task(id).orElse(null);
            if (task != null
                    && task.getStatus().getState() == TaskState.TASK_PENDING
                    && task.getStatus().getErr().isEmpty()) {
                var revisionId = Ids.revision(task);
                var tasks = state.taskQueries().waitingTasks().get(revisionId);
                if (tasks != null) {
                    groups.computeIfAbsent(revisionId, _ -> group(state, tasks));
                }
            }
        }
        // A service that was changed itself may have different dependencies now.
        var released = Dependencies.dependents(state, touched);
        released.addAll(touched.ids(Kind.KIND_SERVICE));
        state.taskQueries().fencedTasks().stream()
                .filter(task -> touched.ids(Kind.KIND_TASK).contains(task.getId()))
                .forEach(task -> released.add(task.getServiceId()));
        state.taskQueries().leasedTasks().stream()
                .filter(task -> task.getNodeId().isEmpty())
                .forEach(task -> released.add(task.getServiceId()));
        for (var serviceId : released) {
            // '/' follows '.' directly.
            state.taskQueries()
                    .waitingTasks()
                    .subMap(serviceId + ".", serviceId + "/")
                    .forEach((revisionId, tasks) -> groups.computeIfAbsent(revisionId, _ -> group(state, tasks)));
        }
        if (Stream.of(Kind.KIND_VOLUME, Kind.KIND_REPORTED_VOLUME, Kind.KIND_SERVICE)
                .anyMatch(touched::touches)) {
            state.taskQueries().waitingTasks().forEach((revisionId, tasks) -> {
                if (HomeVolumes.hasLocal(state.revision(tasks.firstEntry().getValue()))) {
                    groups.computeIfAbsent(revisionId, _ -> group(state, tasks));
                }
            });
        }
        if (touched.touches(Kind.KIND_DATA_PLACE) || !touched.disturbedNodes().isEmpty()) {
            // The end of a writer on one node frees shared data for any other.
            state.taskQueries().waitingTasks().forEach((revisionId, tasks) -> {
                var first = tasks.firstEntry().getValue();
                if (Explained.of(first).is(Code.VOLUME_HELD)
                        || (touched.touches(Kind.KIND_DATA_PLACE)
                                && !DataMount.of(state, first).isEmpty())) {
                    groups.computeIfAbsent(revisionId, _ -> group(state, tasks));
                }
            });
        }
        if (touched.touches(Kind.KIND_CLUSTER_VOLUME)
                || (!state.clusterVolumes().isEmpty() && !touched.roomierNodes().isEmpty())) {
            // A task that ends on one node may free a volume for any other.
            state.taskQueries().waitingTasks().forEach((revisionId, tasks) -> {
                if (!ClusterVolumes.mounts(
                                state.revision(tasks.firstEntry().getValue()).getTask())
                        .isEmpty()) {
                    groups.computeIfAbsent(revisionId, _ -> group(state, tasks));
                }
            });
        }
        if (touched.roomierNodes().isEmpty()) {
            return groups.values();
        }
        state.taskQueries().waitingTasks().forEach((revisionId, tasks) -> {
            if (!groups.containsKey(revisionId)) {
                worthRetrying(state, pass, touched, tasks).ifPresent(group -> groups.put(revisionId, group));
            }
        });
        return groups.values();
    }

    private static Optional<TaskGroup> worthRetrying(
            ClusterState state, PlacementPass pass, Touched touched, SortedMap<String, Task> tasks) {
        var first = tasks.firstEntry().getValue();
        if (!first.getNodeId().isEmpty()) {
            var there = tasks.values().stream()
                    .filter(task -> touched.roomierNodes().contains(task.getNodeId()))
                    .toList();
            return there.isEmpty() ? Optional.empty() : Optional.of(new TaskGroup(state.revision(first), there));
        }
        var one = new TaskGroup(state.revision(first), List.of(first));
        return pass.fitsOneOf(one, touched.roomierNodes()) ? Optional.of(group(state, tasks)) : Optional.empty();
    }

    private static TaskGroup group(ClusterState state, SortedMap<String, Task> tasks) {
        return new TaskGroup(state.revision(tasks.firstEntry().getValue()), new ArrayList<>(tasks.values()));
    }
}
