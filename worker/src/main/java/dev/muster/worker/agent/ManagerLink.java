package dev.muster.worker.agent;

import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.AssignmentsRequest;
import dev.muster.api.AttachContainersRequest;
import dev.muster.api.AttachContainersResponse;
import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.CsiReport;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.ExecGrpc;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.api.FindSourceRequest;
import dev.muster.api.FindSourceResponse;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.HeartbeatResponse;
import dev.muster.api.ListenRequest;
import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.PublishRequest;
import dev.muster.api.PublishResponse;
import dev.muster.api.ReportCsiWorkRequest;
import dev.muster.api.ReportLayersRequest;
import dev.muster.api.ReportStorageWorkRequest;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.SubscriptionsRequest;
import dev.muster.api.UpdateNodeDescriptionRequest;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.rpc.Conversation;
import dev.muster.wire.GrpcConversation;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A channel to one manager and the calls that agents make on it. Thread-safe. All calls throw {@link LinkFailure}. */
final class ManagerLink implements AutoCloseable {
    private final String address;
    private final ManagedChannel channel;

    ManagerLink(String address, ManagedChannel channel) {
        this.address = address;
        this.channel = channel;
    }

    String address() {
        return address;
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

    HeartbeatResponse heartbeat(HeartbeatRequest request, Duration timeout) {
        return call(() -> dispatcher(timeout).heartbeat(request));
    }

    void announceRestart(Duration timeout) {
        call(() -> dispatcher(timeout).announceRestart(AnnounceRestartRequest.getDefaultInstance()));
    }

    void updateTaskStatus(UpdateTaskStatusRequest request, Duration timeout) {
        call(() -> dispatcher(timeout).updateTaskStatus(request));
    }

    AttachContainersResponse attachContainers(AttachContainersRequest request, Duration timeout) {
        return call(() -> dispatcher(timeout).attachContainers(request));
    }

    void reportStorageWork(ReportStorageWorkRequest request, Duration timeout) {
        call(() -> dispatcher(timeout).reportStorageWork(request));
    }

    void reportCsiWork(String sessionId, CsiReport report, Duration timeout) {
        var request = ReportCsiWorkRequest.newBuilder().setSessionId(sessionId).setReport(report);
        call(() -> dispatcher(timeout).reportCsiWork(request.build()));
    }

    FindSourceResponse findSource(FindSourceRequest request, Duration timeout) {
        return call(() -> dispatcher(timeout).findSource(request));
    }

    void reportLayers(ReportLayersRequest request, Duration timeout) {
        call(() -> dispatcher(timeout).reportLayers(request));
    }

    void updateNodeDescription(UpdateNodeDescriptionRequest request, Duration timeout) {
        call(() -> dispatcher(timeout).updateNodeDescription(request));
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

    /** The same for a {@link LegacyCall}. */
    Conversation<ExecOutput, ExecInput> legacyExec() {
        return GrpcConversation.open(ExecGrpc.newStub(channel)::serve);
    }

    private DispatcherGrpc.DispatcherBlockingStub dispatcher(Duration timeout) {
        return DispatcherGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private <T> T call(Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            throw LinkFailure.of(address, e);
        }
    }

    /** Ends every call on this link. */
    @Override
    public void close() {
        channel.shutdownNow();
    }
}
