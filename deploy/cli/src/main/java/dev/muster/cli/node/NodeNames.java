package dev.muster.cli.node;

import dev.muster.api.Filter;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.Node;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Filters;
import java.util.ArrayList;
import java.util.List;

/** Names of nodes as users give them: an id, an id prefix, a host name, or {@code self}. */
public final class NodeNames {

    private static final String SELF = "self";

    private NodeNames() {}

    public static Node get(Invocation invocation, String name) {
        String reference = name.equals(SELF) ? Queries.self(invocation.daemon()).getNodeId() : name;
        if (reference.isEmpty()) {
            throw invocation.failure("node ID not found in /info: this node is not part of a swarm");
        }
        var request = GetNodeRequest.newBuilder().setId(reference).build();
        return invocation.call(ControlCalls.getNode(), request).getNode();
    }

    /** The host name, or the id of a node that has not reported one. */
    public static String of(Node node) {
        String name = node.getDescription().getHostname();
        return name.isEmpty() ? node.getId() : name;
    }

    /** The filter with ids instead of names. */
    private static Filter resolve(Invocation invocation, Filter filter) {
        return Filters.filter(
                filter.getKey(),
                filter.getValuesList().stream()
                        .map(name -> get(invocation, name).getId())
                        .toList());
    }

    /** The filters of a list of tasks: those of {@code --filter}, with ids for the names of nodes, and the services. */
    public static List<Filter> taskFilters(Invocation invocation, List<String> serviceIds) {
        List<Filter> filters = new ArrayList<>(invocation.filters());
        filters.replaceAll(filter -> filter.getKey().equals("node") ? resolve(invocation, filter) : filter);
        filters.add(Filters.filter("service", serviceIds));
        return filters;
    }
}
