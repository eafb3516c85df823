package dev.muster.manager.node.dispatcher;

import static java.lang.System.Logger.Level.ERROR;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.AssignmentsRequest;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One agent's stream of assignments. The first request names the session, says what the agent already has, and opens
 * the feed. A virtual thread of this call sends the feed's messages as fast as the connection takes them. Each later
 * request is an acknowledgement. Requests come one at a time.
 */
final class AssignmentsCall implements StreamObserver<AssignmentsRequest> {
    private static final System.Logger LOG = System.getLogger(AssignmentsCall.class.getName());

    private final ServerCallStreamObserver<AssignmentsMessage> stream;
    private final String nodeId;
    private final Supplier<Dispatcher> dispatchers;
    private final Semaphore firstSets;
    private volatile @Nullable AssignmentFeed feed;
    private @Nullable Dispatcher dispatcher;

    private AssignmentsCall(
            ServerCallStreamObserver<AssignmentsMessage> stream,
            String nodeId,
            Supplier<Dispatcher> dispatchers,
            Semaphore firstSets) {
        this.stream = stream;
        this.nodeId = nodeId;
        this.dispatchers = dispatchers;
        this.firstSets = firstSets;
    }

    /**
     * To be called in the call's own thread, before the method that serves the call returns.
     *
     * @param firstSets limits the calls that compute their complete set at the same time
     */
    static AssignmentsCall serve(
            ServerCallStreamObserver<AssignmentsMessage> stream,
            String nodeId,
            Supplier<Dispatcher> dispatchers,
            Semaphore firstSets) {
        var call = new AssignmentsCall(stream, nodeId, dispatchers, firstSets);
        stream.setOnReadyHandler(call::signal);
        stream.setOnCancelHandler(call::leave);
        return call;
    }

    private void signal() {
        var open = feed;
        if (open != null) {
            open.signal();
        }
    }

    @Override
    public void onNext(AssignmentsRequest request) {
        var open = feed;
        if (open != null && dispatcher != null) {
            if (request.hasApplied()) {
                dispatcher.acknowledge(open, request.getApplied());
            }
            return;
        }
        try {
            begin(dispatchers.get(), request);
        } catch (StatusRuntimeException e) {
            stream.onError(e);
        }
    }

    @Override
    public void onError(Throwable cause) {
        leave();
    }

    @Override
    public void onCompleted() {
        if (feed == null) {
            stream.onError(DispatcherStatus.invalid("the first message of an assignments stream names its session"));
        } else {
            leave();
        }
    }

    private void begin(Dispatcher owner, AssignmentsRequest first) {
        var session = owner.session(nodeId, first.getSessionId());
        var opened = owner.openFeed(session, first.getKnownList());
        dispatcher = owner;
        feed = opened;
        Thread.ofVirtual().name("assignments-" + nodeId).start(() -> {
            try {
                send(owner, session, opened);
                end(session.endOfStream());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                opened.close();
                LOG.log(ERROR, "sending assignments to node " + nodeId + " failed", e);
                end(DispatcherEndpoint.internal("Assignments", e));
            }
        });
    }

    private void send(Dispatcher owner, AgentSession session, AssignmentFeed opened) throws InterruptedException {
        for (var next = Optional.of(firstSet(opened)); next.isPresent(); next = opened.await(stream::isReady)) {
            boolean sent = send(next.get(), opened);
            session.started();
            if (!sent) {
                return;
            }
            // A change that makes no difference to this agent counts as confirmed.
            owner.releaseStops();
        }
    }

    private List<AssignmentsMessage> firstSet(AssignmentFeed opened) throws InterruptedException {
        firstSets.acquire();
        try {
            return opened.poll();
        } finally {
            firstSets.release();
        }
    }

    private boolean send(List<AssignmentsMessage> messages, AssignmentFeed opened) throws InterruptedException {
        for (var message : messages) {
            if (!opened.awaitReady(stream::isReady)) {
                return false;
            }
            stream.onNext(message);
        }
        return true;
    }

    private void end(StatusRuntimeException status) {
        if (!stream.isCancelled()) {
            stream.onError(status);
        }
    }

    /** The agent has disconnected: nothing waits for its confirmations any more. */
    private void leave() {
        var open = feed;
        if (open != null) {
            open.close();
        }
    }
}
