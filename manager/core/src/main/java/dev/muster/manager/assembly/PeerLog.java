package dev.muster.manager.assembly;

import dev.muster.api.ChangeSet;
import dev.muster.manager.consensus.peer.ReadLog;
import dev.muster.manager.consensus.peer.TermProposer;
import dev.muster.manager.consensus.raft.GroupMembers;
import dev.muster.manager.consensus.raft.MemberId;
import dev.muster.manager.consensus.raft.RaftNode;
import dev.muster.manager.state.ProposalResult;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** This manager's member of the Raft group, for reads and for proposals between managers. */
record PeerLog(RaftNode raft, long epoch) implements ReadLog, TermProposer {
    @Override
    public String member() {
        return raft.self().text();
    }

    @Override
    public long term() {
        return raft.term();
    }

    @Override
    public long leadingTerm() {
        return raft.proposalTerm();
    }

    @Override
    public List<ProposalResult> proposeForOther(long term, List<ChangeSet> changeSets) {
        var results = raft.propose(term, changeSets);
        raft.log().announceCommitted();
        return results;
    }

    @Override
    public long committedIndex() {
        return raft.log().committedIndex();
    }

    @Override
    public void announceCommitted() {
        raft.log().announceCommitted();
    }

    @Override
    public List<Set<String>> voters() {
        return raft.log().voters().stream()
                .map(ids -> ids.stream().map(MemberId::text).collect(Collectors.toUnmodifiableSet()))
                .toList();
    }

    @Override
    public boolean awaitApplied(long index, Duration atMost) throws InterruptedException {
        return raft.log().awaitApplied(index, atMost);
    }

    @Override
    public void ask(String member, Consumer<Boolean> answered) {
        raft.ask(MemberId.parse(member), answered);
    }

    @Override
    public String address(String member) {
        return raft.group().all().stream()
                .filter(one -> one.id().text().equals(member))
                .map(GroupMembers.Member::address)
                .findFirst()
                .orElse("");
    }
}
