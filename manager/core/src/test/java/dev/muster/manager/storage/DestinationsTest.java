package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeState;
import dev.muster.manager.simulation.CrowdedCluster;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DestinationsTest {
    @Test
    void aNodeThatIsDownIsNamedBeforeThoseThatNeverFit() {
        var simulation = new Simulation(1);
        simulation.nodes(6);
        var cluster = new StorageCluster(simulation);
        var db = Specs.constrained(Specs.replicated("db", 1), "node.id==node1");
        cluster.deploy(StorageCluster.mounting(db, "data", Map.of()));
        cluster.succeed();
        simulation.nodeState("node6", NodeState.NODE_DOWN);
        var state = cluster.state();
        var group = VolumeGroup.of(state, VolumeGroup.uses(state), "data", "node1");

        assertThat(new Destinations(state).explain(group, List.of("data"), "node1"))
                .startsWith("no node is suitable: node6 is down")
                .endsWith("; and 2 more");
    }

    @ParameterizedTest
    @MethodSource("dev.muster.manager.simulation.CrowdedCluster#seeds")
    void acceptsANodeExactlyIfTheSchedulerDoes(long seed) {
        var cluster =
                CrowdedCluster.of(seed, spec -> StorageCluster.mounting(spec, "d{{.Task.Slot}}", Map.of())).simulation;
        var state = cluster.state();
        var group = VolumeGroup.of(state, VolumeGroup.uses(state), "d1", "node1");

        var obstacle = new Destinations(state)
                .obstacle(group, List.of("d1"), state.node("node2").orElseThrow());

        assertThat(obstacle.isEmpty())
                .as("%s", obstacle)
                .isEqualTo(CrowdedCluster.placesAnother(cluster, "node1", "node3"));
    }
}
