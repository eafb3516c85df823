package dev.muster.manager.service.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.SpreadVolumesRequest;
import dev.muster.api.Task;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members that move with their volumes. */
class MemberMovesTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTES = Duration.ofMinutes(2);
    private static final String OVERRIDE =
            ". To let all stop at once: muster service update -d --update-parallelism 0 db";

    private final Simulation cluster = new Simulation(3);
    private final Quorum quorum = new Quorum(cluster);
    private final StorageCluster storage = quorum.storage();

    @Test
    void aSecondMemberOnADrainedNodeAdvisesToMoveTheVolumes() {
        quorum.deployOnOneNode(Quorum.members("db", 2));

        quorum.drain("node1");
        cluster.run(HOUR);

        assertThat(quorum.waits())
                .singleElement()
                .asString()
                .contains(
                        "(node1 is drained: make it active again). Both are on that node: drain it with --move-volumes");
    }

    @Test
    void movesOfTwoMembersTakeTurns() {
        quorum.deployOnOneNode(Quorum.members("db", 3));
        quorum.keep("db", 2);

        storage.calls.moveAll(
                MoveNodeVolumesRequest.newBuilder().setNode("node1").build());
        IntStream.range(0, 6).forEach(_ -> storage.succeed());

        assertThat(quorum.serving("db")).map(Task::getNodeId).hasSize(3).containsOnly("node2", "node3");
    }

    @Test
    void aMoveThatWaitsSaysWhyAndLetsBackupsPass() {
        cluster.put(Specs.node("node4").build());
        storage.deploy(Quorum.members("db", 3));
        var drained = quorum.node("db", 1);
        quorum.drain(drained);
        cluster.run(MINUTES);
        var move = storage.move("db-2", "").getOperations(0).getId();
        storage.succeed();

        var backup = storage.calls
                .backup(BackupVolumeRequest.newBuilder().setName("db-2").build())
                .getOperations(0)
                .getId();
        storage.succeed();

        assertThat(status(backup)).isEqualTo("done");
        assertThat(status(move))
                .isEqualTo("waiting for the replica db.1 to be healthy (" + drained
                        + " is drained: make it active again). To stop this one anyway, which may cost a quorum: muster service replace db.2"
                        + OVERRIDE);
        quorum.activate(drained);
        IntStream.range(0, 3).forEach(_ -> storage.succeed());
        assertThat(status(move)).isEqualTo("done");
    }

    @Test
    void theRestoreOfOneMemberWarnsWhileOthersRun() {
        storage.deploy(Quorum.members("db", 3));
        storage.calls.backup(BackupVolumeRequest.newBuilder().setName("db-1").build());
        storage.succeed();

        var response = storage.calls.restore(
                RestoreVolumeRequest.newBuilder().setName("db-1").build());

        assertThat(response.getWarningsList()).anyMatch(text -> text.startsWith("other members of db are running"));
    }

    private String status(String operation) {
        return StorageOperations.status(cluster.state().operations().get(operation));
    }

    @Test
    void membersOnOneHostAreReportedAndSpread() {
        quorum.deployOnOneNode(Quorum.members("db", 3));
        quorum.keep("db", 2);
        assertThat(problems())
                .containsExactly(
                        "db has 3 of its 3 members on node1: Spread them: muster service rebalance --move-volumes db");

        storage.calls.spread(SpreadVolumesRequest.newBuilder().setId("db").build());
        IntStream.range(0, 4).forEach(_ -> storage.succeed());

        assertThat(quorum.serving("db")).map(Task::getNodeId).containsExactlyInAnyOrder("node1", "node2", "node3");
        assertThat(problems()).isEmpty();
        assertThat(storage.calls
                        .spread(SpreadVolumesRequest.newBuilder().setId("db").build())
                        .getOperationsList())
                .isEmpty();
    }

    @Test
    void membersThatNoOtherNodeCouldTakeAreNoProblem() {
        quorum.deployOnOneNode(Specs.constrained(Quorum.members("db", 3), "node.id == node1"));

        assertThat(problems()).isEmpty();
    }

    private List<String> problems() {
        return cluster.control().status().get(GetHealthRequest.getDefaultInstance()).getProblemsList().stream()
                .filter(problem -> problem.getTopic() == HealthProblem.Topic.SPREAD)
                .map(problem -> problem.getName() + " " + problem.getText() + ": " + problem.getFix())
                .toList();
    }
}
