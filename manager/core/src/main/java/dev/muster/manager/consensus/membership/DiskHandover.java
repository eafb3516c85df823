package dev.muster.manager.consensus.membership;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ClusterState;
import dev.muster.pki.TlsContexts;
import io.grpc.StatusRuntimeException;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Hands leadership to another manager when this one's disk is full or hangs, so that the cluster keeps accepting changes. A
 * follower needs space too, but the others can form a majority without it. Only a manager that reports plenty of space
 * is chosen, so two managers with little space do not pass the leadership back and forth. A thread of the leader's
 * term.
 */
public final class DiskHandover {
    private static final System.Logger LOG = System.getLogger(DiskHandover.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Raft commits nothing before the leader has synced it. Passes are counted, so a pause of the host is no hang. */
    private static final int MAX_STALLED_PASSES = 20;

    private final LeaderTerm term;
    private final RaftGroup group;
    private final LogDisk disk;
    private final TlsContexts tls;
    private final EventLoopGroup loops;
    private String lastProblem = "";
    private OptionalLong unsynced = OptionalLong.empty();
    private volatile boolean hangs;
    private int stalledPasses;

    public DiskHandover(LeaderTerm term, RaftGroup group, LogDisk disk, TlsContexts tls, EventLoopGroup loops) {
        this.term = term;
        this.group = group;
        this.disk = disk;
        this.tls = tls;
        this.loops = loops;
    }

    /** Begins; ends with the term. */
    public void begin() {
        term.repeat("log-room", PAUSE, () -> {
            pass();
            return true;
        });
    }

    /** Whether this leader can store nothing, not even a report of that. Any thread. */
    public boolean diskHangs() {
        return hangs && !term.isClosed();
    }

    private void pass() {
        var before = unsynced;
        unsynced = disk.firstUnsynced();
        stalledPasses = unsynced.isPresent() && unsynced.equals(before) ? stalledPasses + 1 : 0;
        hangs = stalledPasses >= MAX_STALLED_PASSES;
        var refusal = hangs ? "the disk of this manager's log does not respond" : disk.refusal();
        if (refusal.isEmpty()) {
            lastProblem = "";
            return;
        }
        var successor = successor(term.states().current());
        if (successor.isEmpty()) {
            problem(
                    refusal,
                    hangs
                            ? "no other manager can take over: changes wait"
                            : "no other reachable manager has enough disk space: changes are refused");
            return;
        }
        try {
            problem(
                    refusal,
                    "manager " + successor.get().nodeId() + (hangs ? "" : " has disk space and")
                            + " takes over as leader");
            group.handOver(successor.get().id());
        } catch (RuntimeException e) {
            // After a successful handover the term ends, and this thread with it.
            if (!term.isClosed()) {
                problem(refusal, "the leadership could not be handed over: " + e.getMessage());
            }
        }
    }

    /** The member that was heard from most recently, among those with plenty of space. */
    private Optional<RaftGroup.Member> successor(ClusterState state) {
        return group.members().stream()
                .filter(member -> !member.id().equals(group.self()) && member.reachable())
                .sorted(Comparator.comparing(RaftGroup.Member::silence))
                .filter(member -> hasFreeSpace(state, member.nodeId()))
                .findFirst();
    }

    private boolean hasFreeSpace(ClusterState state, String nodeId) {
        var address = state.node(nodeId)
                .map(node -> node.getManagerStatus().getAddress())
                .orElse("");
        try {
            return !address.isEmpty()
                    && EpochCall.ask(address, tls.client(nodeId), loops).getPlentyOfRoom();
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    /** Logs a problem once, however often it repeats in a row. */
    private void problem(String refusal, String text) {
        if (!text.equals(lastProblem)) {
            lastProblem = text;
            LOG.log(WARNING, "{0}; {1}", refusal, text);
        }
    }
}
