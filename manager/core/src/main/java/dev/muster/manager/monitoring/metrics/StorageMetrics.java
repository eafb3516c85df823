package dev.muster.manager.monitoring.metrics;

import dev.muster.api.BackupTarget;
import dev.muster.api.Cluster;
import dev.muster.api.Volume;
import dev.muster.api.text.LetterCase;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumePolicies;
import dev.muster.metrics.Families;
import java.time.Instant;

/** Metrics of backups, standby copies and the saved state. A time that has not come yet has no series. Pure. */
public final class StorageMetrics {
    private StorageMetrics() {}

    public static void add(ClusterState state, Instant now, Families to) {
        var labels = OwnLabels.of(state.volumeIndex().explicit().values(), Volume::getId, Volume::getMeta);
        for (var volume : state.volumeIndex().explicit().values()) {
            var label = labels.of(volume.getId(), volume.getId());
            addProblems(volume, label, now, to);
            // Times cannot be added up.
            if (!labels.others().contains(volume.getId())) {
                addCopies(volume, to);
            }
        }
        var operations = to.gauge("muster_storage_operations", "Operations on volumes that are in progress", "type");
        Operations.active(state)
                .forEach(one -> operations.add(1, LetterCase.lower(one.getType().name())));
        state.cluster().ifPresent(cluster -> addSavedStates(state, cluster, to));
        state.cluster().filter(Cluster::hasBackupTarget).ifPresent(cluster -> addTarget(cluster.getBackupTarget(), to));
    }

    private static void addProblems(Volume volume, String label, Instant now, Families to) {
        to.gauge("muster_volume_backup_overdue", "1 if a scheduled backup is more than an hour late", "volume")
                .add(VolumePolicies.overdue(volume, now) ? 1 : 0, label);
        to.gauge("muster_volume_backup_failed", "1 if the last attempt of a backup has failed", "volume")
                .add(volume.hasBackupFailure() ? 1 : 0, label);
        if (volume.getPolicy().hasStandby()) {
            to.gauge("muster_volume_standby_late", "1 if the standby copy is much older than its interval", "volume")
                    .add(VolumePolicies.standbyLate(volume, now) ? 1 : 0, label);
        }
    }

    private static void addCopies(Volume volume, Families to) {
        StorageOperations.lastBackup(volume).ifPresent(last -> {
            to.gauge("muster_volume_backup_timestamp_seconds", "Time of the last backup", "volume")
                    .add(last.getAt().getSeconds(), volume.getId());
            to.gauge("muster_volume_backup_bytes", "Size of the files in the last backup", "volume")
                    .add(last.getBytes(), volume.getId());
        });
        if (volume.hasStandby()) {
            to.gauge("muster_volume_standby_timestamp_seconds", "Time of the data in the standby copy", "volume")
                    .add(volume.getStandby().getAt().getSeconds(), volume.getId());
        }
    }

    private static void addSavedStates(ClusterState state, Cluster cluster, Families to) {
        var times = to.gauge("muster_state_saved_timestamp_seconds", "When a manager last saved the state", "node");
        var failed = to.gauge("muster_state_save_failed", "1 if a manager's last attempt to save has failed", "node");
        cluster.getSavedStatesMap().forEach((id, saved) -> {
            if (state.managers().containsKey(id)) {
                // Samples with the same labels are added up.
                var name = state.nodesCalled(saved.getManager()).size() > 1 ? id : saved.getManager();
                failed.add(saved.hasFailure() ? 1 : 0, name);
                if (saved.hasAt()) {
                    times.add(saved.getAt().getSeconds(), name);
                }
            }
        });
    }

    private static void addTarget(BackupTarget target, Families to) {
        to.gauge("muster_backup_prune_failed", "1 if the last pruning of backups has failed")
                .add(target.hasPruneFailure() ? 1 : 0);
        to.gauge("muster_state_send_failed", "1 if the last attempt to send the state to the target has failed")
                .add(target.hasStateFailure() ? 1 : 0);
        if (target.hasStateSentAt()) {
            to.gauge("muster_state_sent_timestamp_seconds", "When the state last went to the backup target")
                    .add(target.getStateSentAt().getSeconds());
        }
    }
}
