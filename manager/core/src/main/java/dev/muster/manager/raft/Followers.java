package dev.muster.manager.raft;

import java.io.IOException;
import java.time.Duration;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/**
 * The members to which a leader sends its log, including new ones. Any thread.
 *
 * @param followerTimeout how long to wait for a silent follower
 */
record Followers(RaftServer server, RaftGroupId group, Duration followerTimeout) {
    /** Whether one of them is still to get that entry; false if this member does not lead. */
    boolean need(long index) {
        try {
            return need(server.getDivision(group).getInfo(), index);
        } catch (IOException e) {
            // The group is about to be closed, or not there yet.
            return false;
        }
    }

    private boolean need(DivisionInfo info, long index) {
        long[] matches = info.getFollowerMatchIndices();
        var followers = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        // These are two separate reads: if the members change in between, the next call gets it right.
        if (matches == null || matches.length != followers.size()) {
            return false;
        }
        for (int i = 0; i < matches.length; i++) {
            if (matches[i] < index && followers.get(i).getLastRpcElapsedTimeMs() < followerTimeout.toMillis()) {
                return true;
            }
        }
        return false;
    }
}
