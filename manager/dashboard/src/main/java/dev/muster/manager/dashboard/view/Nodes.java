package dev.muster.manager.dashboard.view;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Timestamps;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Age;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Describes the state of nodes in words. */
public final class Nodes {
    /**
     * Certificates are renewed long before the last tenth of their lifetime. Reaching it means that renewal is failing.
     */
    private static final int LAST_PART = 10;

    private Nodes() {}

    public static String name(Node node) {
        return node.getDescription().getHostname();
    }

    /** The name of a node, or its id if it has been removed. */
    public static String hostname(ClusterState state, String nodeId) {
        return state.node(nodeId).map(Nodes::name).orElse(nodeId);
    }

    public static List<String> names(List<Node> nodes) {
        return nodes.stream().map(Nodes::name).toList();
    }

    /** The nodes that take new tasks. */
    public static List<Node> ready(ClusterState state) {
        return state.nodes().values().stream()
                .filter(node -> mark(node) == Mark.OK)
                .toList();
    }

    public static String availability(Node node) {
        return LetterCase.lower(node.getSpec().getAvailability().name().substring("AVAILABILITY_".length()));
    }

    public static String role(Node node) {
        if (!node.hasManagerStatus()) {
            return "worker";
        }
        return node.getManagerStatus().getLeader() ? "leader" : "manager";
    }

    public static Mark mark(Node node) {
        if (isFailing(node)) {
            return Mark.BAD;
        }
        return switch (node.getStatus().getState()) {
            case NODE_READY ->
                node.getSpec().getAvailability() == Availability.AVAILABILITY_ACTIVE ? Mark.OK : Mark.OFF;
            case NODE_DOWN -> Mark.BAD;
            default -> Mark.WARN;
        };
    }

    /** Whether it is connected, but its runtime or a disk fails. */
    public static boolean isFailing(Node node) {
        return !NodeProblems.failedChecks(node).isEmpty();
    }

    public static String status(Node node) {
        if (isFailing(node)) {
            return "failing";
        }
        NodeState state = node.getStatus().getState();
        if (state != NodeState.NODE_READY) {
            return state == NodeState.NODE_DOWN ? "down" : "not connected";
        }
        return switch (node.getSpec().getAvailability()) {
            case AVAILABILITY_DRAIN -> "drained";
            case AVAILABILITY_PAUSE -> "paused";
            default -> "ready";
        };
    }

    /** Why it is down or failing, as a sentence; empty if it is not. */
    public static String reason(Node node, Instant now) {
        if (isFailing(node)) {
            return NodeHealth.reported(node);
        }
        return mark(node).isTrouble() ? NodeHealth.why(node, now) : "";
    }

    public static Age since(Node node, Instant now) {
        return new Age(
                Timestamps.instant(
                        isFailing(node)
                                ? node.getMeta().getUpdatedAt()
                                : node.getStatus().getSince()),
                now);
    }

    /**
     * The node's name in commands: its host name, or its id if other nodes have the same name. Users paste commands
     * into their shells, and a host can choose any name.
     */
    public static String reference(ClusterState state, Node node) {
        String name = node.getDescription().getHostname();
        return name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")
                        && state.nodesCalled(name).size() == 1
                ? name
                : node.getId();
    }

    public static List<String> labels(Node node) {
        return node.getSpec().getAnnotations().getLabelsMap().entrySet().stream()
                .map(label -> label.getKey() + (label.getValue().isEmpty() ? "" : "=" + label.getValue()))
                .sorted()
                .toList();
    }

    /** When the node's certificate expires; empty if the node has not reported it. */
    public static Optional<Age> certificateEnd(Node node, Instant now) {
        return node.getDescription().hasCertificateExpiresAt()
                ? Optional.of(new Age(Timestamps.instant(node.getDescription().getCertificateExpiresAt()), now))
                : Optional.empty();
    }

    /** Whether the certificate should have been renewed by now. */
    public static boolean endsSoon(ClusterState state, Age certificate) {
        Duration lifetime = state.cluster()
                .map(cluster -> ClusterSettings.certificateLifetime(cluster.getSpec()))
                .orElse(ClusterSettings.CERTIFICATE_LIFETIME);
        return Duration.between(certificate.now(), certificate.at()).compareTo(lifetime.dividedBy(LAST_PART)) < 0;
    }
}
