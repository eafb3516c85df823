package dev.muster.manager.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Network;
import dev.muster.api.PublishMode;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SharedImage;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A node with an earlier version of Muster gets no task that it would run wrongly. Released agents report 1, 4 or 11. */
class OlderNodesTest {
    private final ClusterStateBuilder state = new ClusterStateBuilder();
    private final ServiceSpec.Builder spec = Specs.replicated("web", 1);
    private final Task.Builder task = Task.newBuilder()
            .setId("task")
            .setServiceId("web")
            .setServiceName("web")
            .setSlot(1)
            .setRevision(1)
            .setDesiredState(TaskState.TASK_RUNNING);

    @Test
    void aNodeWithoutKeysGetsNoTaskOfAnEncryptedNetwork() {
        var network = Network.newBuilder().setId("n1").setVni(4097);
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.1.0/24");
        network.getSpecBuilder().getAnnotationsBuilder().setName("inside");
        network.getSpecBuilder().getDriverBuilder().putOptions(NetworkFeatures.ENCRYPTED, "");
        state.put(network.build());
        task.addNetworksBuilder().setNetworkId("n1").setAddress("10.0.1.5/24");

        assertThat(scheduledWith("old", 1).getStatus().getErr())
                .isEqualTo(
                        "no suitable node (version too old on 1 node): network inside needs a newer Muster: upgrade the nodes");
        assertThat(scheduledWith("new", 4).getNodeId()).isEqualTo("new");
    }

    @Test
    void aNodeThatKnowsOnlyIpv4GetsNoTaskOfANetworkWithIpv6() {
        var network = Network.newBuilder().setId("n1").setVni(4097);
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.1.0/24");
        network.getSpecBuilder().setIpv6(true).getAnnotationsBuilder().setName("both");
        state.put(network.build());
        task.addNetworksBuilder().setNetworkId("n1").setAddress("10.0.1.5/24");

        assertThat(scheduledWith("old", 1).getStatus().getErr()).contains("network both needs a newer Muster");
        assertThat(scheduledWith("new", 4).getNodeId()).isEqualTo("new");
    }

    @Test
    void aNodeThatWouldOpenAPortEverywhereDoesNotGetIt() {
        spec.getEndpointBuilder()
                .addPortsBuilder()
                .setPublishMode(PublishMode.PUBLISH_HOST)
                .setHostIp("127.0.0.1")
                .setPublishedPort(8080)
                .setTargetPort(80);

        assertThat(scheduledWith("old", 1).getStatus().getErr())
                .isEqualTo(
                        "no suitable node (version too old on 1 node): a port on one address needs a newer Muster: upgrade the nodes");
        assertThat(scheduledWith("new", 4).getNodeId()).isEqualTo("new");
    }

    @Test
    void aNodeThatWouldAskARegistryGetsNoTaskOfASharedImage() {
        var digest = "sha256:" + "a".repeat(64);
        state.put(SharedImage.newBuilder().setId(digest).build());
        spec.getTaskBuilder().getContainerBuilder().setImage("app:1@" + digest);

        assertThat(scheduledWith("old", 4).getStatus().getErr()).contains("a shared image needs a newer Muster");
        assertThat(scheduledWith("new", 11).getNodeId()).isEqualTo("new");
    }

    /** Adds a node, and returns the task after a pass of the scheduler. */
    private Task scheduledWith(String nodeId, int featureLevel) {
        var node = Specs.node(nodeId);
        node.getDescriptionBuilder().setFeatureLevel(featureLevel);
        task.getStatusBuilder().setState(TaskState.TASK_PENDING);
        state.put(node.build());
        if (state.build().task("task").isEmpty()) {
            state.put(Service.newBuilder()
                    .setId("web")
                    .setRevision(1)
                    .setSpec(spec)
                    .build());
            state.put(task.build());
        }
        var log = new LocalLog(new ClusterStates(state.build()));
        log.propose(new SchedulerReconciler()
                .decide(log.states().current(), Instant.EPOCH, new SplittableRandom(1), Touched.EVERYTHING)
                .changeSets());
        return log.states().current().task("task").orElseThrow();
    }
}
