package dev.muster.manager.control.request;

import dev.muster.api.Cluster;
import dev.muster.api.Config;
import dev.muster.api.Kind;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Resolves a reference to an object: first by exact id, then by exact name (case-insensitive), then by unique id
 * prefix. Objects that are being removed are not found. Pure.
 */
public final class Lookup {
    private Lookup() {}

    public static Cluster cluster(ClusterState state) {
        return state.cluster().orElseThrow(() -> ControlFailure.unavailable("the cluster is not set up yet"));
    }

    public static Service service(ClusterState state, String reference) {
        return find("service", state.services(), reference, s -> !s.getPendingDelete(), state::serviceNamed);
    }

    public static Network network(ClusterState state, String reference) {
        var predefined = PredefinedNetwork.of(reference);
        if (predefined.isPresent()) {
            return predefined.get().network();
        }
        return find("network", state.networks(), reference, n -> !n.getPendingDelete(), state::networkNamed);
    }

    public static Secret secret(ClusterState state, String reference) {
        return find("secret", state.secrets(), reference, s -> true, state::secretNamed);
    }

    public static Config config(ClusterState state, String reference) {
        return find("config", state.configs(), reference, c -> true, state::configNamed);
    }

    /** Tasks have no names of their own. */
    public static Task task(ClusterState state, String reference) {
        return find("task", state.tasks(), reference, t -> true, _ -> Optional.empty());
    }

    /** Finds a node by id, host name (which need not be unique) or id prefix. */
    public static Node node(ClusterState state, String reference) {
        var exact = state.node(reference);
        if (exact.isPresent()) {
            return exact.get();
        }
        var named = state.nodes().values().stream()
                .filter(node -> node.getDescription().getHostname().equalsIgnoreCase(reference)
                        || (!reference.isEmpty()
                                && node.getSpec().getAnnotations().getName().equalsIgnoreCase(reference)))
                .toList();
        return one(reference, named.isEmpty() ? prefixed(state.nodes(), reference, n -> true) : named);
    }

    /**
     * Among nodes with the same name, chooses the only one that is up: a host that joined again leaves its old node
     * behind.
     */
    private static Node one(String reference, List<Node> found) {
        var up = found.stream()
                .filter(node -> node.getStatus().getState() != NodeState.NODE_DOWN)
                .toList();
        if (found.size() <= 1 || up.size() == 1) {
            return required("node", reference, up.size() == 1 ? up : found);
        }
        throw ambiguous(reference, found);
    }

    /** For operations that must not hit the wrong node: if several nodes share the name, the id is required. */
    public static Node exactNode(ClusterState state, String reference) {
        var node = node(state, reference);
        var named = state.nodes().values().stream()
                .filter(other -> other.getDescription().getHostname().equalsIgnoreCase(reference))
                .toList();
        if (named.size() > 1 && !node.getId().equals(reference)) {
            throw ambiguous(reference, named);
        }
        return node;
    }

    private static ControlFailure ambiguous(String reference, List<Node> found) {
        return ControlFailure.invalid("node " + reference + " is ambiguous (" + found.size() + " matches found): "
                + found.stream().map(Lookup::shown).collect(Collectors.joining(", ")) + ". Use an id");
    }

    private static String shown(Node node) {
        return node.getId() + " (" + LetterCase.word(node.getStatus().getState(), "NODE_") + ")";
    }

    /** The ids of objects that a filter value names; more than one node may have a host name. */
    public static List<String> nodeIds(ClusterState state, String reference) {
        if (state.nodes().containsKey(reference)) {
            return List.of(reference);
        }
        return state.nodes().values().stream()
                .filter(node -> node.getDescription().getHostname().equalsIgnoreCase(reference)
                        || node.getId().startsWith(reference))
                .map(Node::getId)
                .toList();
    }

    /** The id that a filter value names; the value itself if it names nothing, so that nothing matches. */
    public static String serviceId(ClusterState state, String reference) {
        if (state.services().containsKey(reference)) {
            return reference;
        }
        return state.idNamed(Kind.KIND_SERVICE, reference).orElseGet(() -> {
            var found = prefixed(state.services(), reference, s -> true);
            return found.size() == 1 ? found.getFirst().getId() : reference;
        });
    }

    private static <T> T find(
            String kind,
            SortedMap<String, T> objects,
            String reference,
            Predicate<T> there,
            Function<String, Optional<T>> named) {
        var exact = objects.get(reference);
        if (exact != null && there.test(exact)) {
            return exact;
        }
        if (reference.isEmpty()) {
            throw ControlFailure.notFound(kind, reference);
        }
        return named.apply(reference).orElseGet(() -> required(kind, reference, prefixed(objects, reference, there)));
    }

    private static <T> List<T> prefixed(SortedMap<String, T> objects, String prefix, Predicate<T> there) {
        return prefix.isEmpty()
                ? List.of()
                : withPrefix(objects, prefix).stream().filter(there).toList();
    }

    /** The objects whose ids begin with the prefix, by id. */
    public static <T> Collection<T> withPrefix(SortedMap<String, T> objects, String prefix) {
        // No id holds a character above 'z'.
        return objects.subMap(prefix, prefix + "\uffff").values();
    }

    private static <T> T required(String kind, String reference, List<T> found) {
        return switch (found.size()) {
            case 0 -> throw ControlFailure.notFound(kind, reference);
            case 1 -> found.getFirst();
            default ->
                throw ControlFailure.invalid(
                        kind + " " + reference + " is ambiguous (" + found.size() + " matches found)");
        };
    }
}
