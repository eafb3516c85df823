package dev.muster.manager.dashboard.view;

import dev.muster.api.Node;
import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.manager.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Whether the cluster can tolerate one more node failure. Pure.
 *
 * @param node a node whose failure would stop something, if there is one
 * @param service a service that can run only on that node
 */
public record Spare(Kind kind, String node, String service) {
    /** The maximum number of distinct constraint lists to check. Most services have the same constraints, or none. */
    private static final int MOST_CONSTRAINTS = 64;

    /** The effect of another failure. */
    public enum Kind {
        /** No lasting effect: all tasks find another node, and a majority of managers is left. */
        NOTHING,
        /** A service fits no other node. */
        PINNED,
        /** No other node has room for the reservations of the node's tasks. */
        FULL,
        /** The managers lose their majority. */
        MAJORITY,
        /** There is no other node that takes tasks. */
        ALONE
    }

    static Spare of(ClusterState state) {
        List<Node> ready = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node) == Mark.OK)
                .toList();
        if (ready.size() < 2) {
            return new Spare(Kind.ALONE, "", "");
        }
        Spare pinned = pinned(state, ready);
        if (pinned.kind() != Kind.NOTHING) {
            return pinned;
        }
        Spare full = full(state, ready);
        if (full.kind() != Kind.NOTHING) {
            return full;
        }
        boolean majority = Overview.answering(state) > state.managers().size() / 2 + 1;
        return new Spare(majority ? Kind.NOTHING : Kind.MAJORITY, "", "");
    }

    private static Spare pinned(ClusterState state, List<Node> ready) {
        Map<List<String>, Service> constrained = new HashMap<>();
        for (Service service : state.services().values()) {
            var constraints = service.getSpec().getTask().getPlacement().getConstraintsList();
            boolean moves = Replicas.isReplicated(service.getSpec())
                    && Replicas.of(service.getSpec()) > 0
                    && !service.getPendingDelete();
            if (moves && !constraints.isEmpty() && constrained.size() < MOST_CONSTRAINTS) {
                constrained.putIfAbsent(List.copyOf(constraints), service);
            }
        }
        return constrained.entrySet().stream()
                .flatMap(entry -> {
                    var constraints = Constraints.of(entry.getKey());
                    List<Node> fitting =
                            ready.stream().filter(constraints::matches).limit(2).toList();
                    return fitting.size() == 1
                            ? Stream.of(new Spare(
                                    Kind.PINNED,
                                    fitting.getFirst().getDescription().getHostname(),
                                    entry.getValue().getSpec().getAnnotations().getName()))
                            : Stream.empty();
                })
                .min(Comparator.comparing(Spare::service))
                .orElse(new Spare(Kind.NOTHING, "", ""));
    }

    private static Spare full(ClusterState state, List<Node> ready) {
        long freeCpus = 0;
        long freeBytes = 0;
        for (Node node : ready) {
            freeCpus += freeCpus(state, node);
            freeBytes += freeBytes(state, node);
        }
        for (Node node : ready) {
            var load = state.load(node.getId());
            if (load.nanoCpus() > freeCpus - freeCpus(state, node)
                    || load.memoryBytes() > freeBytes - freeBytes(state, node)) {
                return new Spare(Kind.FULL, node.getDescription().getHostname(), "");
            }
        }
        return new Spare(Kind.NOTHING, "", "");
    }

    private static long freeCpus(ClusterState state, Node node) {
        return Math.max(
                0,
                node.getDescription().getResources().getNanoCpus()
                        - state.load(node.getId()).nanoCpus());
    }

    private static long freeBytes(ClusterState state, Node node) {
        return Math.max(
                0,
                node.getDescription().getResources().getMemoryBytes()
                        - state.load(node.getId()).memoryBytes());
    }

    /** @param again whether something has failed already */
    String says(boolean again) {
        return switch (kind) {
            case NOTHING -> again ? "One more node may fail." : "One node may fail, and it would stay so.";
            case PINNED -> "If " + node + " fails, " + service + " has nowhere to go.";
            case FULL -> "If " + node + " fails, the others have no room for its tasks.";
            case MAJORITY -> again ? "If one more manager fails, nothing can be changed until it is back." : "";
            case ALONE -> "";
        };
    }
}
