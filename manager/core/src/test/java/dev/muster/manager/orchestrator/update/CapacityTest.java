package dev.muster.manager.orchestrator.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.simulation.CrowdedCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CapacityTest {
    @ParameterizedTest
    @MethodSource("dev.muster.manager.simulation.CrowdedCluster#seeds")
    void findsAPlaceExactlyIfTheSchedulerDoes(long seed) {
        var cluster = CrowdedCluster.of(seed, spec -> spec).simulation;

        boolean found = new Capacity(cluster.state(), cluster.service("db")).takePlace();

        assertThat(found).isEqualTo(CrowdedCluster.placesAnother(cluster));
    }
}
