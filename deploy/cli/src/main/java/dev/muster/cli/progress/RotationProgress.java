package dev.muster.cli.progress;

import dev.muster.api.Cluster;
import dev.muster.api.Digests;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.output.DesiredRoot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Waits until every node has moved to the cluster's new root, and shows how many have. Runs on the calling thread. */
public final class RotationProgress {

    private RotationProgress() {}

    /** Returns when every node has the new root. Ctrl-C ends the wait, not the rotation. */
    public static void await(Invocation invocation, boolean quiet) {
        new Watch(invocation, quiet).until(() -> view(Queries.cluster(invocation), Queries.nodes(invocation.daemon())));
    }

    static View view(Cluster cluster, List<Node> nodes) {
        var root = DesiredRoot.of(cluster);
        Predicate<Node> renewed = root::signed;
        Predicate<Node> moved = root::isTrustedBy;
        List<View.Line> lines = new ArrayList<>();
        lines.add(new View.Line("desired root digest", Digests.of(root.pem().toByteArray(), "sha256")));
        lines.add(new View.Line("  rotated TLS certificates", count(nodes, renewed)));
        lines.add(new View.Line("  rotated CA certificates", count(nodes, moved)));
        String down = nodes.stream()
                .filter(renewed.and(moved).negate())
                .filter(node -> node.getStatus().getState() != NodeState.NODE_READY)
                .map(node -> node.getDescription().getHostname())
                .sorted()
                .collect(Collectors.joining(", "));
        if (!down.isEmpty()) {
            lines.add(new View.Line(
                    "  waiting for", down + " (not ready: bring it back, or remove it with `muster node rm`)"));
        }
        boolean done = !cluster.getRootCa().hasRotation() && nodes.stream().allMatch(renewed.and(moved));
        return new View(lines, done, done ? Optional.of(new View.End.Done("")) : Optional.empty());
    }

    private static String count(List<Node> nodes, Predicate<Node> done) {
        return nodes.stream().filter(done).count() + "/" + nodes.size() + " nodes";
    }
}
