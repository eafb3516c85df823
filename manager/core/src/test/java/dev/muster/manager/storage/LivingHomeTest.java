package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.Availability;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.FloatingAddress;
import dev.muster.api.HealthProblem;
import dev.muster.api.NodeState;
import dev.muster.api.PeerReport;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageResponse;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The home is down for the managers, but its host may run on. No dispatcher confirms the fences here. */
class LivingHomeTest {
    private final StorageCluster cluster = new StorageCluster(1);
    private final Simulation simulation = cluster.simulation;
    private String home = "";
    private String oldTask = "";

    private void deploy(Map<String, String> labels) {
        cluster.deploy(StorageCluster.mounting(Specs.published(Specs.replicated("db", 1), 5432, 5432), "data", labels));
        cluster.succeed();
        home = cluster.task("db").getNodeId();
        oldTask = cluster.task("db").getId();
    }

    /** The home has a backup or a newer standby copy. One other node still reaches it. */
    private void cutOff(boolean standby) {
        deploy(standby ? Map.of("muster.standby", "10s") : Map.of());
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        cluster.succeed();
        simulation.nodeState(home, NodeState.NODE_DOWN);
        report(PeerReport.newBuilder().addAnswering(home));
    }

    private void report(PeerReport.Builder peers) {
        simulation.node(cluster.other(home), node -> {
            node.getDescriptionBuilder().getNetworkBuilder().setPeers(peers);
            return node;
        });
        cluster.run(Duration.ofSeconds(1));
    }

    private StorageResponse call(String command, boolean force) {
        var restore = RestoreVolumeRequest.newBuilder().setForce(force);
        return switch (command) {
            case "promote" ->
                cluster.calls.promote(PromoteVolumeRequest.newBuilder()
                        .setName("data")
                        .setForce(force)
                        .build());
            case "restore" -> cluster.calls.restore(restore.setName("data").build());
            case "missing" -> cluster.calls.restore(restore.setMissing(true).build());
            default -> {
                cluster.report(cluster.other(home), "data", true);
                yield cluster.calls.adopt(AdoptVolumeRequest.newBuilder()
                        .setName("data")
                        .setNode(cluster.other(home))
                        .setForce(force)
                        .build());
            }
        };
    }

    private String refusal(String command) {
        try {
            return String.join(" ", call(command, false).getRefusalsList());
        } catch (ControlFailure e) {
            return e.text();
        }
    }

    private Task old() {
        return cluster.state().task(oldTask).orElseThrow();
    }

    private String status() {
        return Health.NONE
                .next(cluster.state(), UsageView.NOTHING, simulation.now())
                .problems(HealthProblem.Topic.NODE, home)
                .getFirst()
                .getWhy();
    }

    private void assertStartsAfterTheFence() {
        cluster.succeed();
        assertThat(old()).matches(Fences::isPending);
        assertThat(cluster.task("db").getNodeId()).isEmpty();

        simulation.replace(Fences.confirmed(old(), simulation.now()));
        cluster.succeed();
        assertThat(cluster.task("db")).matches(TaskStates::runs);
        assertThat(status()).contains("A replaced task of db may still run there", "The connected nodes refuse");
    }

    @ParameterizedTest
    @CsvSource({"promote, true", "restore, false", "missing, true", "missing, false", "adopt, false"})
    void otherDataNeedsForceAndAFence(String command, boolean standby) {
        cutOff(standby);
        assertThat(refusal(command)).contains(cluster.other(home) + " still reaches it", "switch it off", "--force");

        assertThat(call(command, true).getWarningsList()).anyMatch(warning -> warning.endsWith("switch that host off"));
        assertStartsAfterTheFence();
        assertThat(status()).doesNotContain("Its tasks run on other nodes");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSlotStartsEmptyAfterAFence(boolean labelledBefore) {
        var label = Map.of("muster.start-empty", "true");
        deploy(labelledBefore ? label : Map.of());
        simulation.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(Duration.ofSeconds(1));
        simulation.update("db", spec -> {
            spec.getTaskBuilder()
                    .getContainerBuilder()
                    .getMountsBuilder(0)
                    .getVolumeBuilder()
                    .putAllLabels(label);
            return spec;
        });
        assertStartsAfterTheFence();
    }

    @Test
    void aFencedTaskKeepsItsAddressUntilItHasEnded() {
        cutOff(false);
        call("restore", true);
        assertStartsAfterTheFence();
        cluster.run(Duration.ofDays(2));
        assertThat(cluster.state().tasksByNetwork("ingress")).containsKey(oldTask);

        simulation.nodeState(home, NodeState.NODE_READY);
        cluster.succeed();
        assertThat(cluster.state().tasksByNetwork("ingress")).doesNotContainKey(oldTask);
    }

    @Test
    void aDrainFencesNoTaskWhoseDataIsAwaited() {
        cutOff(true);
        simulation.availability(home, Availability.AVAILABILITY_DRAIN);
        cluster.succeed();
        assertThat(old()).matches(task -> TaskStates.stopRequested(task) && !task.hasFence());
    }

    private void addFloatingAddress(String candidate) {
        var address = FloatingAddress.newBuilder().setId("a").setUnsettledSince(Timestamps.of(Instant.EPOCH));
        address.getSpecBuilder().setName("web");
        address.addCandidatesBuilder().setNodeId(candidate);
        simulation.replace(cluster.state().cluster().orElseThrow().toBuilder()
                .addFloatingAddresses(address)
                .build());
    }

    @Test
    void aCandidateIsFencedWhileItIsDown() {
        cutOff(false);
        addFloatingAddress(home);
        assertThat(AddressCandidates.fenced(cluster.state())).isEmpty();
        assertThat(Fences.fenced(
                        cluster.state(), old().toBuilder().clearNetworks().build(), simulation.now()))
                .matches(Fences::isPending);

        call("restore", true);
        cluster.succeed();
        addFloatingAddress(home);
        assertThat(AddressCandidates.fenced(cluster.state())).containsExactly(home);
        simulation.nodeState(home, NodeState.NODE_READY);
        assertThat(AddressCandidates.fenced(cluster.state())).isEmpty();
    }

    /** The home is cut off, and its promotion waits for the fence. Returns the node that is neither home nor standby. */
    private String beginFence() {
        cutOff(true);
        call("promote", true);
        cluster.succeed();
        return cluster.other(home, cluster.volume("data").getStandby().getNodeId());
    }

    private void loseDaemon(String nodeId) {
        addFloatingAddress(nodeId);
        simulation.nodeState(nodeId, NodeState.NODE_DOWN);
        simulation.node(cluster.other(home, nodeId), node -> {
            node.getDescriptionBuilder()
                    .getNetworkBuilder()
                    .getPeersBuilder()
                    .addAnswering(home)
                    .addAnswering(nodeId);
            return node;
        });
    }

    @Test
    void aRunningNodeThatHasMissedTheFenceIsNamedAndServesNoAddress() {
        var deaf = beginFence();
        loseDaemon(deaf);
        assertThat(AddressCandidates.fenced(cluster.state())).containsExactly(home, deaf);

        simulation.replace(Fences.confirmed(old(), simulation.now()));
        cluster.succeed();
        var warning = "published ports of " + deaf + ", which is down too, may still reach the old task";
        assertThat(cluster.state().operations().values())
                .anyMatch(operation -> operation.getWarning().contains(warning));
        assertThat(status()).contains(warning);

        simulation.nodeState(deaf, NodeState.NODE_READY);
        assertThat(AddressCandidates.fenced(cluster.state())).containsExactly(home);
        assertThat(status()).doesNotContain(warning);
    }

    @Test
    void aNodeThatGoesDownAfterItHasAppliedTheFenceKeepsItsAddress() {
        var other = beginFence();
        assertStartsAfterTheFence();
        cluster.run(Duration.ofSeconds(1));
        loseDaemon(other);
        assertThat(AddressCandidates.fenced(cluster.state())).containsExactly(home);
        assertThat(status()).doesNotContain("down too");
    }

    @Test
    void aHostThatRunsMayHoldAFloatingAddress() {
        cutOff(false);
        addFloatingAddress(home);

        assertThat(Health.NONE
                        .next(cluster.state(), UsageView.NOTHING, simulation.now())
                        .problems(HealthProblem.Topic.ADDRESS, "web"))
                .map(problem -> problem.getText() + ": " + problem.getWhy())
                .singleElement()
                .asString()
                .startsWith("has no known holder")
                .endsWith(home + " is down, but its host is running, and may hold it.");
    }

    @Test
    void onlyReportedSilenceMeansThatNobodyReachesTheHost() {
        cutOff(true);
        assertThat(status()).contains("Its host is running");
        assertThat(old().getStatus().getErr()).contains("otherwise switch " + home + " off, and then use the standby");

        report(PeerReport.newBuilder());
        assertThat(status()).contains("It is not known yet");
        assertThat(refusal("promote")).contains("not known yet");

        report(PeerReport.newBuilder().addSilent(home));
        cluster.run(Duration.ofMinutes(20));
        assertThat(status()).contains("Nobody reaches its host");
        assertThat(call("promote", false).getWarningsList()).anyMatch(one -> one.contains("(20 minutes until now)"));
        assertStartsAfterTheFence();
    }

    @Test
    void aPromotionGoesOnWithoutConfirmationsAndSaysSo() {
        cutOff(true);
        var id = call("promote", true).getOperations(0).getId();
        cluster.succeed();
        cluster.run(Duration.ofSeconds(30));
        cluster.succeed();

        assertThat(cluster.task("db")).matches(TaskStates::runs);
        assertThat(cluster.state().operations().get(id).getWarning()).contains("not all nodes have confirmed");
        assertThat(status()).contains("Not all nodes have confirmed");
    }

    @Test
    void aHomeThatReturnsDuringTheFenceKeepsTheVolume() {
        cutOff(true);
        call("promote", true);
        cluster.succeed();
        simulation.nodeState(home, NodeState.NODE_READY);
        cluster.succeed();

        assertThat(cluster.task("db"))
                .matches(task -> TaskStates.runs(task)
                        && !task.hasFence()
                        && task.getNodeId().equals(home));
    }

    @Test
    void aCancelledPromotionLiftsItsFence() {
        cutOff(true);
        var id = call("promote", true).getOperations(0).getId();
        cluster.succeed();
        assertThat(old().hasFence()).isTrue();
        cluster.calls.cancel(
                CancelStorageOperationRequest.newBuilder().setId(id).build());
        cluster.succeed();

        assertThat(old().hasFence()).isFalse();
        assertThat(cluster.task("db").getNodeId()).isEmpty();
    }

    @Test
    void aFenceOutlastsItsService() {
        cutOff(true);
        call("promote", true);
        assertStartsAfterTheFence();
        simulation.remove("db");
        cluster.run(Duration.ofDays(2));
        assertThat(status()).contains("A replaced task of db");

        simulation.removeNode(home);
        cluster.succeed();
        assertThat(cluster.state().services()).isEmpty();
    }

    @Test
    void aNewNodeAtItsAddressIsNotTheOldHost() {
        cutOff(false);
        var address = cluster.state().node(home).orElseThrow().getStatus().getAddress();
        var rejoined = Specs.node("rejoined");
        rejoined.getStatusBuilder().setState(NodeState.NODE_READY).setAddress(address);
        simulation.put(rejoined.build());
        simulation
                .control()
                .nodes()
                .remove(RemoveNodeRequest.newBuilder().setId(home).build());
        assertThat(cluster.state().node(home)).isEmpty();
    }

    @Test
    void itsNodeIsNotRemovedWithoutForce() {
        cutOff(false);
        assertThatThrownBy(() -> simulation
                        .control()
                        .nodes()
                        .remove(RemoveNodeRequest.newBuilder().setId(home).build()))
                .hasMessageContaining("db may still take writes there");
    }

    @ParameterizedTest
    @ValueSource(strings = {"promote", "restore"})
    void noCopyIsChosenWhileTheStandbyNodeIsUnknown(String command) {
        cutOff(true);
        simulation.nodeState(cluster.volume("data").getStandby().getNodeId(), NodeState.NODE_UNKNOWN);
        assertThat(refusal(command)).contains("not marked as down yet");
    }

    @Test
    void aTaskThatHadCrashedIsNotSaidToRunElsewhere() {
        deploy(Map.of());
        cluster.deploy(Specs.replicated("web", 6));
        simulation.availability(home, Availability.AVAILABILITY_PAUSE);
        simulation.crash(old());
        cluster.run(Duration.ofMinutes(5));
        simulation.nodeState(home, NodeState.NODE_DOWN);
        cluster.succeed();

        assertThat(status()).endsWith("1 of its tasks does not run on another node yet.");
    }

    @Test
    void aFailedCopyNamesTheHomeIfTheErrorIsFromThere() {
        deploy(Map.of("muster.standby", "10s"));
        cluster.run(Duration.ofSeconds(15));
        var standby = cluster.volume("data").getStandby().getNodeId();
        var report = StorageReport.newBuilder()
                .setWorkId(cluster.work(standby).getFirst().getId())
                .setError("containerd did not respond")
                .setSenderFailed(true);
        simulation.replace(StorageAssignments.reported(cluster.state(), standby, report.build())
                .orElseThrow());
        simulation.settle();

        assertThat(cluster.volume("data").getStandbyFailure().getNode()).isEqualTo(home);
    }
}
