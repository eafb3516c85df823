package dev.muster.cli.service;

import dev.muster.api.GetTaskRequest;
import dev.muster.api.LogSelector;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.task.TaskTable;
import dev.muster.cli.transport.DaemonFailure;
import java.util.List;
import java.util.Optional;

/**
 * The source of the requested logs: a service, a task, or a name as {@code service ps} ({@code web.1}) and
 * {@code service logs} ({@code web.1.4shd67m2j2zs}) print it.
 *
 * @param tty whether the output is written to a terminal
 */
record LogTarget(LogSelector selector, boolean tty) {

    static LogTarget named(Invocation invocation, String name) {
        var service = service(invocation, name);
        if (service.isPresent()) {
            return of(LogSelector.newBuilder().addServiceIds(service.get().getId()), service.get());
        }
        return task(invocation, name)
                .or(() -> displayed(invocation, name))
                .orElseThrow(() ->
                        new CommandFailure("no such task or service: " + name + LikelyService.hint(invocation, name)));
    }

    static LogTarget of(LogSelector.Builder selector, Service service) {
        return new LogTarget(
                selector.build(), service.getSpec().getTask().getContainer().getTty());
    }

    private static Optional<Service> service(Invocation invocation, String name) {
        try {
            return Optional.of(ServiceCommands.get(invocation, name));
        } catch (DaemonFailure failure) {
            return absent(failure);
        }
    }

    private static Optional<LogTarget> task(Invocation invocation, String id) {
        try {
            var request = GetTaskRequest.newBuilder().setId(id).build();
            var found = invocation.call(ControlCalls.getTask(), request);
            return Optional.of(new LogTarget(
                    LogSelector.newBuilder().addTaskIds(found.getTask().getId()).build(),
                    found.getRevision().getTask().getContainer().getTty()));
        } catch (DaemonFailure failure) {
            return absent(failure);
        }
    }

    private static <T> Optional<T> absent(DaemonFailure failure) {
        if (!failure.isNotFound()) {
            throw failure;
        }
        return Optional.empty();
    }

    /**
     * Resolves a displayed name. A slot selects all its tasks, as a service does: the reason for a restart is in the
     * output of the previous task.
     */
    private static Optional<LogTarget> displayed(Invocation invocation, String name) {
        String[] parts = name.split("\\.", -1);
        if (parts.length == 3) {
            return task(invocation, parts[2]);
        }
        return parts.length != 2
                ? Optional.empty()
                : service(invocation, parts[0]).flatMap(service -> {
                    List<String> tasks = Queries.tasksOf(invocation, List.of(service.getId())).stream()
                            .filter(task -> TaskTable.place(task).equals(parts[1]))
                            .map(Task::getId)
                            .toList();
                    return tasks.isEmpty()
                            ? Optional.empty()
                            : Optional.of(of(LogSelector.newBuilder().addAllTaskIds(tasks), service));
                });
    }
}
