package dev.muster.cli.command;

import dev.muster.api.Cluster;
import dev.muster.api.ControlCalls;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.Node;
import java.util.List;

/** What the commands of several groups ask the daemon. */
public final class Queries {

    private Queries() {}

    /** The cluster without its join tokens. */
    public static Cluster cluster(Invocation invocation) {
        var request = GetClusterRequest.newBuilder().setWithoutTokens(true).build();
        return invocation.call(ControlCalls.getCluster(), request).getCluster();
    }

    public static List<Node> nodes(Invocation invocation) {
        return invocation
                .call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance())
                .getNodesList();
    }
}
