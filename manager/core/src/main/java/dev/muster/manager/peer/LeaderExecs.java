package dev.muster.manager.peer;

import dev.muster.api.ExecGrpc;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.wire.GrpcConversation;
import java.io.IOException;
import java.util.Optional;

/** Sends orders for nodes through the leader, to which the agents are connected. Any thread. */
public final class LeaderExecs {
    private final LeaderLink link;

    public LeaderExecs(LeaderLink link) {
        this.link = link;
    }

    /** Empty if no other manager is known to lead. */
    public Optional<Conversation<ExecInput, ExecOutput>> open(ExecInput order) {
        return link.channel().map(channel -> {
            var leader = GrpcConversation.<ExecInput, ExecOutput>open(ExecGrpc.newStub(channel)::ask);
            try {
                leader.send(order);
                return leader;
            } catch (IOException e) {
                leader.close();
                throw new RpcFailure(RpcCode.UNAVAILABLE, "the leading manager does not answer: " + e.getMessage());
            }
        });
    }
}
