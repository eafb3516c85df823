package dev.muster.cli.node;

import dev.muster.api.Node;
import dev.muster.api.Reachability;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.util.List;

/** Managers that do not answer. They still count for the majority, so the user has to remove those that are lost for good. */
public final class UnreachableManagers {

    private UnreachableManagers() {}

    /** The managers among the nodes that do not answer the leader. */
    public static List<Node> among(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> node.getManagerStatus().getReachability() == Reachability.REACHABILITY_UNREACHABLE)
                .toList();
    }

    /**
     * The unreachable managers of the whole cluster. Empty if the daemon cannot tell: this only adds advice to a command
     * that has succeeded.
     */
    public static List<Node> known(Invocation invocation) {
        try {
            return among(Queries.nodes(invocation.daemon()));
        } catch (DaemonFailure | UnreachableFailure _) {
            return List.of();
        }
    }

    /** Prints the unreachable managers on standard error, with the commands that remove them. */
    public static void warn(Invocation invocation, List<Node> unreachable) {
        for (Node node : unreachable) {
            String warning = "WARNING: manager " + node.getDescription().getHostname() + " (" + node.getId()
                    + ") does not respond, but still counts toward the majority. If it is permanently lost, remove"
                    + " it:\n    muster node demote "
                    + node.getId() + " && muster node rm " + node.getId();
            invocation.warn(warning);
        }
    }
}
