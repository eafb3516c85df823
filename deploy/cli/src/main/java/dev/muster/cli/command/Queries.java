package dev.muster.cli.command;

import dev.muster.api.Cluster;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeInfoRequest;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.Task;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.transport.Daemon;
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
        var request = ListNodesRequest.newBuilder().addFilters(Filters.filter("id", ids));
        return ids.isEmpty()
                ? List.of()
                : invocation.call(ControlCalls.listNodes(), request.build()).getNodesList();
    }

    public static List<Node> nodes(Daemon daemon) {
        return daemon.call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance())
                .getNodesList();
    }

    public static List<Network> networks(Daemon daemon) {
        return daemon.call(ControlCalls.listNetworks(), ListNetworksRequest.getDefaultInstance())
                .getNetworksList();
    }

    /** What the daemon knows about its own node. */
    public static NodeInfoResponse self(Daemon daemon) {
        return daemon.call(NodeCalls.nodeInfo(), NodeInfoRequest.getDefaultInstance());
    }

    public static List<Task> tasksOf(Invocation invocation, List<String> serviceIds) {
        var request = ListTasksRequest.newBuilder().addFilters(Filters.filter("service", serviceIds));
        return invocation.call(ControlCalls.listTasks(), request.build()).getTasksList();
    }
}
