package dev.muster.manager.node.dispatcher;

import dev.muster.api.ClusterSpec;
import dev.muster.api.Durations;
import dev.muster.api.FloatingAddress;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.Peer;
import dev.muster.api.SessionMessage;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.settings.ClusterSettings;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The messages that tell an agent about itself and about the cluster as a whole. Pure. */
final class SessionMessages {
    /** Agents that all try again after 8 s would leave the managers of a large cluster no time to let any in. */
    private static final int NODES_PER_RETRY_STEP = 500;

    private static final Duration RETRY_STEP = Duration.ofSeconds(8);

    private SessionMessages() {}

    /** The part that is the same for all agents. */
    static SessionMessage forAll(ClusterState state) {
        var message = SessionMessage.newBuilder().setHeartbeatPeriod(Durations.of(period(state)));
        if (retrySteps(state) > 1) {
            message.setMaxRetryPause(Durations.of(maxRetryPause(state)));
        }
        for (var node : state.managers().values()) {
            if (!node.getManagerStatus().getAddress().isEmpty()) {
                message.addManagers(Peer.newBuilder()
                        .setNodeId(node.getId())
                        .setAddress(node.getManagerStatus().getAddress())
                        .addAllClosedToContainers(node.getDescription().getClosedToContainersList()));
            }
        }
        state.cluster().ifPresent(cluster -> {
            message.setRootCaPem(cluster.getRootCa().getCertificatePem());
            message.setDataPathPort(ClusterSettings.dataPathPort(cluster));
            message.addAllTrustRules(cluster.getTrustRulesList());
            message.setUnconfirmedRestore(cluster.hasUnconfirmedRestore());
            if (cluster.getSpec().hasLogDriver()) {
                message.setDefaultLogDriver(cluster.getSpec().getLogDriver());
            }
        });
        AddressCandidates.fencedWithoutSession(state).stream()
                .flatMap(id -> state.node(id).stream())
                .forEach(node -> message.addFencedHosts(node.getStatus().getAddress()));
        return message.build();
    }

    /** One agent's message: the common part, made from the same state, and the agent's own part. */
    static SessionMessage of(SessionMessage forAll, ClusterState state, String nodeId, String sessionId) {
        var message = forAll.toBuilder().setSessionId(sessionId);
        // Leaves out fields that change often. If the agent needs them, it gets them another way.
        state.node(nodeId)
                .ifPresent(node -> message.setNode(
                        node.toBuilder().clearMeta().clearAttachments().build()));
        AddressCandidates.addresses(state).stream()
                .filter(address -> address.getCandidatesList().stream()
                        .anyMatch(one -> one.getNodeId().equals(nodeId)))
                .forEach(address -> message.addFloatingAddresses(forCandidates(state, address)));
        return message.build();
    }

    /** No connection is passed on to a fenced node, because it may lead to the replaced task. */
    private static FloatingAddress.Builder forCandidates(ClusterState state, FloatingAddress address) {
        var fenced = AddressCandidates.fenced(state);
        return address.toBuilder()
                .clearUnsettledSince()
                .clearFormerHolders()
                .addAllFormerHolders(address.getFormerHoldersList().stream()
                        .filter(former -> !fenced.contains(former.getNodeId()))
                        .toList());
    }

    /** The nodes whose own part the update may change. */
    static Set<String> concerned(ClusterStates.Update update) {
        var before = AddressCandidates.addresses(update.before());
        var after = AddressCandidates.addresses(update.after());
        var nodes = new TreeSet<>(update.touched().ids(Kind.KIND_NODE));
        if (!before.equals(after)) {
            Stream.concat(before.stream(), after.stream())
                    .flatMap(address -> address.getCandidatesList().stream())
                    .forEach(candidate -> nodes.add(candidate.getNodeId()));
        }
        return nodes;
    }

    /** Whether the update may change what all agents are told, and not only what the touched nodes are told. */
    static boolean concernsAll(ClusterStates.Update update) {
        return update.touched().touches(Kind.KIND_CLUSTER)
                || retrySteps(update.before()) != retrySteps(update.after())
                || update.touched().ids(Kind.KIND_NODE).stream()
                        .anyMatch(id -> isManager(update.before(), id) || isManager(update.after(), id))
                || !AddressCandidates.fencedWithoutSession(update.before())
                        .equals(AddressCandidates.fencedWithoutSession(update.after()))
                || !AddressCandidates.fenced(update.before()).equals(AddressCandidates.fenced(update.after()));
    }

    static Duration period(ClusterState state) {
        return ClusterSettings.heartbeatPeriod(
                state.cluster().map(cluster -> cluster.getSpec()).orElse(ClusterSpec.getDefaultInstance()));
    }

    /** The longest pause of an agent between two attempts to register. */
    static Duration maxRetryPause(ClusterState state) {
        return RETRY_STEP.multipliedBy(retrySteps(state));
    }

    private static int retrySteps(ClusterState state) {
        return Math.max(1, state.nodes().size() / NODES_PER_RETRY_STEP);
    }

    private static boolean isManager(ClusterState state, String nodeId) {
        return state.node(nodeId).filter(Node::hasManagerStatus).isPresent();
    }
}
