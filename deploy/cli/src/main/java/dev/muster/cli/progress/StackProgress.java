package dev.muster.cli.progress;

import static java.util.Objects.requireNonNull;

import dev.muster.api.GetServiceResponse;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits until several services, such as those of a stack, have converged. Watches all of them at the same time, and
 * shows a line for each. Runs on the calling thread.
 */
public final class StackProgress {

    /** Exit code after a timeout, the same as that of timeout(1). */
    public static final int TIMEOUT = 124;

    /** Exit code when the user interrupts the wait, the same as in shells. */
    public static final int INTERRUPTED = 130;

    private final Invocation invocation;
    private final boolean quiet;
    private final String command;

    /**
     * Creates the progress of one wait.
     *
     * @param command the command that shows the services' progress, for a user who stops waiting
     */
    public StackProgress(Invocation invocation, boolean quiet, String command) {
        this.invocation = invocation;
        this.quiet = quiet;
        this.command = command;
    }

    /**
     * Returns when all services have converged. If one cannot converge, fails after waiting for the others.
     *
     * @param services names by id
     */
    public void await(Map<String, String> services) {
        await(services, Map.of(), Optional.empty());
    }

    /**
     * As {@link #await(Map)}, and fails with {@link #TIMEOUT} after the timeout.
     *
     * @param changed names by id
     * @param unchanged names by id of services that probably run already: they are not watched again if they do
     */
    public void await(Map<String, String> changed, Map<String, String> unchanged, Optional<Duration> timeout) {
        Map<String, ServiceProgress> progresses = new LinkedHashMap<>();
        unchanged.forEach((id, name) -> progresses.put(id, new ServiceProgress(name, true)));
        changed.forEach((id, name) -> progresses.put(id, new ServiceProgress(name, false)));
        if (progresses.isEmpty()) {
            return;
        }
        var lastOutput = new LastOutput(invocation);
        long began = invocation.console().nanos().getAsLong();
        try (var _ = new InterruptMessage(invocation, quiet, command, INTERRUPTED)) {
            new Watch(invocation, quiet).until(() -> {
                observe(progresses);
                View view = ServiceProgress.together(List.copyOf(progresses.values()), lastOutput::message);
                long nanos = invocation.console().nanos().getAsLong() - began;
                if (view.end().isEmpty()
                        && timeout.isPresent()
                        && nanos >= timeout.get().toNanos()) {
                    throw new CommandFailure(ServiceProgress.open(timeout.get(), progresses.values()), TIMEOUT);
                }
                return view;
            });
        }
    }

    private void observe(Map<String, ServiceProgress> progresses) {
        List<String> waitedFor = progresses.entrySet().stream()
                .filter(progress -> !progress.getValue().ended())
                .map(Map.Entry::getKey)
                .toList();

        // Services before tasks, so that the tasks are at least as new as the state of the update.
        var answers =
                waitedFor.stream().map(id -> Progress.service(invocation, id)).toList();
        List<Service> services =
                answers.stream().map(GetServiceResponse::getService).toList();
        List<Task> all = new ArrayList<>();
        services.stream()
                .collect(Collectors.groupingBy(
                        Snapshot::needsAllTasks, Collectors.mapping(Service::getId, Collectors.toList())))
                .forEach((needsAll, ids) -> all.addAll(Progress.tasks(invocation, ids, !needsAll)));
        Set<String> active = Progress.activeNodes(invocation, all);
        Map<String, List<Task>> tasks = all.stream().collect(Collectors.groupingBy(Task::getServiceId));
        services.stream()
                .filter(service -> service.getSpec().getDependenciesCount() > 0)
                .forEach(service -> progresses.values().forEach(progress -> progress.neededBy(service)));
        for (int i = 0; i < services.size(); i++) {
            String id = waitedFor.get(i);
            var snapshot = new Snapshot(
                    services.get(i),
                    tasks.getOrDefault(id, List.of()),
                    active,
                    answers.get(i).getMatchesNoNode());
            requireNonNull(progresses.get(id))
                    .observe(snapshot, invocation.console().nanos().getAsLong(), invocation.now());
        }
        if (waitedFor.stream().anyMatch(id -> requireNonNull(progresses.get(id)).done())) {
            progresses.values().forEach(ServiceProgress::retry);
        }
    }
}
