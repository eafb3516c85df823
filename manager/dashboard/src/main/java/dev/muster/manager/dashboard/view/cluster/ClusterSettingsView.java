package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.ClusterName;
import dev.muster.api.ClusterSpec;
import dev.muster.api.ExternalCa;
import dev.muster.host.DurationText;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The cluster's settings as texts, in the form that the flags of {@code swarm update} take. Pure.
 *
 * @param authorities the addresses of the external certificate authorities, one per line
 */
public record ClusterSettingsView(
        String name,
        long history,
        String heartbeat,
        String expiry,
        long interval,
        long snapshots,
        boolean autolock,
        String authorities) {
    private static final long TASK_HISTORY = 5;

    public static ClusterSettingsView of(ClusterSpec spec) {
        return new ClusterSettingsView(
                ClusterName.of(spec),
                spec.hasTaskHistoryLimit() ? spec.getTaskHistoryLimit() : TASK_HISTORY,
                Words.shortDuration(DurationText.compact(ClusterSettings.heartbeatPeriod(spec))),
                Words.shortDuration(DurationText.compact(ClusterSettings.certificateLifetime(spec))),
                spec.getSnapshotInterval() == 0 ? ClusterSettings.SNAPSHOT_INTERVAL : spec.getSnapshotInterval(),
                spec.getKeepOldSnapshots(),
                spec.getAutolock(),
                spec.getExternalCasList().stream().map(ExternalCa::getUrl).collect(Collectors.joining("\n")));
    }

    /** The settings as form fields. */
    public Map<String, String> fields() {
        return Map.of(
                "cluster",
                name,
                "history",
                Long.toString(history),
                "heartbeat",
                heartbeat,
                "expiry",
                expiry,
                "interval",
                Long.toString(interval),
                "snapshots",
                Long.toString(snapshots),
                "authorities",
                authorities);
    }
}
