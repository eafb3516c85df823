package dev.muster.manager.loop;

import dev.muster.api.AuditEntry;
import dev.muster.api.ChangeSet;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.write.AuditLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets proposals through until it is closed, and knows when the last one has come back. All automatic acts of a leader
 * pass here, so it writes them to the audit log. Any thread.
 */
final class FencedProposer implements Proposer {
    private final Proposer proposer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    private int inFlight;
    private boolean closed;

    FencedProposer(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public List<ProposalResult> propose(List<ChangeSet> changeSets) {
        if (!enter()) {
            ProposalResult refused = new ProposalResult.Refused("this manager's leadership has ended");
            return changeSets.stream().map(_ -> refused).toList();
        }
        try {
            var results = proposer.propose(changeSets);
            for (int i = 0; i < results.size(); i++) {
                var entry = changeSets.get(i).getAudit();
                if (entry.getCategory() == AuditEntry.Category.AUTOMATIC
                        && results.get(i).accepted()) {
                    AuditLog.write(entry);
                }
            }
            return results;
        } finally {
            leave();
        }
    }

    @Override
    public ClusterState read() {
        return proposer.read();
    }

    /** Lets nothing through from now on. */
    void close() {
        lock.lock();
        try {
            closed = true;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until everything that was let through has come back. */
    boolean awaitIdle(Duration timeout) throws InterruptedException {
        long nanos = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (inFlight > 0 && nanos > 0) {
                nanos = idle.awaitNanos(nanos);
            }
            return inFlight == 0;
        } finally {
            lock.unlock();
        }
    }

    private boolean enter() {
        lock.lock();
        try {
            if (!closed) {
                inFlight++;
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    private void leave() {
        lock.lock();
        try {
            if (--inFlight == 0) {
                idle.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }
}
