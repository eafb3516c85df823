package dev.muster.manager.simulation.faults;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentKey;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Durations;
import dev.muster.api.Generation;
import dev.muster.api.Ids;
import dev.muster.api.NodeDescription;
import dev.muster.api.ServiceRevision;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.table.KnownTables;
import dev.muster.manager.node.dispatcher.DispatcherDriver;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Behaviours;
import dev.muster.manager.simulation.Containers;
import dev.muster.manager.simulation.SimulatedAgent;
import dev.muster.manager.simulation.SimulatedTask;
import io.grpc.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The process in which a {@link SimulatedAgent} runs on a host that fails. It keeps a session with the leader by the rules
 * of the real one. The journal outlives the process; containers outlive the process but not the host's power.
 */
final class WorkerProcess implements SimulatedAgent.Surroundings {
    /** The image whose tasks fail instead of running. */
    static final String BAD = "bad";

    /** The image whose tasks run for some seconds, then fail. */
    static final String SHAKY = "shaky";

    private static final Duration MAX_STEP = Duration.ofMillis(900);
    private static final Duration START_RETRY = Duration.ofMillis(300);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(8);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DESCRIPTION_PAUSE = Duration.ofSeconds(3);
    private static final double JITTER = 0.2;

    private final Host host;
    private final Network network;
    private final Map<String, SimulatedManager> managers;
    private NodeDescription description;
    private int boots;

    // The journal
    private Map<AssignmentKey, Assignment> assigned = new TreeMap<>(DispatcherDriver.KEYS);
    private Generation newest = Generation.getDefaultInstance();
    private final SimulatedAgent agent;

    // Of one life of the agent
    private final Map<String, TaskStatus> outbox = new LinkedHashMap<>();
    private @Nullable Session session;
    private Optional<String> hint = Optional.empty();
    private Duration pause = FIRST_PAUSE;

    WorkerProcess(
            Host host,
            NodeDescription description,
            Network network,
            Map<String, SimulatedManager> managers,
            Containers containers) {
        this.host = host;
        this.description = description;
        this.network = network;
        this.managers = managers;
        var behaviours = new Behaviours()
                .prepareTime(MAX_STEP)
                .times(MAX_STEP, MAX_STEP)
                .image(BAD, new Behaviour.FailsToStart())
                .image(SHAKY, new Behaviour.Ends(Duration.ofSeconds(8), TaskState.TASK_FAILED))
                .jobs(new Behaviour.Ends(Duration.ofSeconds(6), TaskState.TASK_COMPLETE));
        this.agent = new SimulatedAgent(host.name(), behaviours, containers, this);
        host.afterAtMost(MAX_PAUSE, this::connect);
    }

    Host host() {
        return host;
    }

    String nodeId() {
        return host.name();
    }

    NodeDescription description() {
        return description;
    }

    /** The managers get it as soon as they may. */
    void describe(NodeDescription now) {
        description = now;
        if (session != null) {
            session.sendDescription();
        }
    }

    private NodeDescription withBoot() {
        return description.toBuilder().setBoot("boot" + boots).build();
    }

    SimulatedAgent agent() {
        return agent;
    }

    /** Empty without a session. */
    String sessionId() {
        return session == null ? "" : session.id;
    }

    /** Does nothing without a session, and ends one in which there is no answer. */
    void call(Consumer<DispatcherDriver> call, Runnable answer) {
        if (session != null && connected()) {
            var answered = new AtomicBoolean();
            session.endUnless(CALL_TIMEOUT, answered::get);
            session.stream.call(call, () -> {
                answered.set(true);
                answer.run();
            });
        }
    }

    Map<AssignmentKey, Assignment> assigned() {
        return assigned;
    }

    boolean connected() {
        return session != null && !session.id.isEmpty();
    }

    /** The agent dies; containers go on. */
    void kill() {
        host.kill();
        session = null;
        outbox.clear();
    }

    /** The host loses its power. */
    void powerOff() {
        kill();
        agent.powerOff();
        boots++;
    }

    /** The agent begins anew, with its journal. */
    void start() {
        host.start();
        hint = Optional.empty();
        pause = FIRST_PAUSE;
        agent.resume();
        connect();
    }

    private void connect() {
        var name = hint.orElseGet(
                () -> List.copyOf(managers.keySet()).get(host.random().nextInt(managers.size())));
        hint = Optional.empty();
        var manager = managers.get(name);
        var next = new Session(manager);
        session = next;
        next.stream.register(
                SessionRequest.newBuilder().setDescription(withBoot()).build());
        next.endUnless(REGISTRATION_TIMEOUT, () -> !next.id.isEmpty());
    }

    private void lost(Session ended, Optional<String> leader) {
        if (session != ended) {
            return;
        }
        session = null;
        ended.stream.hangUp();
        if (leader.filter(managers::containsKey).isPresent()) {
            hint = leader;
        }
        long nanos = pause.toNanos();
        host.after(Duration.ofNanos(nanos / 2 + host.random().nextLong(nanos / 2)), this::connect);
        var doubled = pause.multipliedBy(2);
        pause = doubled.compareTo(MAX_PAUSE) < 0 ? doubled : MAX_PAUSE;
    }

    /** One registration. */
    private final class Session implements AgentStream.Agent {
        private final AgentStream stream;
        private String id = "";
        private Duration period = Duration.ofSeconds(5);
        private Generation last = Generation.getDefaultInstance();
        private KnownTables known = KnownTables.NONE;
        private boolean reporting;
        private long beats;
        private NodeDescription described = description;
        private boolean describing;

        private Session(SimulatedManager manager) {
            stream = new AgentStream(nodeId(), manager, network.connect(host, manager.host()), this);
        }

        private boolean current() {
            return session == this;
        }

        private void endUnless(Duration within, BooleanSupplier reached) {
            host.after(within, () -> {
                if (current() && !reached.getAsBoolean()) {
                    lost(this, Optional.empty());
                }
            });
        }

        @Override
        public void told(SessionMessage message) {
            if (!current()) {
                return;
            }
            var told = Durations.positive(message.getHeartbeatPeriod(), period);
            period = told.compareTo(period) < 0 ? told : period;
            if (id.isEmpty()) {
                id = message.getSessionId();
                pause = FIRST_PAUSE;
                beatLater();
                known = KnownTables.of(assigned.values());
                stream.openAssignments(id, known.messages());
                flush();
            }
        }

        private void beatLater() {
            double part = 1 - JITTER * host.random().nextDouble();
            host.after(Duration.ofNanos((long) (period.toNanos() * part)), () -> {
                if (current()) {
                    long beat = ++beats;
                    stream.heartbeat(id);
                    endUnless(period, () -> beats != beat);
                }
            });
        }

        @Override
        public void beaten(Duration given) {
            beats++;
            period = given;
            if (current()) {
                beatLater();
            }
        }

        @Override
        public void assigned(List<AssignmentsMessage> messages) {
            if (!current()) {
                return;
            }
            var generation = messages.getLast().getGeneration();
            int order = compareLeadership(generation, newest);
            boolean first = last.equals(Generation.getDefaultInstance());
            if (order < 0) {
                // A former leader that does not know yet that it was replaced.
                lost(this, Optional.empty());
                return;
            }
            if (order == 0 && generation.getNumber() <= newest.getNumber()) {
                throw new Violation(Rule.GENERATIONS, nodeId() + " is sent " + generation + " after " + newest);
            }
            if (first && messages.getFirst().getType() != AssignmentsMessage.Type.COMPLETE) {
                throw new Violation(Rule.GENERATIONS, nodeId() + " is sent a part before the whole");
            }
            var whole = known.complete(messages)
                    .orElseThrow(() -> new Violation(Rule.CONVERGENCE, nodeId() + " is left with a wrong table"));
            last = generation;
            newest = generation;
            WorkerProcess.this.assigned = DispatcherDriver.apply(WorkerProcess.this.assigned, whole);
            known = KnownTables.NONE;
            agent.take(assignedTasks());
            if (first) {
                agent.sayAgain();
            }
            stream.acknowledge(generation);
        }

        private void sendDescription() {
            if (!id.isEmpty() && !describing && !description.equals(described)) {
                describing = true;
                described = description;
                var sent = withBoot();
                call(
                        dispatcher -> dispatcher.updateDescription(nodeId(), id, sent),
                        () -> host.after(DESCRIPTION_PAUSE, () -> describing = false));
            }
        }

        private void flush() {
            if (current() && !id.isEmpty() && !reporting && !outbox.isEmpty()) {
                reporting = true;
                var reports = outbox.entrySet().stream()
                        .map(entry -> UpdateTaskStatusRequest.Update.newBuilder()
                                .setTaskId(entry.getKey())
                                .setStatus(entry.getValue())
                                .build())
                        .toList();
                stream.report(id, reports);
                endUnless(
                        CALL_TIMEOUT,
                        () -> reports.stream()
                                .noneMatch(report -> report.getStatus().equals(outbox.get(report.getTaskId()))));
            }
        }

        @Override
        public void recorded(List<UpdateTaskStatusRequest.Update> reports) {
            reporting = false;
            reports.forEach(report -> outbox.remove(report.getTaskId(), report.getStatus()));
            flush();
        }

        @Override
        public void ended(Status status, Optional<String> leader) {
            if (current() && status.getCode() == Status.Code.NOT_FOUND) {
                // The node was removed.
                WorkerProcess.this.assigned = new TreeMap<>(DispatcherDriver.KEYS);
                agent.take(assignedTasks());
            }
            lost(this, leader);
        }
    }

    private static int compareLeadership(Generation left, Generation right) {
        int byEpoch = Long.compare(left.getEpoch(), right.getEpoch());
        return byEpoch != 0 ? byEpoch : Long.compare(left.getTerm(), right.getTerm());
    }

    private List<SimulatedTask> assignedTasks() {
        return assigned.values().stream()
                .filter(Assignment::hasTask)
                .map(item -> new SimulatedTask(item.getTask(), revision(item.getTask())))
                .toList();
    }

    ServiceRevision revision(Task task) {
        var id = Ids.revision(task);
        return assigned.values().stream()
                .map(Assignment::getRevision)
                .filter(revision -> revision.getId().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        new Violation(Rule.CONVERGENCE, nodeId() + " is assigned a task without its revision " + id));
    }

    @Override
    public Instant now() {
        return host.wallClock();
    }

    /** A step takes a random part of its time. */
    @Override
    public void after(SimulatedTask.Step step, Runnable action) {
        long most = step.takes().toNanos();
        host.after(Duration.ofNanos(most == 0 ? 0 : host.random().nextLong(most)), action);
    }

    @Override
    public void retry(Runnable action) {
        host.after(START_RETRY, action);
    }

    @Override
    public void report(SimulatedTask task) {
        outbox.put(task.task().getId(), task.status());
        if (session != null) {
            session.flush();
        }
    }

    @Override
    public void forget(String taskId) {
        outbox.remove(taskId);
    }
}
