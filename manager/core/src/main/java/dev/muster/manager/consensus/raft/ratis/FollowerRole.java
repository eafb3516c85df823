package dev.muster.manager.consensus.raft.ratis;

import java.lang.reflect.Method;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * The two steps that a follower takes when its election timeout ends, for {@link DeadLeaderCheck} to take earlier. Raft
 * is safe whenever they are taken. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: its only public way to begin an election skips the pre-vote, and so deposes a live leader.
 *
 * <p>It can go when Ratis has a public call that asks for pre-votes, so that {@code DeadLeaderTest} passes without it.
 */
record FollowerRole(RaftServer.Division division) {
    private static final Method STATE = method("RaftServerImpl", "getState");
    private static final Method SET_LEADER = method("ServerState", "setLeader", RaftPeerId.class, Object.class);
    private static final Method TO_CANDIDATE = method("RaftServerImpl", "changeToCandidate", boolean.class);

    /**
     * Stops refusing pre-votes for the sake of the leader of that term, until that leader's next message.
     *
     * @return false if the term is over, or this member has stopped
     */
    boolean forgetLeader(long term) throws ReflectiveOperationException {
        // Ratis changes term, role and leader under this lock.
        synchronized (division) {
            if (!runsIn(term) || division.getInfo().isLeader()) {
                return false;
            }
            SET_LEADER.invoke(STATE.invoke(division), null, "its port refuses connections");
            return true;
        }
    }

    /** Asks for pre-votes, if this member is a follower without a leader in that term and is not writing entries. */
    void stand(long term) throws ReflectiveOperationException {
        synchronized (division) {
            var info = division.getInfo();
            if (runsIn(term)
                    && info.isFollower()
                    && info.getLeaderId() == null
                    && info.getRoleInfoProto().getFollowerInfo().getOutstandingOp() == 0) {
                TO_CANDIDATE.invoke(division, false);
            }
        }
    }

    /** Whether this member is a voter in that term. Ratis closes a member that stands and is no voter. */
    boolean runsIn(long term) {
        return division.getRaftServer().getLifeCycleState() == LifeCycle.State.RUNNING
                && division.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
                && division.getInfo().getCurrentTerm() == term
                && division.getRaftConf().getCurrentPeers().stream()
                        .anyMatch(peer -> peer.getId().equals(division.getId()));
    }

    private static Method method(String type, String name, Class<?>... parameters) {
        try {
            var method = Class.forName("org.apache.ratis.server.impl." + type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has no " + type + "." + name, e);
        }
    }
}
