package dev.muster.cli.progress;

import dev.muster.api.Dependency;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.GetServiceResponse;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Filters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Waits until a service has converged and shows its progress. Runs on the calling thread. */
public final class Progress {

    private final Invocation invocation;
    private final boolean quiet;

    public Progress(Invocation invocation, boolean quiet) {
        this.invocation = invocation;
        this.quiet = quiet;
    }

    /** Returns when the service has converged; fails if its update or rollback stops, or waits for a failed service. */
    public void await(String serviceId) {
        try (var onInterrupt = new InterruptMessage(invocation, quiet, "muster service ps " + serviceId, 0)) {
            var convergence = new Convergence(true);
            Map<String, Convergence> dependencies = new HashMap<>();
            var lastOutput = new LastOutput(invocation);
            new Watch(invocation, quiet).until(() -> {
                Snapshot now = snapshot(serviceId, true);
                View own = convergence.observe(now, invocation.console().nanos().getAsLong());
                var view = new View(own.lines(), own.converged(), own.end().or(() -> blocked(now, dependencies)));
                onInterrupt.suppress(view.converged());
                return lastOutput.add(view);
            });
        }
    }

    /** As {@link #await}, but fails if the service was stopped again meanwhile. */
    public void awaitStart(String serviceId) {
        await(serviceId);
        if (service(invocation, serviceId).getService().hasStopped()) {
            throw new CommandFailure("the service was stopped again");
        }
    }

    /** Returns when all tasks of a stopped service have ended; fails if only tasks on nodes that are down are left. */
    public void awaitStop(String serviceId) {
        watch(serviceId, Progress::stopping);
    }

    /** Returns when the iteration that this job has begun is complete, and fails if it ends otherwise. */
    public void awaitRun(Service job) {
        if (JobRuns.isScheduled(job)) {
            watch(job.getId(), now -> RunProgress.of(now, job.getJobStatus().getIteration()));
        } else {
            await(job.getId());
        }
    }

    /** Returns when the service's tasks are spread evenly, and fails if its rebalancing ends early. */
    public void awaitRebalance(String serviceId) {
        watch(serviceId, Progress::rebalancing);
    }

    private void watch(String serviceId, Function<Snapshot, View> view) {
        try (var _ = new InterruptMessage(invocation, quiet, "muster service ps " + serviceId, 0)) {
            var lastOutput = new LastOutput(invocation);
            new Watch(invocation, quiet).until(() -> lastOutput.add(view.apply(snapshot(serviceId, false))));
        }
    }

    private static View rebalancing(Snapshot now) {
        var status = now.service().getRebalance();
        var lines =
                List.of(new View.Line("tasks", status.getMoved() + " moved, " + status.getMovesCount() + " moving"));
        if (!status.hasEndedAt()) {
            return new View(lines, false, Optional.empty());
        }
        View.End end = status.getErr().isEmpty()
                ? new View.End.Done("the tasks are spread evenly over the nodes that can take them")
                : new View.End.Failed("the rebalancing stopped early: " + status.getErr(), Optional.empty());
        return new View(lines, true, Optional.of(end));
    }

    private static View stopping(Snapshot now) {
        List<Task> left =
                now.tasks().stream().filter(task -> !TaskStates.ended(task)).toList();
        Optional<View.End> end = Optional.empty();
        if (!now.service().hasStopped()) {
            end = Optional.of(new View.End.Failed("the service was started again", Optional.empty()));
        } else if (left.isEmpty()) {
            end = Optional.of(new View.End.Done(""));
        } else if (left.stream()
                .allMatch(task ->
                        !task.getNodeId().isEmpty() && !now.activeNodes().contains(task.getNodeId()))) {
            end = Optional.of(new View.End.Failed(
                    "the service is stopped, but tasks on nodes that are down may still run. They will stop when their"
                            + " nodes return",
                    Optional.empty()));
        }
        String text = left.isEmpty() ? "stopped" : "stopping, tasks left: " + left.size();
        return new View(
                List.of(new View.Line(now.service().getSpec().getAnnotations().getName(), text)), left.isEmpty(), end);
    }

    /** The failure of a service that this one waits for, if there is one. */
    private Optional<View.End> blocked(Snapshot now, Map<String, Convergence> dependencies) {
        for (Dependency dependency : now.awaited()) {
            String name = dependency.getService();
            boolean toComplete = dependency.getCondition() == Dependency.Condition.COMPLETED;
            var convergence = dependencies.computeIfAbsent(name, _ -> new Convergence(toComplete));
            if (toComplete) {
                convergence.expectCompletion();
            }
            Snapshot other = snapshot(name, true);
            if (other.service().hasStopped()) {
                return Optional.of(new View.End.Failed(
                        "the service is waiting for " + name
                                + ", which is stopped. To start it, run: muster service start " + name,
                        Optional.empty()));
            }
            View view = convergence.observe(other, invocation.console().nanos().getAsLong());
            if (view.end().orElse(null) instanceof View.End.Failed failed) {
                return Optional.of(new View.End.Failed(
                        "the service is waiting for " + name + ": " + failed.message(), failed.task()));
            }
        }
        return Optional.empty();
    }

    static GetServiceResponse service(Invocation invocation, String id) {
        return invocation.call(
                ControlCalls.getService(),
                GetServiceRequest.newBuilder().setId(id).build());
    }

    private Snapshot snapshot(String serviceId, boolean onlyUpToDate) {
        var answer = service(invocation, serviceId);
        Service service = answer.getService();
        var found = tasks(invocation, List.of(service.getId()), onlyUpToDate && !Snapshot.needsAllTasks(service));
        return new Snapshot(service, found, activeNodes(invocation, found), answer.getMatchesNoNode());
    }

    static List<Task> tasks(Invocation invocation, List<String> services, boolean onlyUpToDate) {
        var request = ListTasksRequest.newBuilder().addFilters(Filters.filter("service", services));
        if (onlyUpToDate) {
            request.addFilters(Filters.filter("_up-to-date", "true"));
        }
        return invocation.call(ControlCalls.listTasks(), request.build()).getTasksList();
    }

    /** The ids of those nodes of the tasks that are not down. */
    static Set<String> activeNodes(Invocation invocation, List<Task> tasks) {
        return Queries.nodesOf(invocation, tasks).stream()
                .filter(node -> node.getStatus().getState() != NodeState.NODE_DOWN)
                .map(Node::getId)
                .collect(Collectors.toSet());
    }
}
