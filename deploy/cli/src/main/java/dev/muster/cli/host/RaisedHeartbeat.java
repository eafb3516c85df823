package dev.muster.cli.host;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.host.DurationText;
import dev.muster.host.Sleep;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps the cluster's heartbeat period raised while daemons restart, as {@link HeartbeatPlan} decides, and says what it
 * does. Closing it sets the period back; so does Ctrl-C, on another thread. A period that an earlier run has left raised
 * stays until this run has begun to upgrade or has succeeded: a host of that run may still be restarting.
 */
final class RaisedHeartbeat implements AutoCloseable {

    /** Enough for an election. Somebody who has pressed Ctrl-C does not want to wait longer. */
    private static final Duration RESTORE_LIMIT = Duration.ofSeconds(30);

    private static final Duration POLL = Duration.ofMillis(100);

    private final Nodes nodes;
    private final Console console;
    private final Thread onInterrupt = new Thread(this::restoreOrWarn);

    /** The user's period, from the moment that it may have been raised. */
    private volatile Optional<Duration> usual = Optional.empty();

    /** Whether all nodes have had the time to learn of the raised period. Only the command's thread uses it. */
    private boolean inEffect;

    private boolean started;
    private boolean closed;

    RaisedHeartbeat(Nodes nodes, Console console) {
        this.nodes = nodes;
        this.console = console;
        Runtime.getRuntime().addShutdownHook(onInterrupt);
    }

    /** Call it before each restart. Afterwards the leader waits long for every node that is not down. */
    void raise() {
        nodes.await(this::tryToRaise);
        if (!inEffect) {
            usual.ifPresent(this::awaitEffect);
            inEffect = true;
        }
    }

    private synchronized Optional<String> tryToRaise() {
        if (closed) {
            throw new CommandFailure("interrupted");
        }
        started = true;
        nodes.changeCluster(spec -> {
            ClusterSpec raised = HeartbeatPlan.raise(spec);
            usual = HeartbeatPlan.usual(raised);
            inEffect &= raised.equals(spec);
            return raised;
        });
        return Optional.empty();
    }

    /**
     * The leader applies a period to a node from its next heartbeat on, and does not show when that was. But a node that
     * sends none within its old time to live is down.
     */
    private void awaitEffect(Duration before) {
        console.warn("Raised the heartbeat period from " + DurationText.compact(before) + " to "
                + DurationText.compact(HeartbeatPlan.RAISED)
                + ", so that nodes keep their tasks while they restart. Until it is restored, "
                + HeartbeatPlan.consequence() + ".");
        long wait = before.multipliedBy(HeartbeatPlan.PERIODS_TO_LIVE).toNanos();
        long start = console.nanos().getAsLong();
        while (console.nanos().getAsLong() - start < wait) {
            Sleep.sleep(POLL);
        }
    }

    /** Throws {@link CommandFailure} if the period may still be raised. */
    synchronized void restore() {
        if (closed) {
            return;
        }
        closed = true;
        switch (Attempt.of(this::setBack)) {
            case Attempt.Done<Optional<Duration>>(Optional<Duration> period) ->
                period.ifPresent(
                        back -> console.warn("Restored the heartbeat period to " + DurationText.compact(back) + "."));
            case Attempt.Failed<Optional<Duration>>(String reason) -> {
                if (usual.isPresent()) {
                    throw new CommandFailure("The heartbeat period could not be restored (" + reason + "), so "
                            + HeartbeatPlan.consequence() + ". When the managers are available, "
                            + HeartbeatPlan.advice(usual.get()) + ".");
                }
            }
        }
    }

    /** Returns the period that holds again; empty if none was raised, or if somebody has set another. */
    private Optional<Duration> setBack() {
        nodes.await(RESTORE_LIMIT, () -> {
            nodes.changeCluster(spec -> {
                ClusterSpec restored = HeartbeatPlan.restore(spec);
                // Without the label, an earlier attempt has succeeded and only its answer was lost.
                if (!restored.equals(spec)) {
                    usual = HeartbeatPlan.usual(spec);
                }
                return restored;
            });
            return Optional.empty();
        });
        return usual;
    }

    /** The command is ending for another reason, which must not be hidden. */
    private synchronized void restoreOrWarn() {
        if (!started && !closed) {
            closed = true;
            warnIfRaised();
        }
        try {
            restore();
        } catch (CommandFailure failure) {
            console.warn("WARNING: " + failure.getMessage());
        }
    }

    private void warnIfRaised() {
        if (Attempt.of(nodes::cluster) instanceof Attempt.Done<Cluster>(Cluster cluster)) {
            HeartbeatPlan.warning(cluster.getSpec()).ifPresent(text -> console.warn("WARNING: " + text));
        }
    }

    @Override
    public void close() {
        restoreOrWarn();
        try {
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        } catch (IllegalStateException _) {
            // The hook is running already.
        }
    }
}
