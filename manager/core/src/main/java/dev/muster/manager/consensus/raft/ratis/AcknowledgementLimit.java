package dev.muster.manager.consensus.raft.ratis;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Limits a follower's acknowledgements to what is on its disk. The leader asks again for the rest: see
 * {@link RepeatingAppender}. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: it acknowledges an entry immediately if it arrives a second time on a new stream, even while
 * the first copy waits for its sync, or for the truncation of the entries that it replaces.
 *
 * <p>It can go when Ratis answers a repeated entry only after its sync, so that
 * {@code AcknowledgementsTest.entriesThatComeAgainOnANewStreamAreAcknowledgedOnlyAsFarAsTheyAreStored} passes without
 * it.
 *
 * @param member the state machine of the member that answers
 */
public record AcknowledgementLimit(BaseStateMachine member) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    @SuppressWarnings("unchecked") // The reply keeps its type.
                    public void sendMessage(R message) {
                        super.sendMessage(
                                message instanceof AppendEntriesReplyProto reply ? (R) limited(reply) : message);
                    }
                },
                headers);
    }

    private AppendEntriesReplyProto limited(AppendEntriesReplyProto reply) {
        // In this order: when a truncation is no longer pending, the flush index has been lowered.
        long kept = member.data() instanceof PendingTruncations pending ? pending.lastKept() : Long.MAX_VALUE;
        long stored = Math.min(kept, storedIndex());
        return reply.getMatchIndex() <= stored
                ? reply
                : reply.toBuilder().setMatchIndex(stored).build();
    }

    private long storedIndex() {
        try {
            return member.getServer()
                    .join()
                    .getDivision(member.getGroupId())
                    .getRaftLog()
                    .getFlushIndex();
        } catch (IOException e) {
            // The member is being closed, and promises nothing.
            return RaftLog.INVALID_LOG_INDEX;
        }
    }
}
