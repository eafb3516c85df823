package dev.muster.manager.monitoring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.muster.api.BackupTarget;
import dev.muster.api.Cluster;
import dev.muster.api.Durations;
import dev.muster.api.NodeRole;
import dev.muster.api.SavedState;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageFailure;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumePolicy;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.metrics.Families;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageMetricsTest {
    private static Timestamp at(long seconds) {
        return Timestamp.newBuilder().setSeconds(seconds).build();
    }

    private static List<String> lines(ClusterStateBuilder state, long seconds) {
        var families = new Families();
        StorageMetrics.add(state.build(), Instant.ofEpochSecond(seconds), families);
        return Scraped.lines(families, "muster_");
    }

    @Test
    void aClusterWithoutRecordsHasNoSeries() {
        assertThat(lines(
                        new ClusterStateBuilder()
                                .put(Cluster.newBuilder().setId("c").build()),
                        0))
                .isEmpty();
    }

    @Test
    void backupsAndCopiesBecomeLateWithTime() {
        var volume = Volume.newBuilder()
                .setId("db")
                .setName("db")
                .setHome("elm")
                .setBackupDueAt(at(1000))
                .setPolicy(VolumePolicy.newBuilder().setStandby(Durations.of(Duration.ofMinutes(1))))
                .addBackups(VolumeBackup.newBuilder().setAt(at(500)).setBytes(7))
                .setStandby(StandbyCopy.newBuilder().setAt(at(900)));
        var state = new ClusterStateBuilder()
                .put(volume.build())
                .put(StorageOperation.newBuilder()
                        .setId("o")
                        .setType(StorageOperation.Type.MOVE)
                        .build());

        assertThat(lines(state, 1900))
                .containsExactlyInAnyOrder(
                        "muster_storage_operations{type=\"move\"} 1.0",
                        "muster_volume_backup_bytes{volume=\"db\"} 7.0",
                        "muster_volume_backup_failed{volume=\"db\"} 0.0",
                        "muster_volume_backup_overdue{volume=\"db\"} 0.0",
                        "muster_volume_backup_timestamp_seconds{volume=\"db\"} 500.0",
                        "muster_volume_standby_late{volume=\"db\"} 0.0",
                        "muster_volume_standby_timestamp_seconds{volume=\"db\"} 900.0");
        assertThat(lines(state, 5000))
                .contains(
                        "muster_volume_backup_overdue{volume=\"db\"} 1.0",
                        "muster_volume_standby_late{volume=\"db\"} 1.0");
    }

    @Test
    void onlyPresentManagersHaveASavedState() {
        var manager = Specs.node("elm").setRole(NodeRole.ROLE_MANAGER);
        manager.getManagerStatusBuilder().setRaftMemberId("elm.a");
        var saved = SavedState.newBuilder().setAt(at(5)).setFailure(StorageFailure.getDefaultInstance());
        var cluster = Cluster.newBuilder()
                .setId("c")
                .putSavedStates("elm", saved.setManager("elm").build())
                .putSavedStates("ash", saved.setManager("ash").build())
                .setBackupTarget(BackupTarget.newBuilder()
                        .setStateSentAt(at(4))
                        .setPruneFailure(StorageFailure.getDefaultInstance()));

        assertThat(lines(new ClusterStateBuilder().put(manager.build()).put(cluster.build()), 9))
                .containsExactlyInAnyOrder(
                        "muster_backup_prune_failed 1.0",
                        "muster_state_save_failed{node=\"elm\"} 1.0",
                        "muster_state_saved_timestamp_seconds{node=\"elm\"} 5.0",
                        "muster_state_send_failed 0.0",
                        "muster_state_sent_timestamp_seconds 4.0");
    }
}
