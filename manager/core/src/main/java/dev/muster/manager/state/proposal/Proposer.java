package dev.muster.manager.state.proposal;

import dev.muster.api.ChangeSet;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import java.util.List;

/**
 * The way into the replicated log, and the only way by which state changes. A boundary: Raft is behind it in a manager,
 * a list in memory in tests. Many threads at the same time; the calls block, so make them on virtual
 * threads.
 */
public interface Proposer {
    /**
     * The most bytes that one log entry may have before it is sealed. Large enough for any stack, small enough that a
     * few of them in flight fit in memory.
     */
    int MAX_ENTRY_BYTES = 16 * 1024 * 1024;

    /**
     * Proposes change sets that are independent of each other, in this order, and waits for the outcome of each. Change
     * sets that wait at the same time, from this and other threads, share log entries.
     *
     * @return one result per change set, in order
     */
    List<ProposalResult> propose(List<ChangeSet> changeSets);

    /** Proposes one change set and waits for its outcome. */
    default ProposalResult propose(ChangeSet changeSet) {
        return propose(List.of(changeSet)).getFirst();
    }

    /**
     * The state with everything in it that was acknowledged, by any manager, before this call.
     *
     * @throws ReadFailedException if no majority confirmed in time that the state is current
     */
    ClusterState read();
}
