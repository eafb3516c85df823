package dev.muster.manager.node.dispatcher;

import static java.lang.System.Logger.Level.INFO;

import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.AttachContainersResponse;
import dev.muster.api.ContainerAttachment;
import dev.muster.api.CsiReport;
import dev.muster.api.Durations;
import dev.muster.api.Generation;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.KnownTable;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.StorageReport;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.VolumeReport;
import dev.muster.manager.service.volume.VolumeNeeds;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.UpgradeGate;
import dev.muster.manager.state.proposal.Proposer;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Talks to agents during one leadership. Sessions and heartbeats belong to this leadership only: the next one starts
 * without having heard from any node. Two threads drive it, {@link #runUpdates} and {@link #runHeartbeats}, or a
 * simulation that calls their passes. Agents' calls come from any thread.
 */
final class Dispatcher implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Dispatcher.class.getName());

    /** Agents' periods are spread by this much in either direction, so that they do not beat in step. */
    private static final double JITTER = 0.1;

    /** The longest wait for updates before the clock is read again, because the clock may be set meanwhile. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final ClusterStates.Subscription updates;
    private final ClusterStates states;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final Supplier<Optional<String>> leader;
    private final Generations generations;
    private final NodeReports nodeReports;
    private final TaskReports taskReports;
    private final NodePresence presence;
    private final NodeHosts hosts;
    private final RegistrationLimit registrations;
    private final RegistrationLimit descriptions;
    private final LayerSources layers;
    private final IdleFeeds idleFeeds;
    private final FenceConfirmations fences;
    private final StopOrder stops = new StopOrder();
    private final CountDownLatch closed = new CountDownLatch(1);

    // This object's lock guards changes of what follows. Heartbeats do without it, and the random source has its own.
    private final Map<String, AgentSession> sessions = new ConcurrentSkipListMap<>();

    private final SessionUpdates sessionUpdates = new SessionUpdates();

    /** The tables of the latest state that the updates have reached. */
    private NetworkTables tables;

    /**
     * @param term the Raft term of the leadership
     * @param leader where agents find the leader once it is not this manager any more
     */
    Dispatcher(
            ClusterStates states,
            Proposer proposer,
            long term,
            InstantSource clock,
            LongSupplier nanoTime,
            RandomGenerator random,
            Supplier<Optional<String>> leader) {
        this.states = states;
        this.updates = states.subscribe();
        var seen = updates.seen();
        this.tables = new NetworkTables(seen);
        this.nanoTime = nanoTime;
        this.idleFeeds = new IdleFeeds(nanoTime);
        this.fences = new FenceConfirmations(states, proposer, clock, nanoTime);
        this.random = random;
        this.leader = leader;
        this.generations = new Generations(seen.epoch(), term);
        this.nodeReports = new NodeReports(states, proposer, clock);
        this.taskReports = new TaskReports(states, proposer, clock);
        this.presence = new NodePresence(seen, nodeReports, nanoTime);
        this.hosts = new NodeHosts(states, sessions, presence, nodeReports, nanoTime);
        this.layers = new LayerSources(states::current, nanoTime);
        this.registrations = new RegistrationLimit(nanoTime);
        this.descriptions = new RegistrationLimit(nanoTime);
    }

    /**
     * Passes the state on to agents until this is closed.
     *
     * @param catchUp returns when the server has read what the nodes have sent so far
     */
    void runUpdates(Runnable catchUp) {
        try {
            while (!isClosed()) {
                var untilStop = stops.untilNextDeadline(nanoTime.getAsLong()).orElse(MAX_WAIT);
                var pause = updates.await(Durations.min(untilStop, MAX_WAIT))
                        .map(update -> deliver(update.listed(), catchUp))
                        .orElse(Duration.ZERO);
                idleFeeds.moveOn(tables(), this::feeds);
                releaseStops();
                var _ = closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** One pass of {@link #runUpdates}, without waiting. */
    void passUpdates() {
        updates.poll().ifPresent(update -> deliver(update.listed(), () -> {}));
        idleFeeds.moveOn(tables(), this::feeds);
        releaseStops();
    }

    /** Marks silent nodes as down until this is closed. A long wait for the server counts as a pause of the leader. */
    void runHeartbeats(Runnable catchUp) {
        try {
            markUnknown();
            while (!isClosed()) {
                catchUp.run();
                passHeartbeats();
                var _ = closed.await(presence.untilNextPass().toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** At the start of a leadership: marks every node as not heard from. */
    void markUnknown() {
        presence.markUnknown(tables().state());
    }

    /** One pass over the nodes, without waiting for any. */
    void passHeartbeats() {
        hosts.pass();
        fences.pass(this::feed);
        presence.pass(states.current(), id -> endSession(id, DispatcherStatus.over("no heartbeat: register again")));
    }

    void registrationWaits() {
        presence.leaderIsBehind(states.current());
    }

    /** Registers a node whose connection comes from the address, or throws its refusal. */
    AgentSession register(
            String nodeId, String address, SessionRequest request, LatestOnlyStream<SessionMessage> messageStream) {
        NodeClaims.requireSizeLimit(nodeId, request.getDescription());
        UpgradeGate.refusal(states.current(), request.getDescription()).ifPresent(why -> {
            throw DispatcherStatus.tooOld(why);
        });
        // Before the limit, which a clone must not use up.
        var host = hosts.admit(requireNode(nodeId), address, request);
        if (!registrations.admit(nodeId)) {
            throw DispatcherStatus.tooOften(nodeId, "registers");
        }
        var dataPathAddress =
                NodeClaims.dataPathAddress(states.current(), nodeId, request.getDataPathAddress(), address);
        // Before the node is stored as ready, so that a write in progress cannot mark it as down afterwards.
        long connection = presence.connected(nodeId, states.current());
        messageStream.whenAbandoned(() -> presence.disconnected(nodeId, connection));
        require(presence.storeReady(nodeId, request.getDescription(), dataPathAddress, states.current())
                .orElseThrow(() -> DispatcherStatus.unknownNode(nodeId)));
        var session = new AgentSession(newSessionId(), nodeId, host, nanoTime.getAsLong(), messageStream);
        synchronized (this) {
            if (isClosed()) {
                throw DispatcherStatus.notLeader(leader.get());
            }
            var earlier = Optional.ofNullable(sessions.put(nodeId, session));
            earlier.ifPresent(old -> old.end(DispatcherStatus.over("node " + nodeId + " has registered again")));
            sessionUpdates.sendFirst(session, states.current());
        }
        LOG.log(INFO, "node {0} registered from {1}", nodeId, dataPathAddress);
        return session;
    }

    private String newSessionId() {
        synchronized (random) {
            return Ids.create(random);
        }
    }

    /** The node's session, if it has this id. */
    AgentSession session(String nodeId, String sessionId) {
        var found = sessions.get(nodeId);
        if (isClosed()) {
            throw DispatcherStatus.notLeader(leader.get());
        }
        return Optional.ofNullable(found)
                .filter(session -> session.id().equals(sessionId))
                .orElseThrow(() -> DispatcherStatus.unknownSession(sessionId));
    }

    /** Records a heartbeat. Returns the time until the node is to send the next one. */
    Duration heartbeat(String nodeId, String sessionId) {
        var session = session(nodeId, sessionId);
        var state = states.current();
        session.heard(nanoTime.getAsLong());
        presence.lives(session.nodeId(), NodePresence.Sign.HEARTBEAT, state);
        synchronized (random) {
            double factor = 1 + JITTER * (2 * random.nextDouble() - 1);
            return Duration.ofNanos((long) (SessionMessages.period(state).toNanos() * factor));
        }
    }

    /** Opens the stream of assignments at the latest state that the updates have reached. The agent has the known tables. */
    synchronized AssignmentFeed openFeed(AgentSession session, List<KnownTable> known) {
        var feed = session.openFeed(() -> new AssignmentFeed(session.nodeId(), known, tables, stops, generations))
                .orElseThrow(session::endOfStream);
        presence.lives(session.nodeId(), NodePresence.Sign.REQUEST_FOR_ASSIGNMENTS, tables.state());
        return feed;
    }

    void acknowledge(AssignmentFeed feed, Generation applied) {
        feed.acknowledge(applied);
        releaseStops();
    }

    /** Releases the stops that all nodes have confirmed, or that have waited long enough. */
    void releaseStops() {
        for (var nodeId : stops.release(nanoTime.getAsLong())) {
            feed(nodeId).ifPresent(AssignmentFeed::markHeld);
        }
    }

    void updateTasks(String nodeId, String sessionId, List<UpdateTaskStatusRequest.Update> reports) {
        session(nodeId, sessionId);
        taskReports.record(nodeId, reports).ifPresent(this::require);
    }

    void updateDescription(String nodeId, String sessionId, NodeDescription description) {
        session(nodeId, sessionId);
        NodeClaims.requireSizeLimit(nodeId, description);
        if (!descriptions.admit(nodeId)) {
            throw DispatcherStatus.tooOften(nodeId, "describes itself");
        }
        require(nodeReports.describe(nodeId, description).orElseThrow(() -> DispatcherStatus.unknownNode(nodeId)));
    }

    AttachContainersResponse attach(String nodeId, String sessionId, List<ContainerAttachment> wanted) {
        session(nodeId, sessionId);
        require(nodeReports.attach(nodeId, wanted).orElseThrow(() -> DispatcherStatus.unknownNode(nodeId)));
        return ContainerClaims.answers(states.current(), nodeId, wanted);
    }

    void reportWork(String nodeId, String sessionId, StorageReport report) {
        session(nodeId, sessionId);
        nodeReports.worked(nodeId, report).ifPresent(this::require);
    }

    void reportWork(String nodeId, String sessionId, CsiReport report) {
        session(nodeId, sessionId);
        nodeReports.worked(nodeId, report).ifPresent(this::require);
    }

    /** A report that is refused must not end the session. */
    ReportVolumesResponse reportVolumes(String nodeId, String sessionId, VolumeReport report) {
        var result = nodeReports.volumes(nodeId, report, () -> session(nodeId, sessionId));
        result.filter(one -> !(one instanceof ProposalResult.Refused)).ifPresent(this::require);
        return VolumeNeeds.answer(states.current(), nodeId, report)
                .setStored(result.filter(ProposalResult::accepted).isPresent())
                .build();
    }

    LayerSources layers(String nodeId, String sessionId) {
        session(nodeId, sessionId);
        return layers;
    }

    void announceRestart(String nodeId, String address, AnnounceRestartRequest request) {
        hosts.admit(requireNode(nodeId), address, request.getRegistration());
        var result = request.getWithHost() ? nodeReports.shutsDown(nodeId) : nodeReports.restarts(nodeId);
        require(result.orElseThrow(() -> DispatcherStatus.unknownNode(nodeId)));
    }

    /** Ends all sessions: agents look for the leader. */
    @Override
    public void close() {
        closed.countDown();
        var ended = new ArrayList<AgentSession>();
        synchronized (this) {
            ended.addAll(sessions.values());
            sessions.clear();
        }
        ended.forEach(session -> session.end(DispatcherStatus.notLeader(leader.get())));
        updates.close();
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private synchronized NetworkTables tables() {
        return tables;
    }

    /** Returns the pause before the next round. */
    private Duration deliver(ClusterStates.Update update, Runnable catchUp) {
        var changes = TableChanges.of(update);
        var next = tables().after(update, changes);
        var concerned = new TreeSet<>(changes.concerned(update.after()));
        if (!next.routes().equals(tables().routes())) {
            concerned.addAll(update.after().selections().ingressNodes().keySet());
        }
        // A node that has just registered is to build its tables for the newest state, from which later states inherit
        // them.
        concerned.addAll(update.touched().ids(Kind.KIND_NODE));
        List<AssignmentFeed> feeds;
        synchronized (this) {
            tables = next;
            concerned.addAll(stops.begin(update, this::feed, nanoTime.getAsLong()));
            feeds = concerned.stream().map(this::feed).flatMap(Optional::stream).toList();
            sessionUpdates.send(sessions, update);
        }
        // Without the lock: a feed may be busy with a large table, and heartbeats must not wait for that.
        int told = 0;
        long begin = nanoTime.getAsLong();
        for (var feed : feeds) {
            if (feed.mark(next, changes)) {
                told++;
                if (told % Pacing.NODES_AT_ONCE == 0) {
                    catchUp.run();
                }
            } else if (!changes.unhurried().isEmpty()) {
                idleFeeds.addUnhurried(feed);
            }
        }
        idleFeeds.tablesChanged();
        update.touched().ids(Kind.KIND_NODE).stream()
                .filter(nodeId -> update.after().node(nodeId).isEmpty())
                .forEach(this::removed);
        return Pacing.pauseAfter(told, changes.nodes(), Duration.ofNanos(nanoTime.getAsLong() - begin));
    }

    private synchronized List<AssignmentFeed> feeds() {
        return sessions.values().stream()
                .map(AgentSession::feed)
                .flatMap(Optional::stream)
                .toList();
    }

    private synchronized Optional<AssignmentFeed> feed(String nodeId) {
        return Optional.ofNullable(sessions.get(nodeId)).flatMap(AgentSession::feed);
    }

    synchronized List<String> sessionIds() {
        return List.copyOf(sessions.keySet());
    }

    private void removed(String nodeId) {
        presence.forget(nodeId);
        endSession(nodeId, DispatcherStatus.unknownNode(nodeId));
        LOG.log(INFO, "node {0} was removed", nodeId);
    }

    private synchronized void endSession(String nodeId, StatusRuntimeException status) {
        Optional.ofNullable(sessions.remove(nodeId)).ifPresent(session -> session.end(status));
    }

    private Node requireNode(String nodeId) {
        return states.current().node(nodeId).orElseThrow(() -> DispatcherStatus.unknownNode(nodeId));
    }

    private void require(ProposalResult result) {
        if (!result.accepted()) {
            throw isClosed() ? DispatcherStatus.notLeader(leader.get()) : DispatcherStatus.of(result, leader.get());
        }
    }
}
