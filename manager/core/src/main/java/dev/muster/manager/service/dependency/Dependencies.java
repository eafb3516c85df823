package dev.muster.manager.service.dependency;

import dev.muster.api.Dependency;
import dev.muster.api.Explained;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.label.ScheduleOptions;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.revision.PreStarts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a service's dependencies allow its new tasks to start. Running tasks are left alone, whatever happens
 * to the dependencies, and tasks that replace them do not ask. Pure.
 *
 * <p>A service that was changed together with a dependency waits for the dependency's new tasks. If the dependency
 * alone changes later, its old tasks are enough. The old tasks are also enough once the update is paused, because
 * nobody knows when there will be new ones. But an old task that has completed never stands for a new one: a migration
 * has to succeed in its current version. So do hooks and canaries: see {@link JointRelease}.
 */
public final class Dependencies {
    private static final String WAITS = "waits for ";
    private static final String FAILED = ", which has failed";

    private Dependencies() {}

    /**
     * The condition that new tasks of the service wait for, in words: {@code waits for db to be healthy}. Empty if they
     * may start.
     */
    public static Optional<Explained> obstacle(ClusterState state, Service service) {
        if (Hooks.hasFailed(service)) {
            return Optional.of(Explained.of(Code.PRE_START_FAILED, WAITS + Hooks.PRE_START + FAILED));
        }
        var other = otherServices(state, service);
        if (other.isEmpty() && Hooks.isUnfinished(service)) {
            return Optional.of(Explained.of(Code.WAITS_FOR_PRE_START, WAITS + Hooks.PRE_START));
        }
        return other;
    }

    /** The same for the tasks of one revision, which may be left over from an update whose pre_start has not succeeded. */
    public static Optional<Explained> obstacle(ClusterState state, Service service, ServiceRevision revision) {
        if (Canaries.isOpen(service)
                && revision.getRevision() == service.getPreviousRevision()
                && !service.getPreStart().getUnpreparedRevisionsList().contains(revision.getRevision())) {
            return otherServices(state, service);
        }
        var obstacle = obstacle(state, service);
        if (obstacle.isEmpty() && PreStarts.isUnprepared(service, revision)) {
            return Optional.of(Explained.of(
                    Code.WAITS_FOR_PRE_START, WAITS + "its replacement: pre_start has not succeeded for its revision"));
        }
        return obstacle;
    }

    /** The part of the obstacle that pre_start waits for too. */
    public static Optional<Explained> otherServices(ClusterState state, Service service) {
        if (service.getSpec().getDependenciesCount() == 0) {
            return Optional.empty();
        }
        var open = service.getSpec().getDependenciesList().stream()
                .flatMap(dependency -> open(state, service, dependency).stream())
                .toList();
        var text = WAITS + open.stream().map(Explained::text).collect(Collectors.joining(", and for "));
        var worstFirst = open.stream()
                .sorted(Comparator.comparing((Explained one) -> !one.is(Code.SERVICE_FAILED))
                        .thenComparing(one -> one.is(Code.WAITS_FOR_SERVICE)))
                .toList();
        var names = worstFirst.stream()
                .flatMap(one -> one.reason().getSubjectsList().stream())
                .toList();
        return worstFirst.stream().findFirst().map(worst -> Explained.of(worst.code(), names, text));
    }

    /** The services whose wait may have begun or ended: they depend on a touched service, or on a global one that matches no node. */
    public static SortedSet<String> dependents(ClusterState state, Touched touched) {
        var found = new TreeSet<String>();
        for (var id : touched.services()) {
            state.service(id)
                    .map(Names::of)
                    .ifPresent(name -> found.addAll(state.dependents(name).keySet()));
        }
        if (!touched.ids(Kind.KIND_NODE).isEmpty()) {
            for (var global : state.selections().globalServices().values()) {
                var waiting = state.dependents(Names.of(global));
                if (!waiting.isEmpty() && matchesNoNode(state, global)) {
                    found.addAll(waiting.keySet());
                }
            }
        }
        return found;
    }

    /** Whether a global service is meant for no node. One whose nodes are only down or drained is still waited for. */
    public static boolean matchesNoNode(ClusterState state, Service service) {
        var spec = service.getSpec();
        if (!Replicas.isGlobal(spec)) {
            return false;
        }
        var constraints = Constraints.of(spec.getTask().getPlacement().getConstraintsList());
        return state.nodes().values().stream().noneMatch(constraints::matches);
    }

    /** Whether another service waits for the tasks of this one to complete. */
    public static boolean isToComplete(ClusterState state, Service service) {
        var name = Names.of(service);
        return state.dependents(name).values().stream()
                .flatMap(dependent -> dependent.getSpec().getDependenciesList().stream())
                .anyMatch(dependency -> dependency.getCondition() == Dependency.Condition.COMPLETED
                        && Names.key(dependency.getService()).equals(Names.key(name)));
    }

    /** Whether the service's current version has completed. */
    public static boolean hasCompleted(ClusterState state, Service service) {
        return missing(
                        Dependency.Condition.COMPLETED,
                        service,
                        tasks(state, service).filter(task -> !Dirtiness.dirty(state, service, task)))
                .isEmpty();
    }

    /** Whether the task has no node yet because its service waits for another one. */
    public static boolean isWaiting(Task task) {
        return task.getStatus().getState() == TaskState.TASK_PENDING
                && Explained.of(task)
                        .is(
                                Code.WAITS_FOR_SERVICE,
                                Code.SERVICE_FAILED,
                                Code.SERVICE_UNAVAILABLE,
                                Code.WAITS_FOR_PRE_START,
                                Code.PRE_START_FAILED);
    }

    private static Optional<Explained> awaited(String name, String what, boolean failed) {
        return Optional.of(Explained.of(
                failed ? Code.SERVICE_FAILED : Code.WAITS_FOR_SERVICE, name, name + what + (failed ? FAILED : "")));
    }

    private static Optional<Explained> open(ClusterState state, Service service, Dependency dependency) {
        var name = dependency.getService();
        var found = state.serviceNamed(name);
        if (found.isEmpty()) {
            return dependency.getOptional()
                    ? Optional.empty()
                    : Optional.of(
                            Explained.of(Code.SERVICE_UNAVAILABLE, name + ", and there is no service of that name"));
        }
        var other = found.get();
        var condition = dependency.getCondition();
        if (Replicas.slots(other.getSpec()) == 0
                || (JobRuns.isScheduled(other)
                        && (condition != Dependency.Condition.COMPLETED || ScheduleOptions.TIMES.isIn(other.getSpec())))
                || (matchesNoNode(state, other)
                        && (condition != Dependency.Condition.COMPLETED || dependency.getUnlessFailed()))) {
            // The dependency is not meant to run now. But a mistyped constraint must not skip a migration.
            return Optional.empty();
        }
        if (other.hasStopped()) {
            return dependency.getOptional() || dependency.getUnlessFailed()
                    ? Optional.empty()
                    : Optional.of(Explained.of(Code.SERVICE_UNAVAILABLE, name, name + " to be started: it is stopped"));
        }
        var current = tasks(state, other).filter(task -> !Dirtiness.dirty(state, other, task));
        boolean changedLater = other.getSpecChangedAfter() > service.getSpecChangedAfter();
        if (dependency.getUnlessFailed() && isFailing(state, other)) {
            return Optional.empty();
        }
        if (condition == Dependency.Condition.COMPLETED && changedLater && wasRolledBack(other)) {
            return dependency.getUnlessFailed() ? Optional.empty() : awaited(name, " to complete", true);
        }
        if (condition == Dependency.Condition.COMPLETED) {
            return missing(condition, other, current);
        }
        if (JointRelease.holds(state, service, other)) {
            boolean failed = Hooks.hasFailed(other) || !JointRelease.isPending(other);
            return failed && dependency.getUnlessFailed() ? Optional.empty() : awaited(name, " to be updated", failed);
        }
        if (changedLater || UpdateMessages.isPaused(other.getUpdateStatus()) || JointRelease.isPending(other)) {
            return missing(condition, other, tasks(state, other));
        }
        var missing = missing(condition, other, current);
        return missing.isPresent()
                        && missing(condition, other, tasks(state, other)).isEmpty()
                ? awaited(name, " to be updated", false)
                : missing;
    }

    private static Optional<Explained> missing(Dependency.Condition condition, Service other, Stream<Task> tasks) {
        var name = Names.of(other);
        return switch (condition) {
            case STARTED ->
                tasks.anyMatch(Dependencies::hasStarted) ? Optional.empty() : awaited(name, " to start", false);
            // A task counts as running once its health check has passed, or if it has none.
            case HEALTHY ->
                tasks.anyMatch(TaskStates::healthy) ? Optional.empty() : awaited(name, " to be healthy", false);
            case COMPLETED -> incomplete(other, tasks.toList());
            case UNRECOGNIZED -> awaited(name, " in a way that this manager does not know yet: update it", false);
        };
    }

    /** A job starts again with each update: only its current run counts. */
    private static Stream<Task> tasks(ClusterState state, Service service) {
        return state.taskQueries()
                .inSlots(service.getId())
                .filter(task -> task.getDesiredState() != TaskState.TASK_REMOVE
                        && task.getJobIteration() == service.getJobStatus().getIteration());
    }

    /** Whether the service's last update has failed and was undone. Only that leaves no previous spec. */
    private static boolean wasRolledBack(Service service) {
        return !service.hasPreviousSpec()
                && switch (service.getUpdateStatus().getState()) {
                    case ROLLBACK_STARTED, ROLLBACK_PAUSED, ROLLBACK_COMPLETED -> true;
                    case UNKNOWN, UPDATING, PAUSED, COMPLETED, UNRECOGNIZED -> false;
                };
    }

    /** Whether a task of the service's current version has failed, or finds no place. */
    private static boolean isFailing(ClusterState state, Service service) {
        return Hooks.hasFailed(service)
                || tasks(state, service)
                        .filter(task -> !Dirtiness.dirty(state, service, task))
                        .anyMatch(task -> TaskStates.active(task)
                                ? task.getRestarts().getTotal() > 0 || TaskStates.unhealthy(task) || hasNoPlace(task)
                                : TaskStates.failed(task));
    }

    /** A task that waits for a service which is on its way is not in trouble. */
    private static boolean hasNoPlace(Task task) {

        return !TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                && !Explained.of(task)
                        .is(Code.NONE, Code.WAITS_FOR_SERVICE, Code.SERVICE_UNAVAILABLE, Code.WAITS_FOR_PRE_START);
    }

    /** Whether the task's container runs, whatever its health check says, or has completed. */
    private static boolean hasStarted(Task task) {
        return isIn(task, TaskState.TASK_COMPLETE)
                || (TaskStates.active(task)
                        && (isIn(task, TaskState.TASK_RUNNING)
                                || (isIn(task, TaskState.TASK_STARTING)
                                        && task.getStatus().getContainer().getPid() > 0)));
    }

    /** Every slot, or every node that has a task, needs a task that has completed successfully. */
    private static Optional<Explained> incomplete(Service other, List<Task> tasks) {
        boolean perNode = Replicas.isGlobal(other.getSpec());
        var completed = tasks.stream()
                .filter(task -> isIn(task, TaskState.TASK_COMPLETE))
                .map(task -> place(task, perNode))
                .collect(Collectors.toSet());
        var open = tasks.stream()
                .filter(task -> TaskStates.active(task) || TaskStates.failed(task))
                .map(task -> place(task, perNode))
                .collect(Collectors.toCollection(HashSet::new));
        open.removeAll(completed);
        if (completed.size() >= Replicas.slots(other.getSpec()) && open.isEmpty()) {
            return Optional.empty();
        }
        var name = Names.of(other);
        boolean over =
                tasks.stream().noneMatch(TaskStates::active) && tasks.stream().anyMatch(TaskStates::failed);
        return awaited(name, " to complete", over);
    }

    private static String place(Task task, boolean perNode) {
        return perNode ? task.getNodeId() : Long.toUnsignedString(task.getSlot());
    }

    private static boolean isIn(Task task, TaskState state) {
        return task.getStatus().getState() == state;
    }
}
