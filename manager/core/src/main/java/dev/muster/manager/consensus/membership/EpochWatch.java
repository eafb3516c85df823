package dev.muster.manager.consensus.membership;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.Node;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.pki.TlsContexts;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;

/**
 * Detects that the cluster has continued without this group. After {@code --force-new-cluster} on one manager, the
 * others may come back. If they have a majority of the old group, they would continue as the old cluster. So a leader
 * asks every manager that is silent in Raft for its epoch; a later epoch ends this group. A thread of the leader's
 * term.
 */
public final class EpochWatch {
    private static final System.Logger LOG = System.getLogger(EpochWatch.class.getName());

    /** An absent member does not answer, but only this thread waits for it. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final LeaderTerm term;
    private final RaftGroup group;
    private final TlsContexts tls;
    private final EventLoopGroup loops;
    private final Runnable superseded;

    /** @param superseded called once, when another manager has a later epoch: this manager must not lead any more */
    public EpochWatch(LeaderTerm term, RaftGroup group, TlsContexts tls, EventLoopGroup loops, Runnable superseded) {
        this.term = term;
        this.group = group;
        this.tls = tls;
        this.loops = loops;
        this.superseded = superseded;
    }

    /** Begins; ends with the term. */
    public void begin() {
        term.repeat("epoch-watch", PAUSE, this::pass);
    }

    private boolean pass() {
        if (term.states().current().managers().values().stream().anyMatch(this::isAhead)) {
            superseded.run();
            return false;
        }
        return true;
    }

    private boolean isAhead(Node manager) {
        var status = manager.getManagerStatus();
        boolean heard = group.members().stream()
                .anyMatch(member -> member.id().equals(status.getRaftMemberId()) && member.reachable());
        if (status.getAddress().isEmpty() || heard) {
            return false;
        }
        try {
            long theirs =
                    EpochCall.ask(status.getAddress(), tls.client(), loops).getEpoch();
            long own = term.states().current().epoch();
            if (Long.compareUnsigned(theirs, own) > 0) {
                warn(
                        manager,
                        "is in epoch " + Long.toUnsignedString(theirs) + ", this one in " + Long.toUnsignedString(own));
                return true;
            }
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                warn(manager, "has removed this node");
                return true;
            }
        }
        return false;
    }

    private static void warn(Node manager, String how) {
        LOG.log(
                WARNING,
                "the cluster has continued without this manager: {0} at {1} {2}",
                manager.getId(),
                manager.getManagerStatus().getAddress(),
                how);
    }
}
