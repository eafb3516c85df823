package dev.muster.manager.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.muster.api.Cluster;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.state.object.ObjectKey;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TouchedPartTest {
    private static final NetworkAttachment ADDRESS = NetworkAttachment.newBuilder()
            .setNetworkId("net")
            .setAddress("10.0.0.2/24")
            .build();

    @Test
    void resourcesThatATaskReleasesAreFree() {
        var running = task(TaskState.TASK_RUNNING);
        assertThat(frees(running, task(TaskState.TASK_FAILED))).isTrue();
        assertThat(frees(running, null)).isTrue();
        assertThat(frees(task(TaskState.TASK_PENDING), task(TaskState.TASK_ASSIGNED)))
                .as("none is kept for a node of its own any more")
                .isTrue();
    }

    @Test
    void aReportThatATaskGoesOnFreesNothing() {
        assertThat(frees(task(TaskState.TASK_STARTING), task(TaskState.TASK_RUNNING)))
                .isFalse();
        assertThat(frees(null, task(TaskState.TASK_NEW))).isFalse();
        assertThat(frees(task(TaskState.TASK_FAILED), null)).isFalse();
    }

    @Test
    void networksAndNodesFreeAddressesWhenMoreThanTheirNotesDiffer() {
        var network = Network.newBuilder().setId("net").setVni(5).build();
        assertThat(frees(
                        network,
                        network.toBuilder().setAddressCursor("10.0.0.9").build()))
                .isFalse();
        assertThat(frees(network, network.toBuilder().setVni(6).build())).isTrue();
        assertThat(frees(null, network)).isTrue();

        var node = Node.newBuilder().setId("node").addAttachments(ADDRESS).build();
        var reported = node.toBuilder();
        reported.getStatusBuilder().setMessage("is back");
        assertThat(frees(node, reported.build())).isFalse();
        assertThat(frees(node, reported.clearAttachments().build())).isTrue();
        assertThat(frees(node, null)).isTrue();
        assertThat(frees(Node.newBuilder().setId("node").build(), null))
                .as("addresses were kept for it")
                .isTrue();
    }

    @Test
    void aSubnetThatIsGivenSetsNothingForTheCluster() {
        var cluster = Cluster.newBuilder().setId("cluster").build();
        var set = cluster.toBuilder();
        set.getSpecBuilder().setTaskHistoryLimit(7);
        assertThat(TouchedPart.CLUSTER_SPEC.differs(
                        cluster,
                        cluster.toBuilder().setSubnetCursor("10.0.3.0/24").build()))
                .isFalse();
        assertThat(TouchedPart.CLUSTER_SPEC.differs(cluster, set.build())).isTrue();
        assertThat(TouchedPart.CLUSTER_SPEC.differs(null, cluster)).isTrue();
        assertThat(TouchedPart.CLUSTER_SPEC.differs(null, task(TaskState.TASK_NEW)))
                .isFalse();
    }

    @Test
    void rightsDifferWhenANodeIsRemovedOrHasAnotherRole() {
        var worker =
                Node.newBuilder().setId("node").setRole(NodeRole.ROLE_WORKER).build();
        var manager = worker.toBuilder().setRole(NodeRole.ROLE_MANAGER).build();
        assertThat(TouchedPart.NODE_RIGHTS.differs(manager, worker)).isTrue();
        assertThat(TouchedPart.NODE_RIGHTS.differs(worker, null)).isTrue();
        assertThat(TouchedPart.NODE_RIGHTS.differs(null, worker)).isFalse();
        assertThat(TouchedPart.NODE_RIGHTS.differs(
                        worker, worker.toBuilder().addAttachments(ADDRESS).build()))
                .isFalse();
    }

    @Test
    void aTaskThatComesCloserToRunningDoesNotDisturbItsNode() {
        var running = task(TaskState.TASK_RUNNING);
        assertThat(disturbs(task(TaskState.TASK_PENDING), task(TaskState.TASK_ASSIGNED)))
                .isFalse();
        assertThat(disturbs(task(TaskState.TASK_STARTING), running)).isFalse();
        assertThat(disturbs(running, task(TaskState.TASK_FAILED))).isTrue();
        assertThat(disturbs(
                        running,
                        running.toBuilder()
                                .setDesiredState(TaskState.TASK_SHUTDOWN)
                                .build()))
                .isTrue();
        assertThat(disturbs(running, null)).isTrue();
    }

    private static boolean disturbs(Task before, @Nullable Task after) {
        var collector = new Touched.Collector();
        collector.add(ObjectKey.task("task"), before, after);
        return !collector.touched().disturbedNodes().isEmpty();
    }

    private static boolean frees(@Nullable Message before, @Nullable Message after) {
        return TouchedPart.FREE_ADDRESSES.differs(before, after);
    }

    private static Task task(TaskState observed) {
        var task = Task.newBuilder()
                .setId("task")
                .setDesiredState(TaskState.TASK_RUNNING)
                .addNetworks(ADDRESS);
        task.getStatusBuilder().setState(observed);
        return task.setNodeId(observed == TaskState.TASK_PENDING ? "" : "node").build();
    }
}
