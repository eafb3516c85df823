package dev.muster.worker.agent;

import com.google.protobuf.MessageLite;
import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.api.ListVolumesResponse;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.VolumeRefusal;
import dev.muster.api.channel.CallFailure;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.util.Optional;

/**
 * The node's side of a call from a manager without {@code NodeChannel}. Such a manager sends every call as an exec,
 * which it announces on the stream of log subscriptions. This class translates between its messages and frames.
 */
final class LegacyCall implements Conversation<CallFrame, CallFrame> {
    private final Conversation<ExecOutput, ExecInput> manager;

    /** The manager's first message; the default instance until it has come. */
    private volatile ExecInput order = ExecInput.getDefaultInstance();

    private LegacyCall(Conversation<ExecOutput, ExecInput> manager) {
        this.manager = manager;
    }

    /** Accepts an announced exec, or cancels it. */
    static void handle(SubscriptionMessage message, ManagerLink link, CallServer calls) {
        var announcement = CallAnnouncement.newBuilder().setId(message.getId()).setCancel(message.getClose());
        calls.handle(announcement.build(), () -> new LegacyCall(link.legacyExec()));
    }

    @Override
    public Optional<CallFrame> next() throws IOException {
        var next = manager.next();
        if (order.hasOrder() || order.hasVolumes()) {
            return next.map(CallFrames::message);
        }
        next.ifPresent(first -> order = first);
        return next.map(first -> CallFrame.newBuilder().setStart(start(first)).build());
    }

    private static CallStart.Builder start(ExecInput first) {
        if (first.hasOrder()) {
            return first.getOrder().hasRequest()
                    ? start(NodeCall.RELAY, first.getOrder().getRequest())
                    : start(NodeCall.EXEC, first.getOrder());
        }
        return switch (first.getVolumes().getOrderCase()) {
            case LIST -> start(NodeCall.LIST_VOLUMES, first.getVolumes().getList());
            case REMOVE -> start(NodeCall.REMOVE_VOLUME, first.getVolumes().getRemove());
            case ORDER_NOT_SET -> CallStart.newBuilder().setCall("for this operation");
        };
    }

    private static <Q extends MessageLite> CallStart.Builder start(NodeCall<Q, ?, ?> call, Q request) {
        return CallStart.newBuilder().setCall(call.name()).setRequest(request.toByteString());
    }

    @Override
    public void send(CallFrame frame) throws IOException {
        var output = ExecOutput.newBuilder();
        boolean failed = !frame.getEnd().getCode().isEmpty();
        if (frame.hasId()) {
            output.setId(frame.getId());
        } else if (frame.hasMessage() && order.hasVolumes()) {
            // A RemoveVolumeResponse reads as a list without volumes.
            output.getVolumesBuilder()
                    .addAllVolumes(
                            ListVolumesResponse.parseFrom(frame.getMessage()).getVolumesList());
        } else if (frame.hasMessage()) {
            output.mergeFrom(frame.getMessage());
        } else if (failed && order.hasVolumes()) {
            output.getVolumesBuilder().setRefusal(refusal(CallFailure.of(frame.getEnd())));
        } else if (failed || order.getOrder().hasRequest()) {
            output.getEndBuilder()
                    .setExitCode(failed ? 1 : 0)
                    .setError(frame.getEnd().getError());
        } else {
            // Only a relayed request reports its success. The other calls just stop.
            return;
        }
        manager.send(output.build());
    }

    private static VolumeRefusal.Builder refusal(CallFailure failure) {
        var kind = switch (failure.code()) {
            case NOT_FOUND -> VolumeRefusal.Kind.NOT_FOUND;
            case FAILED_PRECONDITION -> VolumeRefusal.Kind.IN_USE;
            case UNIMPLEMENTED -> VolumeRefusal.Kind.UNKNOWN_ORDER;
            default -> VolumeRefusal.Kind.FAILED;
        };
        return VolumeRefusal.newBuilder().setKind(kind).setText(failure.text());
    }

    @Override
    public void end() {
        manager.end();
    }

    @Override
    public void close() {
        manager.close();
    }
}
