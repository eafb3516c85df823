package dev.muster.manager.control.node;

import dev.muster.api.ClusterName;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Durations;
import dev.muster.api.check.ServiceSpecCheck;
import dev.muster.api.network.Subnet;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.settings.ClusterSettings;
import java.util.ArrayList;
import java.util.List;

/** Checks that a cluster's settings are valid and use only supported features. Pure. */
public final class ClusterSpecCheck {
    private static final int MAX_PREFIX = 29;
    private static final int MIN_DATA_PATH_PORT = 1024;
    private static final int MAX_DATA_PATH_PORT = 49151;

    /** Some hundreds of megabytes of log, and minutes of replay. */
    private static final long MAX_SNAPSHOT_ENTRIES = 1_000_000;

    /** Each snapshot may take hundreds of megabytes. */
    private static final long MAX_OLD_SNAPSHOTS = 1_000;

    private ClusterSpecCheck() {}

    /**
     * Also checks a cluster's first spec. Settings for root certificates are not checked here. Throws
     * {@link ControlFailure}.
     */
    public static void check(ClusterSpec wanted) {
        var name = wanted.getAnnotations().getName();
        if (!name.isEmpty() && !name.equals(ClusterSettings.NAME)) {
            throw ControlFailure.invalid("modification of cluster name is not allowed");
        }
        var shown = ClusterName.of(wanted);
        if (shown.length() > ClusterName.MAX_LENGTH || shown.chars().anyMatch(Character::isISOControl)) {
            throw ControlFailure.invalid(
                    "the name of a cluster must be one line of at most " + ClusterName.MAX_LENGTH + " characters");
        }
        if (Durations.duration(wanted.getHeartbeatPeriod()).isNegative()) {
            throw ControlFailure.invalid("heartbeat time period cannot be a negative duration");
        }
        var expiry = ClusterSettings.certificateLifetime(wanted);
        if (expiry.compareTo(ClusterSettings.MIN_CERTIFICATE_LIFETIME) < 0) {
            throw ControlFailure.invalid("minimum certificate expiry time is: 1h0m0s");
        }
        if (wanted.getSnapshotInterval() < 0 || wanted.getSnapshotInterval() > MAX_SNAPSHOT_ENTRIES) {
            throw ControlFailure.invalid("invalid snapshot interval: at most " + MAX_SNAPSHOT_ENTRIES
                    + " log entries, which a restarted manager replays");
        }
        if (wanted.getKeepOldSnapshots() < 0 || wanted.getKeepOldSnapshots() > MAX_OLD_SNAPSHOTS) {
            throw ControlFailure.invalid("invalid number of old snapshots to keep: at most " + MAX_OLD_SNAPSHOTS);
        }
        if (Long.compareUnsigned(wanted.getLogEntriesForSlowFollowers(), MAX_SNAPSHOT_ENTRIES) > 0) {
            throw ControlFailure.invalid(
                    "invalid number of log entries for slow followers: at most " + MAX_SNAPSHOT_ENTRIES);
        }
        ControlFailure.check(() -> ServiceSpecCheck.log(wanted.getLogDriver()));
    }

    /** Checks the settings that are fixed when a cluster is created. Throws {@link ControlFailure}. */
    public static void addresses(List<String> pools, int subnetSize, int dataPathPort) {
        if (dataPathPort != 0 && (dataPathPort < MIN_DATA_PATH_PORT || dataPathPort > MAX_DATA_PATH_PORT)) {
            throw ControlFailure.invalid(
                    "Datapath port number must be in valid range (" + MIN_DATA_PATH_PORT + " - " + MAX_DATA_PATH_PORT
                            + ") or can be set to 0 to use default port " + ClusterSettings.DATA_PATH_PORT);
        }
        var size = subnetSize == 0 ? ClusterSettings.SUBNET_SIZE : subnetSize;
        if (size < 1 || size > MAX_PREFIX) {
            throw ControlFailure.invalid("invalid subnet size " + subnetSize + ": it must be from 1 to " + MAX_PREFIX);
        }
        var seen = new ArrayList<Subnet>();
        for (var text : pools) {
            var pool = Subnet.parse(text)
                    .orElseThrow(() -> ControlFailure.invalid("invalid default address pool: " + text));
            if (pool.prefixBits() > size) {
                throw ControlFailure.invalid("Subnet size is too small for pool: " + text + " holds no /" + size);
            }
            if (seen.stream().anyMatch(pool::overlaps)) {
                throw ControlFailure.invalid("default address pools overlap: " + text);
            }
            seen.add(pool);
        }
    }
}
