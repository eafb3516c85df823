package dev.muster.manager.consensus.raft;

import dev.muster.manager.consensus.raft.ratis.AnnouncingRpc;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;

/** The view of this member's log that linearizable reads need. Any thread. */
public final class ReadableLog {
    private final RaftServer.Division division;
    private final AppliedIndex applied;

    ReadableLog(RaftServer.Division division) {
        this.division = division;
        this.applied = ((ClusterStateMachine) division.getStateMachine()).appliedIndex();
    }

    /** The first entry that this member still has. */
    long firstIndex() {
        return division.getRaftLog().getStartIndex();
    }

    /** The last entry that is on this member's disk. */
    long storedIndex() {
        return division.getRaftLog().getFlushIndex();
    }

    /** The last entry that this member knows to be committed. */
    public long committedIndex() {
        return division.getRaftLog().getLastCommittedIndex();
    }

    /**
     * While this member leads: announces the current commit index to the others. The announcement may be missed, so a
     * caller that still waits asks again.
     */
    public void announceCommitted() {
        ((AnnouncingRpc.Factory) division.getRaftServer().getFactory()).announceCommitted();
    }

    /** Waits until the state has that entry; false if it does not in that time. */
    public boolean awaitApplied(long index, Duration atMost) throws InterruptedException {
        return applied.await(index, atMost);
    }

    /** The voting members: a majority of each set has to agree. There are two sets while the members change. */
    public List<Set<MemberId>> voters() {
        var configuration = division.getRaftConf();
        return List.of(configuration.getCurrentPeers(), configuration.getPreviousPeers()).stream()
                .filter(peers -> !peers.isEmpty())
                .map(ReadableLog::ids)
                .toList();
    }

    private static Set<MemberId> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> GroupMembers.id(peer.getId())).collect(Collectors.toUnmodifiableSet());
    }
}
