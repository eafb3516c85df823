package dev.muster.manager.address;

import dev.muster.api.AddressReport;
import dev.muster.api.AddressReport.Role;
import dev.muster.api.Cluster;
import dev.muster.api.FloatingAddress;
import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.network.ProbeRing;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.FenceGaps;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The candidates of one floating address, as their nodes describe themselves. Pure. */
public record AddressCandidates(ClusterState state, FloatingAddress address) {
    /** Each sends two packets a second to each other one while it holds the address. */
    public static final int MAX = 7;

    /** The cluster's floating addresses. */
    public static List<FloatingAddress> addresses(ClusterState state) {
        return state.cluster().map(Cluster::getFloatingAddressesList).orElse(List.of());
    }

    /**
     * The nodes that must serve no floating address while they have no session, because they may lead to a replaced task.
     * A node can be without a session for two minutes before it is down.
     */
    public static List<String> fencedWithoutSession(ClusterState state) {
        var tasks = state.taskQueries().fencedTasks();
        if (tasks.isEmpty() || addresses(state).isEmpty()) {
            return List.of();
        }
        var own = tasks.stream()
                .flatMap(task -> state.node(task.getNodeId()).stream())
                .filter(AddressCandidates::isDown);
        return Stream.concat(own, FenceGaps.candidates(state, tasks))
                .map(Node::getId)
                .distinct()
                .toList();
    }

    /** Those of them that are down. */
    public static List<String> fenced(ClusterState state) {
        return fencedWithoutSession(state).stream()
                .filter(id -> state.node(id).filter(AddressCandidates::isDown).isPresent())
                .toList();
    }

    /** Whether a node may be a candidate. The holder must serve all that clients ask of the address. */
    public Predicate<Node> eligible() {
        var own = Constraints.of(address.getSpec().getConstraintsList());
        var ofRoutes = RouteNodes.constraints(state);
        return node ->
                !node.getStatus().getAddress().isEmpty() && own.matches(node) && RouteNodes.serves(node, ofRoutes);
    }

    /** The ready nodes that could become candidates, drained ones last. */
    public List<Node> spares() {
        var chosen =
                address.getCandidatesList().stream().map(Candidate::getNodeId).toList();
        return state.nodes().values().stream()
                .filter(node -> isReady(node) && !chosen.contains(node.getId()))
                .filter(eligible())
                .sorted(Comparator.comparing(NodeEligibility::isDrained))
                .toList();
    }

    public static Candidate of(Node node) {
        return Candidate.newBuilder()
                .setNodeId(node.getId())
                .setDataPathAddress(node.getStatus().getAddress())
                .build();
    }

    List<Node> nodes() {
        return address.getCandidatesList().stream()
                .flatMap(one -> state.node(one.getNodeId()).stream())
                .toList();
    }

    /** A node that is not connected counts until it is down: its keepalived runs without its daemon. */
    List<Node> holders() {
        return nodes().stream().filter(this::holds).toList();
    }

    /** Nodes that are down for the managers, but run and are cut off from the only known holder. They hold it too. */
    List<Node> unreportedHolders() {
        var holders = holders();
        if (holders.size() != 1) {
            return List.of();
        }
        var holder = report(holders.getFirst());
        var cutOff = nodes().stream()
                .filter(node -> isDown(node) && misses(holder, node))
                .toList();
        if (cutOff.size() == 1 && holder.getHearsOtherHolder()) {
            return cutOff;
        }
        var fenced = fenced(state);
        return cutOff.stream()
                .filter(node -> keepsPeers(node) && !fenced.contains(node.getId()))
                .toList();
    }

    /** Whether the host of a node that is down still reaches at least half of its peers. Otherwise it gives the address up. */
    private boolean keepsPeers(Node node) {
        var others = nodes().stream().filter(other -> !isDown(other)).toList();
        long reached = others.stream()
                .filter(other -> isReady(other)
                        && report(other).getReachesOrDefault(node.getStatus().getAddress(), false))
                .count();
        long otherManagers = state.managers().values().stream()
                .filter(manager -> !nodes().contains(manager))
                .limit(Math.max(0, ProbeRing.ADDRESS_PEERS + 1 - nodes().size()))
                .count();
        long lost = otherManagers
                + others.stream().filter(other -> misses(report(other), node)).count();
        return reached > 0 && lost <= reached;
    }

    /** The nodes that send VRRP to this one in vain. */
    List<Node> blockedSenders(Node receiver) {
        var report = report(receiver);
        return nodes().stream()
                .filter(sender -> hasTestedVrrp(receiver)
                        && hasTestedVrrp(sender)
                        && !misses(report, sender)
                        && report.getVrrp()
                                .getUnheardList()
                                .contains(sender.getStatus().getAddress()))
                .toList();
    }

    private boolean hasTestedVrrp(Node node) {
        var report = report(node);
        return isReady(node)
                && report.getRevision() == address.getRevision()
                && report.hasVrrp()
                && !report.getVrrp().getPending();
    }

    private static boolean misses(AddressReport report, Node other) {
        return !report.getReachesOrDefault(other.getStatus().getAddress(), true);
    }

    boolean holds(Node node) {
        return !isDown(node) && report(node).getRole() == Role.HOLDER;
    }

    /** The node's last report; the default instance if it has sent none. */
    AddressReport report(Node node) {
        return node.getDescription().getFloatingAddressesList().stream()
                .filter(report -> report.getId().equals(address.getId()))
                .findFirst()
                .orElse(AddressReport.getDefaultInstance());
    }

    static boolean isFirewalled(Node node) {
        return node.getDescription().getNetwork().getFirewallBlocksCount() > 0;
    }

    static boolean isReady(Node node) {
        return node.getStatus().getState() == NodeState.NODE_READY;
    }

    static boolean isDown(Node node) {
        return node.getStatus().getState() == NodeState.NODE_DOWN;
    }
}
