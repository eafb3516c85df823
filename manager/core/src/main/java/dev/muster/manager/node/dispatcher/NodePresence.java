package dev.muster.manager.node.dispatcher;

import static dev.muster.manager.service.placement.NodeEligibility.CROWD;
import static java.lang.System.Logger.Level.INFO;

import dev.muster.api.NodeDescription;
import dev.muster.api.NodeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Tracks which nodes are present during one leadership, and writes that into the state: a node is unknown if its
 * agent has not registered yet, disconnected while it has no session, and down when it was silent for too long. Only a node
 * that is down loses its tasks. A daemon that has announced a restart may be silent for longer, also under the next
 * leader, because the announcement is in the state. Any thread; methods that write block.
 */
final class NodePresence {
    private static final System.Logger LOG = System.getLogger(NodePresence.class.getName());

    /** A node is down after this many periods without a heartbeat. */
    private static final int PERIODS_TO_LIVE = 3;

    /**
     * Multiplies the time to live of a node that a new leader has not heard from yet: its agent has to find that leader
     * first.
     */
    private static final int GRACE_FACTOR = 2;

    /**
     * No node is called down until none of those that are awaited has come back for this many periods. Hundreds of nodes
     * take longer than their time to live to get through their handshakes, and those that wait are not to blame.
     */
    private static final int PERIODS_AFTER_RETURN = 2;

    /** The delay before a failed write is retried: an outcome may be unknown, or the log may be full. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    static final String UNKNOWN_MESSAGE = "Node moved to \"unknown\" state due to leadership change in cluster";
    static final String ABSENT_MESSAGE = "node is currently trying to find new manager";
    static final String SILENT_MESSAGE = "heartbeat failure";
    static final String NEVER_HEARD_MESSAGE = "heartbeat failure for node in \"unknown\" state";
    static final String WAITING_MESSAGE = "heartbeat failure of many nodes: their tasks are replaced gradually";
    static final String NOT_BACK_MESSAGE = "its daemon was stopped and has not come back";

    /** How often a node that has announced a restart is checked: it may be drained meanwhile. */
    private static final Duration RESTART_CHECK = Duration.ofSeconds(5);

    /** The signs of life of a node that comes back. Under load they may be far apart. */
    enum Sign {
        REGISTRATION,
        REQUEST_FOR_ASSIGNMENTS,
        HEARTBEAT
    }

    private final NodeReports reports;
    private final Heartbeats heartbeats;
    private final AgentConnections connections;
    private final LongSupplier nanoTime;
    private final DownLimit limit;

    /** The nodes that wait for the limit, with the message that each will get. Only the thread of the passes uses this. */
    private final Map<String, String> silentNodes = new TreeMap<>();

    /** The nodes that keep their last state for now, and until when. Only the thread of the passes uses these. */
    private List<String> presumed = List.of();

    private long presumedUntilNanos;

    /** The earlier end for fewer than a crowd: if all others have found this leader, these are probably lost. */
    private long fewPresumedUntilNanos;

    /** The awaited nodes, of the last leadership or of a crowd, with the signs that each has not given yet. */
    private final Map<String, Set<Sign>> returning = new ConcurrentHashMap<>();

    /** Until then, an awaited node may be in a pause, after it was turned away while others came back. */
    private volatile long pausesEndNanos;

    /** All that have been in the present crowd. Each is awaited once, so an unsteady node hides no dead one for ever. */
    private final Set<String> crowd = ConcurrentHashMap.newKeySet();

    /** How many registrations of each node wait for the log. */
    private final Map<String, Integer> registering = new ConcurrentHashMap<>();

    /** Begins a leadership with the nodes in the state, none of which has been heard from. */
    NodePresence(ClusterState state, NodeReports reports, LongSupplier nanoTime) {
        this.reports = reports;
        this.nanoTime = nanoTime;
        this.pausesEndNanos = nanoTime.getAsLong();
        this.limit = new DownLimit(nanoTime);
        this.heartbeats = new Heartbeats(nanoTime);
        this.connections = new AgentConnections(nanoTime);
        for (var node : state.nodes().values()) {
            if (node.getStatus().getState() != NodeState.NODE_DOWN) {
                heartbeats.expect(node.getId(), timeToLive(state).multipliedBy(GRACE_FACTOR));
                await(node.getId());
            }
        }
    }

    /**
     * Notes that the node's agent registers. Call it before the node is stored as ready, so that a write in progress
     * cannot mark the node as down afterwards.
     *
     * @return the number of its connection
     */
    long connected(String nodeId, ClusterState state) {
        long connection = connections.begin(nodeId);
        if (hasNotReturned(nodeId)) {
            pausesEndNanos =
                    nanoTime.getAsLong() + SessionMessages.maxRetryPause(state).toNanos();
        }
        lives(nodeId, Sign.REGISTRATION, state);
        return connection;
    }

    /** Stores a registration. The node cannot send heartbeats meanwhile, so a log that hangs must not make it silent. */
    Optional<ProposalResult> storeReady(
            String nodeId, NodeDescription description, String address, ClusterState state) {
        registering.merge(nodeId, 1, Integer::sum);
        try {
            return reports.ready(nodeId, description, address);
        } finally {
            heartbeats.beat(nodeId, timeToLive(state));
            registering.computeIfPresent(nodeId, (_, count) -> count > 1 ? count - 1 : null);
        }
    }

    void lives(String nodeId, Sign sign, ClusterState state) {
        heartbeats.beat(nodeId, timeToLive(state));
        returning.computeIfPresent(nodeId, (_, signs) -> {
            if (signs.remove(sign)) {
                heartbeats.postpone(SessionMessages.period(state).multipliedBy(PERIODS_AFTER_RETURN));
            }
            return signs.isEmpty() ? null : signs;
        });
    }

    /** Notes that a registration has to wait for others. Any silent node may be waiting too, and moving its tasks would add work. */
    void leaderIsBehind(ClusterState state) {
        heartbeats.postpone(SessionQueue.MAX_WAIT.plus(SessionMessages.period(state)));
    }

    boolean isAlive(String nodeId) {
        return heartbeats.alive(nodeId);
    }

    private boolean hasNotReturned(String nodeId) {
        return returning.getOrDefault(nodeId, Set.of()).contains(Sign.REGISTRATION);
    }

    private void await(String nodeId) {
        returning.put(nodeId, EnumSet.allOf(Sign.class));
    }

    /** Notes that the agent has ended this connection; it may come back immediately. */
    void disconnected(String nodeId, long connection) {
        connections.end(nodeId, connection);
    }

    /** The node was removed. */
    void forget(String nodeId) {
        connections.forget(nodeId);
        heartbeats.forget(nodeId);
        reports.forget(nodeId);
    }

    /**
     * Marks the nodes that have not registered as unknown. In a crowd, workers first get the time of any silent node.
     * Nearly all register within it, which saves two writes for each. Managers do not: the last leader is one of them.
     */
    void markUnknown(ClusterState state) {
        var nodeIds = List.copyOf(state.nodes().keySet());
        if (nodeIds.size() < CROWD) {
            markUnknown(nodeIds);
            return;
        }
        presumed = nodeIds;
        fewPresumedUntilNanos =
                nanoTime.getAsLong() + SessionMessages.period(state).toNanos();
        presumedUntilNanos = nanoTime.getAsLong() + timeToLive(state).toNanos();
        markUnknown(List.copyOf(state.managers().keySet()));
    }

    private List<String> unheard(List<String> nodeIds) {
        return nodeIds.stream()
                .filter(nodeId -> heartbeats.alive(nodeId) && !heartbeats.registered(nodeId))
                .toList();
    }

    private void markUnknown(List<String> nodeIds) {
        reports.move(
                unheard(nodeIds),
                NodeState.NODE_UNKNOWN,
                UNKNOWN_MESSAGE,
                node -> node.getStatus().getState() != NodeState.NODE_DOWN
                        && !heartbeats.registered(node.getId())
                        && !reports.announced(node.getId()));
    }

    /**
     * Checks all nodes once.
     *
     * @param silent called for each node that has been silent for too long, before it is marked as down
     */
    void pass(ClusterState state, Consumer<String> silent) {
        markDown(state.nodes().size(), silent);
        presumed = unheard(presumed);
        long until = presumed.size() < CROWD ? fewPresumedUntilNanos : presumedUntilNanos;
        if (!presumed.isEmpty() && nanoTime.getAsLong() - until >= 0) {
            markUnknown(presumed);
            presumed = List.of();
        }
        var missed = connections.missed();
        awaitCrowd(missed);
        reports.move(
                missed,
                NodeState.NODE_DISCONNECTED,
                ABSENT_MESSAGE,
                node -> node.getStatus().getState() == NodeState.NODE_READY && connections.over(node.getId()));
        heartbeats.beginSleep();
    }

    private void awaitCrowd(List<String> missed) {
        if (missed.size() < CROWD) {
            crowd.clear();
            return;
        }
        for (var nodeId : missed) {
            if (crowd.add(nodeId)) {
                await(nodeId);
            }
        }
    }

    private void markDown(int clusterSize, Consumer<String> silent) {
        var nodes = new TreeMap<String, List<String>>();
        for (var node : heartbeats.takeSilent()) {
            var id = node.nodeId();
            var grace = registering.containsKey(id) ? Optional.of(RETRY) : reports.graceLeft(id);
            if (grace.isPresent()) {
                returning.remove(id);
                heartbeats.expectIfSilent(id, Collections.min(List.of(grace.get(), RESTART_CHECK)));
                continue;
            }
            if (hasNotReturned(id) && nanoTime.getAsLong() - pausesEndNanos < 0) {
                heartbeats.expectIfSilent(id, RETRY);
                continue;
            }
            var message = silentNodes.get(id);
            if (message == null) {
                message = message(node);
                connections.forget(id);
                silent.accept(id);
                LOG.log(INFO, "node {0} is silent", id);
            }
            if (limit.admit(clusterSize)) {
                returning.remove(id);
                silentNodes.remove(id);
                nodes.computeIfAbsent(message, _ -> new ArrayList<>()).add(id);
            } else {
                silentNodes.put(id, message);
                // While some of these come back, the others are probably on their way.
                await(id);
                heartbeats.expectIfSilent(id, RETRY);
            }
        }
        // A node that has registered meanwhile starts anew.
        silentNodes.keySet().removeIf(id -> heartbeats.registered(id) || !heartbeats.alive(id));
        reports.move(
                silentNodes.keySet(),
                NodeState.NODE_DISCONNECTED,
                WAITING_MESSAGE,
                node -> node.getStatus().getState() == NodeState.NODE_READY && !heartbeats.registered(node.getId()));
        nodes.forEach((message, nodeIds) -> {
            var failed = reports.move(nodeIds, NodeState.NODE_DOWN, message, node -> !heartbeats.alive(node.getId()));
            failed.stream()
                    .filter(nodeId -> !heartbeats.alive(nodeId))
                    .forEach(nodeId -> heartbeats.expect(nodeId, RETRY));
        });
    }

    private String message(Heartbeats.Silent node) {
        if (reports.announced(node.nodeId())) {
            return NOT_BACK_MESSAGE;
        }
        return node.registered() ? SILENT_MESSAGE : NEVER_HEARD_MESSAGE;
    }

    /** How long to sleep after a pass: until the next node's deadline, but never for long. */
    Duration untilNextPass() {
        return heartbeats
                .untilNextDeadline()
                .filter(wait -> wait.compareTo(Heartbeats.MAX_SLEEP) < 0)
                .orElse(Heartbeats.MAX_SLEEP);
    }

    private static Duration timeToLive(ClusterState state) {
        return SessionMessages.period(state).multipliedBy(PERIODS_TO_LIVE);
    }
}
