package dev.muster.manager.node.channel;

import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.ListenRequest;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.state.ClusterStates;
import dev.muster.pki.Caller;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcFailure;
import dev.muster.wire.GrpcConversation;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** The leader's gRPC service, by which other managers open calls, and nodes learn of them and accept them. Any thread. */
public final class ChannelEndpoint extends NodeChannelGrpc.NodeChannelImplBase {
    private static final System.Logger LOG = System.getLogger(ChannelEndpoint.class.getName());

    private final Map<String, Listener> listeners = new ConcurrentHashMap<>();
    private final BiPredicate<String, String> sessions;
    private final CallBroker broker;

    /**
     * @param sessions whether a node's agent is registered under a session
     * @param random unguessable and safe for any thread
     */
    public ChannelEndpoint(
            BiPredicate<String, String> sessions, ClusterStates states, LongSupplier nanoTime, RandomGenerator random) {
        this.sessions = sessions;
        this.broker = new CallBroker(this::announce, states, nanoTime, random);
    }

    /** Calls a node that is connected to this manager, as {@link NodeChannel#open(CallStart)} does. */
    Conversation<CallFrame, CallFrame> call(CallStart start) {

        return broker.open(start);
    }

    private boolean announce(String nodeId, CallAnnouncement announcement) {
        var listener = listeners.get(nodeId);
        return listener != null && listener.send(announcement);
    }

    /** The stream lasts until the agent cancels it, which it does whenever its session ends. */
    @Override
    public void listen(ListenRequest request, StreamObserver<CallAnnouncement> observer) {
        var nodeId = Caller.current().node().nodeId();
        var stream = (ServerCallStreamObserver<CallAnnouncement>) observer;
        var listener = new Listener(stream);
        stream.setOnCancelHandler(() -> listeners.remove(nodeId, listener));
        if (!sessions.test(nodeId, request.getSessionId())) {
            listener.end("session " + request.getSessionId() + " is not known");
            return;
        }
        var earlier = listeners.put(nodeId, listener);
        if (earlier != null) {
            earlier.end("node " + nodeId + " has opened another stream of calls");
        }
    }

    @Override
    public StreamObserver<CallFrame> accept(StreamObserver<CallFrame> responses) {
        return broker.accept(responses);
    }

    @Override
    public StreamObserver<CallFrame> open(StreamObserver<CallFrame> responses) {
        var manager = GrpcConversation.<CallFrame, CallFrame>serve(responses);
        Thread.ofVirtual().name("call-open").start(() -> forward(manager));
        return manager.requests();
    }

    private void forward(Conversation<CallFrame, CallFrame> manager) {
        try (manager) {
            var first = manager.next().filter(CallFrame::hasStart);
            if (first.isEmpty()) {
                return;
            }
            manager.send(CallFrame.getDefaultInstance());
            try (var node = call(first.get().getStart())) {
                Conversation.join(manager, node);
            } catch (RpcFailure e) {
                manager.send(CallFrames.failure(e.code(), e.text()));
                manager.end();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a manager disconnected during its call: {0}", e.getMessage());
        }
    }

    /** An agent's stream of announcements. They are few and small, so they are sent without flow control. */
    private static final class Listener {
        private final StreamObserver<CallAnnouncement> stream;
        private boolean ended;

        Listener(StreamObserver<CallAnnouncement> stream) {
            this.stream = stream;
        }

        synchronized boolean send(CallAnnouncement announcement) {
            if (!ended) {
                stream.onNext(announcement);
            }
            return !ended;
        }

        /** Uses the dispatcher's status for "register again". */
        synchronized void end(String why) {
            ended = true;
            stream.onError(Status.ABORTED.withDescription(why).asRuntimeException());
        }
    }
}
