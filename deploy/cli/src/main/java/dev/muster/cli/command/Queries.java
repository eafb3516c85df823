package dev.muster.cli.command;

import dev.muster.api.Cluster;
import dev.muster.api.ControlCalls;
import dev.muster.api.Filter;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.Node;
import dev.muster.api.Task;
import java.util.List;

/** What the commands of several groups ask the daemon. */
public final class Queries {

    private Queries() {}

    /** The cluster without its join tokens. */
    public static Cluster cluster(Invocation invocation) {
        var request = GetClusterRequest.newBuilder().setWithoutTokens(true).build();
        return invocation.call(ControlCalls.getCluster(), request).getCluster();
    }

    /** The nodes of these tasks. */
    public static List<Node> nodesOf(Invocation invocation, List<Task> tasks) {
        List<String> ids = tasks.stream()
                .map(Task::getNodeId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        var request = ListNodesRequest.newBuilder()
                .addFilters(Filter.newBuilder().setKey("id").addAllValues(ids));
        return ids.isEmpty()
                ? List.of()
                : invocation.call(ControlCalls.listNodes(), request.build()).getNodesList();
    }

    public static List<Node> nodes(Invocation invocation) {
        return invocation
                .call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance())
                .getNodesList();
    }
}
