package dev.muster.manager.control.migration;

import dev.muster.api.AuditText;
import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.control.log.LogSource;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a group's tasks run in this cluster as they did in the swarm, and if not, why. */
record GroupReadiness(ClusterState state, Migration migration, Instant now) {
    /** As in an update: a task without a health check may fail a moment after its start. */
    private static final Duration STABLE = Duration.ofSeconds(5);

    private static final int LOG_LINES = 5;

    /** Throws UNAVAILABLE while tasks are missing. */
    void await() {
        var reasons = missing()
                .map(service -> Names.of(service.getSpec())
                        + problem(service)
                                .map(task -> " (" + task.getStatus().getErr() + ")")
                                .orElse(awaitsPorts(service) ? " (it does not listen on its ports yet)" : ""))
                .toList();
        if (!reasons.isEmpty()) {
            throw ControlFailure.unavailable("not ready in Muster: " + Words.few(reasons));
        }
    }

    /** Why the service, as it is now, does not work as it did in the swarm. A task that keeps failing runs at times. */
    Optional<String> trouble(MigratedService migrated, Service service) {
        var tasks = state.tasksByService(service.getId());
        var failure = problem(tasks);
        long wanted = service.hasStopped() || Replicas.isJob(service.getSpec())
                ? 0
                : Math.min(
                        Migrations.expected(migrated),
                        Replicas.isGlobal(service.getSpec())
                                ? Math.max(
                                        1,
                                        tasks.stream()
                                                .filter(TaskStates::active)
                                                .count())
                                : Replicas.slots(service.getSpec()));
        long ready = tasks.stream()
                .filter(task -> failure.isPresent() ? isReady(task) : TaskStates.up(task) && TaskStates.active(task))
                .count();
        if (ready >= wanted) {
            return Optional.empty();
        }
        return Optional.of("service " + Names.of(service) + " has " + ready + " of " + wanted + " tasks ready in Muster"
                + failure.map(task -> " (" + task.getStatus().getErr() + ")").orElse(""));
    }

    private Stream<MigratedService> missing() {
        return migration.getServicesList().stream()
                .filter(service -> Migrations.expected(service)
                        > state.tasksByService(service.getServiceId()).stream()
                                .filter(this::isReady)
                                .count());
    }

    private boolean isReady(Task task) {
        return TaskStates.up(task)
                && TaskStates.active(task)
                && !Timestamps.instant(task.getStatus().getAppliedAt())
                        .plus(STABLE)
                        .isAfter(now);
    }

    private boolean awaitsPorts(MigratedService service) {
        return state.tasksByService(service.getServiceId()).stream()
                .anyMatch(task -> TaskStates.runs(task) && !TaskStates.up(task));
    }

    private Optional<Task> problem(MigratedService service) {
        return problem(state.tasksByService(service.getServiceId()));
    }

    private static Optional<Task> problem(Collection<Task> tasks) {
        return tasks.stream()
                .filter(task -> !task.getStatus().getErr().isEmpty())
                .max(Comparator.comparing(TaskTimes::created));
    }

    /** The last lines of a failed task, for the message: the return removes its log. Empty if there are none. */
    String lastOutput(LogSource logs) {
        var lines = new StringBuilder();
        var task = missing()
                .flatMap(service -> problem(service).stream())
                .filter(TaskStates::mayHaveLogs)
                .findFirst();
        try {
            if (task.isPresent()) {
                logs.read(
                        LogSelector.newBuilder().addTaskIds(task.get().getId()).build(),
                        LogOptions.newBuilder()
                                .setStdout(true)
                                .setStderr(true)
                                .setTail(LOG_LINES)
                                .build(),
                        response -> response.getMessagesList()
                                .forEach(message -> lines.append("\n  ")
                                        .append(AuditText.shortened(
                                                message.getLine().toStringUtf8().strip()))));
            }
        } catch (IOException | RpcFailure _) {
            // The reason is enough.
        }
        return lines.isEmpty()
                ? ""
                : "\nThe last output of " + task.orElseThrow().getServiceName() + ":" + lines;
    }
}
