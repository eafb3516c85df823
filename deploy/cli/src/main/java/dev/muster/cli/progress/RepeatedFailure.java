package dev.muster.cli.progress;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.cli.task.TaskTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Detects that it is useless to wait for a service: one of its tasks fails repeatedly, stays unhealthy, or has failed and is not
 * restarted. There is one instance per wait; it receives snapshots in order.
 */
final class RepeatedFailure {

    /** After this many failures in a row, the next task is not expected to run. */
    private static final int FAILURES = 3;

    /**
     * How long to wait for a replacement task. It normally appears together with the failure, but managers may be busy.
     */
    private static final Duration STALL_LIMIT = Duration.ofSeconds(3);

    /** The same for a service whose tasks are always replaced: there, only the managers can cause a delay. */
    private static final Duration LONG_STALL_LIMIT = Duration.ofSeconds(30);

    /** The default time for which running tasks are watched before they count as stable. */
    private static final Duration STABLE = Duration.ofSeconds(5);

    /** A task that is kept while it is unhealthy may only wait for its peers, which start at the same time. */
    private static final Duration UNHEALTHY_LIMIT = Duration.ofSeconds(60);

    private static final Set<TaskState> FAILED = Set.of(TaskState.TASK_FAILED, TaskState.TASK_REJECTED);

    private static final Comparator<Task> OLDEST_FIRST =
            Comparator.comparing(task -> Timestamps.instant(task.getMeta().getCreatedAt()));

    /** By slot or node: when it was first seen without a task that could still run. */
    private final Map<String, Long> failingSinceNanos = new HashMap<>();

    /** By slot or node: restarts that do not count, because they happened before the wait began. */
    private final Map<String, Long> earlierRestarts = new HashMap<>();

    /** By id: when a task was first seen unhealthy, if it still is. */
    private Map<String, Long> unhealthySinceNanos = Map.of();

    private Optional<Long> throughSinceNanos = Optional.empty();

    /** Ids of ended tasks that do not count as failures in a row. */
    private Set<String> ignored = Set.of();

    private boolean ignoreNext;

    /** Ignores the failures up to the next snapshot: a dependency that the tasks lacked may be available now. */
    void ignorePastFailures() {
        ignoreNext = true;
        unhealthySinceNanos = Map.of();
    }

    /**
     * The result, if further waiting is useless. A rolling update is judged separately.
     *
     * @param toComplete whether the tasks are meant to end, like those of a job
     */
    Optional<View.End> check(Snapshot now, long nanos, boolean toComplete) {
        if (now.isUpdating()) {
            // Such an update waits without a limit, since its failed tasks may yet recover.
            return Explained.of(now.service().getUpdateStatus()).is(Code.NO_TASK_HAS_RUN)
                    ? unhealthy(now, nanos)
                    : Optional.empty();
        }
        if (ignoreNext) {
            ignored = now.tasks().stream()
                    .filter(task -> !TaskStates.active(task))
                    .map(Task::getId)
                    .collect(Collectors.toUnmodifiableSet());
            earlierRestarts.clear();
            ignoreNext = false;
        }
        boolean job = toComplete || Replicas.isJob(now.service().getSpec());
        Map<String, List<Task>> places = byPlace(now);
        for (var place : places.entrySet()) {
            List<Task> tasks = place.getValue();
            List<Task> ended = endedInARow(tasks, job);
            boolean tried = tasks.stream().anyMatch(TaskStates::active);
            boolean well = tasks.stream().anyMatch(task -> isWell(task, job)) || isThrough(tasks);
            long restarts = restarts(place.getKey(), tasks);
            if (well || (ended.isEmpty() && restarts == 0)) {
                failingSinceNanos.remove(place.getKey());
                continue;
            }
            Task last = ended.isEmpty() ? tasks.getLast() : ended.getLast();
            long since = failingSinceNanos.computeIfAbsent(place.getKey(), _ -> nanos);
            if (tried) {
                failingSinceNanos.put(place.getKey(), nanos);
            }
            long seen = ended.stream()
                    .filter(task -> !ignored.contains(task.getId()))
                    .count();
            long counted = Math.max(seen, restarts);
            if (tried && counted >= FAILURES) {
                return end(now.service(), last, " " + counted + " times, and will be retried");
            }
            if (!tried
                    && !ended.isEmpty()
                    && nanos - since >= stallLimit(now.service()).toNanos()) {
                return end(now.service(), last, ", and will not be retried");
            }
        }
        return unhealthy(now, nanos).or(() -> job ? Optional.empty() : through(now.service(), places.values(), nanos));
    }

    private Optional<View.End> unhealthy(Snapshot now, long nanos) {
        var kept = now.tasks().stream()
                .filter(task -> TaskStates.active(task) && TaskStates.unhealthy(task))
                .toList();
        var before = unhealthySinceNanos;
        unhealthySinceNanos =
                kept.stream().collect(Collectors.toMap(Task::getId, task -> before.getOrDefault(task.getId(), nanos)));
        return kept.stream()
                .filter(task -> nanos - before.getOrDefault(task.getId(), nanos) >= UNHEALTHY_LIMIT.toNanos())
                .findFirst()
                .flatMap(task -> end(now.service(), task, " its health check, and keeps running"));
    }

    /**
     * How often the tasks of a slot or node were restarted since the wait began. If the cluster keeps a short task
     * history, this is the only evidence of failed tasks.
     */
    private long restarts(String place, List<Task> tasks) {
        long total = tasks.stream()
                .mapToLong(task -> task.getRestarts().getTotal())
                .max()
                .orElse(0);
        return total - earlierRestarts.computeIfAbsent(place, _ -> total);
    }

    /**
     * Handles a service whose tasks may end, such as one that prepares a database: tasks that have completed
     * successfully are not waited for.
     */
    private Optional<View.End> through(Service service, Collection<List<Task>> places, long nanos) {
        boolean through = places.stream().anyMatch(RepeatedFailure::isThrough)
                && places.size() >= Replicas.slots(service.getSpec())
                && places.stream()
                        .allMatch(tasks -> isThrough(tasks) || tasks.stream().anyMatch(task -> isWell(task, false)));
        if (!through) {
            throughSinceNanos = Optional.empty();
            return Optional.empty();
        }
        long since = throughSinceNanos.orElse(nanos);
        throughSinceNanos = Optional.of(since);
        return nanos - since >= STABLE.toNanos()
                ? Optional.of(new View.End.Done("tasks exited without an error, and will not be restarted"))
                : Optional.empty();
    }

    /** Whether the last task has completed successfully, and no task follows it. */
    private static boolean isThrough(List<Task> oldestFirst) {
        return oldestFirst.getLast().getStatus().getState() == TaskState.TASK_COMPLETE
                && oldestFirst.stream().noneMatch(TaskStates::active);
    }

    /**
     * The most recent ended tasks, back to the last task that was told to stop. Such a task has not failed, and its
     * slot may be about to be removed, as after scaling down. Unless the service is a job, a task that completes
     * successfully also counts as failed.
     */
    private static List<Task> endedInARow(List<Task> oldestFirst, boolean job) {
        return oldestFirst.reversed().stream()
                .filter(task -> !TaskStates.active(task))
                .takeWhile(task -> FAILED.contains(task.getStatus().getState())
                        || (!job && task.getStatus().getState() == TaskState.TASK_COMPLETE))
                .toList()
                .reversed();
    }

    private static Duration stallLimit(Service service) {
        var restart = service.getSpec().getTask().getRestart();
        boolean always = restart.getCondition() == RestartPolicy.Condition.ANY && restart.getMaxAttempts() == 0;
        return always && !Replicas.isJob(service.getSpec()) ? LONG_STALL_LIMIT : STALL_LIMIT;
    }

    private static Map<String, List<Task>> byPlace(Snapshot now) {
        boolean perNode = Replicas.isGlobal(now.service().getSpec());
        boolean job = Replicas.isJob(now.service().getSpec());
        long iteration = now.service().getJobStatus().getIteration();
        Map<String, List<Task>> places = new TreeMap<>();
        now.tasks().stream()
                .filter(task -> !job || task.getJobIteration() == iteration)
                .filter(task -> !perNode || now.activeNodes().contains(task.getNodeId()))
                .sorted(OLDEST_FIRST)
                .forEach(task -> places.computeIfAbsent(
                                perNode ? task.getNodeId() : Long.toString(task.getSlot()), _ -> new ArrayList<>())
                        .add(task));
        return places;
    }

    private static boolean isWell(Task task, boolean job) {
        TaskState state = task.getStatus().getState();
        return (job && state == TaskState.TASK_COMPLETE)
                || (state == TaskState.TASK_RUNNING && TaskStates.active(task));
    }

    private static Optional<View.End> end(Service service, Task last, String what) {
        String name = service.getSpec().getAnnotations().getName();
        boolean well = last.getStatus().getState() == TaskState.TASK_COMPLETE;
        String reason = well
                ? "its command exits instead of continuing to run"
                : last.getStatus().getErr();
        return Optional.of(new View.End.Failed(
                "task " + name + "." + TaskTable.place(last) + (well ? " has ended" : " has failed") + what
                        + (reason.isEmpty() ? "" : ": " + reason) + "\nSee `muster service ps --no-trunc " + name
                        + "`.",
                Optional.of(last.getId())));
    }
}
