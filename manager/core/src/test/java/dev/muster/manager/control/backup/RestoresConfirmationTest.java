package dev.muster.manager.control.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ConfirmRestoreRequest;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.NodeContents;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UnconfirmedRestore;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.state.query.UnconfirmedRestores;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestoresConfirmationTest {
    private static final ConfirmRestoreRequest CONFIRM = ConfirmRestoreRequest.getDefaultInstance();

    private final ControlFixture cluster = new ControlFixture();

    @BeforeEach
    void restore() {
        var db = cluster.service(ControlFixture.spec("db", "postgres"));
        var lost = ControlFixture.node("lost", "host", NodeRole.ROLE_WORKER).toBuilder();
        lost.getStatusBuilder().setState(NodeState.NODE_DOWN);
        var survivor = ControlFixture.node("survivor", "other", NodeRole.ROLE_WORKER).toBuilder();
        survivor.getStatusBuilder().setState(NodeState.NODE_READY);
        var restore = UnconfirmedRestore.newBuilder().addNodes("lost").addNodes("survivor");
        cluster.change(changes -> changes.create(lost.build())
                .create(survivor.build())
                .create(ControlFixture.node("new", "host", NodeRole.ROLE_WORKER))
                .create(Task.newBuilder()
                        .setId("old")
                        .setServiceId(db.getId())
                        .setServiceName("db")
                        .setSlot(1)
                        .setRevision(db.getRevision())
                        .setNodeId("survivor")
                        .setDesiredState(TaskState.TASK_RUNNING)
                        .build())
                .update(cluster.state().cluster().orElseThrow().toBuilder()
                        .setUnconfirmedRestore(restore)
                        .build()));
    }

    private List<String> effects(String runningTask) {
        var contents = NodeContents.newBuilder();
        contents.addItemsBuilder()
                .setTaskId(runningTask)
                .setName("db.1." + runningTask)
                .setState("running");
        return new Restores(cluster.control.stateRecords().transactions(), _ -> contents.build())
                .confirm(CONFIRM.toBuilder().setDryRun(true).build())
                .getEffectsList();
    }

    @Test
    void aDryRunSaysWhatWouldStopAndStart() {
        assertThat(effects("newer"))
                .containsExactly(
                        "Stops these tasks, which do not run in the restored state: db.1.newer on other",
                        "Starts tasks of: db",
                        "Replaces the tasks of nodes that are not connected, even if they still run there: host",
                        "Keeps old nodes that have the name of a new one. Remove them after you have restored their volumes: muster node rm lost (host)");
        assertThat(effects("old")).noneMatch(line -> line.startsWith("St"));
        assertThat(cluster.state()).matches(UnconfirmedRestores::isIn);
    }

    @Test
    void changesThatWouldWaitAreRefusedUntilTheConfirmation() {
        assertThatThrownBy(() -> cluster.service(ControlFixture.spec("web", "nginx")))
                .hasMessageContaining("muster swarm confirm");
        assertThatThrownBy(cluster.control.deliveries()::testNotification).hasMessageContaining("muster swarm confirm");
        assertThat(cluster.control
                        .status()
                        .get(GetHealthRequest.getDefaultInstance())
                        .getProblems(0))
                .matches(Problems::isFailing)
                .matches(problem -> problem.getFix().endsWith("muster swarm confirm"));
        cluster.secret("s3_keys");

        cluster.control.restores().confirm(CONFIRM);

        cluster.service(ControlFixture.spec("web", "nginx"));
        assertThatThrownBy(() -> cluster.control.restores().confirm(CONFIRM)).hasMessageContaining("no restore");
    }
}
