package dev.muster.manager.simulation.faults;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Generation;
import dev.muster.api.KnownTable;
import dev.muster.manager.node.dispatcher.DispatcherDriver;
import dev.muster.manager.simulation.SimulatedTerm;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.state.ClusterStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a manager runs while it leads: its loops, its jobs, and the real dispatcher with the streams of the agents, each as
 * if on a thread of its own.
 */
final class Leadership {

    private static final Duration HEARTBEAT_WAIT = Duration.ofSeconds(1);
    private static final Duration STOPS_WAIT = Duration.ofMillis(250);

    /** One in this many passes finds an agent's stream unable to take anything. */
    private static final int FULL_STREAM = 5;

    private final long term;
    private final Host host;
    private final SimulatedLog.Queue queue;
    private final SimulatedTerm loops;
    private final Optional<SimulatedJobs> jobs;
    private final DispatcherDriver dispatcher;
    private final List<Stream> streams = new ArrayList<>();
    private boolean passing;
    private boolean closed;

    Leadership(
            long term,
            Host host,
            ClusterStates states,
            SimulatedLog.Queue queue,
            Optional<SimulatedJobs> jobs,
            Plant plant,
            Supplier<Optional<String>> leader) {
        this.term = term;
        this.host = host;
        this.queue = queue;
        this.jobs = jobs;
        this.loops = new SimulatedTerm(plant.loops(Simulation.loops()), states, queue, host::wallClock, host.random());
        this.dispatcher = new DispatcherDriver(
                states,
                queue,
                plant.toldTerm(term),
                host::wallClock,
                host::nanoTime,
                host.random().split(),
                leader);
        wake();
        host.fork("heartbeats", this::watchHeartbeats);
        host.every(STOPS_WAIT, this::passUpdatesUnlessClosed);
    }

    long term() {
        return term;
    }

    SimulatedLog.Queue queue() {
        return queue;
    }

    DispatcherDriver dispatcher() {
        return dispatcher;
    }

    /** The state has changed. */
    void wake() {
        loops.wake(host);
        if (!passing && !closed) {
            passing = true;
            host.soon(() -> {
                passing = false;
                passUpdatesUnlessClosed();
            });
        }
    }

    /** Nothing of it acts on the cluster from here on. */
    void close() {
        closed = true;
        loops.close();
        queue.close();
        jobs.ifPresent(SimulatedJobs::close);
        dispatcher.close();
        streams.forEach(stream -> stream.assignments().close());
        streams.clear();
    }

    /** Whether nothing of it is left running. */
    boolean idle() {
        return loops.idle();
    }

    private void watchHeartbeats() {
        dispatcher.markUnknown();
        while (!closed) {
            dispatcher.passHeartbeats();
            host.fibers().promise(HEARTBEAT_WAIT, true).await();
        }
    }

    private void passUpdatesUnlessClosed() {
        if (!closed) {
            dispatcher.passUpdates();
            pollStreams();
        }
    }

    /** Where an agent's assignments go. */
    record Stream(DispatcherDriver.Assignments assignments, Receiver receiver) {}

    /** Takes the messages of a set. */
    @FunctionalInterface
    interface Receiver {
        void take(List<AssignmentsMessage> messages);
    }

    Stream open(String nodeId, String sessionId, List<KnownTable> known, Receiver receiver) {
        var stream = new Stream(dispatcher.openAssignments(nodeId, sessionId, known), receiver);
        streams.add(stream);
        pollStreams();
        return stream;
    }

    void acknowledge(Stream stream, Generation applied) {
        stream.assignments().acknowledge(applied);
        pollStreams();
    }

    /** The agent has gone. */
    void leave(Stream stream) {
        stream.assignments().close();
        streams.remove(stream);
    }

    private void pollStreams() {
        for (var stream : List.copyOf(streams)) {
            if (host.random().nextInt(FULL_STREAM) > 0) {
                var messages = stream.assignments().poll();
                if (!messages.isEmpty()) {
                    stream.receiver().take(messages);
                }
            }
        }
    }
}
