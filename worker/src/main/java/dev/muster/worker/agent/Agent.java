package dev.muster.worker.agent;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.FindVolumeNeedsRequest;
import dev.muster.api.LeaseReport;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeProblem;
import dev.muster.api.Peer;
import dev.muster.api.ReportVolumesRequest;
import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.TrustRule;
import dev.muster.api.VolumeNeed;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.service.TaskStates;
import dev.muster.host.StateLock;
import dev.muster.http.Handler;
import dev.muster.net.OverlayTables;
import dev.muster.net.config.OverlayConfig;
import dev.muster.rpc.Conversation;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.lease.NodeLeases;
import dev.muster.worker.storage.StorageExecutor;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskListener;
import dev.muster.worker.usage.HostUsage;
import dev.muster.worker.usage.UsageMeter;
import dev.muster.worker.volume.NodeVolumes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The node as managers see it. {@link #start} resumes the assignments of an earlier process; {@link #connect} looks for
 * a manager and keeps a session with one until {@link #disconnect}. Without a session everything stays as it is.
 * Thread-safe; one connection at a time.
 */
public final class Agent implements AutoCloseable {
    private static final Duration ENDING_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration QUESTION_TIMEOUT = Duration.ofSeconds(15);

    private final NodeServices node;
    private final Supplier<NodeDescription> description;
    private final UsageMeter usage;
    private final StorageExecutor storage;
    private final RandomGenerator random;
    private final LastClusterState memory = new LastClusterState();
    private final StatusOutbox outbox;
    private final TaskControllers controllers;
    private final LogShipper logs;
    private final CallServer calls = new CallServer();
    private final AssignmentApplier applier;
    private final NodeLeases leases;
    private final TaskListener listener = new Listener();
    private final Semaphore descriptionChanges = new Semaphore(0);
    private final StateLock lock = new StateLock();

    /** Guarded by the lock. */
    @Nullable
    private Connection connection;

    private record Connection(ManagerConnection managers, Thread thread) {}

    /**
     * @param description supplies this node's description; called repeatedly
     * @param host reads the host's resource usage
     * @param containers handles the container requests that managers forward from users
     * @param tasks finds a task, or a stand-alone container in that form, by its container's id
     */
    public Agent(
            NodeServices node,
            NetworkFactory networks,
            Supplier<NodeDescription> description,
            HostUsage host,
            Handler containers,
            Function<String, Optional<AssignedTask>> tasks,
            NodeVolumes volumes,
            StorageExecutor storage,
            RandomGenerator random) {
        this.node = node;
        this.description = new LatestResult<>(description);
        this.random = random;
        this.storage = storage;
        this.outbox = new StatusOutbox(node.nanoClock());
        this.controllers = new TaskControllers(node, listener);
        this.usage = new UsageMeter(host, node.clock(), node.runtime(), controllers::running, node.nanoClock());
        this.logs = new LogShipper(controllers, node.logs(), node.nanoClock());
        this.applier = new AssignmentApplier(
                node.journal(), controllers, node.networks(), networks, node.proxy(), logs::tasksChanged);
        this.leases = new NodeLeases(node.journal(), node.networks(), node.nanoClock(), descriptionChanges::release);
        var volumeAnswers = new VolumeAnswers(volumes, tasks);
        calls.add(NodeCall.EXEC, new ExecServer(node.runtime(), node.events(), tasks, node.nanoClock())::handle);
        calls.add(NodeCall.RELAY, new RelayedRequests(containers)::handle);
        calls.addUnary(NodeCall.LIST_VOLUMES, volumeAnswers::list);
        calls.addUnary(NodeCall.REMOVE_VOLUME, volumeAnswers::remove);
        var taskAnswers = new TaskAnswers(controllers, node.runtime());
        calls.addUnary(NodeCall.TASK_HEALTH, taskAnswers::health);
        calls.add(NodeCall.TASK_FILE, taskAnswers::file);
        calls.addUnary(NodeCall.PROBE_PORTS, new PortAnswers()::probe);
        calls.addUnary(NodeCall.CHECK_ADDRESS, node.addresses()::check);
        node.proxy().whenChanged(descriptionChanges::release);
        node.addresses().whenChanged(descriptionChanges::release);
        node.guards().whenChanged(descriptionChanges::release);
    }

    /** Adds a call that needs more of the node than the agent has. Call before {@link #connect}. */
    public <Q extends MessageLite, R extends MessageLite> void answer(
            NodeCall<Q, Empty, R> call, Function<Q, R> handler) {
        calls.addUnary(call, handler);
    }

    /** Like {@link #answer}. The handler is interrupted when the call is cancelled. */
    public <Q extends MessageLite, R extends MessageLite> void answerCancellable(
            NodeCall<Q, Empty, R> call, Function<Q, R> handler) {
        calls.addCancellable(call, handler);
    }

    /** Forwards every task status to the managers. */
    private final class Listener implements TaskListener {
        @Override
        public void reported(AssignedTask task, TaskStatus status) {
            outbox.offer(task.task(), status);
            if (!TaskStates.before(status.getState(), TaskState.TASK_READY)) {
                logs.tasksChanged();
            }
        }

        @Override
        public void stopping(String taskId) {
            outbox.stopping(taskId);
        }

        @Override
        public void detached(AssignedTask task) {
            applier.detached(task);
        }

        @Override
        public void erased(String taskId) {
            outbox.forget(taskId);
        }
    }

    /** Adopts the existing containers from the journal; returns when their networks are set up. */
    public void start() {
        var messages = new ArrayList<AssignmentsMessage>();
        node.journal().tasks().ifPresent(messages::add);
        node.journal().networks().ifPresent(messages::add);
        node.journal().leases().ifPresent(messages::add);
        var set = memory.remember(messages, node.journal().session());
        var session = memory.session();
        applier.settings(ManagerConnection.settings(session), session.getDefaultLogDriver());
        node.networks().closeToContainers(UserEndpoints.closed(session.getManagersList()));
        leases.resume(set.leases());
        applier.start(set);
        leases.start();
        node.addresses().resume(session);
    }

    /** The tables with which {@link #start} will set up the networks. */
    public static OverlayTables storedTables(Journal journal) {
        return journal.networks()
                .map(stored -> AssignmentSet.EMPTY.apply(List.of(stored)).tables())
                .orElse(OverlayTables.EMPTY);
    }

    /** Sets up the node's egress network even outside a cluster: stand-alone containers need it. */
    public void needNetwork() {
        applier.defaultSettings(
                new AssignmentApplier.NetworkSettings(OverlayConfig.ALONE, OverlayConfig.UNUSED_VXLAN_PORT));
    }

    /** Starts looking for a manager, with no limit on retries. */
    public void connect(ManagerLinks links, AgentConfig config, ClusterListener listener) {
        try (var _ = lock.hold()) {
            if (connection != null) {
                throw new IllegalStateException("the agent is already connected or connecting");
            }
            var sessionFile = new SessionFile(node.journal());
            var parts = new ManagerConnection.Parts(
                    memory,
                    applier,
                    leases,
                    outbox,
                    logs,
                    calls,
                    storage,
                    node,
                    sessionFile,
                    () -> describe(sessionFile, config),
                    descriptionChanges,
                    usage,
                    this::resend,
                    random);
            var next = new ManagerConnection(parts, links, config, listener);
            connection = new Connection(next, Thread.ofVirtual().name("agent").start(next::run));
        }
    }

    private NodeDescription describe(SessionFile sessionFile, AgentConfig config) {
        var problems = new ArrayList<>(node.checks().problems());
        for (var refusal : List.of(node.proxy().refusal(), node.addresses().refusal())) {
            refusal.ifPresent(
                    why -> problems.add(NodeProblem.newBuilder().setMessage(why).build()));
        }
        leases.problem().ifPresent(problems::add);
        var described = description.get().toBuilder().addAllProblems(applier.problems(problems, sessionFile.retry()));
        node.proxy().status().ifPresent(described::setProxy);
        var report = leases.report().toBuilder()
                .putAllGuards(node.guards().reports())
                .build();
        if (!report.equals(LeaseReport.getDefaultInstance())) {
            described.setLeases(report);
        }
        config.conflict().get().ifPresent(described::setAddressConflict);
        return described.addAllFloatingAddresses(node.addresses().reports()).build();
    }

    /** Ends the session; containers, and the networks they have, stay. */
    public void disconnect() {
        disconnect(_ -> {});
    }

    /** Ends the session, and asks the leader to keep this node's tasks until the next daemon registers. */
    public void disconnectForRestart() {
        disconnect(managers -> managers.announceRestart(false));
    }

    /** Ends the session. If a task could fail over, asks the leader to wait with that: the host may only reboot. */
    public void disconnectForShutdown() {
        disconnect(managers -> {
            if (leases.hasGuardedTask()) {
                managers.announceRestart(true);
            }
        });
    }

    @FunctionalInterface
    private interface Announcement {
        void send(ManagerConnection managers) throws InterruptedException;
    }

    private void disconnect(Announcement announcement) {
        Connection ended;
        try (var _ = lock.hold()) {
            ended = connection;
            connection = null;
            memory.sessionId("");
        }
        if (ended != null) {
            ended.thread().interrupt();
            try {
                if (ended.thread().join(ENDING_TIMEOUT)) {
                    announcement.send(ended.managers());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Sends the task statuses again, because those that managers have may be out of date. */
    private void resend(AssignmentSet set) {
        controllers.statuses().forEach((id, status) -> {
            var task = set.tasks().get(id);
            if (task != null && isOutdated(task.getStatus(), status)) {
                outbox.offer(task, status);
            }
        });
    }

    /** A status also changes within a state: ports open, and warnings come and go. */
    private static boolean isOutdated(TaskStatus known, TaskStatus own) {
        return known.getState() == own.getState()
                ? !TaskStates.terminal(own.getState())
                        && (known.getListening() != own.getListening()
                                || !known.getOpenRoutePortsList().equals(own.getOpenRoutePortsList())
                                || !known.getErr().equals(own.getErr()))
                : TaskStates.before(known.getState(), own.getState());
    }

    /** Asks the leader which of these volumes the cluster needs, by name. Empty if it does not answer, or is too old to. */
    public Optional<Map<String, VolumeNeed>> volumeNeeds(List<String> names) {
        var request = ReportVolumesRequest.newBuilder()
                .setQuestion(FindVolumeNeedsRequest.newBuilder().addAllNames(names))
                .build();
        try {
            return memory.link()
                    .map(link -> link.call(QUESTION_TIMEOUT, manager -> manager.reportVolumes(request)))
                    .filter(ReportVolumesResponse::hasAnswer)
                    .map(response -> response.getAnswer().getNeedsMap());
        } catch (LinkFailure _) {
            return Optional.empty();
        }
    }

    public boolean connected() {
        return memory.connected();
    }

    /** This node's object as a manager last sent it; the default instance if none was received. */
    public Node node() {
        return memory.session().getNode();
    }

    /** The last known trust rules, also after a restart without managers. */
    public List<TrustRule> trustRules() {
        return memory.session().getTrustRulesList();
    }

    /** The last known list of managers. */
    public List<Peer> managers() {
        return memory.session().getManagersList();
    }

    /** After closing, forcibly removes the floating addresses, the proxy and the remains of all tasks; returns the tasks that are left. */
    public Set<String> removeEverything() throws InterruptedException {
        node.addresses().remove();
        node.proxy().remove();
        return new TaskControllers(node, listener).removeOrphans();
    }

    /** Runs a command in a local container for a client on this host. */
    public Conversation<ExecInput, ExecOutput> exec(ExecOrder order) {
        return calls.open(order.getNodeId(), NodeCall.EXEC, order);
    }

    /** The tasks of this node. */
    public TaskControllers controllers() {
        return controllers;
    }

    /** Ends everything but the containers, their networks, HAProxy and keepalived. */
    @Override
    public void close() {
        disconnect();
        applier.close();
        leases.close();
        node.addresses().stop();
        node.proxy().stop();
        storage.forget();
        controllers.close();
    }
}
