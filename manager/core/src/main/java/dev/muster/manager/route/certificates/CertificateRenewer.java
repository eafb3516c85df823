package dev.muster.manager.route.certificates;

import dev.muster.api.ChangeSet;
import dev.muster.api.Durations;
import dev.muster.api.Kind;
import dev.muster.api.Route;
import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.Outbound;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.route.certificates.CertificatePlan.Action;
import dev.muster.manager.route.certificates.CertificatePlan.Step;
import dev.muster.manager.route.certificates.StepQueue.Lane;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.RouteIndex;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out {@link CertificatePlan} on the leader. One thread plans, and only for the names that a change concerns.
 * Each attempt has a platform thread, since looking up a name blocks in native code.
 */
public final class CertificateRenewer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CertificateRenewer.class.getName());
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BUSY_INTERVAL = Duration.ofMillis(50);
    private static final Duration AFTER_ERROR = Duration.ofSeconds(30);
    private static final Duration MAX_CHECK_INTERVAL = Duration.ofMinutes(5);
    private static final Duration HTTP_LIMIT = Duration.ofMinutes(2);

    /** Some providers take a quarter of an hour to publish a record. */
    private static final Duration DNS_LIMIT = Duration.ofMinutes(30);

    /**
     * The times of one certificate that are not worth a write. A new leader begins without them.
     *
     * @param checks how many attempts in a row began with a problem
     */
    private record Pace(Instant nextPoll, int checks, Instant notBefore) {
        static final Pace NONE = new Pace(Instant.EPOCH, 0, Instant.EPOCH);
    }

    private record Running(Lane lane, Thread thread, FutureTask<Pace> result, long deadlineNanos) {}

    private final TimeAndRandomness sources;
    private final CertificateStore store;
    private final Issuers issuers;
    private final Attempt.Context context;
    private final ClusterStates.Subscription updates;
    private final StepQueue queue = new StepQueue();
    private final Map<String, Pace> paces = new HashMap<>();
    private final Map<String, Running> running = new HashMap<>();
    private OrderSettings settings;
    private @Nullable Authority authority;

    CertificateRenewer(LeaderTerm term, Outbound outbound, ChallengeCheck check, TimeAndRandomness sources) {
        this.sources = sources;
        this.store = new CertificateStore(term.states(), term.proposer(), sources.clock());
        this.issuers = new Issuers(store, sources.secureRandom());
        this.context = new Attempt.Context(
                term, store, new ProxyWatch(term, sources.nanoTime()), check, outbound, sources.secureRandom());
        this.updates = term.states().subscribe();
        this.settings = OrderSettings.of(updates.seen());
        planAll(updates.seen());
    }

    /** Runs until the term closes. */
    public static void begin(LeaderTerm term, Outbound outbound, TimeAndRandomness sources) {
        term.fork("certificates", () -> {
            try (var renewer = new CertificateRenewer(term, outbound, ChallengeCheck.PUBLIC, sources)) {
                boolean busy = true;
                while (!term.isClosed()) {
                    busy = renewer.pass(busy ? BUSY_INTERVAL : IDLE_INTERVAL);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Waits for a change of the state, at most this long, and begins what is due. False if nothing is in progress. */
    boolean pass(Duration wait) throws InterruptedException {
        updates.await(wait).map(ClusterStates.Update::listed).ifPresent(this::follow);
        Map.copyOf(running).forEach(this::supervise);
        boolean busy = !running.isEmpty();
        for (var lane : Lane.values()) {
            long taken =
                    running.values().stream().filter(one -> one.lane() == lane).count();
            var steps = queue.due(lane, now(), lane.width(settings) - taken);
            busy |= !steps.isEmpty();
            try {
                if (lane != Lane.LOCAL) {
                    steps.forEach(this::start);
                } else if (!steps.isEmpty()) {
                    write(steps);
                }
            } catch (RuntimeException e) {
                postpone(steps.stream().map(Step::id).toList(), e);
            }
        }
        return busy;
    }

    private void follow(ClusterStates.Update update) {
        var touched = update.touched();
        if (touched.touches(Kind.KIND_CLUSTER) || touched.touches(Kind.KIND_SECRET)) {
            var next = OrderSettings.of(update.after());
            if (!next.equals(settings)
                    || update.before().featureLevel() != update.after().featureLevel()) {
                settings = next;
                authority = null;
                paces.clear();
                running.values().forEach(one -> one.thread().interrupt());
                planAll(update.after());
            }
        }
        Stream.concat(touched.ids(Kind.KIND_SERVICE).stream(), Stream.of(RouteIndex.DASHBOARD))
                .forEach(service -> {
                    var before = update.before().routes().ofService(service);
                    var after = update.after().routes().ofService(service);
                    if (!before.equals(after)) {
                        Stream.concat(before.stream(), after.stream())
                                .map(Route::getHost)
                                .distinct()
                                .forEach(this::planHost);
                    }
                });
        touched.ids(Kind.KIND_CERTIFICATE).forEach(this::plan);
    }

    private void planAll(ClusterState state) {
        state.routes().hosts().forEach(this::planHost);
        state.certificates().keySet().forEach(this::plan);
    }

    private void planHost(String host) {
        plan(HostCertificates.ACME + ":" + host);
        plan(HostCertificates.INTERNAL + ":" + host);
    }

    private void plan(String id) {
        queue.remove(id);
        if (!running.containsKey(id)) {
            var pace = paces.getOrDefault(id, Pace.NONE);
            CertificatePlan.next(store.states().current(), settings, id, pace.nextPoll(), now())
                    .ifPresentOrElse(step -> queue.put(step.notBefore(pace.notBefore())), () -> paces.remove(id));
        }
    }

    private void write(List<Step> steps) {
        var changes = new ArrayList<ChangeSet>();
        for (var step : steps) {
            var certificate =
                    step.action() == Action.SIGN ? issuers.signed(step.certificate(), now()) : step.certificate();
            changes.add(
                    step.action() == Action.REMOVE
                            ? store.changes().delete(certificate).build()
                            : store.change(certificate));
        }
        for (var result : store.proposer().propose(changes)) {
            if (!result.accepted()) {
                throw new CertificateStore.NotStored(result.message());
            }
        }
        steps.forEach(step -> plan(step.id()));
    }

    private void start(Step step) {
        // A wildcard and its domain have the same TXT record, which some providers overwrite.
        if (running.keySet().stream()
                .anyMatch(id -> id.replace("*.", "").equals(step.id().replace("*.", "")))) {
            queue.put(step.notBefore(now().plus(IDLE_INTERVAL)));
            return;
        }
        if (authority == null) {
            authority = new Authority(settings, issuers.account(), context.outbound());
        }
        var attempt = new Attempt(context, authority, step.certificate());
        var lane = Lane.of(step);
        int checks =
                lane == Lane.RETRY ? paces.getOrDefault(step.id(), Pace.NONE).checks() + 1 : 0;
        var result = new FutureTask<>(() -> {
            // A second more each time: half a minute after ten minutes, and a minute and a half after an hour.
            var pause = Durations.min(Duration.ofSeconds(checks + 1L), MAX_CHECK_INTERVAL);
            if (lane == Lane.ADVICE) {
                pause = attempt.ask();
            } else {
                attempt.order();
            }
            return new Pace(now().plus(pause), checks, Instant.EPOCH);
        });
        var limit = settings.usesDns() && lane != Lane.ADVICE ? DNS_LIMIT : HTTP_LIMIT;
        long deadline = sources.nanoTime().getAsLong() + limit.toNanos();
        queue.remove(step.id());
        running.put(
                step.id(),
                new Running(lane, Thread.ofPlatform().daemon().name(step.id()).start(result), result, deadline));
    }

    private void supervise(String id, Running attempt) {
        long nanos = sources.nanoTime().getAsLong();
        if (attempt.result().isDone()) {
            running.remove(id);
            if (attempt.result().state() == Future.State.SUCCESS) {
                paces.put(id, attempt.result().resultNow());
                plan(id);
            } else {
                postpone(List.of(id), attempt.result().exceptionNow());
            }
        } else if (nanos - attempt.deadlineNanos() > 0) {
            attempt.thread().interrupt();
            // It needs time to store its failure.
            running.put(
                    id, new Running(attempt.lane(), attempt.thread(), attempt.result(), nanos + AFTER_ERROR.toNanos()));
        }
    }

    private void postpone(List<String> ids, Throwable cause) {
        if (!(cause instanceof CertificateStore.NotStored)) {
            LOG.log(Level.ERROR, "the work on the certificates " + ids + " failed; it is tried again", cause);
        } else if (!context.term().isClosed()) {
            LOG.log(Level.WARNING, "the certificates {0} were not stored: {1}", ids, cause.getMessage());
        }
        for (var id : ids) {
            paces.put(id, new Pace(Instant.EPOCH, 0, now().plus(AFTER_ERROR)));
            plan(id);
        }
    }

    private Instant now() {
        return sources.clock().instant();
    }

    /** Ends the attempts, and gives them a moment to remove lego's files. */
    @Override
    public void close() {
        updates.close();
        running.values().forEach(one -> one.thread().interrupt());
        // The interrupt that ends the term must not end this wait.
        var _ = Thread.interrupted();
        long end = sources.nanoTime().getAsLong() + Duration.ofSeconds(3).toNanos();
        try {
            for (var attempt : running.values()) {
                var _ = attempt.thread()
                        .join(Duration.ofNanos(end - sources.nanoTime().getAsLong()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
