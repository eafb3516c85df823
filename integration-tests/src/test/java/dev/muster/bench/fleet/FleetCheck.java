package dev.muster.bench.fleet;

import dev.muster.api.Assignment;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.call.ControlCalls;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares what the simulated nodes hold with what the API says. */
final class FleetCheck {
    private static final int NODES_PER_CALL = 100;

    /** The number of nodes whose tables are read row by row. */
    private static final int TABLES = 20;

    private FleetCheck() {}

    /** The first difference; empty if there is none. */
    static Optional<String> difference(Fleet fleet, UnixHttp api) throws IOException {
        var services = api.call(ControlCalls.listServices(), ListServicesRequest.getDefaultInstance());
        var published = new HashSet<String>();
        for (var service : services.getServicesList()) {
            long running = services.getCountsOrThrow(service.getId()).getRunning();
            if (running != service.getSpec().getReplicated().getReplicas()) {
                return Optional.of("service " + service.getId() + " has " + running + " running tasks");
            }
            if (service.getSpec().getEndpoint().getPortsCount() > 0) {
                published.add(service.getId());
            }
        }
        var nodes = fleet.ask(List::copyOf);
        var running = new HashSet<String>();
        for (int from = 0; from < nodes.size(); from += NODES_PER_CALL) {
            var some = nodes.subList(from, Math.min(nodes.size(), from + NODES_PER_CALL));
            var listed = runningTasks(api, some);
            for (var node : some) {
                var id = node.identity().nodeId();
                var held = fleet.ask(_ -> node.tasks.runningIds());
                if (!held.equals(listed.getOrDefault(id, Set.of()))) {
                    return Optional.of("node " + id + " runs " + held + ", but the API lists " + listed.get(id));
                }
                running.addAll(held);
            }
        }
        return nodes.stream()
                .filter(SimulatedNode::servesPublishedPorts)
                .limit(TABLES)
                .flatMap(node -> fleet.ask(_ -> wrongTable(node, published, running)).stream())
                .findFirst();
    }

    private static Map<String, Set<String>> runningTasks(UnixHttp api, List<SimulatedNode> nodes) throws IOException {
        var request = ListTasksRequest.newBuilder();
        var filter = request.addFiltersBuilder().setKey("node");
        nodes.forEach(node -> filter.addValues(node.identity().nodeId()));
        return api.call(ControlCalls.listTasks(), request.build()).getTasksList().stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .collect(Collectors.groupingBy(Task::getNodeId, Collectors.mapping(Task::getId, Collectors.toSet())));
    }

    /** A node must send the clients of each published service to tasks that run, on nodes that it knows. */
    private static Optional<String> wrongTable(SimulatedNode node, Set<String> published, Set<String> running) {
        var unserved = new HashSet<>(published);
        var name = "node " + node.identity().nodeId();
        for (var endpoint : node.tables
                .rows()
                .map(Assignment::getEndpoint)
                .filter(NetworkEndpoint::getServing)
                .toList()) {
            if (!running.contains(endpoint.getTaskId())
                    || !node.tables.has(endpoint.getNetworkId(), endpoint.getNodeId())) {
                return Optional.of(name + " sends clients to task " + endpoint.getTaskId() + ", which it cannot reach");
            }
            if (node.tables.has(endpoint.getNetworkId(), endpoint.getServiceId())) {
                unserved.remove(endpoint.getServiceId());
            }
        }
        return unserved.stream().findAny().map(service -> name + " has no task of the published service " + service);
    }
}
