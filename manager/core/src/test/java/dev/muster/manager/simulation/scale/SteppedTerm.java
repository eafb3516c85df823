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
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.LoopDriver;
import dev.muster.manager.node.dispatcher.DispatcherDriver;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.LocalLog;
import io.grpc.Status;
import java.time.Instant;
import java.util.ArrayList;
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
 * One leadership in one thread: the real loops and the real dispatcher take turns until nothing is left to do, while
 * the clock is stopped. Agents are simulated: each acknowledges its assignments immediately, and runs and stops its
 * tasks as it is told. Not thread-safe.
 */
final class SteppedTerm {
    /** Agents that come back between two passes of the loops after a change of leader. */
    static final int BACK_AT_ONCE = 50;

    /** Turns until all is at rest: more means that something waits for time to pass. */
    private static final int MAX_TURNS = 1000;

    private final LocalLog log;
    private final LongSupplier cpuTime;
    private final List<LoopDriver> drivers;
    private final DispatcherDriver dispatcher;
    private final Map<String, Agent> agents = new LinkedHashMap<>();

    /** What it took to play the agents: no part of any figure. */
    private long played;

    private long bytesSent;
    private Instant now = Simulation.START;

    /** The processor time of each part since {@link #forgetParts}. */
    private final Map<String, Long> parts = new TreeMap<>();

    /**
     * @param cpuTime what this thread has computed so far, in nanoseconds
     */
    SteppedTerm(LocalLog log, LongSupplier cpuTime) {
        this.log = log;
        this.cpuTime = cpuTime;
        var random = new SplittableRandom(2);
        var leadership = log.elect();
        drivers = Simulation.loops().stream()
                .map(loop -> new LoopDriver(loop, log.states(), leadership.proposer(), () -> now, random.split()))
                .toList();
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
            long begin = computed();
            agents.put(node.getId(), new Agent(node, known));
            note("registrations", begin);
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
                .report(List.of(update(task, task.getStatus().getState(), message)));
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
        for (int turns = 0; turn(); turns++) {
            if (turns > MAX_TURNS) {
                throw new IllegalStateException("the managers do not come to rest");
            }
        }
    }

    private boolean turn() {
        boolean acted = false;
        long begin = computed();
        for (var driver : drivers) {
            acted |= driver.step();
            begin = note(driver.loop().name(), begin);
        }
        dispatcher.passUpdates();
        note("dispatcher", begin);
        var listening = play(this::listening);
        begin = computed();
        listening.forEach(Agent::listen);
        note("agents' streams", begin);
        return acted || !listening.isEmpty();
    }

    private long computed() {
        return cpuTime.getAsLong() - played;
    }

    /** Records which part has used the time since then; returns the time. */
    private long note(String part, long since) {
        long now = computed();
        parts.merge(part, now - since, Long::sum);
        return now;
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
    private List<Agent> listening() {
        return agents.values().stream().filter(agent -> agent.assignments.due()).toList();
    }

    private static boolean toldToStop(Task task) {
        return !TaskStates.before(task.getDesiredState(), TaskState.TASK_SHUTDOWN);
    }

    private <T> T play(Supplier<T> part) {
        long begin = cpuTime.getAsLong();
        try {
            return part.get();
        } finally {
            played += cpuTime.getAsLong() - begin;
        }
    }

    private static UpdateTaskStatusRequest.Update update(Task task, TaskState observed, String message) {
        return UpdateTaskStatusRequest.Update.newBuilder()
                .setTaskId(task.getId())
                .setStatus(TaskStatus.newBuilder(task.getStatus())
                        .setState(observed)
                        .setMessage(message))
                .build();
    }

    /** The agent of one node. */
    private final class Agent implements DispatcherDriver.SessionStream {
        private final String nodeId;
        private final String session;
        private DispatcherDriver.Assignments assignments;

        private Agent(Node node, List<KnownTable> known) {
            nodeId = node.getId();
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

        private void report(List<UpdateTaskStatusRequest.Update> updates) {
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
                report(updates);
            }
        }

        /** An agent that gets a full set of assignments already runs all of its tasks. */
        private List<UpdateTaskStatusRequest.Update> carryOut(List<AssignmentsMessage> messages) {
            var updates = new ArrayList<UpdateTaskStatusRequest.Update>();
            if (messages.getFirst().getType() == AssignmentsMessage.Type.INCREMENTAL) {
                for (var message : messages) {
                    for (var change : message.getChangesList()) {
                        if (change.getSet().hasTask()) {
                            carryOut(change.getSet().getTask()).ifPresent(updates::add);
                        }
                    }
                }
            }
            return updates;
        }

        private Optional<UpdateTaskStatusRequest.Update> carryOut(Task task) {
            var target = toldToStop(task)
                    ? TaskState.TASK_SHUTDOWN
                    : TaskStates.before(task.getDesiredState(), TaskState.TASK_RUNNING)
                            ? TaskState.TASK_READY
                            : task.getDesiredState();
            return state().task(task.getId())
                    .filter(known -> TaskStates.before(known.getStatus().getState(), target))
                    .map(known -> update(known, target, ""));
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
