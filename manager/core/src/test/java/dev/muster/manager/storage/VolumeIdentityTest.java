package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.MEMBERS;
import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.Availability;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.GlobalMode;
import dev.muster.api.HealthProblem;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageResponse;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which data a task gets, and what users are told. */
class VolumeIdentityTest {
    private final Simulation simulation = new Simulation(1);
    private final StorageCluster cluster = new StorageCluster(simulation);
    private final SimulatedDisks disks = new SimulatedDisks(cluster);
    private final SplittableRandom random = new SplittableRandom(1);

    private void pass() {
        disks.pass(40, random);
    }

    private static ServiceSpec.Builder database() {
        return mounting(Specs.replicated("db", 1), VOLUME, Map.of("muster.standby", "10s"));
    }

    private static ServiceSpec.Builder plain(String name, int replicas) {
        return mounting(Specs.replicated(name, replicas), MEMBERS, Map.of());
    }

    private static ServiceSpec.Builder numbered(int replicas) {
        var spec = plain("db", replicas);
        spec.getTaskBuilder().getContainerBuilder().setHostname("db-{{.Task.Slot}}");
        return spec;
    }

    private SimulatedHost deploy(ServiceSpec.Builder spec) {
        disks.pass(1, random);
        simulation.create(spec);
        pass();
        return disks.host(cluster.task(spec.getAnnotations().getName()).getNodeId())
                .orElseThrow();
    }

    private void remove(String service) {
        simulation.remove(service);
        pass();
    }

    /** In the order of the slots. */
    private List<String> running(String service) {
        return simulation.tasks(service).stream()
                .filter(TaskStates::runs)
                .map(Task::getNodeId)
                .toList();
    }

    private List<String> problems() {
        return Health.NONE.next(cluster.state(), UsageView.NOTHING, simulation.now()).problems().stream()
                .filter(problem -> problem.getTopic() == HealthProblem.Topic.VOLUME)
                .flatMap(problem -> (problem.getSeverity() + " " + problem.getText() + "\n" + problem.getFix())
                        .replaceAll("\\d{4}-\\S+Z", "TIME")
                        .lines())
                .toList();
    }

    private PromoteVolumeRequest.Builder promotion() {
        return PromoteVolumeRequest.newBuilder().setName(VOLUME);
    }

    private StorageOperation.Step finish(StorageResponse response) {
        disks.announce(response, new BitSet());
        disks.promised(VOLUME).clear();
        pass();
        return cluster.state()
                .operations()
                .get(response.getOperations(0).getId())
                .getStep();
    }

    @Test
    void anOlderDiskWaitsAndItsAdoptionKeepsTheNewerCopy() {
        var home = deploy(database());
        var old = home.disk.snapshot();
        pass();

        home.boot(old);
        pass();

        assertThat(running("db")).isEmpty();
        assertThat(problems())
                .containsExactly(
                        "FAILING has outdated data on node1 (last copied at TIME)",
                        "If you still have it, mount the disk with its newest data on node1 to go on without loss.",
                        "Otherwise use the standby copy of TIME on node2: muster volume promote shop_data",
                        "Or go on with what node1 has: muster volume adopt shop_data node1");
        var adoption = cluster.calls.adopt(
                AdoptVolumeRequest.newBuilder().setName(VOLUME).setNode("node1").build());
        assertThat(adoption.getWarnings(0)).endsWith("muster volume promote --force shop_data");
        assertThat(finish(adoption)).isEqualTo(StorageOperation.Step.DONE);
        assertThat(problems()).isEmpty();
        assertThat(finish(cluster.calls.promote(promotion().setForce(true).build())))
                .isEqualTo(StorageOperation.Step.DONE);
        assertThat(running("db")).containsExactly("node2");
    }

    @Test
    void aNewerCopyThatRestoredManagersHearOfTooLateIsKeptAndReported() {
        var home = deploy(database());
        var standby = disks.host("node2").orElseThrow();
        var faults = new HostFaults(cluster, disks, random);
        faults.snapshot();
        pass();
        standby.disconnect();
        faults.oldDisk(home);
        faults.restoreManagers(() -> {});
        finish(cluster.calls.backup(
                BackupVolumeRequest.newBuilder().setName(VOLUME).build()));
        var newer = Map.copyOf(standby.disk.copies);

        standby.connect();
        pass();

        assertThat(standby.disk.copies).isEqualTo(newer);
        assertThat(problems().getFirst()).startsWith("FAILING lacks writes that node2 has");
        assertThat(finish(cluster.calls.promote(promotion().setForce(true).build())))
                .isEqualTo(StorageOperation.Step.DONE);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aMissingDiskMayHaveNewerDataThanAnyCopy() {
        deploy(database()).boot(new SimulatedDisk());
        pass();

        assertThat(problems())
                .containsExactly(
                        "FAILING is missing on node1",
                        "Mount the disk with its data on node1, and its tasks start by themselves.",
                        "If the disk is lost, use the standby copy of TIME on node2: muster volume promote --force shop_data",
                        "Or start without its data: muster volume forget shop_data");
        assertThatThrownBy(() -> cluster.calls.promote(promotion().build())).hasMessageContaining("needs --force");
        assertThatThrownBy(() -> cluster.move(VOLUME, "node3")).hasMessageContaining("is missing on node1");
    }

    @Test
    void dataOnAReadOnlyDiskCanBeAdoptedAndThenMoved() {
        var home = deploy(database());
        new HostFaults(cluster, disks, random).rejoin(home);
        home.disk.readOnly = true;
        pass();

        var adoption = cluster.calls.adopt(AdoptVolumeRequest.newBuilder()
                .setName(VOLUME)
                .setNode(home.node)
                .build());

        assertThat(adoption.getOperationsList()).isEmpty();
        assertThat(adoption.getWarningsList().getLast()).endsWith("muster volume move shop_data");
        assertThat(finish(cluster.move(VOLUME, ""))).isEqualTo(StorageOperation.Step.DONE);
    }

    @Test
    void aPromotionStopsATaskThatHasStartedEmptyOnANodeThatHasNotSaidSo() {
        var home = deploy(database());
        remove("db");
        home.disk.remove(VOLUME);
        disks.promised(VOLUME).clear();
        pass();
        home.silentUntil = Instant.MAX;
        assertThat(deploy(mounting(Specs.replicated("db", 1), VOLUME, Map.of())))
                .isSameAs(home);

        finish(cluster.calls.promote(promotion().setForce(true).build()));

        assertThat(running("db")).containsExactly("node2");
    }

    @Test
    void theCopyOfEachDeletedVolumeCanBePromoted() {
        var ids = new ArrayList<String>();
        for (int time = 0; time < 2; time++) {
            var home = deploy(database());
            ids.add(disks.record().getVersion().getId());
            remove("db");
            home.disk.remove(VOLUME);
            disks.promised(VOLUME).clear();
        }
        deploy(database());
        var first = CopyList.old(disks.record()).getLast().getAt();
        assertThat(BackupStatus.of(cluster.state(), simulation.now())
                        .getVolumes(0)
                        .getNotesList())
                .hasSize(2)
                .last()
                .asString()
                .endsWith("promote --force --at " + StorageOperations.time(first) + " shop_data");

        finish(cluster.calls.promote(promotion().setForce(true).setAt(first).build()));

        assertThat(disks.record().getVersion().getId()).isEqualTo(ids.getFirst());
    }

    @ParameterizedTest
    @CsvSource({"single, 0", "global, 2", "numbered, 2", "equal, 3", "cache, 1"})
    void onlyATaskThatOwnsItsDataWaitsForAMissingDisk(String kind, int running) {
        var host = deploy(
                switch (kind) {
                    case "single" -> plain("db", 1);
                    case "global" -> plain("db", 1).setGlobal(GlobalMode.getDefaultInstance());
                    case "numbered" -> numbered(3);
                    case "equal" -> plain("db", 3);
                    default -> mounting(Specs.replicated("db", 1), MEMBERS, Map.of("muster.start-empty", "true"));
                });
        var before = running("db");

        host.boot(new SimulatedDisk());
        pass();

        assertThat(running("db")).hasSize(running);
        if (running < before.size()) {
            cluster.calls.forget(ForgetVolumeRequest.newBuilder()
                    .setName(problems().getLast().replaceFirst(".* ", ""))
                    .build());
            pass();
        }
        assertThat(running("db")).isEqualTo(before);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aNumberedReplicaStartsEmptyOnlyWhereNoOtherHasDataAndFindsThatAgain() {
        deploy(numbered(2));

        drainAndForget("node1");
        assertThat(running("db")).containsExactly("node3", "node2");
        assertThat(cluster.state().tasksByNode("node1").values())
                .flatMap(task -> SlotVolumes.left(cluster.state(), task))
                .containsExactly(MEMBERS);
        assertThat(simulation.tasks("db"))
                .anyMatch(task -> task.getPlacementNote().startsWith("empty volume members"));

        simulation.availability("node1", Availability.AVAILABILITY_ACTIVE);
        drainAndForget("node2");
        assertThat(cluster.task("db").getStatus().getErr())
                .contains("other data in volume members on 2 nodes", "make node2 available again");

        simulation.availability("node2", Availability.AVAILABILITY_ACTIVE);
        remove("db");
        deploy(numbered(2));
        assertThat(running("db")).containsExactly("node3", "node2");
    }

    @Test
    void dataThatAReplicaHasGivenUpGoesToNoOther() {
        deploy(numbered(2));
        drainAndForget("node1");
        simulation.availability("node1", Availability.AVAILABILITY_ACTIVE);
        simulation.scale("db", 1);
        pass();
        simulation.update("db", _ -> {
            var spec = numbered(3);
            spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
            return spec;
        });
        pass();
        assertThat(running("db")).containsExactly("node3", "node2");
        disks.host("node1").orElseThrow().disk.remove(MEMBERS);
        pass();
        assertThat(running("db")).containsExactly("node3", "node2", "node1");
        assertThat(problems()).isEmpty();
    }

    private void drainAndForget(String node) {
        simulation.availability(node, Availability.AVAILABILITY_DRAIN);
        pass();
        cluster.calls.forget(
                ForgetVolumeRequest.newBuilder().setName(MEMBERS + "@" + node).build());
        pass();
    }

    @Test
    void twoServicesKeepTheirOwnVolumesOfOneName() {
        for (int time = 0; time < 2; time++) {
            simulation.create(Specs.constrained(plain("one", 1), "node.hostname==node1"));
            simulation.create(Specs.constrained(plain("two", 1), "node.hostname==node2"));
            pass();

            assertThat(running("one")).containsExactly("node1");
            assertThat(running("two")).containsExactly("node2");
            remove("one");
            remove("two");
        }
    }

    @Test
    void theVolumeOfTheLastReplicaCanMove() {
        deploy(numbered(2));
        simulation.scale("db", 1);
        pass();

        assertThat(finish(cluster.move(MEMBERS, "node3"))).isEqualTo(StorageOperation.Step.DONE);

        simulation.scale("db", 2);
        pass();
        assertThat(running("db")).containsExactly("node3", "node2");
    }
}
