package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.api.GlobalMode;
import dev.muster.api.Mount;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.NodeState;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.VolumeListStatus;
import dev.muster.api.VolumeOptions;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.VolumeNeeds;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for data of which only a node can say where it is. */
class DataPlacesTest extends PlaceScenario {
    @ParameterizedTest
    @EnumSource(names = {"LOCAL_DIRECTORY", "IMAGE_VOLUME"})
    void aNewLeaderStoresWhatTheLastOneWasOnlyTold(Storage kind) {
        storage.deploy(kind.spec("db", 1));
        var told = storage.task("db").toBuilder();
        told.getStatusBuilder().getContainerBuilder().addFoundMounts(kind.found());
        cluster.replace(told.build());

        cluster.changeLeader();
        storage.run(Duration.ofSeconds(1));

        assertThat(DataPlaces.all(cluster.state()).count()
                        + cluster.service("db").getKeptVolumesCount())
                .isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL_DIRECTORY", "IMAGE_VOLUME"})
    void aDrainedTaskWaitsForItsData(Storage kind) {
        var home = deploy(kind);

        cluster.availability(home, Availability.AVAILABILITY_DRAIN);
        storage.run(Duration.ofMinutes(5));
        assertThat(running()).isEmpty();
        assertThat(storage.task("db").getStatus().getErr()).contains(kind.data(), home);

        cluster.availability(home, Availability.AVAILABILITY_ACTIVE);
        run(kind);
        assertThat(running()).map(Task::getNodeId).containsExactly(home);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL_DIRECTORY", "IMAGE_VOLUME"})
    void onlyForgettingGivesUpTheDataOfARemovedNode(Storage kind) {
        var home = deploy(kind);

        cluster.nodeState(home, NodeState.NODE_DOWN);
        storage.run(Duration.ofHours(25));
        cluster.removeNode(home);
        storage.run(Duration.ofMinutes(5));
        assertThat(running()).isEmpty();
        assertThat(storage.task("db").getStatus().getErr()).contains("muster volume forget " + kind.data());

        forget(kind.data());
        run(kind);
        assertThat(running()).hasSize(1);
        if (kind == Storage.LOCAL_DIRECTORY) {
            assertThatThrownBy(() -> update(kind.spec("db", 2))).hasMessageContaining("a second task");
        }
    }

    @Test
    void aDrainNamesTheDirectoriesForWhichTasksWait() {
        var home = deploy(Storage.LOCAL_DIRECTORY);
        Supplier<List<String>> said = () -> LeavingNode.warnings(
                        cluster.state(), cluster.state().node(home).orElseThrow())
                .getDrainList();

        assertThat(said.get()).singleElement().asString().endsWith("muster volume forget /srv/db@db");

        cluster.availability(home, Availability.AVAILABILITY_DRAIN);
        forget("/srv/db@db");
        assertThat(said.get()).isEmpty();
    }

    @Test
    void aVolumeIsNotMovedAwayFromItsTasksDirectory() {
        var spec = Storage.LOCAL_DIRECTORY.spec("db", 1);
        Specs.addVolume(spec, "files", "/files");
        deploy(Storage.LOCAL_DIRECTORY, spec);

        assertThatThrownBy(() -> storage.calls.move(
                        MoveVolumeRequest.newBuilder().setName("files").build()))
                .hasMessageContaining("muster volume forget /srv/db@db");
    }

    @Test
    void servicesThatWriteToOneDirectoryStartTogether() {
        List.of("db", "export", "cleanup").forEach(name -> cluster.create(Storage.LOCAL_DIRECTORY.spec(name, 1)));
        storage.run(Duration.ofMinutes(1));

        assertThat(running())
                .hasSize(3)
                .map(Task::getNodeId)
                .containsOnly(storage.task("db").getNodeId());
    }

    @ParameterizedTest
    @EnumSource(
            value = Mount.Type.class,
            names = {"BIND", "VOLUME"})
    void furtherWritersGoToTheDataOfTheFirst(Mount.Type type) {
        var spec = Specs.labelled(Specs.replicated("db", 1), "muster.writers", "several");
        Specs.addVolume(spec, type == Mount.Type.BIND ? DIRECTORY : "data", "/data")
                .setType(type);
        storage.deploy(spec);
        if (type == Mount.Type.BIND) {
            run(Storage.LOCAL_DIRECTORY);
        }
        var home = storage.task("db").getNodeId();

        update(spec.setReplicated(ReplicatedMode.newBuilder().setReplicas(3)));
        storage.run(Duration.ofMinutes(1));

        assertThat(running()).map(Task::getNodeId).containsExactly(home, home, home);
    }

    @Test
    void aServiceThatIsCreatedAgainReturnsToItsDirectory() {
        var home = deploy(Storage.LOCAL_DIRECTORY);
        cluster.remove("db");
        storage.deploy(Specs.constrained(Specs.replicated("busy", 5), "node.id==" + home));

        assertThat(deploy(Storage.LOCAL_DIRECTORY)).isEqualTo(home);
    }

    @Test
    void aTaskOnSharedStorageLeavesADrainedNode() {
        var home = deploy(Storage.SHARED_DIRECTORY);

        cluster.availability(home, Availability.AVAILABILITY_DRAIN);
        run(Storage.SHARED_DIRECTORY);

        assertThat(running()).map(Task::getNodeId).hasSize(1).doesNotContain(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "drain", "update", "rename"})
    void aWriterOnSharedStorageThatCannotBeFrozenIsWaitedFor(String meanwhile) {
        var kind = Storage.SHARED_DIRECTORY;
        var home = deploy(kind);
        assertThat(storage.task("db").hasLease()).isTrue();

        cluster.nodeState(home, NodeState.NODE_DOWN);
        switch (meanwhile) {
            case "drain" -> cluster.availability(home, Availability.AVAILABILITY_DRAIN);
            case "update" -> update(Specs.image(kind.spec("db", 1), "newer"));
            case "rename" -> {
                cluster.remove("db");
                cluster.create(kind.spec("pg", 1));
            }
            default -> {}
        }
        // After a day, other tasks of a node that is down are given up.
        storage.run(meanwhile.equals("nothing") ? Duration.ofHours(25) : Duration.ofMinutes(10));
        assertThat(running()).map(Task::getNodeId).containsExactly(home);

        cluster.removeNode(home);
        run(kind);
        assertThat(running()).map(Task::getNodeId).hasSize(1).doesNotContain(home);
    }

    @Test
    void aWriterOnSharedStorageMovesOnceItIsFrozen() {
        var leased = new FailoverCluster(1, 2);
        var spec = Specs.replicated("db", 1);
        Specs.addVolume(spec, DIRECTORY, "/data").setType(Mount.Type.BIND);
        var told = leased.deploy(spec).toBuilder();
        told.getStatusBuilder().getContainerBuilder().addFoundMounts(Storage.SHARED_DIRECTORY.found());
        leased.simulation.replace(told.build());
        leased.run(5);
        var old = leased.current(told.build());
        assertThat(Leases.isEnforced(old)).isTrue();
        assertThat(old.getLease().getStandbyNode()).isEmpty();

        leased.slow.addAll(leased.state().nodes().keySet());
        leased.lose(old.getNodeId(), false);
        leased.run(300);
        assertThat(leased.cluster.task("db").getId()).isEqualTo(old.getId());

        leased.slow.clear();
        leased.run(30);
        assertThat(leased.cluster.task("db").getNodeId()).isNotIn("", old.getNodeId());
        assertThat(leased.cluster.task("db").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
    }

    @Test
    void aWriterOnSharedStorageMovesAgainWithinAnHourAndWhileManyNodesAreDown() {
        var leased = new FailoverCluster(1, 3);
        var spec = Specs.replicated("db", 1);
        Specs.addVolume(spec, DIRECTORY, "/data").setType(Mount.Type.BIND);
        leased.deploy(spec);
        leased.state().nodes().keySet().stream()
                .skip(1)
                .forEach(id -> leased.simulation.availability(id, Availability.AVAILABILITY_ACTIVE));

        for (int loss = 1; loss <= 2; loss++) {
            var told = leased.cluster.task("db").toBuilder();
            told.getStatusBuilder().getContainerBuilder().addFoundMounts(Storage.SHARED_DIRECTORY.found());
            leased.simulation.replace(told.build());
            leased.run(30);

            leased.lose(told.getNodeId(), false);
            leased.run(300);

            assertThat(leased.cluster.task("db").getNodeId()).isNotIn("", told.getNodeId());
            assertThat(leased.cluster.task("db").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        }
    }

    @Test
    void severalWritersAreNotWaitedFor() {
        var kind = Storage.SHARED_DIRECTORY;
        var home = deploy(kind, Specs.labelled(kind.spec("db", 1), "muster.writers", "several"));

        cluster.nodeState(home, NodeState.NODE_DOWN);
        run(kind);

        assertThat(running()).map(Task::getNodeId).anyMatch(node -> !node.equals(home));
    }

    @ParameterizedTest
    @EnumSource
    void startFirstStopsTheOnlyWriterFirst(Storage kind) {
        var spec =
                kind.spec("db", 1).setUpdate(Specs.update(1, Duration.ZERO).setOrder(UpdateConfig.Order.START_FIRST));
        deploy(kind, spec);
        cluster.always(() -> assertThat(running()).hasSizeLessThan(2));

        update(Specs.image(spec, "newer"));
        run(kind);

        assertThat(running()).map(Task::getRevision).containsExactly(2L);
    }

    @Test
    void replicasThatAreAddedToAReaderGoToTheFiles() {
        storage.deploy(StorageCluster.mounting(Specs.replicated("db", 1), "files", Map.of()));
        var reader = Specs.replicated("web", 1);
        Specs.addVolume(reader, "files", "/files").setReadOnly(true);
        cluster.create(reader);
        storage.run(Duration.ofMinutes(1));

        cluster.update(
                "web",
                spec -> spec.setReplicated(spec.getReplicated().toBuilder().setReplicas(3)));
        storage.run(Duration.ofMinutes(1));

        var home = storage.task("db").getNodeId();
        assertThat(running()).hasSize(4).map(Task::getNodeId).containsOnly(home);

        cluster.availability(home, Availability.AVAILABILITY_DRAIN);
        storage.run(Duration.ofMinutes(10));
        assertThat(running()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addedReplicasMoveWithTheirVolume(boolean writes) {
        storage.deploy(StorageCluster.mounting(Specs.replicated("db", 1), "files", Map.of()));
        var web = Specs.image(Specs.replicated("web", 1), "web");
        web.getAnnotationsBuilder().putAllLabels(writes ? Map.of("muster.writers", "several") : Map.of());
        Specs.addVolume(web, "files", "/files").setReadOnly(!writes);
        cluster.create(web);
        storage.run(Duration.ofMinutes(1));
        cluster.update(
                "web",
                spec -> spec.setReplicated(spec.getReplicated().toBuilder().setReplicas(3)));
        storage.run(Duration.ofMinutes(1));

        storage.calls.move(
                MoveVolumeRequest.newBuilder().setName("files").setNode("node3").build());
        storage.succeed();
        storage.run(Duration.ofMinutes(1));

        assertThat(running()).hasSize(4).map(Task::getNodeId).containsOnly("node3");
    }

    @Test
    void aGlobalServiceKeepsItsImageVolumeOnEachNode() {
        storage.deploy(Storage.IMAGE_VOLUME.spec("db", 1).setGlobal(GlobalMode.getDefaultInstance()));
        run(Storage.IMAGE_VOLUME);
        var nodes = running().stream().map(Task::getNodeId).toList();

        cluster.update("db", spec -> spec.setTask(spec.getTask().toBuilder().setForceUpdate(1)));
        storage.run(Duration.ofMinutes(2));

        assertThat(running()).hasSizeGreaterThan(1).map(Task::getNodeId).containsExactlyInAnyOrderElementsOf(nodes);
        assertThat(running()).allSatisfy(task -> {
            assertThat(DataPlaces.assigned(cluster.state(), task).getKeepsVolumesOf())
                    .isEqualTo(task.getId());
            assertThat(ServiceMounts.of(cluster.state().revision(task)))
                    .map(Mount::getSource)
                    .containsExactly(KEPT);
        });
    }

    @Test
    void aKeptVolumeIsNeededUntilItsServiceIsRemoved() {
        var home = deploy(Storage.IMAGE_VOLUME);
        cluster.scale("db", 0);
        storage.run(Duration.ofMinutes(1));
        assertThat(VolumeNeeds.unneeded(cluster.state(), home, List.of(KEPT))).isEmpty();

        cluster.remove("db");
        storage.run(Duration.ofMinutes(1));
        assertThat(VolumeNeeds.unneeded(cluster.state(), home, List.of(KEPT))).containsExactly(KEPT);
    }

    @Test
    void anExternalVolumeIsUsedOnlyWhereItExists() {
        var spec = Specs.labelled(Specs.replicated("db", 2), "com.docker.stack.namespace", "shop");
        Specs.addVolume(spec, "outside", "/data").setVolume(VolumeOptions.getDefaultInstance());
        storage.deploy(spec);
        assertThat(storage.task("db").getStatus().getErr()).contains("muster volume create outside");

        cluster.node(
                "node2",
                node -> node.setVolumeList(VolumeListStatus.newBuilder().addMounted("outside")));
        cluster.run(Duration.ofMinutes(1));

        assertThat(running()).map(Task::getNodeId).containsExactly("node2", "node2");
    }
}
