package dev.muster.manager.consensus.raft;

import dev.muster.api.ChangeSet;
import dev.muster.api.Durations;
import dev.muster.api.Fence;
import dev.muster.api.LogEntry;
import dev.muster.manager.consensus.raft.WaitingProposals.Origin;
import dev.muster.manager.consensus.raft.WaitingProposals.Proposal;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.Verdict;
import dev.muster.manager.state.proposal.EntryBounds;
import dev.muster.manager.state.proposal.ProposalGate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Groups the proposals of one leadership into log entries: while an entry is on its way, new proposals wait and then
 * share the next entry, so that one disk sync serves many. Callers block; a thread of its own builds and sends entries,
 * few at a time. After close nothing is sent.
 */
final class ProposalQueue implements AutoCloseable {
    /**
     * Entries on their way at the same time: with a second one the disk is not idle while the first is applied. More
     * would only make entries smaller.
     */
    private static final int IN_FLIGHT = 2;

    /** Bytes waiting before callers are held back: the memory that a burst may take. */
    private static final long MAX_WAITING_BYTES = 4L * EntryBounds.limit();

    /**
     * Longer than an election and a slow disk; after that it is better to tell the caller that the outcome is not
     * known.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Each entry costs a sync on every manager, and wakes every loop. So after an entry that more than a few calls have
     * shared, the leader's own changes wait for others: this long for each further call, up to a limit.
     */
    private static final Duration PAUSE_PER_CALL = Duration.ofMillis(10);

    private static final int FEW_CALLS = 5;
    private static final Duration MAX_PAUSE = Duration.ofMillis(100);

    /** Puts an entry into the log of this leadership. */
    interface Log {
        /** Sends the entry; the outcome is reported once, by any thread. */
        void append(LogEntry entry, Outcome outcome);
    }

    /** A listener for the outcome of an entry. */
    interface Outcome {
        void applied(List<Verdict> verdicts);

        /** The entry was not applied, or its outcome is unknown: the same result for each of its change sets. */
        void failed(ProposalResult result);
    }

    private final long term;
    private final ClusterStates states;
    private final DiskSpace disk;
    private final Log log;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition notFull = lock.newCondition();
    private final WaitingProposals waiting = new WaitingProposals();
    private int inFlight;
    private boolean closed;

    private ProposalQueue(long term, ClusterStates states, DiskSpace disk, Log log) {
        this.term = term;
        this.states = states;
        this.disk = disk;
        this.log = log;
    }

    static ProposalQueue start(long term, ClusterStates states, DiskSpace disk, Log log) {
        var queue = new ProposalQueue(term, states, disk, log);
        Thread.ofPlatform().name("raft-proposals").daemon().start(queue::run);
        return queue;
    }

    /** The term of the leadership whose entries this queue makes. */
    long term() {
        return term;
    }

    List<ProposalResult> propose(Origin origin, List<ChangeSet> changeSets) {
        var done = new CountDownLatch(changeSets.size());
        var own = changeSets.stream()
                .map(changeSet -> new Proposal(changeSet, done))
                .toList();
        try {
            var gate = ProposalGate.of(states.current());
            // The manager that received a request checks this too, but the leader's loops do not.
            var full = disk.refusal();
            own.forEach(one -> gate.apply(one.changeSet).or(() -> full).ifPresent(one::complete));
            enqueue(origin, own.stream().filter(one -> one.result == null).toList());
            var _ = done.await(
                    TIMEOUT.plus(EntryBounds.transferTime(changeSets)).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return own.stream().map(this::result).toList();
    }

    /**
     * Nothing is sent after this, and waiting proposals are refused. Entries in flight get their outcome from the log.
     */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            while (waiting.size() > 0) {
                waiting.takeEntry().forEach(one -> one.complete(refused()));
            }
            work.signalAll();
            notFull.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Change sets that are in no entry yet. */
    int waiting() {
        lock.lock();
        try {
            return waiting.size();
        } finally {
            lock.unlock();
        }
    }

    private void enqueue(Origin origin, List<Proposal> all) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (var one : all) {
                if (one.bytes > EntryBounds.limit()) {
                    one.complete(EntryBounds.refusal(one.changeSet));
                } else {
                    enqueue(origin, one);
                }
            }
            work.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Under the lock, which is free while this waits for room. */
    private void enqueue(Origin origin, Proposal one) throws InterruptedException {
        long nanos = TIMEOUT.toNanos();
        while (!closed && waiting.bytes() + one.bytes > MAX_WAITING_BYTES && nanos > 0) {
            work.signal();
            nanos = notFull.awaitNanos(nanos);
        }
        if (closed) {
            one.complete(refused());
        } else if (nanos <= 0) {
            one.complete(new ProposalResult.Refused(
                    "too many changes are waiting for the log, and none was accepted for " + TIMEOUT));
        } else {
            waiting.add(origin, one);
        }
    }

    /** The outcome, or what is known after the timeout. A change set that was not sent by then is withdrawn. */
    private ProposalResult result(Proposal one) {
        var known = one.result;
        if (known != null) {
            return known;
        }
        lock.lock();
        try {
            if (!one.sent) {
                waiting.remove(one);
                return new ProposalResult.Refused("the log did not accept the change in time");
            }
            return new ProposalResult.Unknown("the log did not respond in time");
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        var batch = nextBatch(Duration.ZERO);
        while (!batch.isEmpty()) {
            send(batch);
            batch = nextBatch(
                    Durations.min(MAX_PAUSE, PAUSE_PER_CALL.multipliedBy(WaitingProposals.calls(batch) - FEW_CALLS)));
        }
    }

    /** The change sets for the next entry; empty when the queue is closed. */
    private List<Proposal> nextBatch(Duration pause) {
        lock.lock();
        try {
            long nanos = pause.toNanos();
            while (!closed && !waiting.urgent() && nanos > 0) {
                nanos = work.awaitNanos(nanos);
            }
            while (!closed && (waiting.size() == 0 || inFlight >= IN_FLIGHT)) {
                work.await();
            }
            inFlight++;
            notFull.signalAll();
            return waiting.takeEntry();
        } catch (InterruptedException e) {
            throw new IllegalStateException("nothing interrupts the queue's thread", e);
        } finally {
            lock.unlock();
        }
    }

    private void send(List<Proposal> batch) {
        var entry = LogEntry.newBuilder()
                .setFormat(ClusterReducer.ENTRY_FORMAT)
                .setFence(Fence.newBuilder().setEpoch(states.current().epoch()).setTerm(term));
        batch.forEach(one -> entry.addChangeSets(one.changeSet));
        log.append(entry.build(), new Outcome() {
            @Override
            public void applied(List<Verdict> verdicts) {
                for (int i = 0; i < batch.size(); i++) {
                    batch.get(i).complete(verdicts.get(i).result());
                }
                entryCompleted();
            }

            @Override
            public void failed(ProposalResult result) {
                batch.forEach(one -> one.complete(result));
                entryCompleted();
            }
        });
    }

    private void entryCompleted() {
        lock.lock();
        try {
            inFlight--;
            work.signal();
        } finally {
            lock.unlock();
        }
    }

    private static ProposalResult refused() {
        return new ProposalResult.Refused("this manager's leadership has ended");
    }
}
