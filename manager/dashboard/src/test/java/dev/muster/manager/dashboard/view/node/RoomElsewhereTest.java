package dev.muster.manager.dashboard.view.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.simulation.CrowdedCluster;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RoomElsewhereTest {
    @ParameterizedTest
    @MethodSource("dev.muster.manager.simulation.CrowdedCluster#seeds")
    void aDrainWarnsExactlyIfATaskWillFindNoNode(long seed) {
        var cluster = CrowdedCluster.of(seed, spec -> spec).simulation;
        boolean warns =
                Drain.of(cluster.state(), cluster.state().node("node1").orElseThrow(), cluster.now()).effects().stream()
                        .anyMatch(effect -> effect.service().equals("db") && effect.mark() == Mark.BAD);

        cluster.availability("node1", Availability.AVAILABILITY_DRAIN);
        cluster.run(Duration.ofMinutes(1));

        assertThat(warns).isEqualTo(cluster.tasks("db").stream().anyMatch(SlotTasks::isPlaceless));
    }
}
