package dev.muster.cli.progress;

import dev.muster.api.ControlCalls;
import dev.muster.api.Dependency;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
                Snapshot now = snapshot(serviceId);
                View own = convergence.observe(now, invocation.console().nanos().getAsLong());
                var view = new View(own.lines(), own.converged(), own.end().or(() -> blocked(now, dependencies)));
                onInterrupt.suppress(view.converged());
                return lastOutput.add(view);
            });
        }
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
            View view = convergence.observe(
                    snapshot(name), invocation.console().nanos().getAsLong());
            if (view.end().orElse(null) instanceof View.End.Failed failed) {
                return Optional.of(
                        new View.End.Failed("the service waits for " + name + ": " + failed.message(), failed.task()));
            }
        }
        return Optional.empty();
    }

    private Snapshot snapshot(String serviceId) {
        Service service = invocation
                .call(
                        ControlCalls.getService(),
                        GetServiceRequest.newBuilder().setId(serviceId).build())
                .getService();
        var tasks = ListTasksRequest.newBuilder()
                .addFilters(Filters.filter("service", service.getId()))
                .addFilters(Filters.filter("_up-to-date", "true"))
                .build();
        var nodes = ListNodesRequest.getDefaultInstance();
        Set<String> active = invocation.call(ControlCalls.listNodes(), nodes).getNodesList().stream()
                .filter(node -> node.getStatus().getState() != NodeState.NODE_DOWN)
                .map(Node::getId)
                .collect(Collectors.toSet());
        return new Snapshot(
                service, invocation.call(ControlCalls.listTasks(), tasks).getTasksList(), active);
    }
}
