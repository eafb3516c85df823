package dev.muster.manager.route;

import dev.muster.api.Cluster;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.RouteSettings;
import dev.muster.api.label.IngressLabel;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/** Which nodes serve routes, and on which ports. Pure. */
public final class RouteNodes {
    private RouteNodes() {}

    /** With the default ports filled in. */
    public static RouteSettings settings(ClusterState state) {
        return withDefaults(
                state.cluster().orElse(Cluster.getDefaultInstance()).getSpec().getRoutes());
    }

    public static RouteSettings withDefaults(RouteSettings given) {
        return given.toBuilder()
                .setHttpPort(given.getHttpPort() == 0 ? 80 : given.getHttpPort())
                .setHttpsPort(given.getHttpsPort() == 0 ? 443 : given.getHttpsPort())
                .build();
    }

    public static Constraints constraints(ClusterState state) {
        return Constraints.of(settings(state).getConstraintsList());
    }

    /** Whether the node gets the routes and their keys. A node outside the mesh does not know where the tasks are. */
    public static boolean serves(Node node, Constraints constraints) {
        return IngressLabel.servesPorts(node) && constraints.matches(node);
    }

    /** Those that are not down. A node whose state is unknown serves: a new leader has not heard from it yet. */
    public static List<Node> serving(ClusterState state) {
        var constraints = constraints(state);
        return state.nodes().values().stream()
                .filter(node -> node.getStatus().getState() != NodeState.NODE_DOWN && serves(node, constraints))
                .toList();
    }
}
