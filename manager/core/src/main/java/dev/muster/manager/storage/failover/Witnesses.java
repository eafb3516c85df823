package dev.muster.manager.storage.failover;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.state.ClusterState;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The hosts that would renew the lease of a task on a node: the managers, and one standby witness. A lease is enforced
 * only if a failover could follow, and if the loss of one other host cannot freeze the task. Pure.
 *
 * @param managers without the task's node
 * @param needed how many of them renew it: half of all managers, where the task's node counts for itself
 */
public record Witnesses(Node home, Optional<Node> standby, List<Node> managers, int needed) {
    /** Prefers the standby node, where the task would run next, and then the present standby witness. */
    public static Witnesses of(ClusterState state, Task task, String standbyNode) {
        var home = state.node(task.getNodeId()).orElseThrow();
        var managers = state.managers().values().stream()
                .filter(node -> !node.getId().equals(home.getId())
                        && !node.getStatus().getAddress().isEmpty())
                .toList();
        int needed = (state.managers().size() + 1) / 2 - (home.hasManagerStatus() ? 1 : 0);
        var present = state.node(Leases.lastList(task).getStandby().getNodeId())
                .filter(node -> !NodeEligibility.isDown(Optional.of(node)));
        Predicate<Node> isReady = node -> node.getStatus().getState() == NodeState.NODE_READY;
        Predicate<Node> canWitness = node -> !node.getId().equals(home.getId())
                && !node.getStatus().getAddress().isEmpty();
        var preferred = Stream.concat(state.node(standbyNode).filter(isReady).stream(), present.stream())
                .toList();
        Function<Predicate<Node>, Optional<Node>> first = kind -> preferred.stream()
                .filter(canWitness.and(kind))
                .findFirst()
                .or(() -> state.nodes().values().stream()
                        .filter(isReady.and(canWitness).and(kind))
                        .findFirst());
        // A worker still answers when all managers' hosts are off.
        var standby = first.apply(node -> !node.hasManagerStatus()).or(() -> first.apply(_ -> true));
        return new Witnesses(home, standby, managers, needed);
    }

    /** Why they cannot make a lease. */
    public Optional<String> shortage() {
        int all = managers.size() + (home.hasManagerStatus() ? 1 : 0);
        if (2 * managers.size() <= all || needed < 1) {
            return Optional.of("the cluster has no quorum without its node "
                    + home.getDescription().getHostname() + ": run the service on a worker, or have three managers");
        }
        return standby.isPresent()
                        && managers.stream()
                                        .filter(node -> !node.equals(standby.get()))
                                        .count()
                                >= needed
                ? Optional.empty()
                : Optional.of("it needs three nodes that are ready and up to date");
    }

    /**
     * A list without a number. A witness keeps its address while one of the task's lists names it.
     *
     * @param newAddress gives an address that no lease has
     */
    public WitnessList.Builder list(Task task, Supplier<String> newAddress) {
        var list = WitnessList.newBuilder();
        if (shortage().isPresent()) {
            return list;
        }
        var addresses = new HashMap<String, String>();
        Leases.witnesses(task).forEach(witness -> addresses.put(witness.getNodeId(), witness.getAddress()));
        Function<Node, Witness> witness = node -> Witness.newBuilder()
                .setNodeId(node.getId())
                .setHostAddress(node.getStatus().getAddress())
                .setAddress(addresses.computeIfAbsent(node.getId(), _ -> newAddress.get()))
                .build();
        return list.setHomeAddress(home.getStatus().getAddress())
                .setStandby(witness.apply(standby.orElseThrow()))
                .addAllManagers(managers.stream().map(witness).toList())
                .setNeeded(needed);
    }
}
