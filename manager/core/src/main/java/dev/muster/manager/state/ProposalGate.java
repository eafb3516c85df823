package dev.muster.manager.state;

import dev.muster.api.ChangeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps out of the log the changes that not every manager could apply: those that the cluster's feature level does not
 * cover, and those that would make the state too large. The manager that receives the request refuses it immediately,
 * because the leader may run an older version.
 */
public final class ProposalGate implements Proposer {
    private final Proposer behind;
    private final ClusterStates states;

    public ProposalGate(Proposer behind, ClusterStates states) {
        this.behind = behind;
        this.states = states;
    }

    @Override
    public List<ProposalResult> propose(List<ChangeSet> changeSets) {
        var state = states.current();
        if (changeSets.stream().allMatch(one -> refusal(state, one).isEmpty())) {
            return behind.propose(changeSets);
        }
        var results = new ArrayList<ProposalResult>();
        for (var changeSet : changeSets) {
            results.add(refusal(state, changeSet)
                    .orElseGet(() -> behind.propose(List.of(changeSet)).getFirst()));
        }
        return results;
    }

    /** Why the change set must not enter the log; empty if it may. */
    public static Optional<ProposalResult> refusal(ClusterState state, ChangeSet changeSet) {
        return FeatureLevels.refusal(state, changeSet).or(() -> StateBounds.refusal(state, changeSet));
    }

    @Override
    public ClusterState read() {
        return behind.read();
    }
}
