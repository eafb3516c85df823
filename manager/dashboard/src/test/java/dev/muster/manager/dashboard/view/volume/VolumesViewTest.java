package dev.muster.manager.dashboard.view.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeState;
import dev.muster.api.Volume;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumesViewTest {
    @Test
    void aVolumeThatIsNamedAfterANodeKeepsItsServiceWhileThatNodeIsDown() {
        var cluster = new StorageCluster(1);
        var simulation = cluster.simulation;
        simulation.nodeState("node3", NodeState.NODE_DOWN);
        simulation.create(StorageCluster.mounting(Specs.global("agent"), "logs-{{.Node.Hostname}}", Map.of()));
        simulation.run(Duration.ofMinutes(1));
        simulation.put(Volume.newBuilder()
                .setId("logs-node3@node3")
                .setName("logs-node3")
                .setHome("node3")
                .addOwners("agent.node3")
                .build());

        assertThat(VolumesView.uses(cluster.state()).get("logs-node3").services())
                .containsExactly(simulation.service("agent"));
    }
}
