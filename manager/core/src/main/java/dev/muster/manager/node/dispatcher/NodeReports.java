package dev.muster.manager.node.dispatcher;

import static java.lang.System.Logger.Level.DEBUG;

import com.google.protobuf.Message;
import dev.muster.api.AddressReport;
import dev.muster.api.ChangeSet;
import dev.muster.api.ContainerAttachment;
import dev.muster.api.CsiReport;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeHost;
import dev.muster.api.NodeState;
import dev.muster.api.NodeStatus;
import dev.muster.api.StorageReport;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeReport;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.manager.storage.CsiAssignments;
import dev.muster.manager.storage.StorageAssignments;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Writes what is learned about nodes into the state. Blocks until it is committed. Any thread. */
final class NodeReports {
    private static final System.Logger LOG = System.getLogger(NodeReports.class.getName());

    /** Others write a node too (allocator, users), but each only now and then. */
    private static final int MAX_TRIES = 10;

    /** So that other changes get into the log beside a long list of volumes. */
    private static final int VOLUMES_AT_ONCE = 500;

    /**
     * How long the tasks of a daemon that has stopped in order stay. An upgrade on a busy host takes under a minute. A
     * host that is switched off afterwards delays the replacement of its tasks by this much.
     */
    static final Duration RESTART_GRACE = Duration.ofMinutes(2);

    /** How long tasks stay on nodes that have lost their only manager's address: somebody has to visit each of them. */
    static final Duration MOVE_GRACE = Duration.ofMinutes(10);

    static final String RESTART_MESSAGE = "its daemon was stopped, and its containers keep running";

    private final ClusterStates states;
    private final Proposer proposer;
    private final InstantSource clock;

    /** The nodes that this leadership may have proposed a change for. A node is added before it is read for one. */
    private final Set<String> proposedFor = ConcurrentHashMap.newKeySet();

    NodeReports(ClusterStates states, Proposer proposer, InstantSource clock) {
        this.states = states;
        this.proposer = proposer;
        this.clock = clock;
    }

    /**
     * The node has registered. Empty if there is no such node. If a change of the node may be pending, such as one that
     * marks it as down, it is written even if nothing is new, so that that change is rejected. A node that only comes to
     * a new leader is not written.
     */
    Optional<ProposalResult> ready(String nodeId, NodeDescription description, String address) {
        UnaryOperator<Node> ready = node -> VolumeReports.registered(node.toBuilder()
                        .setDescription(NodeClaims.description(states.current(), node, description))
                        .build())
                .setStatus(status(node, NodeState.NODE_READY, "")
                        .setAddress(address)
                        .clearExpectedUntil())
                .build();
        boolean unchanged = proposedFor.add(nodeId)
                && states.current()
                        .node(nodeId)
                        .filter(node -> ready.apply(node).equals(node))
                        .isPresent();
        return write(nodeId, !(unchanged && isStateCurrent()), ready);
    }

    /** Without a write, only a read shows that no other leader has changed what the node is about to be told. */
    private boolean isStateCurrent() {
        try {
            var _ = proposer.read();
            return true;
        } catch (ReadFailedException e) {
            LOG.log(DEBUG, "the leadership is not confirmed: {0}", e.getMessage());
            return false;
        }
    }

    /** The node was removed. */
    void forget(String nodeId) {
        proposedFor.remove(nodeId);
    }

    /** The node describes itself. Empty if there is no such node. */
    Optional<ProposalResult> describe(String nodeId, NodeDescription description) {
        return write(
                nodeId,
                false,
                node -> node.toBuilder()
                        .setDescription(NodeClaims.description(states.current(), node, description))
                        .build());
    }

    /** The node says which network attachments its stand-alone containers need. Empty if there is no such node. */
    Optional<ProposalResult> attach(String nodeId, List<ContainerAttachment> wanted) {
        return write(nodeId, false, node -> ContainerClaims.granted(states.current(), node, wanted));
    }

    /**
     * The node's daemon stops and leaves its containers running. A node that is down stays down, and a repeated call
     * does not extend the time. Empty if there is no such node.
     */
    Optional<ProposalResult> restarts(String nodeId) {
        var until = Timestamps.of(clock.instant().plus(RESTART_GRACE));
        return write(
                nodeId,
                false,
                node -> node.getStatus().getState() == NodeState.NODE_DOWN || announced(node)
                        ? node
                        : expected(node.toBuilder()
                                .setStatus(status(node, NodeState.NODE_DISCONNECTED, RESTART_MESSAGE)
                                        .setAwaitedUntil(until))
                                .build()));
    }

    /** The node's host shuts down, perhaps to reboot. That delays only failovers. Empty if there is no such node. */
    Optional<ProposalResult> shutsDown(String nodeId) {
        return write(nodeId, false, this::expected);
    }

    private Node expected(Node node) {
        return ExpectedHosts.expected(node, clock.instant());
    }

    /**
     * The node says which data it has. Empty if there is no such node.
     *
     * @param inSession throws if a later session may have reported since
     */
    Optional<ProposalResult> volumes(String nodeId, VolumeReport report, Runnable inSession) {
        for (int tries = 1; ; tries++) {
            var state = states.current();
            inSession.run();
            var failure = propose(new VolumeReports(state, nodeId, clock.instant()).changes(report));
            if (failure.isEmpty() || failure.get() instanceof ProposalResult.Refused) {
                // A full state cuts the list.
                var status = VolumeReports.status(report, failure.isPresent());
                var written = write(
                        nodeId,
                        false,
                        node -> node.toBuilder().setVolumeList(status).build());
                return failure.isPresent() ? failure : written;
            }
            if (tries == MAX_TRIES || !(failure.get() instanceof ProposalResult.Rejected)) {
                return failure;
            }
        }
    }

    /** Proposes all, and returns the first result that is not an acceptance. */
    private Optional<ProposalResult> propose(List<ChangeSet> changeSets) {
        var results = new ArrayList<ProposalResult>();
        for (int from = 0; from < changeSets.size(); from += VOLUMES_AT_ONCE) {
            results.addAll(
                    proposer.propose(changeSets.subList(from, Math.min(changeSets.size(), from + VOLUMES_AT_ONCE))));
        }
        return results.stream().filter(result -> !result.accepted()).findFirst();
    }

    /** The node has finished work on volumes. Empty if there is nothing to record. */
    Optional<ProposalResult> worked(String nodeId, StorageReport report) {
        return record(state -> StorageAssignments.reported(state, nodeId, report));
    }

    Optional<ProposalResult> worked(String nodeId, CsiReport report) {
        return record(state -> CsiAssignments.reported(state, nodeId, report, clock.instant()));
    }

    private Optional<ProposalResult> record(Function<ClusterState, Optional<? extends Message>> change) {
        for (int tries = 1; ; tries++) {
            var result = change.apply(states.current()).map(object -> proposer.propose(changeSet(object)));
            if (tries == MAX_TRIES
                    || result.filter(ProposalResult.Rejected.class::isInstance).isEmpty()) {
                return result;
            }
        }
    }

    /** Stores the node's clones. False if that has to be repeated. */
    boolean cloned(String nodeId, List<NodeHost> clones) {
        var result = write(
                nodeId,
                false,
                node -> node.toBuilder().clearClones().addAllClones(clones).build());
        return result.isEmpty() || result.get().accepted();
    }

    /** Whether the node's daemon has said that it stops, and has not registered since. */
    boolean announced(String nodeId) {
        return states.current().node(nodeId).filter(NodeReports::announced).isPresent();
    }

    private static boolean announced(Node node) {
        // A stored node may be ready and still have the time.
        return node.getStatus().hasAwaitedUntil() && node.getStatus().getState() != NodeState.NODE_READY;
    }

    /**
     * How much longer a node may be silent, because it has announced a restart, or because the only manager has a new
     * address. Empty if it has nothing to keep.
     */
    Optional<Duration> graceLeft(String nodeId) {
        var state = states.current();
        return state.node(nodeId)
                .filter(node -> hasWork(state, node))
                .flatMap(node -> restartGrace(node).or(() -> moveGrace(state, node)));
    }

    private Optional<Duration> restartGrace(Node node) {
        return announced(node)
                ? left(Timestamps.instant(node.getStatus().getAwaitedUntil()), RESTART_GRACE)
                : Optional.empty();
    }

    /** A node that has found this leader is no longer unknown. */
    private Optional<Duration> moveGrace(ClusterState state, Node node) {
        if (state.managers().size() != 1 || node.getStatus().getState() != NodeState.NODE_UNKNOWN) {
            return Optional.empty();
        }
        var manager = state.managers().values().iterator().next().getManagerStatus();
        return manager.hasMovedAt()
                ? left(Timestamps.instant(manager.getMovedAt()).plus(MOVE_GRACE), MOVE_GRACE)
                : Optional.empty();
    }

    private Optional<Duration> left(Instant until, Duration grace) {
        return Optional.of(Duration.between(clock.instant(), until))
                // A time that is far away comes from a wrong clock.
                .filter(left -> left.isPositive() && left.compareTo(grace.multipliedBy(2)) <= 0);
    }

    private static boolean hasWork(ClusterState state, Node node) {
        return node.getContainersCount() > 0
                || node.getDescription().getFloatingAddressesList().stream()
                        .anyMatch(address -> address.getRole() == AddressReport.Role.HOLDER)
                || state.tasksByNode(node.getId()).values().stream()
                        .anyMatch(task -> !TaskStates.ended(task) && !TaskStates.stopRequested(task));
    }

    /**
     * Moves nodes to a state, as long as the condition holds.
     *
     * @param applies checked again before each attempt: a node may come back while it is being marked as down
     * @return the nodes that could not be written and for which the condition still holds
     */
    List<String> move(Collection<String> nodeIds, NodeState to, String message, Predicate<Node> applies) {
        proposedFor.addAll(nodeIds);
        var open = List.copyOf(nodeIds);
        for (int tries = 0; tries < MAX_TRIES && !open.isEmpty(); tries++) {
            var proposed = new ArrayList<String>();
            var changeSets = new ArrayList<ChangeSet>();
            for (var nodeId : open) {
                var node = states.current().node(nodeId).filter(applies);
                if (node.isPresent() && node.get().getStatus().getState() != to) {
                    proposed.add(nodeId);
                    changeSets.add(changeSet(node.get().toBuilder()
                            .setStatus(status(node.get(), to, message))
                            .build()));
                }
            }
            if (changeSets.isEmpty()) {
                return List.of();
            }
            var results = proposer.propose(changeSets);
            var failed = new ArrayList<String>();
            for (int i = 0; i < results.size(); i++) {
                if (!results.get(i).accepted()) {
                    LOG.log(
                            DEBUG,
                            "node {0} not moved to {1}: {2}",
                            proposed.get(i),
                            to,
                            results.get(i).message());
                    failed.add(proposed.get(i));
                }
            }
            if (results.stream()
                    .anyMatch(result ->
                            result instanceof ProposalResult.Refused || result instanceof ProposalResult.NotLeader)) {
                return failed;
            }
            open = failed;
        }
        return open;
    }

    private Optional<ProposalResult> write(String nodeId, boolean always, UnaryOperator<Node> change) {
        proposedFor.add(nodeId);
        ProposalResult result = new ProposalResult.Refused("node " + nodeId + " has too many concurrent updates");
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            var node = states.current().node(nodeId);
            if (node.isEmpty()) {
                return Optional.empty();
            }
            var changed = change.apply(node.get());
            if (!always && changed.equals(node.get())) {
                return Optional.of(
                        new ProposalResult.Accepted(node.get().getMeta().getVersion()));
            }
            result = proposer.propose(changeSet(changed));
            if (!(result instanceof ProposalResult.Rejected)) {
                return Optional.of(result);
            }
        }
        return Optional.of(result);
    }

    private ChangeSet changeSet(Message object) {
        return new ChangeSetBuilder(clock.instant(), "dispatcher")
                .update(object)
                .build();
    }

    private NodeStatus.Builder status(Node node, NodeState state, String message) {
        var status =
                node.getStatus().toBuilder().setState(state).setMessage(message).clearAwaitedUntil();
        if (node.getStatus().getState() != state || !node.getStatus().hasSince()) {
            status.setSince(Timestamps.of(clock.instant()));
        }
        return status;
    }
}
