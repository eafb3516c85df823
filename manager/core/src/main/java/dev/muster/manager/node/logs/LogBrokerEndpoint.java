package dev.muster.manager.node.logs;

import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.PublishRequest;
import dev.muster.api.PublishResponse;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.SubscriptionsRequest;
import dev.muster.pki.Caller;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.BiPredicate;

/**
 * The gRPC service by which agents send logs. Its server identifies the caller ({@link Caller#current}) and has
 * checked the caller's role. Any thread.
 */
public final class LogBrokerEndpoint extends LogBrokerGrpc.LogBrokerImplBase {
    private final LogBroker broker;
    private final BiPredicate<String, String> sessions;

    /**
     * @param sessions whether a node's agent is registered under a session
     */
    public LogBrokerEndpoint(LogBroker broker, BiPredicate<String, String> sessions) {
        this.broker = broker;
        this.sessions = sessions;
    }

    @Override
    public void subscriptions(SubscriptionsRequest request, StreamObserver<SubscriptionMessage> observer) {
        var nodeId = Caller.current().node().nodeId();
        var stream = (ServerCallStreamObserver<SubscriptionMessage>) observer;
        var link = new StreamLink(stream);
        stream.setOnCancelHandler(() -> {
            broker.disconnect(nodeId, link);
            link.abandon();
        });
        if (sessions.test(nodeId, request.getSessionId())) {
            broker.connect(nodeId, link);
        } else {
            link.end("session " + request.getSessionId() + " is not known");
        }
    }

    @Override
    public StreamObserver<PublishRequest> publish(StreamObserver<PublishResponse> observer) {
        return new PublishCall(
                broker,
                (ServerCallStreamObserver<PublishResponse>) observer,
                Caller.current().node().nodeId());
    }

    /** An agent's stream of subscriptions. Its messages are few and small, so they are sent without flow control. */
    private static final class StreamLink implements AgentLink {
        private final ServerCallStreamObserver<SubscriptionMessage> stream;
        private boolean ended;

        private StreamLink(ServerCallStreamObserver<SubscriptionMessage> stream) {
            this.stream = stream;
        }

        @Override
        public synchronized void send(SubscriptionMessage message) {
            if (!ended) {
                stream.onNext(message);
            }
        }

        @Override
        public synchronized void end(String why) {
            if (!ended) {
                ended = true;
                // The same status that the dispatcher uses for "register again".
                stream.onError(Status.ABORTED.withDescription(why).asRuntimeException());
            }
        }

        private synchronized void abandon() {
            ended = true;
        }
    }
}
