package dev.muster.worker.lease;

import dev.muster.api.Generation;
import dev.muster.api.LeaseGrant;
import dev.muster.api.LeaseReport;
import dev.muster.api.NodeProblem;
import dev.muster.host.StateLock;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.task.LastFailure;
import dev.muster.worker.task.TaskNetworks;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Applies this node's part in leases: it journals the grants, programs the kernel, and confirms each fence when its
 * lease must have run out. It has its own thread, so leases and the other assignments do not wait for each other.
 * Thread-safe.
 */
public final class NodeLeases implements AutoCloseable {
    private static final Logger LOG = System.getLogger(NodeLeases.class.getName());
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration CLOSING_TIMEOUT = Duration.ofSeconds(10);

    private final Journal journal;
    private final TaskNetworks networks;
    private final LongSupplier nanoClock;
    private final Runnable reportChanged;
    private final Revocations revocations = new Revocations();
    private final LastFailure failure =
            new LastFailure(NodeProblem.newBuilder().setMessage("the leases for failovers are not applied yet"));
    private final StateLock lock = new StateLock();
    private final Thread thread = Thread.ofVirtual().name("leases").unstarted(this::run);

    // Guarded by the lock.
    private AssignedLeases wanted = AssignedLeases.NONE;
    private Generation generation = Generation.getDefaultInstance();
    private boolean changed;
    private boolean closed;

    // Used only by the passes.
    private Map<String, LeaseGrant> journaled = Map.of();

    /** A write that has failed may still have replaced the file. */
    private boolean mayDiffer;

    private Optional<AssignedLeases> inForce = Optional.empty();
    private Map<String, Long> announced = Map.of();

    /** Runs {@code reportChanged} when managers wait for the new {@link #report}. */
    public NodeLeases(Journal journal, TaskNetworks networks, LongSupplier nanoClock, Runnable reportChanged) {
        this.journal = journal;
        this.networks = networks;
        this.nanoClock = nanoClock;
        this.reportChanged = reportChanged;
    }

    /** Takes what the journal has. Call it before the networks are opened, so that they begin with these leases. */
    public void resume(AssignedLeases remembered) {
        journaled = remembered.grants();
        assign(remembered, Generation.getDefaultInstance());
        pass();
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    public void assign(AssignedLeases next, Generation of) {
        lock.update(() -> {
            changed |= !next.equals(wanted);
            wanted = next;
            generation = of;
        });
    }

    public boolean hasGuardedTask() {
        return lock.read(() -> !wanted.guarded().isEmpty());
    }

    public LeaseReport report() {
        return LeaseReport.newBuilder()
                .putAllRevoked(revocations.confirmed(nanoClock.getAsLong()))
                .build();
    }

    public Optional<NodeProblem> problem() {
        return failure.problem();
    }

    private void run() {
        try {
            while (!lock.read(() -> closed)) {
                var pause = pass();
                if (pause.isPresent()) {
                    lock.await(() -> closed || changed, pause.get());
                } else {
                    lock.await(() -> closed || changed);
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "interrupted");
        }
    }

    /** One attempt at the newest assignment. Returns the time until the next one, if one is needed without a change. */
    Optional<Duration> pass() {
        AssignedLeases next;
        Generation of;
        try (var _ = lock.hold()) {
            next = wanted;
            of = generation;
            changed = false;
        }
        revocations.retain(next.fences());
        var refusal = journal(next, of);
        try {
            program(new AssignedLeases(journaled, next.guarded()));
        } catch (RuntimeException e) {
            refusal = Optional.of(String.valueOf(e.getMessage()));
        }
        refusal.ifPresentOrElse(failure::report, failure::clear);
        long now = nanoClock.getAsLong();
        boolean done = refusal.isEmpty() && inForce.equals(Optional.of(next));
        if (done) {
            revocations.applied(next.fences(), now);
        }
        announce(revocations.confirmed(now));
        return done ? revocations.untilNext(now) : Optional.of(RETRY_PAUSE);
    }

    /** Returns the reason if it fails. The earlier grants then stay. */
    private Optional<String> journal(AssignedLeases next, Generation of) {
        try {
            if (mayDiffer || !next.grants().equals(journaled)) {
                mayDiffer = true;
                journal.saveLeases(next.grantsMessage(of));
                mayDiffer = false;
                journaled = next.grants();
            }
            return Optional.empty();
        } catch (JournalFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void program(AssignedLeases leases) {
        if (!inForce.equals(Optional.of(leases))) {
            inForce = Optional.empty();
            if (networks.programLeases(leases.tables())) {
                inForce = Optional.of(leases);
            }
        }
    }

    private void announce(Map<String, Long> confirmed) {
        if (!confirmed.equals(announced)) {
            confirmed.keySet().stream()
                    .filter(task -> !announced.containsKey(task))
                    .forEach(task -> LOG.log(Level.INFO, "the revoked lease of task {0} has run out", task));
            announced = confirmed;
            reportChanged.run();
        }
    }

    /** Waits for the pass that is under way, because the caller may go on to clear the journal. */
    @Override
    public void close() {
        lock.update(() -> closed = true);
        try {
            if (thread.isAlive() && !thread.join(CLOSING_TIMEOUT)) {
                LOG.log(Level.WARNING, "still applying leases while closing");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
