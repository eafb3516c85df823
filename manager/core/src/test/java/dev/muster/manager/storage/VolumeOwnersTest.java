package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.MEMBERS;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.ListStorageRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.storage.SimulatedDisk.Copy;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service changes, and its slots stay with their newest data. */
class VolumeOwnersTest extends DiskScenario {
    private static ServiceSpec.Builder plain(int replicas, Map<String, String> labels) {
        return mounting(Specs.replicated("db", replicas), MEMBERS, labels);
    }

    private static ServiceSpec.Builder numbered(String name, int replicas) {
        var spec = mounting(Specs.replicated(name, replicas), MEMBERS, Map.of());
        spec.getTaskBuilder().getContainerBuilder().setHostname("db-{{.Task.Slot}}");
        return spec;
    }

    /** In the order of the slots. */
    private List<String> running(String service) {
        return simulation.tasks(service).stream()
                .filter(task -> TaskStates.runs(task) && TaskStates.active(task))
                .map(Task::getNodeId)
                .toList();
    }

    private void update(ServiceSpec.Builder spec) {
        simulation.update("db", _ -> spec);
        pass(60);
    }

    private void drainFor(String node, Runnable change) {
        simulation.availability(node, Availability.AVAILABILITY_DRAIN);
        change.run();
        pass(40);
        simulation.availability(node, Availability.AVAILABILITY_ACTIVE);
        pass(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskThatWasAllowedToStartEmptyKeepsItsNewData(boolean backedUp) {
        var first = deploy(plain(1, Map.of()));
        if (backedUp) {
            backUp(MEMBERS);
        }
        drainFor(first.node, () -> update(plain(1, Map.of("muster.start-empty", "true"))));
        var second = running("db");

        update(plain(1, Map.of()));

        assertThat(running("db")).isEqualTo(second).doesNotContain(first.node);
    }

    @Test
    void aNumberedReplicaThatWasAllowedToStartEmptyKeepsItsNewData() {
        deploy(numbered("db", 2));
        var labelled = numbered("db", 2);
        labelled.getTaskBuilder()
                .getContainerBuilder()
                .getMountsBuilder(0)
                .getVolumeBuilder()
                .putLabels("muster.start-empty", "true");
        drainFor("node1", () -> update(labelled));
        update(numbered("db", 2));

        assertThat(running("db")).containsExactly("node3", "node2");
        assertThat(problems(HealthProblem.Topic.VOLUME)).isEmpty();
    }

    @Test
    void theOnlyReplicaDoesNotGetTheDataOfAnother() {
        deploy(numbered("db", 3));
        var first = disks.host(running("db").getFirst()).orElseThrow();
        simulation.scale("db", 1);
        pass(30);
        disks.hosts.remove(first);
        simulation.removeNode(first.node);
        pass(30);

        cluster.calls.forget(ForgetVolumeRequest.newBuilder().setName(MEMBERS).build());
        pass(30);

        assertThat(running("db")).isEmpty();
        assertThat(cluster.task("db").getStatus().getErr()).contains("the data of other replicas on 2 nodes");
    }

    @Test
    void numberedReplicasKeepTheirDataUnderANewName() {
        drainFor("node1", () -> deploy(numbered("db", 2)));
        var nodes = running("db");
        removeService();

        simulation.create(numbered("redis", 1));
        pass(30);
        simulation.scale("redis", 3);
        pass(30);

        assertThat(running("redis")).startsWith(nodes.toArray(String[]::new)).endsWith("node1");
    }

    @Test
    void aRenamedReplicaWaitsForItsData() {
        deploy(numbered("db", 2));
        removeService();

        drainFor("node1", () -> simulation.create(numbered("redis", 2)));

        assertThat(running("redis")).containsExactly("node1", "node2");
    }

    @Test
    void aReplicaWaitsForItsDataAlsoIfItHadNoNumberAtFirst() {
        deploy(plain(1, Map.of()));
        update(numbered("db", 1));
        update(numbered("db", 2));
        assertThat(cluster.volume(MEMBERS).getOwnersList()).containsExactly("db.1");

        drainFor("node1", () -> {});

        assertThat(running("db")).containsExactly("node1", "node2");
    }

    @Test
    void aGlobalTaskExpectsTheVolumeThatIsNamedAfterItsNode() {
        var name = "logs-node1";
        disks.host("node1")
                .orElseThrow()
                .disk
                .copies
                .put(Place.of(name), new Copy("first", 0, BitSet.valueOf(new long[] {1}), ""));

        deploy(mounting(Specs.global("db"), "logs-{{.Node.ID}}", Map.of()));

        var task = cluster.state().tasksByNode("node1").values().iterator().next();
        assertThat(SlotVolumes.expected(cluster.state(), task)).containsOnlyKeys(name);
        faults.toggleMount(disks.host("node1").orElseThrow());
        assertThat(cluster.calls.list(ListStorageRequest.getDefaultInstance()).getAdviceMap())
                .containsOnlyKeys(name + "@node1");
    }

    @Test
    void nothingIsAdvisedForTheFormerNodeOfAGlobalTaskThatRunsAgain() {
        deploy(mounting(Specs.global("db"), "logs-{{.Node.Platform.OS}}", Map.of()));
        var host = disks.host("node1").orElseThrow();
        var name = SlotVolumes.owned(cluster.state(), cluster.task("db")).getFirst();
        host.disk.copies.put(Place.of(name), new Copy("first", 0, BitSet.valueOf(new long[] {1}), ""));
        pass(5);
        host.disconnect();
        assertThat(cluster.calls.list(ListStorageRequest.getDefaultInstance()).getAdviceMap())
                .containsOnlyKeys(name + "@node1");

        var other = disks.host("node2").orElseThrow();
        other.disk.copies.putAll(host.disk.copies);
        pass(5);

        assertThat(cluster.calls.list(ListStorageRequest.getDefaultInstance()).getAdviceMap())
                .isEmpty();
    }

    @Test
    void aChangeThatEndsTheWaitForDataSaysSo() {
        faults.toggleMount(deploy(plain(1, Map.of())));
        pass(10);

        assertThat(losses(plain(1, Map.of()).setUpdate(UpdateConfig.getDefaultInstance())))
                .isEmpty();
        assertThat(losses(plain(2, Map.of())))
                .contains("db starts without the data of members, which is missing on node1");
    }

    private List<String> losses(ServiceSpec.Builder spec) {
        var changes = new ChangeSetBuilder(cluster.simulation.now(), "test")
                .update(cluster.simulation.service("db").toBuilder()
                        .setSpec(spec)
                        .build());
        return ConsequenceLists.lossTexts(Consequences.of(cluster.state(), changes));
    }

    @Test
    void numberedReplicasWithOneVolumeAreAdvisedToNameItAfterTheSlot() {
        assertThat(VolumePolicies.warnings(cluster.state(), numbered("db", 2).build()))
                .singleElement()
                .asString()
                .endsWith("use name: \"members-{{.Task.Slot}}\"");
    }
}
