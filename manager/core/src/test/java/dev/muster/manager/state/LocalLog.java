package dev.muster.manager.state;

import dev.muster.api.ChangeSet;
import dev.muster.api.Fence;
import dev.muster.api.LogEntry;
import dev.muster.manager.state.proposal.EntryBounds;
import dev.muster.manager.state.proposal.Leadership;
import dev.muster.manager.state.proposal.Proposer;
import java.util.ArrayList;
import java.util.List;

/**
 * A log of one process, in memory: what is proposed is applied immediately by the real reducer. It keeps
 * the same promises as the replicated log, but is not persistent. Any thread.
 */
public final class LocalLog implements Proposer {
    private final ClusterStates states;
    private final List<LogEntry> entries = new ArrayList<>();
    private long term = 1;

    public LocalLog(ClusterStates states) {
        this.states = states;
    }

    public ClusterStates states() {
        return states;
    }

    @Override
    public synchronized List<ProposalResult> propose(List<ChangeSet> changeSets) {
        return commit(changeSets, term);
    }

    @Override
    public ClusterState read() {
        return states.current();
    }

    /** Everything accepted or rejected so far, in order. */
    public synchronized List<LogEntry> entries() {
        return List.copyOf(entries);
    }

    /** Begins a new leadership: proposers of earlier ones are stale from now on. */
    public synchronized Leadership elect() {
        term++;
        long fenceTerm = term;
        return new Leadership(fenceTerm, new Proposer() {
            @Override
            public List<ProposalResult> propose(List<ChangeSet> changeSets) {
                return commit(changeSets, fenceTerm);
            }

            @Override
            public ClusterState read() {
                return states.current();
            }
        });
    }

    /** Groups the change sets as a leader does when they arrive together. */
    private synchronized List<ProposalResult> commit(List<ChangeSet> changeSets, long fenceTerm) {
        var results = new ArrayList<ProposalResult>(changeSets.size());
        var batch = new ArrayList<ChangeSet>();
        int bytes = 0;
        for (var changeSet : changeSets) {
            int size = EntryBounds.bytes(changeSet);
            if (bytes + size > EntryBounds.limit()) {
                append(batch, fenceTerm, results);
                batch.clear();
                bytes = 0;
            }
            if (size > EntryBounds.limit()) {
                results.add(EntryBounds.refusal(changeSet));
            } else {
                batch.add(changeSet);
                bytes += size;
            }
        }
        append(batch, fenceTerm, results);
        return results;
    }

    private void append(List<ChangeSet> batch, long fenceTerm, List<ProposalResult> results) {
        if (batch.isEmpty()) {
            return;
        }
        var entry = LogEntry.newBuilder()
                .setFormat(ClusterReducer.ENTRY_FORMAT)
                .setFence(Fence.newBuilder().setEpoch(states.current().epoch()).setTerm(fenceTerm))
                .addAllChangeSets(batch)
                .build();
        entries.add(entry);
        var applied = ClusterReducer.apply(states.current(), entry, term);
        states.publish(applied.state(), applied.touched());
        applied.verdicts().forEach(verdict -> results.add(verdict.result()));
    }
}
