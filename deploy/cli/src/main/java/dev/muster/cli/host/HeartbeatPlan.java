package dev.muster.cli.host;

import dev.muster.api.ClusterSpec;
import dev.muster.api.Durations;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides how {@code node upgrade} raises the cluster's heartbeat period and sets it back. Pure. The period is the only
 * way to keep the tasks of an absent daemon that managers of all versions understand. The user's value is kept in a label
 * of the cluster, written in the same update, so a later run finds it if this one is killed.
 */
public final class HeartbeatPlan {

    /** The leader calls a node down after this many periods without a heartbeat. */
    static final int PERIODS_TO_LIVE = 3;

    /**
     * A daemon may stop just before its next heartbeat, so this gives it almost three minutes. It cannot be much longer:
     * nodes report new volumes once in a period, and the leader waits two minutes for that.
     */
    static final Duration RAISED = Duration.ofSeconds(90);

    private static final Duration DEFAULT = Duration.ofSeconds(5);
    private static final String LABEL = "muster.heartbeat-before-upgrade";

    private HeartbeatPlan() {}

    /** The spec during an upgrade; the same spec if its period is long enough. */
    static ClusterSpec raise(ClusterSpec spec) {
        if (period(spec).compareTo(RAISED) >= 0) {
            return spec;
        }
        var raised = spec.toBuilder().setHeartbeatPeriod(Durations.of(RAISED));
        raised.getAnnotationsBuilder().putLabels(LABEL, DurationText.compact(period(spec)));
        return raised.build();
    }

    /** The spec after an upgrade. A period that somebody has set in the meantime stays. */
    static ClusterSpec restore(ClusterSpec spec) {
        if (!spec.getAnnotations().containsLabels(LABEL)) {
            return spec;
        }
        var restored = spec.toBuilder();
        usual(spec).map(Durations::of).ifPresent(restored::setHeartbeatPeriod);
        restored.getAnnotationsBuilder().removeLabels(LABEL);
        return restored.build();
    }

    /** The user's period, if an upgrade has raised it. */
    static Optional<Duration> usual(ClusterSpec spec) {
        return period(spec).equals(RAISED)
                ? Durations.parse(spec.getAnnotations().getLabelsOrDefault(LABEL, ""))
                        .filter(usual -> usual.isPositive() && usual.compareTo(RAISED) < 0)
                : Optional.empty();
    }

    /** For {@code muster info}; empty unless an upgrade has raised the period. */
    public static Optional<String> warning(ClusterSpec spec) {
        return usual(spec)
                .map(usual -> "'muster node upgrade' has raised the heartbeat period, so " + consequence()
                        + ". If no upgrade is running, " + advice(usual));
    }

    static String consequence() {
        return "a lost node is detected only after " + DurationText.compact(RAISED.multipliedBy(PERIODS_TO_LIVE));
    }

    static String advice(Duration usual) {
        return "run the upgrade again, or 'muster swarm update --dispatcher-heartbeat " + DurationText.compact(usual)
                + "'";
    }

    private static Duration period(ClusterSpec spec) {
        return Durations.positive(spec.getHeartbeatPeriod(), DEFAULT);
    }
}
