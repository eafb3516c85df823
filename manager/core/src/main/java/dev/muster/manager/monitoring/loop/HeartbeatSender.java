package dev.muster.manager.monitoring.loop;

import dev.muster.api.Cluster;
import dev.muster.api.Secret;
import dev.muster.api.Timestamps;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.health.ReceiverHealth;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Calls the heartbeat URL during one term, so that a monitor outside the cluster notices when the calls stop. They stop
 * without a majority, and while a failure lasts that no notification can report. One run at a time.
 */
public final class HeartbeatSender implements LeaderJob {
    /** Uptime Kuma expects a call each minute, so one may be lost. healthchecks.io takes five in a minute. */
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    /** A single failed call is not worth a warning. */
    private static final int MAX_FAILURES = 3;

    private static final Lane LANE = new Lane("heartbeat", 1);

    private final Proposer proposer;
    private final HealthCache health;
    private final Function<Secret, Optional<Webhooks.Failure>> ping;
    private final BooleanSupplier diskHangs;
    private final InstantSource clock;
    private int failures;

    /** @param ping {@link Webhooks#ping} */
    public HeartbeatSender(
            Proposer proposer,
            HealthCache health,
            Function<Secret, Optional<Webhooks.Failure>> ping,
            BooleanSupplier diskHangs,
            InstantSource clock) {
        this.proposer = proposer;
        this.health = health;
        this.ping = ping;
        this.diskHangs = diskHangs;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "heartbeat";
    }

    @Override
    public List<Work> plan(ClusterState state, Instant now, Runs runs) {
        return secret(state).map(secret -> new Work(secret.getId(), LANE, Instant.EPOCH, INTERVAL, this::send)).stream()
                .toList();
    }

    private static Optional<Secret> secret(ClusterState state) {
        return state.cluster()
                .flatMap(cluster -> state.secretNamed(cluster.getSpec().getNotifyHeartbeatSecret()));
    }

    private void send() {
        ClusterState state;
        try {
            state = proposer.read();
        } catch (ReadFailedException noMajority) {
            return;
        }
        var secret = secret(state);
        if (secret.isEmpty() || diskHangs.getAsBoolean() || ReceiverHealth.hasUnreportedFailure(health.of(state))) {
            return;
        }
        var error = ping.apply(secret.get()).map(Webhooks.Failure::text).orElse("");
        failures = error.isEmpty() ? 0 : failures + 1;
        if (error.isEmpty() || failures >= MAX_FAILURES) {
            store(state.cluster().orElseThrow(), error);
        }
    }

    private void store(Cluster cluster, String error) {
        if (cluster.getHeartbeatFailure().getError().equals(error)) {
            return;
        }
        var next = cluster.toBuilder();
        if (error.isEmpty()) {
            next.clearHeartbeatFailure();
        } else if (cluster.hasHeartbeatFailure()) {
            next.getHeartbeatFailureBuilder().setError(error);
        } else {
            next.getHeartbeatFailureBuilder().setError(error).setSince(Timestamps.of(clock.instant()));
        }
        // If the cluster has changed meanwhile, the next call stores its result.
        var _ = proposer.propose(new ChangeSetBuilder(clock.instant(), name())
                .update(next.build())
                .build());
    }
}
