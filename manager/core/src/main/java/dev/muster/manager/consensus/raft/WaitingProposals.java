package dev.muster.manager.consensus.raft;

import dev.muster.api.ChangeSet;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.EntryBounds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * The change sets that are in no entry yet. Those that somebody has requested do not wait behind the leader's own work,
 * which may be many thousands. Not thread-safe.
 */
final class WaitingProposals {
    /**
     * An entry is full with this many changes of one origin. Reads and requests wait for the entries that are on their
     * way, so these must be applied in a moment. A larger change set is not divided.
     */
    static final int MAX_CHANGES = 500;

    /** Who proposes. */
    enum Origin {
        /** A call of a user, or of another manager. */
        REQUEST,
        /** The loops, and the reports of nodes. */
        LEADER
    }

    /** A change set that somebody waits for. Any thread may complete it. */
    static final class Proposal {
        final ChangeSet changeSet;
        final int bytes;
        volatile @Nullable ProposalResult result;
        boolean sent;
        private final CountDownLatch call;

        /** @param call counts the change sets of one call that have no result */
        Proposal(ChangeSet changeSet, CountDownLatch call) {
            this.changeSet = changeSet;
            this.bytes = EntryBounds.bytes(changeSet);
            this.call = call;
        }

        void complete(ProposalResult outcome) {
            result = outcome;
            call.countDown();
        }

        private int changes() {
            return Math.max(1, changeSet.getChangesCount());
        }
    }

    private final Deque<Proposal> requested = new ArrayDeque<>();
    private final Deque<Proposal> own = new ArrayDeque<>();
    private long bytes;
    private long changes;

    /** The number of calls that share an entry. */
    static long calls(List<Proposal> entry) {
        return entry.stream().map(one -> one.call).distinct().count();
    }

    void add(Origin origin, Proposal one) {
        (origin == Origin.REQUEST ? requested : own).add(one);
        count(one, 1);
    }

    void remove(Proposal one) {
        if (requested.remove(one) || own.remove(one)) {
            count(one, -1);
        }
    }

    int size() {
        return requested.size() + own.size();
    }

    long bytes() {
        return bytes;
    }

    /** Whether there is a reason not to wait for more: a request, or a full entry. */
    boolean urgent() {
        return !requested.isEmpty() || changes >= MAX_CHANGES;
    }

    /** Takes the change sets of the next entry. Each origin keeps its order. */
    List<Proposal> takeEntry() {
        var entry = new ArrayList<Proposal>();
        long room = EntryBounds.limit();
        for (var lane : List.of(requested, own)) {
            for (int taken = 0; taken < MAX_CHANGES && !lane.isEmpty() && lane.getFirst().bytes <= room; ) {
                var one = lane.removeFirst();
                one.sent = true;
                entry.add(one);
                count(one, -1);
                room -= one.bytes;
                taken += one.changes();
            }
        }
        return entry;
    }

    private void count(Proposal one, long by) {
        bytes += by * one.bytes;
        changes += by * one.changes();
    }
}
