package dev.muster.manager.consensus.raft.ratis;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Sends the leader's log to one follower, and repeats the last entry if its acknowledgement is missing. One thread
 * makes the requests.
 *
 * <p>Fault of Ratis 3.3.0: it learns what a follower has only from the answers to entries, not from heartbeats. After a
 * broken connection it waits for the next entry, which Muster holds back until the earlier ones are committed.
 *
 * <p>It can go when Ratis repeats an entry whose acknowledgement was lost, so that
 * {@code AcknowledgementsTest.anEntryIsCommittedAlthoughItsAcknowledgementWasLost} passes without it.
 */
final class RepeatingAppender extends GrpcLogAppender {
    private Timestamp entriesSent = Timestamp.currentTime();

    RepeatingAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        super(server, leader, follower);
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        long last = getRaftLog().getNextIndex() - 1;
        if (acknowledgementIsMissing(last)) {
            getFollower().setNextIndex(last);
        }
        var request = super.newAppendEntriesRequest(callId, heartbeat);
        if (request != null && request.getEntriesCount() > 0) {
            entriesSent = Timestamp.currentTime();
        }
        return request;
    }

    /** Whether the entry is still uncommitted one heartbeat after it was sent, and no answer is on its way. */
    private boolean acknowledgementIsMissing(long index) {
        return getFollower().getNextIndex() > index
                && getFollower().getMatchIndex() < index
                && getRaftLog().getLastCommittedIndex() < index
                && !hasPendingDataRequests()
                && entriesSent.elapsedTimeMs() >= getServer().properties().minRpcTimeoutMs() / 2;
    }
}
