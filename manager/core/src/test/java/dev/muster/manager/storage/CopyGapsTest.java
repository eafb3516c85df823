package dev.muster.manager.storage;

import static dev.muster.manager.simulation.Specs.replicated;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ListStorageRequest;
import dev.muster.api.Mount;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.volume.StorageOperations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mounts inside a volume are copied with it, or named. */
class CopyGapsTest {
    private final StorageCluster cluster = new StorageCluster(1);

    private static ServiceSpec.Builder with(Mount.Builder inner) {
        var spec = mounting(replicated("db", 1), "data", Map.of("muster.backup", "@hourly"));
        spec.getTaskBuilder().getContainerBuilder().addMounts(inner.setTarget("/data//inner/"));
        return spec;
    }

    private void assertNamed(String gap) {
        assertThat(VolumePolicies.warnings(
                        cluster.state(), cluster.simulation.service("db").getSpec()))
                .singleElement()
                .asString()
                .contains(gap);
        assertThat(cluster.calls.list(ListStorageRequest.getDefaultInstance()).getGapsOrThrow("data"))
                .contains(gap);
        assertThatThrownBy(() -> cluster.move("data", "")).hasMessageContainingAll(gap, "--force");
    }

    @Test
    void aNestedVolumeIsBackedUpAndRestoredWithTheOuterOne() {
        cluster.deploy(with(Mount.newBuilder().setType(Mount.Type.VOLUME).setSource("wal")));
        cluster.run(Duration.ofHours(1));
        cluster.succeed();

        var response = cluster.calls.restore(
                RestoreVolumeRequest.newBuilder().setName("data").build());

        assertThat(response.getOperationsList()).map(StorageOperations::names).containsExactly(List.of("data", "wal"));
    }

    @ParameterizedTest
    @CsvSource({"BIND, /srv, a bind mount", "VOLUME, '', an anonymous volume"})
    void otherMountsAreNamedAndKeepTheVolumeFromMoving(Mount.Type type, String source, String words) {
        cluster.deploy(with(Mount.newBuilder().setType(type).setSource(source)));

        assertNamed("/data//inner/ of service db, " + words);
    }

    @Test
    void theVolumeOfAnEarlierServicesImageIsNamedToo() {
        cluster.deploy(with(Mount.newBuilder().setType(Mount.Type.TMPFS)));
        var task = cluster.task("db").toBuilder();
        task.getStatusBuilder().getContainerBuilder().addImageVolumes("/data/pg");
        cluster.simulation.replace(task.build());

        assertNamed("/data/pg of service db, the image's own VOLUME");
        assertThat(BackupStatus.of(cluster.state(), cluster.simulation.now())
                        .getVolumes(0)
                        .getProblemsList())
                .hasSize(1);
    }
}
