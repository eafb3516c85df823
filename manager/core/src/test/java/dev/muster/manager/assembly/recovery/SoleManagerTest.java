package dev.muster.manager.assembly.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.NodeState;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.storage.FailoverCluster;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SoleManagerTest {
    @Test
    void noTaskFailsOverBeforeItsGuardIsHeardAgain() {
        var nodes = new FailoverCluster(1, 2);
        var task = nodes.deploy(FailoverCluster.shared("db"));
        assertThat(Leases.canEnd(nodes.state(), task)).isTrue();

        var survivor =
                new SoleManager.Survivor("node1", "node1", "192.168.0.1:2377", "192.168.0.1:2378", "1", "192.168.0.1");
        var state = SoleManager.of(nodes.state(), survivor, ClusterSpec.getDefaultInstance(), nodes.simulation.now());

        var restored = state.task(task.getId()).orElseThrow();
        assertThat(Leases.canEnd(state, restored)).isFalse();
        assertThat(Leases.witnesses(restored))
                .containsExactlyElementsOf(Leases.witnesses(task).toList());
        nodes.simulation.replace(
                nodes.current(task).toBuilder().setLease(restored.getLease()).build());
        nodes.run(5);
        assertThat(nodes.current(task)).matches(Leases::isEnforced);
    }

    @Test
    void noOtherNodeCountsAsReadyBeforeItHasRegistered() {
        var down = Specs.node("down");
        down.getStatusBuilder().setState(NodeState.NODE_DOWN);
        var saved = new ClusterStateBuilder()
                .put(Cluster.newBuilder().setId("cluster").build())
                .put(Specs.node("survivor").build())
                .put(Specs.node("worker").build())
                .put(down.build());
        var survivor =
                new SoleManager.Survivor("survivor", "host", "10.0.0.1:2377", "10.0.0.1:2378", "member", "10.0.0.1");

        var state = SoleManager.of(saved.build(), survivor, ClusterSpec.getDefaultInstance(), Instant.EPOCH);

        assertThat(state.nodes().values())
                .map(node -> node.getId() + " " + node.getStatus().getState())
                .containsExactly("down NODE_DOWN", "survivor NODE_READY", "worker NODE_UNKNOWN");
    }
}
