package dev.muster.manager.consensus.peer;

import dev.muster.api.ChangeSet;
import dev.muster.host.Sleep;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.EntryBounds;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Sends proposals to the leader, wherever it is. While there is no leader, or the leader changes, it waits and retries.
 * If an outcome was lost with a leader, it is looked up in the state under the next leader. After an acceptance this
 * manager's own state has the change in it, wherever it was proposed. Any thread; blocks, so call it on virtual
 * threads.
 */
public final class LeaderProposer implements Proposer {
    /** Longer than any election; after that it is better to report an error to the user. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** A leader that died has been replaced by then. If not, there may be too few managers for another. */
    private static final Duration QUORUM_CHECK_INTERVAL = Duration.ofSeconds(3);

    /** The pause between attempts while there is no leader: an election may end at any moment, and asking is cheap. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    /**
     * The wait for an accepted change to arrive here. It is already on its way, and asking for it would take longer.
     */
    private static final Duration ANNOUNCEMENT = Duration.ofMillis(10);

    /** The way to the leader while it is another manager. */
    interface Remote {
        /**
         * Empty if no other manager is known to lead.
         *
         * @param transferTime how much longer than usual the answer may take
         */
        Optional<Sent> propose(List<ChangeSet> changeSets, Duration transferTime);

        /**
         * Asks the current leader to make sure that the lost request has no further effect; false if no leader confirms
         * that.
         */
        boolean withdraw(Lost lost);
    }

    /**
     * The outcome of sending change sets to the leader.
     *
     * @param results one per change set
     * @param lost if no answer came: the request that may still be on its way
     */
    record Sent(List<ProposalResult> results, Optional<Lost> lost) {
        Sent {
            results = List.copyOf(results);
        }
    }

    /** A request without an answer. It may still reach the leader of that term; no other leader accepts it. */
    record Lost(long term, String attempt) {}

    /** A change set on its way. One thread. */
    private static final class Attempt {
        private final ChangeSet changeSet;
        private ProposalResult result = new ProposalResult.NotLeader(Optional.empty());
        private Optional<String> lost = Optional.empty();
        private Optional<Lost> onTheWay = Optional.empty();

        Attempt(ChangeSet changeSet) {
            this.changeSet = changeSet;
        }

        /** Whether the change set has had no effect, so that it may be proposed again. */
        boolean open() {
            return result instanceof ProposalResult.NotLeader || result instanceof ProposalResult.Refused;
        }

        void answered(ProposalResult reply, Optional<Lost> noAnswer) {
            result = reply;
            onTheWay = noAnswer;
            if (reply instanceof ProposalResult.Unknown unknown) {
                lost = Optional.of(unknown.why());
            }
        }

        /**
         * Whether the outcome has to be looked up: it is unknown, or the change set may have been rejected because an
         * earlier copy of it was applied.
         */
        boolean uncertain() {
            return lost.isPresent() && !(result instanceof ProposalResult.Accepted);
        }

        /**
         * The final result for the caller. A lost proposal may still be committed, whatever the answer to a retry was.
         */
        ProposalResult outcome(Optional<String> outage) {
            if (!open()) {
                return result;
            }
            if (lost.isPresent()) {
                return new ProposalResult.Unknown(lost.get());
            }
            return outage.isPresent() ? new ProposalResult.Refused(outage.get()) : result;
        }

        /** Marks a lost outcome as unknown for good. */
        void giveUp() {
            lost.ifPresent(why -> result = new ProposalResult.Unknown(why));
        }

        void lookUp(ClusterState state) {
            boolean rejected = result instanceof ProposalResult.Rejected;
            var found = LostProposals.lookUp(state, changeSet, lost.orElse(""));
            // Rejected although the change is still possible: then an earlier copy is not the cause, and the rejection
            // stands.
            result = rejected && found instanceof ProposalResult.Refused ? result : found;
        }

        /** No request is on its way any more, so the current state shows the final outcome. */
        void lookUpWithdrawn(ClusterState state) {
            onTheWay = Optional.empty();
            lookUp(state);
            if (open()) {
                lost = Optional.empty();
            }
        }
    }

    private final Proposer local;
    private final ClusterStates states;
    private final Remote remote;
    private final LongSupplier nanoTime;
    private final Supplier<Optional<String>> outage;

    /** How long one call waits for a leader. One thread. */
    private final class RetryBudget {
        private final Duration timeout;
        private final long began = nanoTime.getAsLong();
        private long nextCheck = QUORUM_CHECK_INTERVAL.toNanos();
        private Optional<String> over = Optional.empty();

        RetryBudget(Duration timeout) {
            this.timeout = timeout;
        }

        /** False if there is no time left, nobody can lead, or the caller is to stop. */
        boolean pause() {
            long waited = nanoTime.getAsLong() - began;
            if (over.isPresent() || Thread.currentThread().isInterrupted() || waited >= timeout.toNanos()) {
                return false;
            }
            if (waited >= nextCheck) {
                nextCheck = waited + QUORUM_CHECK_INTERVAL.toNanos();
                over = outage.get();
            }
            return over.isEmpty() && Sleep.trySleep(PAUSE);
        }
    }

    /** This manager's member of the group, with reads that are current. */
    private record Member(Proposer log, LinearizableReads reads) implements Proposer {
        @Override
        public List<ProposalResult> propose(List<ChangeSet> changeSets) {
            return log.propose(changeSets);
        }

        @Override
        public ClusterState read() {
            return reads.read();
        }
    }

    /**
     *
     * @param local the proposer of this manager's Raft member: takes proposals while it leads
     * @param reads this manager's reads, usable at any time
     * @param states this manager's states
     * @param terms this manager's leadership, and the terms that it knows of
     * @param nanoTime the clock for timeouts
     * @param random makes unique ids for requests
     */
    public LeaderProposer(
            Proposer local,
            LinearizableReads reads,
            ClusterStates states,
            LeaderLink link,
            TermProposer terms,
            LongSupplier nanoTime,
            RandomGenerator random) {
        this(new Member(local, reads), states, new RemoteProposals(link, terms, random), nanoTime, reads::outage);
    }

    /** @param outage why no manager can lead; empty if there will be a leader */
    LeaderProposer(
            Proposer local,
            ClusterStates states,
            Remote remote,
            LongSupplier nanoTime,
            Supplier<Optional<String>> outage) {
        this.local = local;
        this.states = states;
        this.remote = remote;
        this.nanoTime = nanoTime;
        this.outage = outage;
    }

    @Override
    public List<ProposalResult> propose(List<ChangeSet> changeSets) {
        var budget = new RetryBudget(TIMEOUT.plus(EntryBounds.transferTime(changeSets)));
        var attempts = changeSets.stream().map(Attempt::new).toList();
        var open = attempts;
        while (true) {
            var sent = attempt(open.stream().map(one -> one.changeSet).toList());
            for (int i = 0; i < open.size(); i++) {
                open.get(i).answered(sent.results().get(i), sent.lost());
            }
            boolean withdrawn = sent.lost().isPresent() && withdraw(sent.lost().get(), budget);
            settle(open, withdrawn, budget);
            open = open.stream().filter(Attempt::open).toList();
            if (open.isEmpty() || !budget.pause()) {
                return attempts.stream().map(one -> one.outcome(budget.over)).toList();
            }
        }
    }

    private Sent attempt(List<ChangeSet> changeSets) {
        var here = new Sent(local.propose(changeSets), Optional.empty());
        return here.results().stream().allMatch(result -> result instanceof ProposalResult.NotLeader)
                ? remote.propose(changeSets, EntryBounds.transferTime(changeSets))
                        .orElse(here)
                : here;
    }

    /** Waits until the current leader confirms that the lost request can have no further effect; false on timeout. */
    private boolean withdraw(Lost lost, RetryBudget budget) {
        while (!remote.withdraw(lost)) {
            if (!budget.pause()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Looks up lost outcomes, and waits until this manager's state has the accepted changes.
     *
     * @param withdrawn whether the unanswered request is no longer on its way
     */
    private void settle(List<Attempt> attempts, boolean withdrawn, RetryBudget budget) {
        if (hasAccepted(attempts) && attempts.stream().noneMatch(Attempt::uncertain)) {
            return;
        }
        var state = readUntil(budget);
        for (var one : attempts) {
            if (state.isEmpty() && one.result instanceof ProposalResult.Accepted(long version)) {
                one.answered(
                        new ProposalResult.Unknown("the leader has committed it as version " + version
                                + ", but this manager did not receive it in time"),
                        Optional.empty());
            } else if (one.uncertain() && state.isPresent() && withdrawn) {
                one.lookUpWithdrawn(state.get());
            } else if (one.uncertain() && state.isPresent() && one.onTheWay.isEmpty()) {
                one.lookUp(state.get());
            } else if (one.uncertain()) {
                one.giveUp();
            }
        }
    }

    /**
     * Whether this manager's state has the accepted changes, or gets them in a moment: the leader has announced the
     * commit to all members.
     */
    private boolean hasAccepted(List<Attempt> attempts) {
        long newest = attempts.stream()
                .mapToLong(one -> one.result instanceof ProposalResult.Accepted(long version) ? version : 0)
                .max()
                .orElse(0);
        try {
            return states.awaitVersion(newest, ANNOUNCEMENT).isPresent();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Reads, and retries while there is no leader. */
    @Override
    public ClusterState read() {
        var budget = new RetryBudget(TIMEOUT);
        while (true) {
            try {
                return local.read();
            } catch (ReadFailedException e) {
                if (!budget.pause()) {
                    throw budget.over
                            .map(why -> new ReadFailedException(why, e))
                            .orElse(e);
                }
            }
        }
    }

    private Optional<ClusterState> readUntil(RetryBudget budget) {
        while (true) {
            try {
                return Optional.of(local.read());
            } catch (ReadFailedException e) {
                if (!budget.pause()) {
                    return Optional.empty();
                }
            }
        }
    }
}
