package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.simulation.CrowdedCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DestinationsTest {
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
