package dev.muster.manager.node.dispatcher;

import dev.muster.api.Node;
import dev.muster.api.NodeHost;
import dev.muster.api.NodeState;
import dev.muster.api.SessionRequest;
import dev.muster.manager.state.ClusterStates;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which host is a node when several have its certificate, and lists the others in the state. A host that asks
 * while another has the session may be the same machine after a reboot or a move, so it only waits. It is a clone once
 * that session has gone on regardless. One leadership; any thread.
 */
final class NodeHosts {
    private static final System.Logger LOG = System.getLogger(NodeHosts.class.getName());

    /** A refused agent asks every 8 s, but may try managers that are down first. */
    static final Duration GONE_AFTER = Duration.ofSeconds(45);

    /** One less than a node has before it is down, so that the wait costs no tasks. */
    private static final int SILENT_PERIODS = 2;

    /** For each node. Further hosts wait without being listed. */
    private static final int MAX_REFUSED = 16;

    private enum Verdict {
        /** The host is the node. */
        ACCEPT,
        /** Another host has a session that seems alive. */
        AWAIT_SESSION,
        /** The node's host may only be restarting its daemon, or looking for the leader. */
        AWAIT_DOWN,
        /** Also while the node is down: otherwise each reboot of the original would let the clone in. */
        CLONE
    }

    /** @param sessionId the session that has been in the host's way since {@code firstNanos} */
    private record Refusal(String sessionId, long firstNanos, long lastNanos, boolean isClone) {}

    private final ClusterStates states;
    private final Map<String, AgentSession> sessions;
    private final NodePresence presence;
    private final NodeReports reports;
    private final LongSupplier nanoTime;

    /** By node. Guarded by this object's lock. */
    private final Map<String, Map<NodeHost, Refusal>> refused = new TreeMap<>();

    NodeHosts(
            ClusterStates states,
            Map<String, AgentSession> sessions,
            NodePresence presence,
            NodeReports reports,
            LongSupplier nanoTime) {
        this.states = states;
        this.sessions = sessions;
        this.presence = presence;
        this.reports = reports;
        this.nanoTime = nanoTime;
        long now = nanoTime.getAsLong();
        for (var node : states.current().nodes().values()) {
            node.getClonesList().forEach(host -> note(node, host, new Refusal("", now, now, true)));
        }
    }

    /**
     * Returns the host of a request if it may speak for the node, and otherwise throws its refusal.
     *
     * @param address where its connection comes from
     */
    synchronized NodeHost admit(Node node, String address, SessionRequest request) {
        var host = host(address, request);
        long now = nanoTime.getAsLong();
        var session = sessions.get(node.getId());
        if (session != null && (!session.isOpen() || now - session.heardNanos() >= SILENT_PERIODS * periodNanos())) {
            session = null;
        }
        var wanted = request.getDataPathAddress();
        boolean moves = !wanted.isEmpty() && !wanted.equals(node.getStatus().getAddress());
        return switch (verdict(node, session, host, moves)) {
            case ACCEPT -> host;
            case AWAIT_DOWN -> throw DispatcherStatus.otherHost(node);
            case AWAIT_SESSION -> {
                var id = Objects.requireNonNull(session).id();
                note(node, host, new Refusal(id, now - waitedNanos(node, host, id, now), now, false));
                presence.lives(node.getId(), NodePresence.Sign.REGISTRATION, states.current());
                throw DispatcherStatus.otherHost(node);
            }
            case CLONE -> {
                note(node, host, new Refusal("", now, now, true));
                throw DispatcherStatus.cloned(node, address);
            }
        };
    }

    private static NodeHost host(String address, SessionRequest request) {
        return NodeHost.newBuilder()
                .setBoot(request.getDescription().getBoot())
                .setAddress(address)
                .setAddressMissing(request.getAddressMissing())
                .build();
    }

    private Verdict verdict(Node node, @Nullable AgentSession alive, NodeHost host, boolean moves) {
        var boot =
                alive == null ? node.getDescription().getBoot() : alive.host().getBoot();
        boolean otherBoot = !boot.isEmpty() && !host.getBoot().isEmpty() && !boot.equals(host.getBoot());
        for (var clone : clones(node.getId())) {
            boolean rebooted =
                    otherBoot && host.getAddressMissing() && clone.getAddress().equals(host.getAddress());
            if (clone.equals(host) || rebooted) {
                return Verdict.CLONE;
            }
        }
        if (alive == null) {
            boolean down = node.getStatus().getState() == NodeState.NODE_DOWN && !presence.isAlive(node.getId());
            boolean onLeader = host.getAddress().startsWith("127.");
            return otherBoot && host.getAddressMissing() && !down && !onLeader ? Verdict.AWAIT_DOWN : Verdict.ACCEPT;
        }
        var holder = alive.host();
        boolean sameHost = !otherBoot && (moves || holder.getAddress().equals(host.getAddress()));
        // A clone may have started first, while the original was off.
        boolean original = holder.getAddressMissing() && !moves;
        if (holder.equals(host) || (!host.getAddressMissing() && (sameHost || original))) {
            return Verdict.ACCEPT;
        }
        // A whole period, because the last heartbeat before a move may arrive late.
        return waitedNanos(node, host, alive.id(), alive.heardNanos()) >= periodNanos()
                ? Verdict.CLONE
                : Verdict.AWAIT_SESSION;
    }

    /** How long the host had waited for this session at the given time. */
    private long waitedNanos(Node node, NodeHost host, String sessionId, long atNanos) {
        var refusal = refused.getOrDefault(node.getId(), Map.of()).get(host);
        return refusal != null && refusal.sessionId().equals(sessionId) ? atNanos - refusal.firstNanos() : 0;
    }

    private long periodNanos() {
        return SessionMessages.period(states.current()).toNanos();
    }

    private void note(Node node, NodeHost host, Refusal refusal) {
        var hosts = refused.computeIfAbsent(node.getId(), _ -> new LinkedHashMap<>());
        if (hosts.size() < MAX_REFUSED || hosts.containsKey(host)) {
            var before = hosts.put(host, refusal);
            if (refusal.isClone() && (before == null || !before.isClone())) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "node {0} at {1} has a clone at {2}",
                        node.getId(),
                        node.getStatus().getAddress(),
                        host.getAddress());
            }
        }
    }

    private List<NodeHost> clones(String nodeId) {
        return refused.getOrDefault(nodeId, Map.of()).entrySet().stream()
                .filter(entry -> entry.getValue().isClone())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Forgets the hosts that no longer ask, and stores the clones. Blocks; the next pass repeats a failed write. */
    void pass() {
        var lists = new TreeMap<String, List<NodeHost>>();
        synchronized (this) {
            long now = nanoTime.getAsLong();
            refused.forEach((nodeId, hosts) -> {
                hosts.values().removeIf(refusal -> now - refusal.lastNanos() >= GONE_AFTER.toNanos());
                lists.put(nodeId, clones(nodeId));
            });
        }
        lists.forEach((nodeId, clones) -> {
            if (reports.cloned(nodeId, clones)) {
                synchronized (this) {
                    refused.remove(nodeId, Map.<NodeHost, Refusal>of());
                }
            }
        });
    }
}
