package dev.muster.manager.node.channel;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.ContainerRequest;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.api.ListVolumesRequest;
import dev.muster.api.ListVolumesResponse;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.VolumeRefusal;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** The caller's side of a call, translated to the messages of {@link LegacyExecEndpoint}. */
final class LegacyCall implements Conversation<CallFrame, CallFrame> {
    private static final Set<String> CALLS = Set.of(
            NodeCall.EXEC.name(), NodeCall.RELAY.name(), NodeCall.LIST_VOLUMES.name(), NodeCall.REMOVE_VOLUME.name());

    private final String call;
    private final Conversation<ExecInput, ExecOutput> node;
    private boolean ended;

    LegacyCall(CallStart start, Conversation<ExecInput, ExecOutput> node) {
        this.call = start.getCall();
        this.node = node;
    }

    static boolean supports(CallStart start) {
        return CALLS.contains(start.getCall());
    }

    /**
     * The first message for the node.
     *
     * @throws RpcFailure if the legacy service cannot carry the call
     */
    static ExecInput order(CallStart start) {
        var call = start.getCall();
        var order = ExecInput.newBuilder();
        try {
            if (call.equals(NodeCall.EXEC.name())) {
                order.getOrderBuilder().mergeFrom(start.getRequest()).setNodeId(start.getNodeId());
            } else if (call.equals(NodeCall.RELAY.name())) {
                order.getOrderBuilder()
                        .setNodeId(start.getNodeId())
                        .setRequest(ContainerRequest.parseFrom(start.getRequest()));
            } else if (call.equals(NodeCall.LIST_VOLUMES.name())) {
                order.getVolumesBuilder()
                        .setNodeId(start.getNodeId())
                        .setList(ListVolumesRequest.parseFrom(start.getRequest()));
            } else if (call.equals(NodeCall.REMOVE_VOLUME.name())) {
                order.getVolumesBuilder()
                        .setNodeId(start.getNodeId())
                        .setRemove(RemoveVolumeRequest.parseFrom(start.getRequest()));
            } else {
                throw new RpcFailure(
                        RpcCode.UNIMPLEMENTED, "the leader runs an earlier version, which has no call " + call);
            }
            return order.build();
        } catch (InvalidProtocolBufferException e) {
            throw new RpcFailure(RpcCode.INVALID_ARGUMENT, "the request is not a valid message: " + e.getMessage());
        }
    }

    @Override
    public void send(CallFrame frame) throws IOException {
        node.send(ExecInput.parseFrom(frame.getMessage()));
    }

    @Override
    public Optional<CallFrame> next() throws IOException {
        var frame = node.next().map(this::frame);
        // Only a relayed request reports its success. The other calls just stop.
        if (frame.isEmpty() && !ended && !call.equals(NodeCall.RELAY.name())) {
            frame = Optional.of(CallFrames.SUCCESS);
        }
        ended |= frame.filter(CallFrame::hasEnd).isPresent();
        return frame;
    }

    private CallFrame frame(ExecOutput output) {
        if (output.hasVolumes()) {
            var answer = output.getVolumes();
            // Without volumes, this has the bytes of a RemoveVolumeResponse too.
            var response = ListVolumesResponse.newBuilder().addAllVolumes(answer.getVolumesList());
            return answer.hasRefusal() ? failure(answer.getRefusal()) : CallFrames.message(response.build());
        }
        if (!output.hasEnd() || call.equals(NodeCall.EXEC.name())) {
            return CallFrames.message(output);
        }
        var error = output.getEnd().getError();
        return output.getEnd().getExitCode() == 0
                ? CallFrames.SUCCESS
                : CallFrames.failure(RpcCode.UNAVAILABLE, error.isEmpty() ? "the response is incomplete" : error);
    }

    private static CallFrame failure(VolumeRefusal refusal) {
        var code = switch (refusal.getKind()) {
            case NOT_FOUND -> RpcCode.NOT_FOUND;
            case IN_USE -> RpcCode.FAILED_PRECONDITION;
            case UNKNOWN_ORDER -> RpcCode.UNIMPLEMENTED;
            case FAILED, UNRECOGNIZED -> RpcCode.UNKNOWN;
        };
        return CallFrames.failure(code, refusal.getText());
    }

    @Override
    public void end() {
        node.end();
    }

    @Override
    public void close() {
        node.close();
    }
}
