package dev.muster.manager.assembly;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.host.Sleep;
import dev.muster.manager.consensus.membership.LogDisk;
import dev.muster.manager.consensus.membership.RaftGroup;
import dev.muster.manager.consensus.raft.MemberId;
import dev.muster.manager.consensus.raft.RaftException;
import dev.muster.manager.consensus.raft.RaftNode;
import dev.muster.manager.state.ProposalResult;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The members of this manager's group and the disk of its log, implemented with Raft. Any thread. */
record RaftMembers(RaftNode raft) implements RaftGroup, LogDisk {
    private static final System.Logger LOG = System.getLogger(RaftMembers.class.getName());

    /** The silence reported for a member that Raft has not contacted yet. */
    private static final Duration NEVER_HEARD = Duration.ofDays(1);

    /** As long as any request between members may take. */
    private static final long PING_SECONDS = 3;

    @Override
    public String self() {
        return raft.self().text();
    }

    @Override
    public List<Member> members() {
        var self = raft.self();
        var silence = raft.group().silence();
        return raft.group().all().stream()
                .map(member -> new Member(
                        member.id().text(),
                        member.id().nodeId(),
                        member.address(),
                        member.id().equals(self) ? Duration.ZERO : silence.getOrDefault(member.id(), NEVER_HEARD)))
                .toList();
    }

    @Override
    public Duration leading() {
        return raft.group().leading();
    }

    /**
     * Hands the leadership to another manager, if one can take it: users see a shorter stall than after a leader's
     * death.
     */
    void handOverBeforeStop() {
        if (!raft.leads()) {
            return;
        }
        members().stream()
                .filter(member -> !member.id().equals(self()) && member.reachable())
                .sorted(Comparator.comparing(Member::silence))
                .filter(this::answers)
                .findFirst()
                .ifPresent(successor -> {
                    LOG.log(INFO, "stopping: {0} is now the leader", successor.nodeId());
                    try {
                        long applied = raft.appliedIndex();
                        handOver(successor.id());
                        awaitFirstEntry(applied);
                    } catch (RaftException e) {
                        LOG.log(WARNING, "could not hand over the leadership: {0}", e.getMessage());
                    }
                });
    }

    /** A member that has just stopped still counts as reachable, and a hand-over to it would wait for its timeout. */
    private boolean answers(Member member) {
        var answer = new CompletableFuture<Boolean>();
        raft.ask(MemberId.parse(member.id()), answer::complete);
        return answer.completeOnTimeout(false, PING_SECONDS, TimeUnit.SECONDS).join();
    }

    /**
     * Waits up to a second for the first entry from the new leader. That entry is about to arrive, and closing the log
     * at that moment may deadlock ({@code RatisClose}). Waiting also keeps the shutdown from slowing the change of
     * leader.
     */
    private void awaitFirstEntry(long applied) {
        for (int polls = 0; polls < 100 && (raft.leads() || raft.appliedIndex() <= applied); polls++) {
            if (!Sleep.trySleep(Duration.ofMillis(10))) {
                return;
            }
        }
    }

    @Override
    public void add(String id, String address) {
        raft.group().add(MemberId.parse(id), address);
    }

    @Override
    public void remove(String id) {
        raft.group().remove(MemberId.parse(id));
    }

    @Override
    public void handOver(String id) {
        raft.group().transferLeadership(MemberId.parse(id));
    }

    @Override
    public String refusal() {
        return raft.disk().refusal().map(ProposalResult::message).orElse("");
    }

    @Override
    public OptionalLong firstUnsynced() {
        return raft.group().firstUnsynced();
    }

    @Override
    public boolean hasFreeSpace() {
        return raft.disk().hasFreeSpace();
    }
}
