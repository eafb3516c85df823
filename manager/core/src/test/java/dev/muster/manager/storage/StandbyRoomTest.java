package dev.muster.manager.storage;

import static dev.muster.manager.storage.FailoverCluster.local;
import static dev.muster.manager.storage.FailoverCluster.shared;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The room that a standby node keeps. Each node has 4 CPUs and 8 GiB. */
class StandbyRoomTest {
    private final FailoverCluster lab = new FailoverCluster(1, 4);
    private final StorageCluster cluster = lab.cluster;
    private final Simulation simulation = lab.simulation;

    /** A node has enough of it for one task. */
    enum Need {
        MEMORY,
        CPU,
        GENERIC,
        PORT;

        ServiceSpec.Builder in(ServiceSpec.Builder spec) {
            var reserved = Specs.reservations(spec);
            switch (this) {
                case MEMORY -> reserved.setMemoryBytes(5L << 30);
                case CPU -> reserved.setNanoCpus(3_000_000_000L);
                case GENERIC -> reserved.addGenericBuilder().setKind("licence").setDiscrete(1);
                case PORT -> Specs.publishedOnHost(spec, 1, 81);
            }
            return spec;
        }
    }

    @BeforeEach
    void oneLicenceOnEachNodeAndNoHistory() {
        for (var id : lab.state().nodes().keySet()) {
            simulation.node(id, node -> {
                node.getDescriptionBuilder()
                        .getResourcesBuilder()
                        .addGenericBuilder()
                        .setKind("licence")
                        .setDiscrete(1);
                return node;
            });
        }
        var settings = lab.state().cluster().orElseThrow().toBuilder();
        settings.getSpecBuilder().setTaskHistoryLimit(0);
        simulation.replace(settings.build());
    }

    @Test
    void theOnlyManagerIsTheLastChoiceForATaskAndForItsStandbyNode() {
        var manager = lab.state().managers().keySet().iterator().next();
        lab.deploy(Specs.replicated("web", 6));
        simulation.availability(manager, Availability.AVAILABILITY_ACTIVE);

        assertThat(lab.deploy(FailoverCluster.local("db")).getNodeId()).isNotEqualTo(manager);
        assertThat(standby("db")).isNotEmpty().isNotEqualTo(manager);
        lab.deploy(Specs.constrained(FailoverCluster.shared("pinned").clearEndpoint(), "node.id==" + manager));
        assertRuns("pinned", manager);
    }

    private String standby(String service) {
        return cluster.task(service).getLease().getStandbyNode();
    }

    private void batch(Need need, String node) {
        lab.deploy(Specs.labelled(
                Specs.constrained(need.in(Specs.replicated("batch", 1)), "node.id==" + node),
                "muster.priority",
                "100"));
    }

    private void assertRuns(String service, String node) {
        assertThat(cluster.task(service))
                .matches(TaskStates::runs)
                .extracting(Task::getNodeId)
                .isEqualTo(node);
    }

    private void assertBatchWaits(String node) {
        assertThat(cluster.task("batch").getStatus().getErr())
                .endsWith("room on " + node + " is kept for a failover of db.1");
    }

    private static ServiceSpec.Builder reserving(ServiceSpec.Builder spec, long gibibytes) {
        spec.clearEndpoint()
                .getTaskBuilder()
                .getResourcesBuilder()
                .getReservationsBuilder()
                .setMemoryBytes(gibibytes << 30);
        return spec;
    }

    @ParameterizedTest
    @EnumSource
    void isKeptThroughACrashAnUpdateAndThePromotion(Need need) {
        var home = lab.deploy(need.in(local("db"))).getNodeId();
        var standby = standby("db");
        batch(need, standby);
        assertBatchWaits(standby);

        simulation.crash(cluster.task("db"));
        lab.run(30);
        simulation.update("db", next -> Specs.image(next, "v2"));
        lab.run(30);
        assertRuns("db", home);
        assertBatchWaits(standby);

        lab.lose(home, false);
        lab.run(60);
        assertRuns("db", standby);
    }

    @ParameterizedTest
    @EnumSource
    void isKeptOnSharedStorageUntilTheSuccessorIsPlaced(Need need) {
        var home = lab.deploy(need.in(shared("db"))).getNodeId();
        var standby = standby("db");
        batch(need, standby);
        assertBatchWaits(standby);

        lab.lose(home, false);
        lab.run(60);

        assertRuns("db", standby);
    }

    @Test
    void theSuccessorOnSharedStorageGoesToTheNodeWithItsImage() {
        var home = lab.deploy(shared("db")).getNodeId();
        var standby = standby("db");
        batch(Need.CPU, standby);
        simulation.availability("node3", Availability.AVAILABILITY_ACTIVE);

        lab.lose(home, false);
        lab.run(60);

        assertRuns("db", standby);
    }

    @Test
    void isGivenUpWithTheLabel() {
        lab.deploy(Need.MEMORY.in(local("db")));
        var standby = standby("db");
        batch(Need.MEMORY, standby);

        simulation.update("db", spec -> {
            spec.getAnnotationsBuilder().clearLabels();
            return spec;
        });
        lab.run(10);

        assertRuns("batch", standby);
    }

    @Test
    void mayBeUsedByAMoveOfItsOwnSlotOnly() {
        lab.deploy(Need.MEMORY.in(local("db")));
        var standby = standby("db");
        simulation.availability("node3", Availability.AVAILABILITY_ACTIVE);
        lab.deploy(StorageCluster.mounting(Need.MEMORY.in(Specs.replicated("other", 1)), "more", Map.of()));

        assertThatThrownBy(() -> cluster.move("more", standby)).hasMessageContaining("kept for a failover of db.1");
        cluster.move("db_data", standby);
        lab.run(30);

        assertRuns("db", standby);
    }

    @Test
    void aTaskKeepsItsPlaceOnAStandbyNodeThatIsTooSmallForBoth() {
        var home = lab.deploy(Need.MEMORY.in(local("db"))).getNodeId();
        var standby = standby("db");
        lab.deploy(Specs.constrained(reserving(Specs.replicated("web", 1), 3), "node.id==" + standby));
        simulation.node(standby, node -> {
            node.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(4L << 30);
            return node;
        });

        simulation.crash(cluster.task("web"));
        lab.run(30);
        assertRuns("web", standby);
        simulation.update("web", spec -> Specs.image(spec, "v2"));
        lab.run(30);

        assertRuns("web", standby);
        assertThat(lab.state()
                        .revision(cluster.task("web"))
                        .getTask()
                        .getContainer()
                        .getImage())
                .contains("v2");
        assertRuns("db", home);
        assertThat(standby("db")).isEqualTo(standby);
    }

    @Test
    void doesNotCountAsAReplica() {
        var spec = StorageCluster.mounting(shared("db"), "data-{{.Task.Slot}}", Map.of("muster.standby", "10s"));
        spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
        lab.deploy(spec);
        var standby = standby("db");

        simulation.update(
                "db",
                next -> next.setReplicated(next.getReplicated().toBuilder().setReplicas(2)));
        lab.run(10);

        assertThat(simulation.tasks("db"))
                .filteredOn(TaskStates::runs)
                .extracting(Task::getNodeId)
                .hasSize(2)
                .contains(standby);
    }

    @Test
    void aCopyMovesToANodeWithRoomAndStaysUntilTheNewOneIsComplete() {
        // Both run on one node, and would not fit the other one together.
        simulation.availability("node5", Availability.AVAILABILITY_PAUSE);
        lab.deploy(reserving(local("a"), 4));
        lab.deploy(reserving(local("b"), 4));
        simulation.availability("node5", Availability.AVAILABILITY_ACTIVE);
        lab.run(30);
        simulation.node("node5", node -> {
            node.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(6L << 30);
            return node;
        });
        lab.run(30);
        assertThat(List.of(standby("a"), standby("b"))).containsOnly("node5");
        assertThat(Stream.of("a", "b").flatMap(name -> lab.plan(name).obstacle().stream()))
                .singleElement()
                .asString()
                .contains("is kept for a failover of");

        simulation.availability("node3", Availability.AVAILABILITY_ACTIVE);
        cluster.run(Duration.ofSeconds(15));
        assertThat(Operations.active(lab.state()))
                .extracting(StorageOperation::getTo)
                .containsExactlyInAnyOrder("node3", "node5");
        assertThat(List.of(standby("a"), standby("b"))).containsOnly("node5");

        lab.run(30);
        assertThat(List.of(standby("a"), standby("b"))).containsExactlyInAnyOrder("node3", "node5");
        assertThat(lab.plan("a").obstacle().or(lab.plan("b")::obstacle)).isEmpty();
    }
}
