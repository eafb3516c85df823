package dev.muster.manager.route.certificates;

import dev.muster.api.CertificateIssuer;
import dev.muster.api.Durations;
import dev.muster.api.Kind;
import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.Outbound;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.route.certificates.CertificatePlan.Step;
import dev.muster.manager.state.ChangedServices;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.RouteIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Carries out {@link CertificatePlan} on the leader. It plans again only for the names that a change concerns. */
public final class CertificateRenewer implements LeaderJob {
    private static final Duration MAX_CHECK_INTERVAL = Duration.ofMinutes(5);
    private static final Duration HTTP_LIMIT = Duration.ofMinutes(2);

    /** Some providers take a quarter of an hour to publish a record. */
    private static final Duration DNS_LIMIT = Duration.ofMinutes(30);

    private static final Lane LOCAL = new Lane("local", 50);
    private static final Lane ADVICE = new Lane("advice", 2, HTTP_LIMIT);

    /**
     * The times of one certificate that are not worth a write. A new leader begins without them.
     *
     * @param checks how many attempts in a row began with a problem
     */
    private record Pace(Instant nextPoll, int checks) {
        static final Pace NONE = new Pace(Instant.EPOCH, 0);
    }

    private final Attempt.Context context;
    private final Issuers issuers;
    private final BiFunction<OrderSettings, CertificateIssuer, AcmeClient> connect;
    private final Map<OrderSettings, AcmeClient> clients = new ConcurrentHashMap<>();
    private final Map<String, Pace> paces = new ConcurrentHashMap<>();
    private final Set<String> outdated = ConcurrentHashMap.newKeySet();
    private final Map<String, Work> planned = new TreeMap<>();
    private ClusterState seen = ClusterState.EMPTY;
    private OrderSettings settings = OrderSettings.of(seen);
    private Instant plannedAt = Instant.MIN;

    CertificateRenewer(Attempt.Context context, BiFunction<OrderSettings, CertificateIssuer, AcmeClient> connect) {
        this.context = context;
        this.issuers = new Issuers(context.store(), context.sources().secureRandom());
        this.connect = connect;
    }

    public static LeaderJob of(LeaderTerm term, Outbound outbound, TimeAndRandomness sources) {
        return of(term, outbound, ChallengeCheck.PUBLIC, sources);
    }

    static LeaderJob of(LeaderTerm term, Outbound outbound, ChallengeCheck check, TimeAndRandomness sources) {
        var store = new CertificateStore(term.states(), term.proposer(), sources.clock());
        var proxies = new ProxyWatch(term.states(), term::awaitClosed, sources.nanoTime());
        return new CertificateRenewer(
                new Attempt.Context(term::isClosed, store, proxies, check, outbound, sources),
                (settings, account) -> new Authority(settings, account, outbound, term::awaitClosed, sources.clock()));
    }

    @Override
    public String name() {
        return "certificates";
    }

    @Override
    public boolean watchesState() {
        return true;
    }

    @Override
    public Collection<Work> plan(ClusterState state, Instant now, Runs runs) {
        var next = OrderSettings.of(state);
        if (!next.equals(settings)) {
            settings = next;
            clients.clear();
            paces.clear();
            runs.interrupt(work -> !work.lane().equals(LOCAL));
            state.routes().hosts().forEach(this::hostChanged);
            outdated.addAll(state.certificates().keySet());
        }
        if (now.isBefore(plannedAt)) {
            // The clock was set back, so the planned times and the certificates may be from the future.
            paces.clear();
            outdated.addAll(planned.keySet());
        }
        plannedAt = now;
        Stream.concat(ChangedServices.written(seen, state).stream(), Stream.of(RouteIndex.DASHBOARD))
                .forEach(service -> {
                    var before = seen.routes().ofService(service);
                    var after = state.routes().ofService(service);
                    if (!before.equals(after)) {
                        Stream.concat(before.stream(), after.stream()).forEach(route -> hostChanged(route.getHost()));
                    }
                });
        outdated.addAll(seen.differingIds(state, Kind.KIND_CERTIFICATE));
        seen = state;
        for (var id : List.copyOf(outdated)) {
            var work = planned.get(id);
            if (work == null || !runs.isRunning(work.key())) {
                planned.remove(id);
                CertificatePlan.next(
                                state,
                                settings,
                                id,
                                paces.getOrDefault(id, Pace.NONE).nextPoll(),
                                now)
                        .ifPresentOrElse(step -> planned.put(id, work(step, settings)), () -> paces.remove(id));
                outdated.remove(id);
            }
        }
        return planned.values();
    }

    private void hostChanged(String host) {
        outdated.add(HostCertificates.ACME + ":" + host);
        outdated.add(HostCertificates.INTERNAL + ":" + host);
    }

    private Work work(Step step, OrderSettings settings) {
        boolean retry = !step.certificate().getProblem().isEmpty();
        var name = retry ? "retries" : "orders";
        // Fewer with lego, where each order is a process.
        var orders = settings.usesDns()
                ? new Lane(name, retry ? 2 : 4, DNS_LIMIT)
                : new Lane(name, retry ? 8 : 16, HTTP_LIMIT);
        var lane = switch (step.action()) {
            case STORE, REMOVE, SIGN -> LOCAL;
            case ORDER -> orders;
            case ASK -> ADVICE;
        };
        // A wildcard and its domain have the same TXT record, which some providers overwrite.
        var key = lane.equals(LOCAL) ? step.id() : "order of " + step.id().replace("*.", "");
        return new Work(key, lane, step.at(), Duration.ZERO, () -> {
            try {
                run(step, settings, retry);
            } finally {
                outdated.add(step.id());
            }
        });
    }

    private void run(Step step, OrderSettings settings, boolean retry) {
        var store = context.store();
        switch (step.action()) {
            case STORE -> store.put(step.certificate());
            case REMOVE -> store.delete(step.certificate());
            case SIGN ->
                store.put(issuers.signed(step.certificate(), store.clock().instant()));
            case ASK -> pace(step, attempt(step, settings).ask(), 0);
            case ORDER -> {
                attempt(step, settings).order();
                int checks = retry ? paces.getOrDefault(step.id(), Pace.NONE).checks() + 1 : 0;
                // A second more each time: half a minute after ten minutes, and a minute and a half after an hour.
                pace(step, Durations.min(Duration.ofSeconds(checks + 1L), MAX_CHECK_INTERVAL), checks);
            }
        }
    }

    private Attempt attempt(Step step, OrderSettings settings) {
        var account = issuers.account();
        var client = clients.computeIfAbsent(settings, _ -> connect.apply(settings, account));
        return new Attempt(context, settings, client, step.certificate());
    }

    private void pace(Step step, Duration pause, int checks) {
        paces.put(step.id(), new Pace(context.store().clock().instant().plus(pause), checks));
    }
}
