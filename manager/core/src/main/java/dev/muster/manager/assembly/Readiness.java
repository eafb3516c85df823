package dev.muster.manager.assembly;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.Peer;
import dev.muster.manager.consensus.peer.LinearizableReads;
import dev.muster.manager.consensus.peer.MissingQuorum;
import dev.muster.manager.consensus.peer.PeerLinks;
import dev.muster.manager.consensus.raft.RaftNode;
import dev.muster.manager.monitoring.loop.OutageNotifier;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps this manager ready for a change of leader. The change is faster when no handshakes are needed, so this class
 * keeps gRPC and Raft connections to the other managers open. {@link #close} ends it and closes the connections.
 */
final class Readiness implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Readiness.class.getName());

    /** The interval between checks, and so the longest time that a returning manager may be without connections. */
    private static final long CHECK_SECONDS = 2;

    /** A ping costs both sides as much as several heartbeats, because Ratis answers it with an exception. */
    private static final int CHECKS_PER_PING = 5;

    private final PeerLinks peers;
    private final Supplier<List<Peer>> managers;
    private final String nodeId;
    private final RaftNode raft;
    private final LinearizableReads reads;
    private final Runnable atEachCheck;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final InstantSource clock;
    private volatile LeaderStatus leaderStatus = LeaderStatus.HAS_LEADER;
    private long checks;

    /**
     * The result of the last check for a leader.
     *
     * @param leaderless since when there has been no leader; empty while there is one
     * @param absence why there can be no leader; empty if there will be one
     */
    record LeaderStatus(Optional<Instant> leaderless, Optional<MissingQuorum> absence) {
        static final LeaderStatus HAS_LEADER = new LeaderStatus(Optional.empty(), Optional.empty());

        Optional<OutageNotifier.Outage> outage() {
            return leaderless.map(since -> new OutageNotifier.Outage(
                    since, absence.map(MissingQuorum::cause).orElse("")));
        }
    }

    /**
     * Does nothing before {@link #start}.
     *
     * @param managers all managers of the cluster
     * @param nodeId this manager's node
     * @param raft its Raft member
     * @param reads this manager's reads
     */
    Readiness(
            PeerLinks peers,
            Supplier<List<Peer>> managers,
            String nodeId,
            RaftNode raft,
            LinearizableReads reads,
            InstantSource clock,
            Runnable atEachCheck) {
        this.atEachCheck = atEachCheck;
        this.clock = clock;
        this.peers = peers;
        this.managers = managers;
        this.nodeId = nodeId;
        this.raft = raft;
        this.reads = reads;
    }

    void start() {
        Thread.ofVirtual().name("standing-links").start(this::run);
    }

    private void run() {
        try {
            do {
                check();
            } while (!closed.await(CHECK_SECONDS, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void check() {
        try {
            atEachCheck.run();
            peers.keep(managers.get().stream()
                    .filter(manager -> !manager.getNodeId().equals(nodeId))
                    .map(Peer::getAddress)
                    .collect(Collectors.toSet()));
            raft.followAddresses(clock.instant());
            raft.keepLinks(checks++ % CHECKS_PER_PING == 0);
            if (raft.leader().isPresent()) {
                leaderStatus = LeaderStatus.HAS_LEADER;
            } else {
                Optional<Instant> since = leaderStatus.leaderless().or(() -> Optional.of(clock.instant()));
                leaderStatus = new LeaderStatus(since, leaderStatus.absence());
                leaderStatus = new LeaderStatus(since, reads.absence());
            }
        } catch (RuntimeException e) {
            LOG.log(WARNING, "the connections to other managers cannot be maintained: {0}", e.getMessage());
        }
    }

    LeaderStatus leaderStatus() {
        return leaderStatus;
    }

    /** Why there was no leader at the last check, and what to do; empty if there was one, or will be. */
    String outage() {
        return leaderStatus.absence().map(MissingQuorum::text).orElse("");
    }

    @Override
    public void close() {
        closed.countDown();
        peers.close();
    }
}
