package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeState;
import dev.muster.api.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader whose server cannot keep up with its nodes. */
@Timeout(60)
class BusyServerTest {
    private final DispatcherFixture fixture = new DispatcherFixture();

    @Test
    void heartbeatsThatTheServerHasNotReadYetAreNoSilence() {
        fixture.agent("node1");
        var checks = new AtomicInteger();

        fixture.dispatcher.runHeartbeats(() -> {
            if (checks.incrementAndGet() == 1) {
                fixture.nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            } else {
                fixture.dispatcher.close();
            }
        });

        assertThat(fixture.cluster
                        .state()
                        .node("node1")
                        .orElseThrow()
                        .getStatus()
                        .getState())
                .isEqualTo(NodeState.NODE_READY);
    }

    @Test
    void aChangeForManyNodesWaitsForTheServerBeforeAllAreTold() {
        var agents = new ArrayList<DispatcherFixture.FakeAgent>();
        for (int number = 4; number < 4 + Pacing.NODES_AT_ONCE + 10; number++) {
            var attachment = Cluster3.attachment(Cluster3.FRONT, "10.0.8." + number + "/16");
            var node = Cluster3.node(number, List.of(attachment));
            fixture.cluster.create(node);
            agents.add(fixture.agent(node.getId()));
        }
        agents.forEach(DispatcherFixture.FakeAgent::take);
        fixture.cluster.task("web2", task -> task.setDesiredState(TaskState.TASK_SHUTDOWN));
        var told = new AtomicInteger();

        fixture.dispatcher.runUpdates(() -> {
            agents.stream().filter(agent -> !agent.feed.poll().isEmpty()).forEach(_ -> told.incrementAndGet());
            fixture.dispatcher.close();
        });

        assertThat(told).hasValue(Pacing.NODES_AT_ONCE);
    }

    @Test
    void onlyLargeRoundsAreFollowedByAPause() {
        assertThat(Pacing.pauseAfter(10, tasks(100), Duration.ZERO)).isZero();
        assertThat(Pacing.pauseAfter(1010, tasks(0), Duration.ZERO)).isEqualTo(Duration.ofSeconds(1));
        assertThat(Pacing.pauseAfter(1, tasks(5000), Duration.ZERO)).isEqualTo(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @CsvSource({"10, 60, 0", "2010, 0, 2000", "2010, 3, 6000", "2010, 60, 8040"})
    void aLargeRoundThatWasSlowIsFollowedByALongerPause(int nodes, int tookSeconds, int pauseMillis) {
        assertThat(Pacing.pauseAfter(nodes, tasks(0), Duration.ofSeconds(tookSeconds)))
                .hasMillis(pauseMillis);
    }

    private static NodeChanges tasks(int count) {
        var ids = IntStream.range(0, count).mapToObj(Integer::toString).collect(Collectors.toSet());
        return new NodeChanges(Map.of("node1", ids), Set.of());
    }
}
