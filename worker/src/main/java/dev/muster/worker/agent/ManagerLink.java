package dev.muster.worker.agent;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.AssignmentsRequest;
import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.DispatcherGrpc.DispatcherBlockingStub;
import dev.muster.api.Durations;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.HeartbeatResponse;
import dev.muster.api.ListenRequest;
import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.PublishRequest;
import dev.muster.api.PublishResponse;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.SubscriptionsRequest;
import dev.muster.rpc.Conversation;
import dev.muster.wire.GrpcConversation;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The calls of one session or attempt, on a connection that outlives them. Thread-safe. All calls throw
 * {@link LinkFailure}.
 *
 * @param calls the context of all calls on the channel
 * @param registrationTimeout how long the manager may take to answer a registration
 */
public record ManagerLink(
        String address, Channel channel, Context.CancellableContext calls, Duration registrationTimeout)
        implements AutoCloseable {
    /** Swarm's timeout for registration. */
    private static final Duration NEW_CONNECTION_TIMEOUT = Duration.ofSeconds(5);

    /**
     * On an open connection, keepalive notices a manager that is gone. One that is only slow may have all nodes to
     * register, and new connections would slow it further. A new leader waits longer than this for its nodes.
     */
    private static final Duration OPEN_CONNECTION_TIMEOUT = Duration.ofSeconds(20);

    static ManagerLink on(String address, Channel connection, boolean connected) {
        var calls = Context.ROOT.withCancellation();
        var channel = ClientInterceptors.intercept(connection, new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                var previous = calls.attach();
                try {
                    return next.newCall(method, options);
                } finally {
                    calls.detach(previous);
                }
            }
        });
        return new ManagerLink(address, channel, calls, connected ? OPEN_CONNECTION_TIMEOUT : NEW_CONNECTION_TIMEOUT);
    }

    /**
     * How long a manager may take to answer a heartbeat. An agent that gives up has to register again, which adds
     * to the load. If the host or the path is gone, the kernel ends the connection after five seconds.
     */
    public static Duration heartbeatTimeout(Duration period) {
        return period.toSeconds() < 1 ? Duration.ofSeconds(1) : period.multipliedBy(2);
    }

    /** After this time without an answer, a heartbeat is repeated through other managers. */
    public static Duration heartbeatLateAfter(Duration period) {
        return Durations.min(period, Duration.ofSeconds(2));
    }

    /** @param whenLate runs once if the answer is late */
    HeartbeatResponse heartbeat(HeartbeatRequest request, Duration period, Runnable whenLate)
            throws InterruptedException {
        var answer = new MessageStream<HeartbeatRequest, HeartbeatResponse>(address);
        DispatcherGrpc.newStub(channel)
                .withDeadlineAfter(heartbeatTimeout(period))
                .heartbeat(request, answer);
        var inTime = answer.poll(heartbeatLateAfter(period));
        if (inTime.isPresent()) {
            return inTime.get();
        }
        whenLate.run();
        return answer.take();
    }

    MessageStream<SessionRequest, SessionMessage> session(SessionRequest request) {
        var stream = new MessageStream<SessionRequest, SessionMessage>(address);
        DispatcherGrpc.newStub(channel).session(request, stream);
        return stream;
    }

    /** Both directions of the assignments stream. */
    record Assignments(
            StreamObserver<AssignmentsRequest> requests,
            MessageStream<AssignmentsRequest, AssignmentsMessage> messages) {}

    Assignments assignments() {
        var stream = new MessageStream<AssignmentsRequest, AssignmentsMessage>(address);
        return new Assignments(DispatcherGrpc.newStub(channel).assignments(stream), stream);
    }

    /** Makes a call to the dispatcher that has one response. */
    <T> T call(Duration timeout, Function<DispatcherBlockingStub, T> call) {
        try {
            return call.apply(
                    DispatcherGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (StatusRuntimeException e) {
            throw LinkFailure.of(address, e);
        }
    }

    MessageStream<SubscriptionsRequest, SubscriptionMessage> subscriptions(SubscriptionsRequest request) {
        var stream = new MessageStream<SubscriptionsRequest, SubscriptionMessage>(address);
        LogBrokerGrpc.newStub(channel).subscriptions(request, stream);
        return stream;
    }

    /** Opens the call that publishes logs. The observer gets the request stream before the call starts. */
    void publish(ClientResponseObserver<PublishRequest, PublishResponse> observer) {
        LogBrokerGrpc.newStub(channel).publish(observer);
    }

    MessageStream<ListenRequest, CallAnnouncement> listen(ListenRequest request) {
        var stream = new MessageStream<ListenRequest, CallAnnouncement>(address);
        NodeChannelGrpc.newStub(channel).listen(request, stream);
        return stream;
    }

    /** Opens the conversation for one call that the manager has announced. */
    Conversation<CallFrame, CallFrame> accept() {
        return GrpcConversation.open(NodeChannelGrpc.newStub(channel)::accept);
    }

    /** Makes every call on this link fail for this reason. */
    void abort(String why) {
        calls.cancel(Status.ABORTED.withDescription(why).asRuntimeException());
    }

    /** Ends every call on this link. */
    @Override
    public void close() {
        calls.cancel(null);
    }
}
