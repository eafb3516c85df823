package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.muster.api.Availability;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.GlobalMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The changes that would start a task on other data, or beside its only writer. */
class RefusedChangesTest extends PlaceScenario {
    @ParameterizedTest
    @EnumSource
    void aSecondTaskHasToBeAccepted(Storage kind) {
        deploy(kind);

        for (var spec : List.of(
                kind.spec("db", 2),
                Specs.labelled(kind.spec("db", 1), "muster.autoscale", "min=1,max=3,cpu=0.5"),
                Specs.labelled(Specs.image(kind.spec("db", 1), "newer"), "muster.canary", "tasks=1"))) {
            assertThatThrownBy(() -> update(spec)).hasMessageContaining("muster.accept=" + kind.data());
        }

        update(Specs.labelled(kind.spec("db", 2), "muster.accept", kind.data()));
        storage.run(Duration.ofMinutes(1));
        assertThat(running()).hasSize(2);
        assertThat(DataPlaces.all(cluster.state())).isEmpty();
        assertThat(cluster.service("db").getKeptVolumesList()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void otherDataAtTheSamePathHasToBeAccepted(Storage kind) {
        deploy(kind);
        var spec = Specs.replicated("db", 1);
        Specs.addVolume(spec, "other", "/data");

        assertThatThrownBy(() -> update(spec)).hasMessageContaining("muster.accept=" + kind.data());
    }

    @ParameterizedTest
    @EnumSource
    void aServiceThatWasCreatedWithSeveralReplicasScalesFreely(Storage kind) {
        storage.deploy(kind.spec("db", 3));
        update(kind.spec("db", 1));
        run(kind);

        update(kind.spec("db", 3));
        storage.run(Duration.ofMinutes(1));

        assertThat(running()).hasSize(3);
    }

    @Test
    void theSameProgramIsRefusedOnTheSameDataButNotOnOtherData() {
        var kind = Storage.LOCAL_DIRECTORY;
        var home = deploy(kind);
        var services = cluster.control().services();
        Consumer<ServiceSpec.Builder> create = spec ->
                services.create(CreateServiceRequest.newBuilder().setSpec(spec).build());

        assertThatThrownBy(() -> create.accept(kind.spec("db2", 1))).hasMessageContaining("beside db");
        create.accept(Specs.constrained(kind.spec("elsewhere", 1), "node.id!=" + home));
        create.accept(Specs.image(kind.spec("export", 1), "another-program"));
        storage.run(Duration.ofMinutes(1));

        assertThat(storage.task("export").getNodeId()).isEqualTo(home);
    }

    @ParameterizedTest
    @CsvSource({"'', true", "pg_dump, false"})
    void variablesMakeNoOtherProgramAlsoInTheSameStack(String argument, boolean refused) {
        var kind = Storage.LOCAL_DIRECTORY;
        var spec = kind.spec("db", 1);
        spec.getAnnotationsBuilder().putLabels("com.docker.stack.namespace", "shop");
        deploy(kind, spec);
        spec.getAnnotationsBuilder().setName("renamed");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addEnv("TZ=UTC")
                .addAllArgs(argument.isEmpty() ? List.of() : List.of(argument));

        var failure = catchThrowable(() -> cluster.control()
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build()));

        if (refused) {
            assertThat(failure).hasMessageContainingAll("beside db", "--prune");
        } else {
            assertThat(failure).isNull();
        }
    }

    @Test
    void aLabelOfANodeDoesNotTakeAGlobalServiceAwayFromItsData() {
        var kind = Storage.IMAGE_VOLUME;
        label("node2", Map.of("db", "yes"));
        deploy(
                kind,
                Specs.constrained(
                        kind.spec("db", 1).setGlobal(GlobalMode.getDefaultInstance()), "node.labels.db==yes"));

        assertThatThrownBy(() -> label("node3", Map.of("db", "yes"))).hasMessageContaining("muster.accept=" + KEPT);
        label("node3", Map.of("zone", "a"));
        label("node2", Map.of());
        storage.run(Duration.ofMinutes(1));
        assertThatThrownBy(() -> label("node3", Map.of("db", "yes"))).hasMessageContaining("without its data");
        label("node2", Map.of("db", "yes"));
    }

    private void label(String nodeId, Map<String, String> labels) {
        var node = cluster.state().node(nodeId).orElseThrow();
        var request = UpdateNodeRequest.newBuilder()
                .setId(nodeId)
                .setVersion(node.getMeta().getVersion())
                .setSpec(node.getSpec());
        request.getSpecBuilder().getAnnotationsBuilder().clearLabels().putAllLabels(labels);
        cluster.control().nodes().update(request.build());
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL_DIRECTORY", "IMAGE_VOLUME"})
    void aGlobalServiceOnOneNodeStaysWithItsData(Storage kind) {
        var spec = kind.spec("db", 1).setGlobal(GlobalMode.getDefaultInstance());
        deploy(kind, Specs.constrained(spec.clone(), "node.id==node2"));

        assertThatThrownBy(() -> update(spec)).hasMessageContaining("without its data in");
        assertThatThrownBy(() -> update(Specs.constrained(spec.clone(), "node.id==node3")))
                .hasMessageContaining("would start on node3");

        cluster.availability("node2", Availability.AVAILABILITY_DRAIN);
        storage.run(Duration.ofMinutes(1));
        assertThat(Health.NONE
                        .next(cluster.state(), UsageView.NOTHING, cluster.now())
                        .problems())
                .anyMatch(problem -> problem.getWhy().contains("node2, is drained"));
    }
}
