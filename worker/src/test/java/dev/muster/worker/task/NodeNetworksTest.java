package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_REJECTED;
import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.worker.task.TaskLab.container;
import static dev.muster.worker.task.TaskLab.id;
import static dev.muster.worker.task.TaskLab.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.container.ContainerIds;
import dev.muster.worker.runtime.ContainerMount;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks on the networks that every node has: the host network, and no network. */
@Tag("kernel")
class NodeNetworksTest {
    @TempDir
    Path directory;

    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory).withNetworks().withControllers();
    }

    /** Assigns a task on a network of this driver that wants to reach its host by the name gate. */
    private void assign(String driver) {
        var plain =
                task(1, TASK_RUNNING, container().addHosts("host-gateway gate").build());
        var network = NetworkAssignment.newBuilder();
        network.getNetworkBuilder().getSpecBuilder().getDriverBuilder().setName(driver);
        lab.controllers.assign(new AssignedTask(
                plain.task().toBuilder()
                        .addNetworks(NetworkAttachment.newBuilder().setNetworkId("net1"))
                        .build(),
                plain.revision(),
                plain.secrets(),
                plain.configs(),
                Map.of("net1", network.build()),
                plain.defaultLogDriver()));
    }

    @Test
    void onTheHostsNetworkAContainerHasTheHostsNameAndReachesItAsItself() {
        assign("host");
        lab.awaitState(1, TASK_RUNNING);

        var plan = lab.runtime.plan(ContainerIds.of(id(1)));
        assertThat(plan.hostname()).isEqualTo("host-1");
        assertThat(plan.mounts())
                .filteredOn(mount -> mount.target().equals("/etc/hosts"))
                .singleElement()
                .isInstanceOfSatisfying(
                        ContainerMount.Bind.class,
                        hosts -> assertThat(hosts.source()).content().endsWith("\n127.0.0.1 gate\n"));
    }

    @Test
    void withoutANetworkThereIsNoWayToTheHost() {
        assign("none");
        lab.awaitState(1, TASK_REJECTED);

        assertThat(lab.lastReport(1).getErr())
                .isEqualTo("extra host \"host-gateway gate\": a container without a network cannot reach its host");
    }
}
