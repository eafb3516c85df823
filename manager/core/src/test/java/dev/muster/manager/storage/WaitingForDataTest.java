package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.MEMBERS;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.GlobalMode;
import dev.muster.api.HealthProblem;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A task starts on the data that it had, or waits until a user gives that up. */
class WaitingForDataTest extends DiskScenario {
    private static final String FORGET = "muster volume forget ";

    private static ServiceSpec.Builder service(String kind, Map<String, String> labels) {
        var spec = mounting(Specs.replicated("db", kind.equals("single") ? 1 : 2), MEMBERS, labels);
        if (kind.equals("numbered")) {
            spec.getTaskBuilder().getContainerBuilder().setHostname("db-{{.Task.Slot}}");
        }
        return kind.equals("global") ? spec.setGlobal(GlobalMode.getDefaultInstance()) : spec;
    }

    /** The nodes that run a task of the first slot. */
    private List<String> first() {
        return simulation.tasks("db").stream()
                .filter(task -> task.getSlot() == 1 && TaskStates.runs(task) && TaskStates.active(task))
                .map(Task::getNodeId)
                .toList();
    }

    private void lose(String event) {
        var host = disks.host("node1").orElseThrow();
        switch (event) {
            case "drain" -> simulation.availability("node1", Availability.AVAILABILITY_DRAIN);
            case "down" -> host.disconnect();
            case "constraint" -> simulation.update("db", spec -> Specs.constrained(spec, "node.id!=node1"));
            default -> {
                disks.hosts.remove(host);
                simulation.removeNode("node1");
            }
        }
        pass(60);
    }

    private void forgetAsAdvised() {
        var status = Health.NONE.next(cluster.state(), UsageView.NOTHING, simulation.now()).problems().stream()
                .map(HealthProblem::getWhy)
                .collect(Collectors.joining("\n"));
        var reason = simulation.tasks("db").stream()
                .map(task -> task.getStatus().getErr())
                .filter(text -> text.contains(FORGET))
                .findFirst()
                .orElseThrow();
        var ids = reason.replaceFirst(".*" + FORGET + "([^;]*).*", "$1");
        assertThat(status).contains(FORGET + ids);
        for (var id : ids.split(" ", -1)) {
            cluster.calls.forget(ForgetVolumeRequest.newBuilder().setName(id).build());
        }
        pass(90);
    }

    static Stream<Arguments> losses() {
        return Stream.of("single", "numbered")
                .flatMap(kind -> Stream.of("drain", "down", "constraint", "removal")
                        .flatMap(event -> Stream.of(false, true).map(saved -> Arguments.of(kind, event, saved))));
    }

    @ParameterizedTest
    @MethodSource("losses")
    void aTaskWaitsUntilItsDataIsGivenUpAndThenStartsEmpty(String kind, String event, boolean backedUp) {
        deploy(service(kind, backedUp ? Map.of("muster.backup", "@daily") : Map.of()));
        lose(event);
        assertThat(first()).isSubsetOf("node1");

        forgetAsAdvised();

        assertThat(first()).containsExactly(kind.equals("single") ? "node2" : "node3");
        assertThat(problems(HealthProblem.Topic.VOLUME)).isEmpty();
        assertThat(problems(HealthProblem.Topic.BACKUP)).isEmpty();
        assertThat(cluster.state().volumes().containsKey(MEMBERS)).isEqualTo(kind.equals("single"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "global"})
    void nothingWaitsForTheVolumeOfAnInterchangeableTask(String kind) {
        deploy(service(kind, Map.of()));

        lose("removal");

        assertThat(simulation.tasks("db")).filteredOn(TaskStates::runs).hasSize(2);
        assertThat(cluster.state().volumeIndex().homedOn("node1")).isEmpty();
    }

    @Test
    void aReplicaWithoutAHistoryDoesNotJoinAnotherOneAfterItsDataWasGivenUp() {
        deploy(service("numbered", Map.of()));
        removeService();
        lose("removal");
        simulation.availability("node3", Availability.AVAILABILITY_DRAIN);
        simulation.create(service("numbered", Map.of()));
        pass(30);

        forgetAsAdvised();
        assertThat(first()).isEmpty();
        simulation.availability("node3", Availability.AVAILABILITY_ACTIVE);
        pass(30);

        assertThat(first()).containsExactly("node3");
        assertThat(cluster.state().volumeIndex().homedOn("node1")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "numbered"})
    void aTaskThatStaysOnForgottenDataIsBoundToItAgain(String kind) {
        deploy(service(kind, Map.of()));
        var id = VolumeRecords.idOn(cluster.state(), MEMBERS, "node1");
        cluster.calls.forget(ForgetVolumeRequest.newBuilder().setName(id).build());
        pass(10);

        lose("drain");

        assertThat(first()).isEmpty();
        assertThat(cluster.state().volumeIndex().homedOn("node1")).containsOnlyKeys(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyVolumeIsNotPartedFromTheServiceThatSharesIt(boolean removesOther) {
        var shared = new Simulation(1);
        shared.nodes(3);
        var database = service("single", Map.of());
        Specs.addVolume(database, "uploads", "/uploads");
        shared.create(database);
        shared.create(mounting(Specs.replicated("web", 1), "uploads", Map.of()));
        shared.run(Duration.ofMinutes(1));
        var home = shared.tasks("db").getFirst().getNodeId();
        FilledVolumes.on(shared.state(), home, shared.now(), MEMBERS).forEach(shared::commit);
        shared.run(Duration.ofSeconds(5));

        shared.availability(home, Availability.AVAILABILITY_DRAIN);
        shared.run(Duration.ofMinutes(2));
        assertThat(shared.tasks("web")).noneMatch(TaskStates::runs);
        assertThat(shared.tasks("web"))
                .anyMatch(task -> task.getStatus().getErr().contains("waits for volume " + MEMBERS));

        if (removesOther) {
            shared.remove("db");
        } else {
            shared.availability(home, Availability.AVAILABILITY_ACTIVE);
        }
        shared.run(Duration.ofMinutes(2));
        assertThat(shared.tasks("web"))
                .filteredOn(TaskStates::runs)
                .singleElement()
                .matches(task -> task.getNodeId().equals(home) != removesOther);
    }

    @Test
    void aNumberedReplicaFollowsItsDiskAfterItsNodeWasRemoved() {
        var host = deploy(service("numbered", Map.of()));
        var old = host.node;
        faults.rejoin(host);
        simulation.removeNode(old);
        pass(60);

        assertThat(simulation.tasks("db"))
                .anyMatch(task -> TaskStates.runs(task) && task.getNodeId().equals(host.node));
        assertThat(cluster.state().volumeIndex().homedOn(old)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"single, drain", "single, constraint", "single, rebalance", "numbered, drain", "numbered, constraint"})
    void aTaskMovesWithAnEmptyVolumeUnlessItWritesWhenItStops(String kind, String event) {
        for (boolean writes : List.of(false, true)) {
            var empty = new Simulation(1);
            empty.nodes(3);
            empty.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(8));
            empty.create(service(kind, Map.of()));
            empty.run(Duration.ofMinutes(1));
            var old = empty.tasks("db").getFirst();
            var home = old.getNodeId();
            switch (event) {
                case "drain" -> empty.availability(home, Availability.AVAILABILITY_DRAIN);
                case "constraint" -> empty.update("db", spec -> Specs.constrained(spec, "node.id!=" + home));
                default -> empty.replace(old.toBuilder().setMoveTo("node3").build());
            }
            empty.run(Duration.ofSeconds(5));
            assertThat(empty.state().task(old.getId())).get().matches(task -> !TaskStates.ended(task));

            if (writes) {
                FilledVolumes.on(empty.state(), home, empty.now(), MEMBERS).forEach(empty::commit);
            }
            empty.run(Duration.ofMinutes(2));

            var started = empty.tasks("db").stream()
                    .filter(task -> task.getSlot() == old.getSlot() && TaskStates.runs(task))
                    .map(task -> task.getNodeId().equals(home) ? "at home" : "elsewhere")
                    .collect(Collectors.joining());
            assertThat(started).isEqualTo(!writes ? "elsewhere" : event.equals("drain") ? "" : "at home");
        }
    }

    @Test
    void aMoveDoesNotPartAReplicaFromItsOtherData() {
        var spec = service("numbered", Map.of());
        Specs.addVolume(spec, "db-{{.Task.Slot}}", "/own");
        deploy(spec);

        assertThatThrownBy(() -> cluster.move("db-1", "node3"))
                .hasMessageContaining("the data of db.1 in volume members cannot follow");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theVolumeOfAFormerReplicaIsNotInTheWay(boolean moves) {
        deploy(service("single", Map.of("muster.backup", "@daily")));
        simulation.scale("db", 2);
        pass(30);
        simulation.scale("db", 1);
        pass(30);
        var spare = disks.host("node2").orElseThrow();
        assertThat(cluster.volume(MEMBERS + "@node2").hasPolicy()).isFalse();

        if (moves) {
            spare.disk.remove(MEMBERS);
            pass(5);
            cluster.move(MEMBERS, "node2");
            pass(60);
            assertThat(cluster.state().volumes()).containsOnlyKeys(MEMBERS);
        } else {
            spare.disconnect();
            pass(60);
        }

        assertThat(problems(HealthProblem.Topic.VOLUME)).isEmpty();
        var missing = RestoreVolumeRequest.newBuilder().setMissing(true).build();
        assertThat(cluster.calls.restore(missing).getRefusalsList()).isEmpty();
    }
}
