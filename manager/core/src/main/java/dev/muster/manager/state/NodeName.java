package dev.muster.manager.state;

/** The name by which users know a node. Pure. */
public final class NodeName {
    private NodeName() {}

    /** Its host name; the id if it is gone, or has not said its name. */
    public static String of(ClusterState state, String nodeId) {
        return state.node(nodeId)
                .map(node -> node.getDescription().getHostname())
                .filter(hostname -> !hostname.isEmpty())
                .orElse(nodeId);
    }
}
