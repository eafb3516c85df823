package dev.muster.manager.simulation.scale;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.KnownTable;
import dev.muster.api.Node;
import dev.muster.api.ReportedVolume;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.VolumeReport;
import dev.muster.manager.node.dispatcher.DispatcherDriver;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Behaviours;
import dev.muster.manager.simulation.Containers;
import dev.muster.manager.simulation.SimulatedAgent;
import dev.muster.manager.simulation.SimulatedTask;
import dev.muster.manager.simulation.SimulatedTerm;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.LocalLog;
import io.grpc.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Measures what a leader computes: its loops and the real dispatcher take turns until nothing is left to do, while the
 * clock is stopped. Each agent acknowledges its assignments immediately, and its tasks take no time. Not thread-safe.
 */
final class MeasuredLeader {
    /** Agents that come back between two passes of the loops after a change of leader. */
    static final int BACK_AT_ONCE = 50;

    private final LocalLog log;
    private final LongSupplier cpuTime;
    private final SimulatedTerm loops;
    private final DispatcherDriver dispatcher;
    private final Map<String, Session> agents = new LinkedHashMap<>();
    private final Containers containers = new Containers();
    private final Behaviours behaviours =
            new Behaviours().jobs(new Behaviour.Ends(Duration.ZERO, TaskState.TASK_COMPLETE));

    /** What it took to play the agents: no part of any figure. */
    private long played;

    private long partBegin;
    private long bytesSent;
    private Instant now = Simulation.START;

    /** The processor time of each part since {@link #forgetParts}. */
    private final Map<String, Long> parts = new TreeMap<>();

    /**
     * @param cpuTime what this thread has computed so far, in nanoseconds
     */
    MeasuredLeader(LocalLog log, LongSupplier cpuTime) {
        this.log = log;
        this.cpuTime = cpuTime;
        var random = new SplittableRandom(2);
        var leadership = log.elect();
        loops = new SimulatedTerm(Simulation.loops(), log.states(), leadership.proposer(), () -> now, random);
        dispatcher = new DispatcherDriver(
                log.states(),
                leadership.proposer(),
                leadership.term(),
                () -> now,
                () -> 1,
                random.split(),
                Optional::empty);
    }

    void setClock(Instant time) {
        now = time;
    }

    ClusterState state() {
        return log.states().current();
    }

    /** What the managers compute, in nanoseconds, until this is done and all that follows from it. */
    long cost(Runnable work) {
        long before = computed();
        work.run();
        settle();
        return computed() - before;
    }

    /**
     * The agents of all nodes find this leader.
     *
     * @param before what they have been told by the one before: this state
     */
    void comeBack(ClusterState before) {
        var tables = play(() -> before.networks().keySet().stream()
                .collect(Collectors.toMap(id -> id, id -> DispatcherDriver.known(before, id))));
        dispatcher.markUnknown();
        int back = 0;
        for (var node : state().nodes().values()) {
            var known = play(() -> node.getAttachmentsList().stream()
                    .flatMap(attachment -> tables.getOrDefault(attachment.getNetworkId(), List.of()).stream())
                    .toList());
            partBegin = computed();
            agents.put(node.getId(), new Session(node, known));
            note("registrations");
            if (++back % BACK_AT_ONCE == 0) {
                settle();
            }
        }
    }

    /** The agent of a node comes back and has nothing. */
    void comeBackEmpty(String nodeId) {
        var agent = agents.get(nodeId);
        agent.assignments = dispatcher.openAssignments(nodeId, agent.session, List.of());
        agent.listen();
    }

    /** How much all agents have been sent. */
    long bytesSent() {
        return bytesSent;
    }

    /** The task's agent says something new about it that concerns nobody else. */
    void report(Task task, String message) {
        agents.get(task.getNodeId())
                .send(List.of(update(
                        task, task.getStatus().toBuilder().setMessage(message).build())));
    }

    /** A user has created a volume on the node. */
    void createVolume(String nodeId, String name) {
        var report = VolumeReport.newBuilder();
        report.addVolumesBuilder()
                .setName(name)
                .setContent(ReportedVolume.Content.FILLED)
                .getVersionBuilder()
                .setId(name);
        dispatcher.reportVolumes(nodeId, agents.get(nodeId).session, report.build());
    }

    void propose(ChangeSetBuilder changes) {
        var result = log.propose(changes.build());
        if (!result.accepted()) {
            throw new IllegalStateException(result.message());
        }
    }

    private void settle() {
        partBegin = computed();
        loops.settle(this::note, this::dispatch, () -> {});
    }

    private boolean dispatch() {
        dispatcher.passUpdates();
        note("dispatcher");
        var listening = play(this::listening);
        listening.forEach(Session::listen);
        note("agents' streams");
        return !listening.isEmpty();
    }

    private long computed() {
        return cpuTime.getAsLong() - played;
    }

    /** Records which part has used the time since the last one ended. */
    private void note(String part) {
        long end = computed();
        parts.merge(part, end - partBegin, Long::sum);
        partBegin = end;
    }

    /** Resets the processor times of the parts. */
    void forgetParts() {
        parts.clear();
    }

    /** The part that took the most time since then, for the context of a figure. */
    String dearest() {
        long all = parts.values().stream().mapToLong(Long::longValue).sum();
        var most = Collections.max(parts.entrySet(), Map.Entry.comparingByValue());
        return most.getKey() + " took " + most.getValue() * 100 / Math.max(1, all) + "%";
    }

    /** The agents that may have messages due. All streams are polled here; in the product they wait to be woken. */
    private List<Session> listening() {
        return agents.values().stream().filter(agent -> agent.assignments.due()).toList();
    }

    private <T> T play(Supplier<T> part) {
        long begin = cpuTime.getAsLong();
        try {
            return part.get();
        } finally {
            played += cpuTime.getAsLong() - begin;
        }
    }

    private static UpdateTaskStatusRequest.Update update(Task task, TaskStatus status) {
        return UpdateTaskStatusRequest.Update.newBuilder()
                .setTaskId(task.getId())
                .setStatus(status)
                .build();
    }

    /** The session of one node's agent. */
    private final class Session implements DispatcherDriver.SessionStream, SimulatedAgent.Surroundings {
        private final SimulatedAgent agent;
        private final Map<String, UpdateTaskStatusRequest.Update> outbox = new LinkedHashMap<>();
        private final String nodeId;
        private final String session;
        private DispatcherDriver.Assignments assignments;

        private Session(Node node, List<KnownTable> known) {
            nodeId = node.getId();
            agent = new SimulatedAgent(nodeId, behaviours, containers, this);
            session = dispatcher.register(
                    nodeId,
                    node.getStatus().getAddress(),
                    SessionRequest.newBuilder()
                            .setDescription(node.getDescription())
                            .build(),
                    this);
            assignments = dispatcher.openAssignments(nodeId, session, known);
            dispatcher.reportVolumes(nodeId, session, play(() -> LargeCluster.volumes(state(), nodeId)));
        }

        private void send(List<UpdateTaskStatusRequest.Update> updates) {
            dispatcher.updateTasks(nodeId, session, updates);
        }

        private void listen() {
            var messages = assignments.poll();
            if (messages.isEmpty()) {
                return;
            }
            // As they go on the wire.
            messages.forEach(message -> bytesSent += message.toByteArray().length);
            assignments.acknowledge(messages.getLast().getGeneration());
            var updates = play(() -> carryOut(messages));
            if (!updates.isEmpty()) {
                send(updates);
            }
        }

        /** An agent that gets a full set of assignments already runs all of its tasks. */
        private List<UpdateTaskStatusRequest.Update> carryOut(List<AssignmentsMessage> messages) {
            outbox.clear();
            if (messages.getFirst().getType() == AssignmentsMessage.Type.INCREMENTAL) {
                for (var message : messages) {
                    for (var change : message.getChangesList()) {
                        if (change.getSet().hasTask()) {
                            state().task(change.getSet().getTask().getId())
                                    .ifPresent(task -> agent.take(new SimulatedTask(task, state().revision(task))));
                        }
                    }
                }
            }
            return List.copyOf(outbox.values());
        }

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public void after(SimulatedTask.Step step, Runnable action) {
            action.run();
        }

        @Override
        public void report(SimulatedTask task) {
            outbox.put(task.task().getId(), update(task.task(), task.status()));
        }

        @Override
        public void opened(Runnable hangUp) {}

        @Override
        public void told(SessionMessage message) {}

        @Override
        public void ended(Status status) {
            throw new IllegalStateException("the session of " + nodeId + " is over: " + status);
        }
    }
}
