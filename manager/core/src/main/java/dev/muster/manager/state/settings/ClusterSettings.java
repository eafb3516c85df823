package dev.muster.manager.state.settings;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Durations;
import dev.muster.api.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings in the cluster's spec, with swarm's defaults for those that are not set. Pure. */
public final class ClusterSettings {
    /** The only name a cluster may have. */
    public static final String NAME = "default";

    public static final Duration HEARTBEAT_PERIOD = Duration.ofSeconds(5);
    public static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(90);
    public static final Duration MIN_CERTIFICATE_LIFETIME = Duration.ofHours(1);
    public static final int DATA_PATH_PORT = 4789;
    public static final int SUBNET_SIZE = 24;
    public static final int MAX_RECEIVERS = 8;

    /** Log entries between two snapshots. */
    public static final long SNAPSHOT_INTERVAL = 10_000;

    /** Swarm's default. With the default interval of snapshots, the log keeps more than this anyway. */
    public static final long ENTRIES_FOR_SLOW_FOLLOWERS = 500;

    public static final String ADDRESS_POOL = "10.0.0.0/8";

    private static final int ELECTION_TICK = 10;
    private static final int HEARTBEAT_TICK = 1;

    private ClusterSettings() {}

    /**
     * The cluster's settings as they are in force. Managers are locked only if there is an unlock key: a stored spec
     * may say "autolock" without one. Clients send back what they read, so they must read that it is off.
     */
    public static ClusterSpec inForce(Cluster cluster) {
        return cluster.getSpec().toBuilder()
                .setAutolock(!cluster.getUnlockKey().isEmpty())
                .build();
    }

    /** How often agents say that they are alive, give or take some jitter. */
    public static Duration heartbeatPeriod(ClusterSpec spec) {
        return Durations.positive(spec.getHeartbeatPeriod(), HEARTBEAT_PERIOD);
    }

    /** How long a node's certificate is valid. */
    public static Duration certificateLifetime(ClusterSpec spec) {
        return Durations.positive(spec.getNodeCertExpiry(), CERTIFICATE_LIFETIME);
    }

    /** UDP port of VXLAN, the same on every node. */
    public static int dataPathPort(Cluster cluster) {
        return cluster.getDataPathPort() == 0 ? DATA_PATH_PORT : cluster.getDataPathPort();
    }

    /** The flag of the setting that takes its URL from this secret; empty if there is none. */
    public static String urlFlag(Optional<Cluster> cluster, Secret secret) {
        var name = secret.getSpec().getAnnotations().getName();
        var spec = cluster.orElse(Cluster.getDefaultInstance()).getSpec();
        // The heartbeat comes first, since it accepts fewer URLs.
        if (spec.getNotifyHeartbeatSecret().equalsIgnoreCase(name)) {
            return "--notify-heartbeat";
        }
        return receivers(spec).stream().anyMatch(name::equalsIgnoreCase) ? "--notify" : "";
    }

    /** The names of the secrets with the receivers of notifications. */
    public static List<String> receivers(ClusterSpec spec) {
        return spec.getNotifySecret().isEmpty()
                ? List.of()
                : List.of(spec.getNotifySecret().split(",", -1));
    }

    public static int electionTick(ClusterSpec spec) {
        return spec.getElectionTick() == 0 ? ELECTION_TICK : spec.getElectionTick();
    }

    public static int heartbeatTick(ClusterSpec spec) {
        return spec.getHeartbeatTick() == 0 ? HEARTBEAT_TICK : spec.getHeartbeatTick();
    }

    /** Names the settings that are stored but have no effect; empty if there are none. */
    public static Optional<String> warning(ClusterSpec spec) {
        return electionTick(spec) == ELECTION_TICK && heartbeatTick(spec) == HEARTBEAT_TICK
                ? Optional.empty()
                : Optional.of(
                        "the cluster's ElectionTick and HeartbeatTick have no effect: managers use fixed timeouts");
    }
}
