package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_REJECTED;
import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.worker.task.TaskLab.await;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks on the networks that every node has: the host network, and no network. */
@Tag("kernel")
class NodeNetworksTest {
    @TempDir
    Path directory;

    private TaskLab lab;
    private TaskLab.Reports reports;
    private TaskControllers controllers;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory).withNetworks();
        reports = new TaskLab.Reports();
        controllers = new TaskControllers(lab.services, reports);
    }

    @AfterEach
    void close() {
        controllers.close();
        lab.close();
    }

    /** Assigns a task on a network of this driver that wants to reach its host by the name gate. */
    private void assign(String driver) {
        var plain =
                task(1, TASK_RUNNING, container().addHosts("host-gateway gate").build());
        var network = NetworkAssignment.newBuilder();
        network.getNetworkBuilder().getSpecBuilder().getDriverBuilder().setName(driver);
        controllers.assign(new AssignedTask(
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
        await("running, not " + reports.all, () -> reports.last(id(1)).getState() == TASK_RUNNING);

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
        await("rejected, not " + reports.all, () -> reports.last(id(1)).getState() == TASK_REJECTED);

        assertThat(reports.last(id(1)).getErr())
                .isEqualTo("extra host \"host-gateway gate\": a container without a network cannot reach its host");
    }
}
