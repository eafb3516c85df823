package dev.muster.manager.consensus.raft;

import dev.muster.api.ChangeSet;
import dev.muster.api.Fence;
import dev.muster.api.LogEntry;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.EntryBounds;
import dev.muster.manager.state.ProposalGate;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.Verdict;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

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

    /** A change set that somebody waits for. */
    private static final class Waiting {
        private final ChangeSet changeSet;
        private final int bytes;
        private final CountDownLatch done;
        private volatile @Nullable ProposalResult result;
        private volatile boolean sent;

        Waiting(ChangeSet changeSet, CountDownLatch done) {
            this.changeSet = changeSet;
            this.bytes = EntryBounds.bytes(changeSet);
            this.done = done;
        }

        void complete(ProposalResult outcome) {
            result = outcome;
            done.countDown();
        }
    }

    private final long term;
    private final ClusterStates states;
    private final DiskSpace disk;
    private final Log log;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition notFull = lock.newCondition();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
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

    List<ProposalResult> propose(List<ChangeSet> changeSets) {
        var done = new CountDownLatch(changeSets.size());
        var own = changeSets.stream()
                .map(changeSet -> new Waiting(changeSet, done))
                .toList();
        try {
            var state = states.current();
            // The manager that received the request checks this too, but it may run an older version, and the leader's
            // loops do not check.
            var full = disk.refusal();
            own.forEach(one ->
                    ProposalGate.refusal(state, one.changeSet).or(() -> full).ifPresent(one::complete));
            enqueue(own.stream().filter(one -> one.result == null).toList());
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
            waiting.forEach(one -> one.complete(refused()));
            waiting.clear();
            waitingBytes = 0;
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

    private void enqueue(List<Waiting> all) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (var one : all) {
                if (one.bytes > EntryBounds.limit()) {
                    one.complete(EntryBounds.refusal(one.changeSet));
                } else {
                    enqueue(one);
                }
            }
            work.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Under the lock, which is free while this waits for room. */
    private void enqueue(Waiting one) throws InterruptedException {
        long nanos = TIMEOUT.toNanos();
        while (!closed && waitingBytes + one.bytes > MAX_WAITING_BYTES && nanos > 0) {
            work.signal();
            nanos = notFull.awaitNanos(nanos);
        }
        if (closed) {
            one.complete(refused());
        } else if (nanos <= 0) {
            one.complete(new ProposalResult.Refused(
                    "too many changes are waiting for the log, and none was accepted for " + TIMEOUT));
        } else {
            waiting.add(one);
            waitingBytes += one.bytes;
        }
    }

    /** The outcome, or what is known after the timeout. A change set that was not sent by then is withdrawn. */
    private ProposalResult result(Waiting one) {
        var known = one.result;
        if (known != null) {
            return known;
        }
        lock.lock();
        try {
            if (!one.sent) {
                if (waiting.remove(one)) {
                    waitingBytes -= one.bytes;
                }
                return new ProposalResult.Refused("the log did not accept the change in time");
            }
            return new ProposalResult.Unknown("the log did not respond in time");
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        var batch = nextBatch();
        while (!batch.isEmpty()) {
            send(batch);
            batch = nextBatch();
        }
    }

    /** The change sets for the next entry; empty when the queue is closed. */
    private List<Waiting> nextBatch() {
        lock.lock();
        try {
            while (!closed && (waiting.isEmpty() || inFlight >= IN_FLIGHT)) {
                work.awaitUninterruptibly();
            }
            var batch = new ArrayList<Waiting>();
            int bytes = 0;
            while (!closed
                    && !waiting.isEmpty()
                    && batch.size() < EntryBounds.MAX_CHANGE_SETS
                    && bytes + waiting.getFirst().bytes <= EntryBounds.limit()) {
                var one = waiting.removeFirst();
                one.sent = true;
                bytes += one.bytes;
                batch.add(one);
            }
            if (!batch.isEmpty()) {
                waitingBytes -= bytes;
                inFlight++;
                notFull.signalAll();
            }
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private void send(List<Waiting> batch) {
        var entry = LogEntry.newBuilder()
                .setFormat(ClusterReducer.ENTRY_FORMAT)
                .setFence(Fence.newBuilder().setEpoch(states.current().epoch()).setTerm(term));
        batch.forEach(one -> entry.addChangeSets(one.changeSet));
        log.append(entry.build(), new Outcome() {
            @Override
            public void applied(List<Verdict> verdicts) {
                for (int i = 0; i < batch.size(); i++) {
                    batch.get(i).complete(toResult(verdicts.get(i)));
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

    private static ProposalResult toResult(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Accepted accepted -> new ProposalResult.Accepted(accepted.version());
            case Verdict.Rejected rejected -> new ProposalResult.Rejected(rejected.reasons());
        };
    }

    private static ProposalResult refused() {
        return new ProposalResult.Refused("this manager's leadership has ended");
    }
}
