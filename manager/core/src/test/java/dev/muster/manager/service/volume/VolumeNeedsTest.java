package dev.muster.manager.service.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.VolumeNeed;
import dev.muster.api.volume.VolumeRemovals;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeNeedsTest {
    private final ControlFixture cluster = new ControlFixture();

    private Service withoutTasks(String volume) {
        var spec = ControlFixture.spec("db", "postgres:15");
        spec.getReplicatedBuilder().setReplicas(0);
        Specs.addVolume(spec, volume, "/data");
        return cluster.service(spec);
    }

    private Optional<VolumeNeed> need(String name) {
        return new VolumeNeeds(cluster.state(), ControlFixture.WORKER).of(name);
    }

    private Optional<String> obstacle(String name) {
        return need(name).flatMap(VolumeRemovals::obstacle);
    }

    @ParameterizedTest
    @CsvSource({
        "orders, orders, true",
        "orders, orders2, false",
        "{{.Service.Name}}-{{.Task.Slot}}, db-7, true",
        "{{.Service.Name}}-{{.Task.Slot}}, db-old, false",
        "data.{{.Task.Slot}}, data-1, false",
        "at-{{.Node.Hostname}}, at-w1, true",
        "at-{{.Node.Hostname}}, at-w2, false",
        "{{.Task.ID}}, orders, false"
    })
    void aServiceWithoutTasksNeedsTheNamesThatItsMountsCanGet(String source, String name, boolean needed) {
        withoutTasks(source);
        assertThat(obstacle(name)).isEqualTo(needed ? Optional.of("service db needs it") : Optional.empty());
    }

    @Test
    void aRollbackNeedsTheEarlierVolumeUntilTheServiceIsRemoved() {
        var service = withoutTasks("orders");
        var spec = service.getSpec().toBuilder();
        spec.getTaskBuilder().getContainerBuilder().clearMounts();
        cluster.control.services().update(Specs.updateOf(service).setSpec(spec).build());
        assertThat(obstacle("orders")).contains("a rollback of db needs it");

        cluster.control
                .services()
                .remove(RemoveServiceRequest.newBuilder().setId("db").build());
        assertThat(need("orders")).isEmpty();
    }

    @Test
    void aCopyThatIsLeftBehindIsNotPrunedButNeedsNoForce() {
        withoutTasks("orders");
        var other = cluster.state().nodes().keySet().stream()
                .filter(id -> !id.equals(ControlFixture.WORKER))
                .findFirst()
                .orElseThrow();
        cluster.change(change -> change.create(Volume.newBuilder()
                .setId("orders")
                .setName("orders")
                .setHome(other)
                .addOwners("db.")
                .build()));

        assertThat(need("orders")).isPresent();
        assertThat(obstacle("orders")).isEmpty();
        assertThat(new VolumeNeeds(cluster.state(), other).of("orders").flatMap(VolumeRemovals::obstacle))
                .isPresent();
    }

    @Test
    void aRestoreNeedsItsVolumeAlthoughNoServiceDoes() {
        var restore = StorageOperation.newBuilder()
                .setId("op")
                .setType(StorageOperation.Type.RESTORE)
                .setTo(ControlFixture.WORKER);
        restore.addVolumesBuilder().setName("rescue").setId("rescue");
        cluster.change(change -> change.create(restore.build()));

        assertThat(obstacle("rescue")).contains("the restore of rescue on w1 needs it");
    }
}
