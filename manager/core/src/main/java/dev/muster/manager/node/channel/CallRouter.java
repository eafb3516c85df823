package dev.muster.manager.node.channel;

import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.channel.NodeChannel;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.wire.GrpcConversation;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A manager's channel to nodes. It leads through the leader, to which the agents are connected. Any thread.
 *
 * @param leader the connection to the leader; empty if this manager leads, or no leader is known
 */
public record CallRouter(Supplier<Optional<ManagedChannel>> leader, ChannelEndpoint local) implements NodeChannel {
    @Override
    public Conversation<CallFrame, CallFrame> open(CallStart start) {
        return leader.get().map(channel -> forward(channel, start)).orElseGet(() -> local.call(start));
    }

    private static Conversation<CallFrame, CallFrame> forward(Channel leader, CallStart start) {
        var call = GrpcConversation.<CallFrame, CallFrame>open(NodeChannelGrpc.newStub(leader)::open);
        try {
            call.send(CallFrame.newBuilder().setStart(start).build());
            // The connection's keep-alives limit this wait.
            if (call.next().isEmpty()) {
                throw new IOException("it has ended the call");
            }
            return call;
        } catch (IOException e) {
            call.close();
            throw new RpcFailure(RpcCode.UNAVAILABLE, "the leader does not respond: " + e.getMessage());
        }
    }
}
