package dev.muster.manager.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Migration;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.state.ClusterStateBuilder;
import java.time.Instant;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationHealthTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "MOVED|''|''|''|600|''",
                "MOVED|''|''|db runs|0|WARNING has services that run in Docker Swarm again: db runs.",
                "RETURNED|''|db is late|''|0|WARNING has failed: db is late.",
                "STOPPING|''|db is late|''|0|FAILING has failed, and its services are paused: db is late.",
                "MOVING_VOLUMES|''|''|''|61|'FAILING is waiting, and its services are paused: '",
                "QUEUED|another group|''|''|600|''",
                "PREPARING|an image|''|''|60|''",
                "PREPARING|an image|''|''|61|WARNING is waiting: an image.",
                "STARTING_SWARM|a host|db is late|''|61|FAILING is waiting, and its services are paused: a host."
            })
    void reportsAGroupThatHasFailedIsStuckOrRunsTwice(
            Migration.Step step, String waiting, String failure, String warning, int second, String expected) {
        var group = Migration.newBuilder()
                .setId("shop")
                .setPause(true)
                .setStep(step)
                .setWaiting(waiting)
                .setFailure(failure)
                .setWarning(warning);
        var state = new ClusterStateBuilder().put(group.build()).build();

        assertThat(Health.NONE.next(state, UsageView.NOTHING, Instant.ofEpochSecond(second)).problems().stream()
                        .map(problem -> problem.getSeverity() + " " + problem.getText() + ": " + problem.getWhy())
                        .collect(Collectors.joining()))
                .isEqualTo(expected);
    }
}
