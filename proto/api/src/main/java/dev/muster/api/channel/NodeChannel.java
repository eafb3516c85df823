package dev.muster.api.channel;

import com.google.protobuf.MessageLite;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcFailure;

/** Carries calls to nodes. A boundary: it leads through the leader, or to the handlers of this process. Any thread. */
@FunctionalInterface
public interface NodeChannel {
    /**
     * Opens a call without looking into its messages. May block until the node has accepted it.
     *
     * @throws RpcFailure if the next hop cannot be reached: the leader, or on the leader the node
     */
    Conversation<CallFrame, CallFrame> open(CallStart start);

    /**
     * Calls a node. After the last output, {@link Conversation#next} is
     * empty if the call has succeeded, and throws {@link CallFailure} if it has failed. Closing cancels the call.
     *
     * @throws RpcFailure if the next hop cannot be reached: the leader, or on the leader the node
     */
    default <Q extends MessageLite, I extends MessageLite, O extends MessageLite> Conversation<I, O> open(
            String nodeId, NodeCall<Q, I, O> call, Q request) {
        var start =
                CallStart.newBuilder().setNodeId(nodeId).setCall(call.name()).setRequest(request.toByteString());
        return CallFrames.typed(open(start.build()), call.outputs());
    }
}
