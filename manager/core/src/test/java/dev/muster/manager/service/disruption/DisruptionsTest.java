package dev.muster.manager.service.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.NodeState;
import dev.muster.api.ReplaceTaskRequest;
import dev.muster.api.Task;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DisruptionsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTES = Duration.ofMinutes(2);
    private static final String OVERRIDE =
            ". To let all stop at once: muster service update -d --update-parallelism 0 db";

    private final Simulation cluster = new Simulation(3);
    private final Quorum quorum = new Quorum(cluster);
    private final StorageCluster storage = quorum.storage();

    private List<String> images(String service) {
        return quorum.serving(service).stream()
                .map(task ->
                        cluster.state().revision(task).getTask().getContainer().getImage())
                .toList();
    }

    private void override() {
        cluster.update("db", spec -> spec.setUpdate(spec.getUpdate().toBuilder().setParallelism(0)));
    }

    @Test
    void aDrainStopsOneReplicaAfterTheOtherWithTheDelayBetween() {
        quorum.deployOnOneNode(Quorum.web("web", 3));
        cluster.trace().restart(cluster.now());

        quorum.drain("node1");
        cluster.run(MINUTES);

        assertThat(cluster.trace()
                        .text()
                        .lines()
                        .filter(line -> line.matches(".*(to be shutdown|is running)"))
                        .map(line -> line.strip().replaceAll("web\\.\\d", "")))
                .containsExactly(
                        "0 s  a to be shutdown",
                        "2 s  b is running",
                        "12 s  a to be shutdown",
                        "14 s  b is running",
                        "24 s  a to be shutdown",
                        "26 s  b is running");
    }

    @Test
    void aDrainThatTakesLongerThanAnyDeadlineKeepsTheLimit() {
        quorum.deployOnOneNode(Quorum.web("web", 8).setUpdate(Specs.update(2, Duration.ofMinutes(5))));
        quorum.keep("web", 6);

        quorum.drain("node1");
        cluster.run(Duration.ofMinutes(14));
        assertThat(quorum.serving("web"))
                .filteredOn(task -> task.getNodeId().equals("node1"))
                .hasSize(2);
        cluster.run(MINUTES);

        assertThat(quorum.serving("web"))
                .hasSize(8)
                .noneMatch(task -> task.getNodeId().equals("node1"));
    }

    @Test
    void aChangedLabelStopsOneReplicaAfterTheOther() {
        quorum.deployOnOneNode(Specs.constrained(Quorum.web("web", 3), "node.labels.old != yes"));
        quorum.keep("web", 2);

        cluster.node("node1", node -> Specs.labelled(node, "old", "yes"));
        cluster.run(MINUTES);

        assertThat(quorum.serving("web"))
                .hasSize(3)
                .noneMatch(task -> task.getNodeId().equals("node1"));
    }

    @Test
    void aNodeBecomesEmptyAlthoughTheReplacementsOfAnOrdinaryServiceNeverRun() {
        quorum.deployOnOneNode(Quorum.web("web", 2));
        cluster.agents().image("v1", new Behaviour.Hangs());

        quorum.drain("node1");
        cluster.run(Duration.ofMinutes(9));
        assertThat(quorum.serving("web")).hasSize(1);
        cluster.run(Duration.ofMinutes(3));

        assertThat(quorum.serving("web")).isEmpty();
    }

    @Test
    void threeDrainsStopOneMemberAndTheOthersSayWhyTheyWait() {
        storage.deploy(Quorum.members("db", 3));
        quorum.keep("db", 2);
        var first = quorum.node("db", 1);
        quorum.drain(first);
        cluster.settle();

        cluster.state().nodes().keySet().forEach(quorum::drain);
        cluster.run(HOUR);

        assertThat(quorum.waits())
                .hasSize(2)
                .allMatch(text -> text.startsWith(
                        "waits for db.1 to be healthy (" + first + " is drained: make it active again)"));
        assertThat(ServiceHealth.of(cluster.state(), cluster.service("db"), cluster.now())
                        .reason())
                .contains(" The stop of db.2 waits for db.1 to be healthy")
                .endsWith(OVERRIDE);

        quorum.activate(first);
        cluster.run(MINUTES);
        assertThat(quorum.slots("db")).hasSize(2).contains(1L);
    }

    @Test
    void anUpdateWaitsForAMemberWhoseNodeIsDown() {
        storage.deploy(Quorum.members("db", 3));
        quorum.keep("db", 2);
        var lost = quorum.node("db", 3);
        cluster.nodeState(lost, NodeState.NODE_DOWN);

        cluster.update("db", spec -> Specs.image(spec, "v2"));
        cluster.run(HOUR);
        assertThat(images("db")).containsExactly("v1", "v1");

        cluster.nodeState(lost, NodeState.NODE_READY);
        cluster.run(MINUTES);
        assertThat(images("db")).containsExactly("v2", "v2", "v2");
        assertThat(quorum.waits()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberWhoseDataIsGivenUpStartsInTheVersionThatWaitsForIt(boolean removed) {
        cluster.put(Specs.node("node4").build());
        storage.deploy(Quorum.members("db", 3));
        quorum.keep("db", 2);
        var lost = quorum.node("db", 3);
        cluster.nodeState(lost, NodeState.NODE_DOWN);
        cluster.run(MINUTES);
        cluster.update("db", spec -> Specs.image(spec, "v2"));
        cluster.run(MINUTES);

        if (removed) {
            cluster.removeNode(lost);
            cluster.run(MINUTES);
        }
        for (var id : cluster.state().volumeIndex().homedOn(lost).keySet()) {
            storage.calls.forget(ForgetVolumeRequest.newBuilder().setName(id).build());
        }
        cluster.run(MINUTES);

        assertThat(images("db")).containsExactly("v2", "v2", "v2");
        assertThat(cluster.tasks("db"))
                .filteredOn(task -> task.getSlot() == 3 && task.getRevision() == 1)
                .map(Task::getNodeId)
                .isSubsetOf(lost);
    }

    @Test
    void aNodeThatReturnsMustFirstReportItsMember() {
        storage.deploy(Quorum.members("db", 3));
        quorum.keep("db", 2);
        var lost = quorum.serving("db").getLast();
        cluster.nodeState(lost.getNodeId(), NodeState.NODE_DOWN);
        quorum.drain(quorum.node("db", 1));
        cluster.run(MINUTES);

        cluster.nodeState(lost.getNodeId(), NodeState.NODE_READY);
        cluster.run(Duration.ofSeconds(3));
        assertThat(quorum.waits()).singleElement().asString().contains("has just connected");
        cluster.crash(lost);
        cluster.run(MINUTES);

        assertThat(quorum.slots("db")).containsExactlyInAnyOrder(2L, 3L);
    }

    @Test
    void aMemberWhoseHostIsSilentCountsBeforeItsNodeIsDown() {
        storage.deploy(Quorum.members("db", 3));
        cluster.node(
                quorum.node("db", 3),
                node -> node.setStatus(node.getStatus().toBuilder().setAddress("192.0.2.3")));
        reportSilent(List.of("192.0.2.3"), 1, 2);

        quorum.drain(quorum.node("db", 1));
        cluster.run(MINUTES);
        assertThat(quorum.waits()).singleElement().asString().contains("db.3 ", "does not respond");

        reportSilent(List.of(), 2);
        cluster.run(MINUTES);
        assertThat(quorum.slots("db")).containsExactlyInAnyOrder(2L, 3L);
    }

    private void reportSilent(List<String> addresses, long... slots) {
        for (long slot : slots) {
            cluster.node(quorum.node("db", slot), node -> {
                node.getDescriptionBuilder()
                        .getNetworkBuilder()
                        .clearSilentHosts()
                        .addAllSilentHosts(addresses);
                return node;
            });
        }
    }

    @Test
    void parallelismZeroEndsTheWait() {
        storage.deploy(Quorum.members("db", 3));
        quorum.drain(quorum.node("db", 3));
        cluster.run(MINUTES);
        cluster.update("db", spec -> Specs.image(spec, "v2"));
        cluster.run(HOUR);
        assertThat(quorum.waits())
                .singleElement()
                .asString()
                .startsWith("waits for db.3 ")
                .endsWith(OVERRIDE);

        override();
        cluster.run(MINUTES);

        assertThat(images("db")).containsExactly("v2", "v2");
    }

    @Test
    void theAdviceBesideAPausedUpdateStopsOneMemberAndResumesNothing() {
        storage.deploy(Quorum.members("db", 3));
        cluster.agents().image("bad", new Behaviour.FailsToStart());
        cluster.update("db", spec -> Specs.image(spec, "bad"));
        cluster.run(MINUTES);
        quorum.drain(quorum.node("db", 3));
        cluster.run(MINUTES);
        assertThat(quorum.waits())
                .singleElement()
                .asString()
                .contains("muster service replace db.3")
                .doesNotContain("parallelism");

        cluster.control()
                .tasks()
                .requestReplacement(
                        ReplaceTaskRequest.newBuilder().setId("db.3").build());
        cluster.run(MINUTES);

        assertThat(quorum.slots("db")).containsExactly(2L);
        assertThat(cluster.state().tasksByNode(quorum.node("db", 3)).values()).noneMatch(TaskStates::holds);
    }

    @Test
    void aResumedUpdateThatStillFailsPausesAgainAndAdvisesARollback() {
        storage.deploy(Quorum.members("db", 3));
        quorum.keep("db", 2);
        cluster.agents().image("bad", new Behaviour.FailsToStart());
        cluster.update("db", spec -> Specs.image(spec, "bad"));
        cluster.run(MINUTES);

        cluster.update("db", spec -> spec);
        cluster.run(HOUR);
        assertThat(quorum.waits())
                .singleElement()
                .asString()
                .containsSubsequence("muster service rollback db", "muster service replace")
                .doesNotContain("parallelism");
        assertThat(cluster.service("db").getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.PAUSED);

        cluster.rollBack("db");
        cluster.run(MINUTES);
        assertThat(images("db")).containsExactly("v1", "v1", "v1");
    }

    @Test
    void aReplacementOnRequestLetsAnUpdateGoOnByOneMember() {
        storage.deploy(Quorum.members("db", 3));
        quorum.drain(quorum.node("db", 3));
        cluster.run(MINUTES);
        cluster.update("db", spec -> Specs.image(spec, "v2"));
        cluster.run(MINUTES);

        cluster.control()
                .tasks()
                .requestReplacement(
                        ReplaceTaskRequest.newBuilder().setId("db.1").build());
        cluster.run(MINUTES);

        assertThat(images("db")).containsExactly("v2", "v1");
    }

    @Test
    void aRepairReachesAllBrokenMembersAtOnce() {
        cluster.agents().image("v1", new Behaviour.FailsToStart());
        storage.deploy(Quorum.members("db", 3));
        cluster.run(MINUTES);
        // As with a health check that needs a quorum.
        cluster.agents()
                .starting(task -> cluster.tasks("db").stream()
                                .filter(other -> other.getRevision() == 2)
                                .count()
                        >= 2);

        cluster.update("db", spec -> Specs.image(spec, "v2"));
        cluster.run(MINUTES);

        assertThat(images("db")).containsExactly("v2", "v2", "v2");
    }

    @Test
    void aMemberThatBreaksWhileAnotherIsPreparedIsUpdatedFirst() {
        storage.deploy(Quorum.members("db", 3));
        quorum.keep("db", 2);
        cluster.agents().stuck(task -> task.getRevision() == 2);
        cluster.update("db", spec -> Specs.image(spec, "v2"));
        cluster.settle();
        cluster.agents().image("v1", new Behaviour.FailsToStart());
        cluster.crash(quorum.serving("db").getLast());
        cluster.settle();

        cluster.agents().stuck(_ -> false);
        cluster.run(MINUTES);

        assertThat(images("db")).containsExactly("v2", "v2", "v2");
    }

    @Test
    void aSingleReplicaNeverWaits() {
        storage.deploy(Quorum.members("db", 1));

        quorum.drain(quorum.node("db", 1));
        cluster.settle();

        assertThat(quorum.serving("db")).isEmpty();
    }
}
