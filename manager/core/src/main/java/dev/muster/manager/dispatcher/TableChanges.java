package dev.muster.manager.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentKey;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ObjectKey;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes for agents that result from one step of the state, computed once for all sessions. Changes to network
 * tables are listed item by item; for the nodes' own items, only the affected nodes are listed. The cost is
 * proportional to what was touched. Immutable.
 *
 * @param everything whether the own items of all nodes may differ: too much was touched to track, and the next two
 *     parameters are empty
 * @param nodes the nodes whose own items may differ
 * @param ids the touched secrets, configs and networks, as item keys
 * @param tables changes of each network's table
 */
record TableChanges(
        boolean everything, Set<String> nodes, Set<ItemKey> ids, Map<String, Map<ItemKey, ItemChange>> tables) {
    static final TableChanges NONE = new TableChanges(false, Set.of(), Set.of(), Map.of());

    /** An item before and after; empty means not in the table. The two differ. */
    record ItemChange(Optional<Assignment> before, Optional<Assignment> after) {
        /** This change and then the next, as one; empty if they undo each other. */
        Optional<ItemChange> then(ItemChange next) {
            return before.equals(next.after) ? Optional.empty() : Optional.of(new ItemChange(before, next.after));
        }
    }

    static TableChanges of(ClusterStates.Update update) {
        var touched = update.touched();
        var collector = new Collector(update.before(), update.after());
        if (touched.everything()) {
            // Checking all tables once is cheap compared with sending them to all nodes.
            update.before().networks().keySet().forEach(collector::table);
            return new TableChanges(true, Set.of(), Set.of(), collector.tables);
        }
        var ids = new TreeSet<ItemKey>();
        touched.ids(Kind.KIND_SECRET).forEach(id -> ids.add(ItemKey.secret(id)));
        touched.ids(Kind.KIND_CONFIG).forEach(id -> ids.add(ItemKey.config(id)));
        touched.ids(Kind.KIND_NETWORK).stream()
                .filter(id -> !update.before()
                        .network(id)
                        .map(NodeItems::forAgents)
                        .equals(update.after().network(id).map(NodeItems::forAgents)))
                .forEach(id -> ids.add(ItemKey.network(id)));
        touched.ids(Kind.KIND_TASK).forEach(collector::task);
        touched.ids(Kind.KIND_NODE).forEach(collector::node);
        touched.ids(Kind.KIND_SERVICE).forEach(collector::service);
        collector.names(touched.ids(Kind.KIND_SERVICE));
        return new TableChanges(false, nodes(update), ids, collector.tables);
    }

    /** The touched nodes, and those with tasks from a registry whose credentials have changed. */
    private static Set<String> nodes(ClusterStates.Update update) {
        var pulling = update.touched().ids(Kind.KIND_REGISTRY).stream()
                .filter(registry -> !login(update.before(), registry).equals(login(update.after(), registry)))
                .flatMap(registry -> nodesUsing(update.after(), ObjectKey.registry(registry)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (pulling.isEmpty()) {
            return update.touched().nodes();
        }
        pulling.addAll(update.touched().nodes());
        return pulling;
    }

    private static Optional<Assignment> login(ClusterState state, String registry) {
        return Optional.ofNullable(state.logins().get(registry)).map(NodeItems::assignment);
    }

    /**
     * The nodes that may have to be told something; not to be asked if {@link #everything} may differ. A node that has
     * left a network was touched itself.
     *
     * @param after the state that the changes lead to
     */
    Set<String> concerned(ClusterState after) {
        var concerned = new TreeSet<>(nodes);
        ids.forEach(key -> concerned.addAll(holders(after, key)));
        tables.keySet()
                .forEach(network -> concerned.addAll(after.nodesIn(network).keySet()));
        return concerned;
    }

    private static Collection<String> holders(ClusterState state, ItemKey key) {
        if (key.type() == AssignmentKey.Type.NETWORK) {
            return state.nodesIn(key.id()).keySet();
        }
        var used = key.type() == AssignmentKey.Type.SECRET ? ObjectKey.secret(key.id()) : ObjectKey.config(key.id());
        return nodesUsing(state, used);
    }

    private static Collection<String> nodesUsing(ClusterState state, ObjectKey used) {
        return state.revisionsUsing(used).values().stream()
                .map(ServiceRevision::getServiceId)
                .distinct()
                .flatMap(serviceId -> state.tasksByService(serviceId).stream())
                .map(Task::getNodeId)
                .filter(nodeId -> !nodeId.isEmpty())
                .toList();
    }

    /** Compares items of two states. One thread. */
    private static final class Collector {
        private final ClusterState before;
        private final ClusterState after;
        private final Map<String, Map<ItemKey, ItemChange>> tables = new TreeMap<>();

        private Collector(ClusterState before, ClusterState after) {
            this.before = before;
            this.after = after;
        }

        private void table(String network) {
            compare(network, NetworkItems.table(before, network), NetworkItems.table(after, network));
        }

        private void compare(String network, Map<ItemKey, Assignment> old, Map<ItemKey, Assignment> current) {
            var keys = new TreeSet<>(old.keySet());
            keys.addAll(current.keySet());
            keys.forEach(
                    key -> put(network, key, Optional.ofNullable(old.get(key)), Optional.ofNullable(current.get(key))));
        }

        private void task(String id) {
            var networks = new TreeSet<String>();
            before.task(id).ifPresent(task -> networks.addAll(NetworkItems.networks(task.getNetworksList())));
            after.task(id).ifPresent(task -> networks.addAll(NetworkItems.networks(task.getNetworksList())));
            networks.forEach(network -> endpoint(network, id));
        }

        private void node(String id) {
            var old = before.node(id);
            var current = after.node(id);
            var networks = new TreeSet<String>();
            old.ifPresent(node -> networks.addAll(NetworkItems.networks(node.getAttachmentsList())));
            current.ifPresent(node -> networks.addAll(NetworkItems.networks(node.getAttachmentsList())));
            for (var network : networks) {
                put(
                        network,
                        ItemKey.peer(network, id),
                        NetworkItems.peer(before, network, id),
                        NetworkItems.peer(after, network, id));
                compare(
                        network,
                        NetworkItems.containers(before, network, id),
                        NetworkItems.containers(after, network, id));
            }
            if (!reach(old).equals(reach(current))) {
                for (Task task : after.tasksByNode(id).values()) {
                    task(task.getId());
                }
            }
        }

        private void service(String id) {
            var networks = new TreeSet<String>();
            before.service(id).ifPresent(service -> networks.addAll(NetworkItems.networks(service)));
            after.service(id).ifPresent(service -> networks.addAll(NetworkItems.networks(service)));
            for (var network : networks) {
                put(
                        network,
                        ItemKey.service(network, id),
                        NetworkItems.service(before, network, id),
                        NetworkItems.service(after, network, id));
            }
        }

        /** A container's name is not published while a service on any network has the same name. */
        private void names(Collection<String> serviceIds) {
            var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            for (var id : serviceIds) {
                Stream.of(before.service(id), after.service(id))
                        .flatMap(Optional::stream)
                        .map(service -> service.getSpec().getAnnotations().getName())
                        .filter(name -> before.serviceNamed(name).isPresent()
                                != after.serviceNamed(name).isPresent())
                        .forEach(names::add);
            }
            if (names.isEmpty()) {
                return;
            }
            after.revisions().values().stream()
                    .filter(NetworkItems::hasNodesFillInNames)
                    .map(ServiceRevision::getServiceId)
                    .distinct()
                    .flatMap(serviceId -> after.tasksByService(serviceId).stream())
                    .filter(task ->
                            names.contains(task.getStatus().getContainer().getHostname()))
                    .forEach(task -> task(task.getId()));
        }

        private void endpoint(String network, String taskId) {
            put(
                    network,
                    ItemKey.endpoint(network, taskId),
                    NetworkItems.endpoint(before, network, taskId),
                    NetworkItems.endpoint(after, network, taskId));
        }

        private void put(String network, ItemKey key, Optional<Assignment> old, Optional<Assignment> current) {
            if (!old.equals(current)) {
                tables.computeIfAbsent(network, _ -> new TreeMap<>()).put(key, new ItemChange(old, current));
            }
        }

        /** The properties of a node that appear in the endpoints of its tasks. */
        private static Reach reach(Optional<Node> node) {
            return new Reach(
                    node.map(found -> found.getStatus().getAddress()),
                    node.map(found -> found.getStatus().getState() == NodeState.NODE_DOWN)
                            .orElse(true));
        }

        private record Reach(Optional<String> address, boolean down) {}
    }
}
