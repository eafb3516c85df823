package dev.muster.worker.agent;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.AssignmentsRequest;
import dev.muster.api.AttachContainersRequest;
import dev.muster.api.Durations;
import dev.muster.api.Generation;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.KnownTable;
import dev.muster.api.ListenRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.ReportCsiWorkRequest;
import dev.muster.api.ReportStorageWorkRequest;
import dev.muster.api.ReportVolumesRequest;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.SubscriptionsRequest;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateNodeDescriptionRequest;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.service.TaskStates;
import dev.muster.host.DurationText;
import dev.muster.worker.usage.UsageReport;
import io.grpc.stub.StreamObserver;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * One session with one manager, from registration to the first failure. Session messages, heartbeats, assignments,
 * statuses, calls and log subscriptions each have a thread. When one thread fails, all end. Single use.
 */
final class AgentSession {
    private static final Logger LOG = System.getLogger(AgentSession.class.getName());

    /**
     * A manager commits before it answers. Heartbeats notice one that is gone. One that is only busy would get a
     * registration, a full set of assignments and the same report again from each agent that gives up.
     */
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);

    /** Enough for a busy host, and well below the time that a failing node gets to stop a task. */
    private static final Duration VOLUME_REPORT_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration DEFAULT_PERIOD = Duration.ofSeconds(5);

    /**
     * The pause between two descriptions. Managers refuse a fourth one within eight seconds, which ends the session.
     */
    private static final Duration DESCRIPTION_PAUSE = Duration.ofSeconds(3);

    /** The pause between two usage measurements. It matches the finest resolution that managers keep. */
    private static final Duration USAGE_PAUSE = Duration.ofSeconds(10);

    /** A heartbeat is sent early by a random fraction up to this, so that the nodes' heartbeats spread out. */
    private static final double JITTER = 0.2;

    /** How soon a shorter period ends the wait for a heartbeat. Not at once, or all nodes would beat together. */
    private static final Duration PERIOD_CHECK = Duration.ofSeconds(2);

    private final ManagerLink link;
    private final ManagerLinks links;
    private final ManagerConnection owner;
    private final ManagerConnection.Parts parts;
    private final UsageReport usage;
    private final CountDownLatch over = new CountDownLatch(1);
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile Duration announcedPeriod = DEFAULT_PERIOD;
    private volatile Duration answeredPeriod = DEFAULT_PERIOD;

    AgentSession(ManagerLink link, ManagerLinks links, ManagerConnection owner, ManagerConnection.Parts parts) {
        this.link = link;
        this.links = links;
        this.owner = owner;
        this.parts = parts;
        this.usage = new UsageReport(parts.usage());
    }

    /** Something that runs until it fails or is interrupted. */
    @FunctionalInterface
    private interface Loop {
        void run() throws InterruptedException;
    }

    /** Never returns normally: throws {@link LinkFailure} when the session is over. */
    void run(SessionRequest request, ManagerSearch search) throws InterruptedException {
        try (var stream = link.session(request)) {
            var first = register(stream);
            var sessionId = first.getSessionId();
            notePeriod(first);
            parts.memory().link(link);
            owner.registered(sessionId, first);
            loop("calls", () -> followCalls(sessionId));
            loop("session", () -> followSession(stream));
            loop("heartbeat", () -> sendHeartbeats(sessionId, search));
            loop("description", () -> sendDescriptions(sessionId, request.getDescription()));
            loop("usage", this::measure);
            loop("assignments", () -> followAssignments(sessionId));
            loop("statuses", () -> sendStatuses(sessionId));
            loop("attachments", () -> sendAttachments(sessionId, first.getNode()));
            loop("storage", () -> sendStorageReports(sessionId));
            loop("volumes", () -> sendVolumes(sessionId));
            loop("csi", () -> sendCsiReports(sessionId));
            loop("layers", () -> parts.node().images().shared().follow(new LayerCalls(link, links, sessionId)));
            loop("subscriptions", () -> followSubscriptions(sessionId));
            while (!over.await(search.beforeStandBy().toNanos(), TimeUnit.NANOSECONDS)) {
                search.standBy();
            }
        } finally {
            link.close();
            for (var thread : threads) {
                thread.interrupt();
            }
            parts.logs().sessionOver();
        }
        throw Objects.requireNonNull(failure.get());
    }

    private SessionMessage register(MessageStream<SessionRequest, SessionMessage> stream) throws InterruptedException {
        try {
            return stream.poll(link.registrationTimeout())
                    .orElseThrow(() -> new LinkFailure("manager " + link.address() + " does not respond within "
                            + DurationText.exact(link.registrationTimeout())));
        } catch (LinkFailure e) {
            throw e.whileRegistering();
        }
    }

    private void loop(String name, Loop loop) {
        threads.add(Thread.ofVirtual().name("agent-" + name).start(() -> {
            try {
                loop.run();
                end(new LinkFailure("manager " + link.address() + " ended the " + name));
            } catch (InterruptedException e) {
                end(new LinkFailure("the session was ended"));
            } catch (RuntimeException e) {
                end(e);
            }
        }));
    }

    private void end(RuntimeException reason) {
        failure.compareAndSet(null, reason);
        over.countDown();
    }

    /**
     * A changed heartbeat period applies at once if it is shorter. A longer period applies only when it comes in a
     * heartbeat response: until the next heartbeat, the manager still uses the period that was valid at the last one.
     */
    private Duration period() {
        return Durations.min(announcedPeriod, answeredPeriod);
    }

    private void notePeriod(SessionMessage message) {
        announcedPeriod = Durations.positive(message.getHeartbeatPeriod(), DEFAULT_PERIOD);
    }

    private void followSession(MessageStream<SessionRequest, SessionMessage> stream) throws InterruptedException {
        try {
            while (true) {
                var message = stream.take();
                notePeriod(message);
                owner.changed(message);
            }
        } catch (LinkFailure e) {
            throw e.whileRegistering();
        }
    }

    private void sendHeartbeats(String sessionId, ManagerSearch search) throws InterruptedException {
        while (awaitNextHeartbeat()) {
            search.requireSource();
            var heartbeat = HeartbeatRequest.newBuilder().setSessionId(sessionId);
            usage.addTo(heartbeat);
            heartbeat.addAllTraffic(parts.node().proxy().takeTraffic());
            var answer = link.heartbeat(heartbeat.build(), period(), search::heartbeatIsLate);
            search.heartbeatAnswered();
            answeredPeriod = Durations.positive(answer.getPeriod(), DEFAULT_PERIOD);
        }
    }

    /** Waits for about one period, which may get shorter meanwhile. False if the session is over. */
    private boolean awaitNextHeartbeat() throws InterruptedException {
        double share = 1 - JITTER * parts.random().nextDouble();
        long waited = 0;
        long step;
        do {
            step = Math.min((long) (period().toNanos() * share) - waited, PERIOD_CHECK.toNanos());
            if (over.await(step, TimeUnit.NANOSECONDS)) {
                return false;
            }
            waited += step;
        } while (step == PERIOD_CHECK.toNanos());
        return true;
    }

    /** Looks for changes once in each period, and at once for those that certificates and floating addresses wait for. */
    private void sendDescriptions(String sessionId, NodeDescription registered) throws InterruptedException {
        var sent = registered;
        var paused = Duration.ZERO;
        while (!over.await(paused.toNanos(), TimeUnit.NANOSECONDS)) {
            if (parts.descriptionChanges().tryAcquire(period().minus(paused).toNanos(), TimeUnit.NANOSECONDS)) {
                parts.descriptionChanges().drainPermits();
            }
            paused = Duration.ZERO;
            var now = owner.description();
            if (!now.equals(sent)) {
                var request = UpdateNodeDescriptionRequest.newBuilder()
                        .setSessionId(sessionId)
                        .setDescription(now);
                link.call(CALL_TIMEOUT, manager -> manager.updateNodeDescription(request.build()));
                sent = now;
                paused = DESCRIPTION_PAUSE;
            }
        }
    }

    /**
     * Runs separately from the heartbeats, so that a slow or failed measurement neither delays them nor ends the
     * session.
     */
    private void measure() throws InterruptedException {
        try {
            do {
                usage.measure();
            } while (!over.await(USAGE_PAUSE.toNanos(), TimeUnit.NANOSECONDS));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "this node's resource usage cannot be measured, so managers do not get it", e);
            over.await();
        }
    }

    private void followAssignments(String sessionId) throws InterruptedException {
        var assignments = link.assignments();
        try (var messages = assignments.messages()) {
            var acknowledgements = new Acknowledgements(assignments.requests(), sessionId);
            acknowledgements.hello(parts.memory().known());
            boolean first = true;
            long lastNumber = 0;
            while (true) {
                var set = new ArrayList<AssignmentsMessage>();
                AssignmentsMessage message;
                do {
                    message = messages.take();
                    set.add(message);
                } while (message.getMore());
                if (first && set.getFirst().getType() != AssignmentsMessage.Type.COMPLETE) {
                    throw new LinkFailure(
                            "manager " + link.address() + " began with changes instead of the full assignment set");
                }
                long number = message.getGeneration().getNumber();
                if (!first && Long.compareUnsigned(number, lastNumber) <= 0) {
                    throw new LinkFailure("manager " + link.address() + " sent generation " + number + " after "
                            + lastNumber + ": requesting all assignments again");
                }
                first = false;
                lastNumber = number;
                if (!owner.assigned(set, acknowledgements)) {
                    throw new LinkFailure("manager " + link.address() + " belongs to an earlier leader's term");
                }
            }
        }
    }

    /** Sends acknowledgements on the assignments' stream; drops them once the stream has ended. */
    private static final class Acknowledgements implements AssignmentApplier.Acknowledgement {
        private final StreamObserver<AssignmentsRequest> requests;
        private final String sessionId;

        Acknowledgements(StreamObserver<AssignmentsRequest> requests, String sessionId) {
            this.requests = requests;
            this.sessionId = sessionId;
        }

        void hello(List<KnownTable> known) {
            send(AssignmentsRequest.newBuilder().addAllKnown(known));
        }

        @Override
        public void applied(Generation generation) {
            send(AssignmentsRequest.newBuilder().setApplied(generation));
        }

        private synchronized void send(AssignmentsRequest.Builder request) {
            try {
                requests.onNext(request.setSessionId(sessionId).build());
            } catch (IllegalStateException e) {
                LOG.log(Level.DEBUG, "the stream has ended: {0}", e.getMessage());
            }
        }
    }

    private void sendStatuses(String sessionId) throws InterruptedException {
        while (true) {
            var batch = parts.outbox().next();
            reportFirstFiles(batch);
            var request =
                    UpdateTaskStatusRequest.newBuilder().setSessionId(sessionId).addAllUpdates(batch);
            link.call(CALL_TIMEOUT, manager -> manager.updateTaskStatus(request.build()));
            parts.outbox().sent(batch);
        }
    }

    /**
     * The managers must know of a task's first files before it gets clients, in case its node fails then. And a program may
     * write only when it stops: its successor must wait for those files.
     */
    private void reportFirstFiles(List<UpdateTaskStatusRequest.Update> batch) throws InterruptedException {
        var volumes = parts.node().volumes();
        boolean ends = batch.stream()
                .anyMatch(update -> TaskStates.terminal(update.getStatus().getState()));
        var running = batch.stream()
                .filter(update -> update.getStatus().getState() == TaskState.TASK_RUNNING)
                .map(UpdateTaskStatusRequest.Update::getTaskId)
                .collect(Collectors.toSet());
        var names = volumes.used().stream()
                .filter(name -> ends || volumes.users(name).stream().anyMatch(running::contains))
                .collect(Collectors.toSet());
        volumes.reporter().flushFirstFiles(names, VOLUME_REPORT_TIMEOUT);
    }

    private void sendAttachments(String sessionId, Node stored) throws InterruptedException {
        parts.node().networks().attachments().report(stored.getContainersCount() > 0, wanted -> {
            var request =
                    AttachContainersRequest.newBuilder().setSessionId(sessionId).addAllWanted(wanted);
            return link.call(CALL_TIMEOUT, manager -> manager.attachContainers(request.build()))
                    .getAnswersList();
        });
    }

    private void sendStorageReports(String sessionId) throws InterruptedException {
        parts.storage().report(report -> {
            // The managers judge the result by what the disk has.
            parts.node().volumes().reporter().flush();
            var request = ReportStorageWorkRequest.newBuilder()
                    .setSessionId(sessionId)
                    .setReport(report);
            link.call(CALL_TIMEOUT, manager -> manager.reportStorageWork(request.build()));
        });
    }

    private void sendVolumes(String sessionId) throws InterruptedException {
        parts.node().volumes().reporter().run(report -> {
            var request =
                    ReportVolumesRequest.newBuilder().setSessionId(sessionId).setReport(report);
            return link.call(CALL_TIMEOUT, manager -> manager.reportVolumes(request.build()));
        });
    }

    private void sendCsiReports(String sessionId) throws InterruptedException {
        parts.node().csi().report(report -> {
            var request =
                    ReportCsiWorkRequest.newBuilder().setSessionId(sessionId).setReport(report);
            link.call(CALL_TIMEOUT, manager -> manager.reportCsiWork(request.build()));
        });
    }

    private void followCalls(String sessionId) throws InterruptedException {
        try (var stream =
                link.listen(ListenRequest.newBuilder().setSessionId(sessionId).build())) {
            while (true) {
                parts.calls().handle(stream.take(), link::accept);
            }
        }
    }

    private void followSubscriptions(String sessionId) throws InterruptedException {
        try (var stream = link.subscriptions(
                SubscriptionsRequest.newBuilder().setSessionId(sessionId).build())) {
            while (true) {
                var message = stream.take();
                // A leader of 0.3.0 also announces calls here until this node listens for them. Those calls time out.
                if (message.hasSelector() || message.getClose()) {
                    parts.logs().handle(message, link);
                }
            }
        }
    }
}
