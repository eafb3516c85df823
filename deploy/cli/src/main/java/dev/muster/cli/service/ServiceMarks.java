package dev.muster.cli.service;

import dev.muster.api.Explained;
import dev.muster.api.ListServicesResponse;
import dev.muster.api.Reason.Code;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Service;
import dev.muster.api.ServiceCounts;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.transport.DaemonFailure;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a service's count of replicas does not show: an update that has not ended or has left old tasks, and a
 * migration that has failed.
 *
 * @param tasks by service id; only of the services whose marks depend on their tasks
 */
record ServiceMarks(Map<String, List<Task>> tasks) {

    static ServiceMarks fetch(Invocation invocation, ListServicesResponse found) {
        List<String> ids = found.getServicesList().stream()
                .filter(service -> needsTasks(
                        service, found.getCountsOrDefault(service.getId(), ServiceCounts.getDefaultInstance())))
                .map(Service::getId)
                .toList();
        if (ids.isEmpty()) {
            return new ServiceMarks(Map.of());
        }

        try {
            var tasks = Queries.tasksOf(invocation, ids);
            return new ServiceMarks(tasks.stream().collect(Collectors.groupingBy(Task::getServiceId)));
        } catch (DaemonFailure failure) {
            if (!failure.isNotFound()) {
                throw failure;
            }
            // A service was removed after it was listed.
            return new ServiceMarks(Map.of());
        }
    }

    private static boolean needsTasks(Service service, ServiceCounts counts) {
        var update = service.getUpdateStatus().getState();
        return update == UpdateStatus.State.UPDATING
                || update == UpdateStatus.State.ROLLBACK_STARTED
                || UpdateMessages.completedWithFailures(service.getUpdateStatus())
                || (mayComplete(service)
                        && (service.getSpec().hasGlobal() || counts.getRunning() < counts.getDesired()));
    }

    /** Whether a task may end for good. A job is left out: its count shows its completions. */
    private static boolean mayComplete(Service service) {
        var spec = service.getSpec();
        return !Replicas.isJob(spec) && spec.getTask().getRestart().getCondition() != RestartPolicy.Condition.ANY;
    }

    /** Such as {@code " (1 failed) (update paused)"}; empty if there is nothing to mark. */
    String of(Service service) {
        if (service.hasStopped()) {
            var stop = service.getStopped();
            return " (stopped by " + stop.getBy() + " at "
                    + Timestamps.instant(stop.getAt()).truncatedTo(ChronoUnit.SECONDS) + ")";
        }
        List<Task> own = tasks.getOrDefault(service.getId(), List.of());
        String failed = mayComplete(service) ? count(own, ServiceMarks::hasFailed, "failed") : "";
        String outdated = UpdateMessages.completedWithFailures(service.getUpdateStatus())
                ? count(own, slot -> isOutdated(service, slot), "not updated")
                : "";
        String follow = service.getFollow().getError().isEmpty() ? "" : " (following fails)";
        boolean moving = service.hasRebalance() && !service.getRebalance().hasEndedAt();
        return ServiceRuns.marks(service)
                + (moving ? " (rebalancing)" : "")
                + failed
                + outdated
                + follow
                + update(service, own);
    }

    private static String update(Service service, List<Task> tasks) {
        UpdateStatus status = service.getUpdateStatus();
        if (status.getState() == UpdateStatus.State.UPDATING
                && Canaries.isOpen(service)
                && service.getCanary().hasRunningSince()) {
            if (CanarySpec.failing(service).isPresent()) {
                return " (canary fails)";
            }
            return service.getCanary().getWaitsForPerson() ? " (canary waits for promotion)" : " (canary on trial)";
        }
        // While an update waits for another service, it creates no task.
        boolean waits = !Explained.of(status).is(Code.NONE)
                || tasks.stream()
                        .anyMatch(task -> isActiveIn(task, TaskState.TASK_PENDING)
                                && !task.getStatus().getErr().isEmpty());
        return switch (status.getState()) {
            case UPDATING -> waits ? " (update waiting)" : " (updating)";
            case ROLLBACK_STARTED -> waits ? " (rollback waiting)" : " (rolling back)";
            case PAUSED -> " (update paused)";
            case ROLLBACK_PAUSED -> " (rollback paused)";
            case UNKNOWN, COMPLETED, ROLLBACK_COMPLETED, UNRECOGNIZED -> "";
        };
    }

    private static String count(List<Task> tasks, Predicate<List<Task>> slots, String what) {
        long count = tasks.stream()
                .filter(task -> task.getDesiredState() != TaskState.TASK_REMOVE && !TaskStates.extra(task))
                .collect(Collectors.groupingBy(
                        task -> task.getSlot() == 0 ? task.getNodeId() : Long.toString(task.getSlot())))
                .values()
                .stream()
                .filter(slots)
                .count();
        return count > 0 ? " (" + count + " " + what + ")" : "";
    }

    /** Whether an old task runs, although the update has tried to replace it. */
    private static boolean isOutdated(Service service, List<Task> slot) {
        return slot.stream().anyMatch(task -> task.getRevision() == service.getRevision())
                && slot.stream()
                        .anyMatch(task -> task.getRevision() != service.getRevision()
                                && isActiveIn(task, TaskState.TASK_RUNNING));
    }

    /** Whether the last task that has ended in the slot has failed, and none runs. */
    private static boolean hasFailed(List<Task> slot) {
        return slot.stream().noneMatch(task -> isActiveIn(task, TaskState.TASK_RUNNING))
                && slot.stream()
                        .filter(TaskStates::ended)
                        .max(Comparator.comparing(
                                task -> Timestamps.instant(task.getMeta().getCreatedAt())))
                        .map(task -> task.getStatus().getState())
                        .filter(end -> end == TaskState.TASK_FAILED || end == TaskState.TASK_REJECTED)
                        .isPresent();
    }

    private static boolean isActiveIn(Task task, TaskState state) {
        return TaskStates.active(task) && task.getStatus().getState() == state;
    }
}
