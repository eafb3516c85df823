package dev.muster.manager.loop;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.ChangeSet;
import dev.muster.host.Backoff;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.proposal.Proposer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries out passes of one control loop: observe, decide, propose, remember when to run again. It blocks only for the
 * outcome of its proposals, so one thread, or a simulation with a fake clock, can step many drivers. One thread at a
 * time.
 */
public final class LoopDriver implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LoopDriver.class.getName());

    /**
     * Most failures come from a leadership or an object that has just changed, so the first is short. The longest costs
     * nothing, and is short enough for an operator who has just repaired the cause.
     */
    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(10));

    /** Up to this many consecutive rejections are normal: someone else wrote first. */
    private static final int ORDINARY_REJECTIONS = 3;

    /**
     * Several loops write a new service in turn, and another can lose to each of them. Only rejections that outlast
     * three pauses, over a second in all, are worth a warning.
     */
    private static final int REJECTIONS_TO_WARN = ORDINARY_REJECTIONS + 3;

    private final ControlLoop loop;
    private final ClusterStates.Subscription updates;
    private final Proposer proposer;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Wakeups wakeups = new Wakeups();

    private Touched unsettled = Touched.EVERYTHING;
    private Instant notBefore = Instant.MIN;
    private Duration pause = Duration.ZERO;
    private int errors;
    private int rejections;

    /** The objects that others wrote first in the last pass. */
    private Set<ObjectKey> contested = Set.of();

    public LoopDriver(
            ControlLoop loop, ClusterStates states, Proposer proposer, InstantSource clock, RandomGenerator random) {
        this.loop = loop;
        this.updates = states.subscribe();
        this.proposer = proposer;
        this.clock = clock;
        this.random = random;
    }

    public ControlLoop loop() {
        return loop;
    }

    /** Whether a pass has something to look at now. */
    public boolean due() {
        var now = clock.instant();
        if (notBefore.isAfter(now.plus(pause))) {
            // The clock was set back, which must not make a pause longer.
            notBefore = now;
        }
        return !now.isBefore(notBefore) && (!unsettled.nothing() || updates.pending() || wakeups.anyDue(now));
    }

    /** When a pass is due at the latest, even if nothing is touched; empty if only a touch makes it due. */
    public Optional<Instant> nextWakeup() {
        if (!unsettled.nothing()) {
            return Optional.of(notBefore);
        }
        return wakeups.next().map(at -> at.isBefore(notBefore) ? notBefore : at);
    }

    /** The time before which no pass is due whatever is touched: a pause after a failure. */
    Instant notBefore() {
        return notBefore;
    }

    /** Waits until something is touched, no longer than this. */
    void awaitTouch(Duration timeout) throws InterruptedException {
        updates.await(timeout)
                .ifPresent(update -> unsettled = unsettled.and(update.listed().touched()));
    }

    /**
     * One pass, if one is due.
     *
     * @return whether there was one
     */
    public boolean step() {
        if (!due()) {
            return false;
        }
        pass();
        return true;
    }

    /** One pass, due or not. A failure is logged and the pass is retried later; errors of the JVM are thrown. */
    public void pass() {
        propose(decide());
    }

    /** The first half of a pass, which never blocks. Its result must go to {@link #propose}. */
    public List<ChangeSet> decide() {
        updates.poll()
                .ifPresent(update -> unsettled = unsettled.and(update.listed().touched()));
        var now = clock.instant();
        unsettled = unsettled.and(wakeups.due(now));
        try {
            var decision = loop.decide(updates.seen(), now, random, unsettled);
            wakeups.decided(unsettled, decision, now);
            if (decision.changeSets().isEmpty()) {
                settle(List.of());
            }
            return decision.changeSets();
        } catch (RuntimeException e) {
            failed(e);
            return List.of();
        }
    }

    /** The second half of a pass: waits for the outcome of the change sets, if there are any. */
    public void propose(List<ChangeSet> changeSets) {
        try {
            if (!changeSets.isEmpty()) {
                settle(proposer.propose(changeSets));
            }
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    private void failed(RuntimeException e) {
        // Log only the first of consecutive failures: the same bug would otherwise fill the log.
        if (errors == 0) {
            LOG.log(ERROR, "loop " + loop.name() + " failed; retrying with increasing delays", e);
        }
        errors++;
        unsettled = Touched.EVERYTHING;
        pauseFor(errors);
    }

    private void pauseFor(int failures) {
        pause = PAUSES.after(failures);
        notBefore = clock.instant().plus(pause);
    }

    @Override
    public void close() {
        updates.close();
    }

    private static Stream<ObjectKey> contested(ProposalResult result) {
        return result instanceof ProposalResult.Rejected rejected
                ? rejected.reasons().stream().flatMap(reason -> reason.conflict().stream())
                : Stream.empty();
    }

    private void settle(List<ProposalResult> results) {
        errors = 0;
        var failed = results.stream().filter(result -> !result.accepted()).toList();
        if (failed.isEmpty()) {
            unsettled = Touched.NOTHING;
            rejections = 0;
            return;
        }
        var objects = failed.stream().flatMap(LoopDriver::contested).collect(Collectors.toSet());
        // While thousands of objects change, each pass loses a few, and wins them in the next one.
        boolean wonTheLast = !contested.isEmpty()
                && !objects.isEmpty()
                && failed.size() < results.size()
                && Collections.disjoint(contested, objects);
        rejections = wonTheLast ? 1 : rejections + 1;
        contested = objects;
        boolean conflictsOnly = failed.stream().allMatch(ProposalResult.Rejected.class::isInstance);
        if (!conflictsOnly || rejections >= ORDINARY_REJECTIONS) {
            pauseFor(rejections);
        }
        if (rejections == REJECTIONS_TO_WARN) {
            LOG.log(
                    WARNING,
                    "loop {0}: {1} of {2} changes were rejected, {3} times in a row; first: {4}",
                    loop.name(),
                    failed.size(),
                    results.size(),
                    rejections,
                    failed.getFirst().message());
        }
    }
}
