package dev.muster.manager.node.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentKey;
import dev.muster.api.Kind;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes for agents that result from one step of the state, computed once for all sessions. Changes to network
 * tables are listed row by row; the nodes' own items are only named. The cost is proportional to what was touched.
 * Immutable.
 *
 * @param unhurried the tables whose changes can wait. They only add nodes that serve no published ports, for other such
 *     nodes. Two of these have nothing to send each other until they share a network, and they hear of that at once.
 */
record TableChanges(NodeChanges nodes, Map<TableId, Map<ItemKey, AssignmentChange>> tables, Set<TableId> unhurried) {
    static final TableChanges NONE = new TableChanges(new NodeChanges(Map.of(), Set.of()), Map.of(), Set.of());

    /** @param update a {@linkplain ClusterStates.Update#listed listed} one */
    static TableChanges of(ClusterStates.Update update) {
        var touched = update.touched();
        var collector = new Collector(update.before(), update.after());
        touched.ids(Kind.KIND_TASK).forEach(collector::task);
        touched.ids(Kind.KIND_NODE).forEach(collector::node);
        var services = touched.ids(Kind.KIND_SERVICE);
        services.forEach(collector::service);
        collector.names(services);
        var unhurried = collector.tables.keySet().stream()
                .filter(table -> table.peersOnly() && !collector.peersAreUrgent)
                .collect(Collectors.toSet());
        return new TableChanges(NodeChanges.of(update), collector.tables, unhurried);
    }

    /**
     * The nodes that may have to be told something. A node that has left a network was touched itself.
     *
     * @param after the state that the changes lead to
     */
    Set<String> concerned(ClusterState after) {
        var concerned = new HashSet<>(nodes.tasks().keySet());
        concerned.addAll(nodes.own());
        tables.keySet().forEach(table -> concerned.addAll(table.readers(after)));
        return concerned;
    }

    /** Compares items of two states. One thread. */
    private static final class Collector {
        private final ClusterState before;
        private final ClusterState after;
        private final Map<TableId, Map<ItemKey, AssignmentChange>> tables = new HashMap<>();
        private boolean peersAreUrgent;

        private Collector(ClusterState before, ClusterState after) {
            this.before = before;
            this.after = after;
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
            for (var network : differingNetworks(old, current)) {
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
            // Others may not have been sent its row yet.
            if (!before.selections().servesPorts(id) && after.selections().servesPorts(id)) {
                after.selections()
                        .ingress()
                        .map(Network::getId)
                        .ifPresent(ingress -> put(
                                ingress,
                                ItemKey.peer(ingress, id),
                                Optional.empty(),
                                NetworkItems.peer(after, ingress, id)));
            }
            if (!reach(old).equals(reach(current))) {
                for (Task task : after.tasksByNode(id).values()) {
                    task(task.getId());
                }
            }
        }

        /** The networks in which the rows of a node may differ. It may be in hundreds, and enters or leaves one at a time. */
        private static Set<String> differingNetworks(Optional<Node> old, Optional<Node> current) {
            var was = old.map(Node::getAttachmentsList).orElse(List.of());
            var is = current.map(Node::getAttachmentsList).orElse(List.of());
            var attachments = new HashSet<>(was);
            boolean sameRows = reach(old).equals(reach(current))
                    && old.map(Node::getContainersList).equals(current.map(Node::getContainersList))
                    && old.map(node -> node.getDescription().getNetwork())
                            .equals(current.map(node -> node.getDescription().getNetwork()));
            for (var attachment : is) {
                if (!attachments.add(attachment) && sameRows) {
                    attachments.remove(attachment);
                }
            }
            return NetworkItems.networks(List.copyOf(attachments));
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
            // The rows of canaries have their service's share of the traffic.
            after.taskQueries().extraTasks(id).forEach(task -> task(task.getId()));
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
                var change = current.map(AssignmentMessages::set).orElseGet(() -> AssignmentMessages.remove(key));
                tables.computeIfAbsent(TableId.whole(network), _ -> new TreeMap<>())
                        .put(key, change);
                if (key.type() == AssignmentKey.Type.NETWORK_PEER && NetworkItems.isIngress(after, network)) {
                    tables.computeIfAbsent(new TableId(network, true), _ -> new TreeMap<>())
                            .put(key, change);
                    peersAreUrgent |= old.isPresent()
                            || after.selections()
                                    .servesPorts(change.getSet().getPeer().getNodeId());
                }
            }
        }

        /** The properties of a node that appear in its rows and in those of its tasks. */
        private static Reach reach(Optional<Node> node) {
            return new Reach(
                    node.map(found -> found.getStatus().getAddress()),
                    node.map(found -> found.getStatus().getState() == NodeState.NODE_DOWN)
                            .orElse(true));
        }

        private record Reach(Optional<String> address, boolean down) {}
    }
}
