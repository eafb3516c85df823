package dev.muster.manager.consensus.raft;

import java.time.Duration;

/**
 * How long members wait for each other.
 *
 * @param electionMin the shortest time without a message from the leader after which a follower stands for election
 * @param electionMax the longest such time; each follower waits a random time between the two. The leader sends a
 *     heartbeat after half of electionMin at the latest
 * @param firstElectionMin like electionMin, for the first election after a start, when there is probably no leader to
 *     wait for
 * @param firstElectionMax like electionMax, for that first election
 * @param request the timeout of a request between members
 * @param followerTimeout how long a leader keeps its log for a follower that is behind and silent: as long as loading a large
 *     snapshot may take. A member that is silent for longer gets a newer snapshot when it is back
 */
public record RaftTimings(
        Duration electionMin,
        Duration electionMax,
        Duration firstElectionMin,
        Duration firstElectionMax,
        Duration request,
        Duration followerTimeout) {
    /**
     * For machines with few cores. These timeouts only replace a leader that falls silent: one whose process ends is
     * replaced at once ({@code DeadLeaderCheck}). Silence may also be a busy machine or a garbage collection, and an
     * election costs a large cluster all its sessions, so they are patient: Ratis' default of 150–300 ms deposes leaders
     * under load. The leader sends a heartbeat every 400 ms, so it may be 400 ms late before the first follower can
     * stand. That follower asks the others first, and those that have heard from the leader since say no. Ratis looks at
     * the silence only at the end of each timeout, so a follower stands after one to two timeouts.
     */
    public static final RaftTimings STANDARD = new RaftTimings(
            Duration.ofMillis(800),
            Duration.ofMillis(1400),
            Duration.ofMillis(100),
            Duration.ofMillis(250),
            Duration.ofSeconds(3),
            Duration.ofSeconds(30));
}
