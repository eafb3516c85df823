package dev.muster.cli.swarm;

import dev.muster.api.ClusterName;
import dev.muster.api.ClusterSpec;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;

/** The cluster's settings as flags: the same for {@code swarm init} and {@code swarm update}. */
final class ClusterFlags {

    private ClusterFlags() {}

    static Flags addTo(Flags flags) {
        return flags.duration("cert-expiry", "2160h0m0s", "How long the nodes' certificates are valid")
                .duration("dispatcher-heartbeat", "5s", "Interval between the nodes' heartbeats")
                .count("max-snapshots", "0", "Number of old Raft snapshots to keep")
                .text("name", "string", "", "Name of the cluster, which the dashboard shows")
                .count("snapshot-interval", "10000", "Log entries between Raft snapshots")
                .integer("task-history-limit", "5", "Number of tasks to keep for each slot");
    }

    /**
     * Changes only the settings whose flags are given. The daemon knows the defaults, and other settings keep their
     * values.
     */
    static void apply(Arguments flags, ClusterSpec.Builder spec) {
        if (flags.has("autolock")) {
            spec.setAutolock(flags.is("autolock"));
        }
        flags.findDuration("cert-expiry").ifPresent(spec::setNodeCertExpiry);
        flags.findDuration("dispatcher-heartbeat").ifPresent(spec::setHeartbeatPeriod);
        flags.findNumber("max-snapshots").ifPresent(spec::setKeepOldSnapshots);
        if (flags.has("name")) {
            ClusterName.set(spec, flags.text("name"));
        }
        flags.findNumber("snapshot-interval").ifPresent(spec::setSnapshotInterval);
        flags.findNumber("task-history-limit").ifPresent(spec::setTaskHistoryLimit);
    }
}
