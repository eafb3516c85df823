package dev.muster.manager.security.access;

import dev.muster.api.Cluster;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.RemovedNode;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;

/** Cluster {@code c1}: manager {@code m1}, worker {@code w1}, and {@code gone}, which was removed. */
final class SmallCluster {
    static final ClusterState STATE = new ClusterStateBuilder()
            .put(Cluster.newBuilder()
                    .setId("c1")
                    .addRemovedNodes(RemovedNode.newBuilder().setNodeId("gone"))
                    .build())
            .put(Node.newBuilder().setId("m1").setRole(NodeRole.ROLE_MANAGER).build())
            .put(Node.newBuilder().setId("w1").build())
            .build();

    private SmallCluster() {}

    static AccessInterceptor interceptor() {
        return new AccessInterceptor("c1", () -> STATE);
    }
}
