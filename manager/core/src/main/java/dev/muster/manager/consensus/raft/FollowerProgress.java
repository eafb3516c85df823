package dev.muster.manager.consensus.raft;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.server.DivisionInfo;

/**
 * A member to which a leader sends its log; it may be a new one without a vote.
 *
 * @param matchIndex the last entry that it is known to have
 * @param silence the time since it last answered
 */
record FollowerProgress(MemberId id, long matchIndex, Duration silence) {
    /** All followers; empty if this member does not lead. */
    static List<FollowerProgress> all(DivisionInfo info) {
        long[] matches = info.getFollowerMatchIndices();
        var followers = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        // These are two separate reads: if the members change in between, the next call gets it right.
        if (matches == null || matches.length != followers.size()) {
            return List.of();
        }
        return IntStream.range(0, matches.length)
                .mapToObj(i -> new FollowerProgress(
                        MemberId.parse(followers.get(i).getId().getId().toStringUtf8()),
                        matches[i],
                        Duration.ofMillis(followers.get(i).getLastRpcElapsedTimeMs())))
                .toList();
    }
}
