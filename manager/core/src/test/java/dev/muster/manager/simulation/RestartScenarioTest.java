package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Durations;
import dev.muster.api.NodeState;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskState;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restarts: when and how often they happen, which tasks run beside them, and what history is kept. */
class RestartScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Simulation cluster = new Simulation(1);
    private final Web web = new Web(cluster);

    @BeforeEach
    void threeNodes() {
        cluster.nodes(3);
    }

    @Test
    void restartsAFailedTaskInItsSlotAfterTheDelay() {
        cluster.agents().image("crash", new Behaviour.Ends(Duration.ofSeconds(10), TaskState.TASK_FAILED));
        cluster.create(restarting(RestartPolicy.Condition.ANY, Duration.ofSeconds(5), 0));
        cluster.run(Duration.ofSeconds(30));
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web.1a created, to be running
              1 s  web.1a is running
             11 s  web.1a is failed
             11 s  web.1a to be shutdown
             11 s  web.1b created, to be ready
             16 s  web.1b to be running
             17 s  web.1b is running
             27 s  web.1b is failed
             27 s  web.1b to be shutdown
             27 s  web.1c created, to be ready
            """);
    }

    @Test
    void givesASlotUpAfterTheAttemptsOfItsPolicy() {
        cluster.agents().image("crash", new Behaviour.FailsToStart());
        cluster.create(restarting(RestartPolicy.Condition.ON_FAILURE, Duration.ofSeconds(5), 3));
        cluster.run(LONG);
        assertThat(cluster.tasks("web"))
                .as("the first and three more")
                .hasSize(4)
                .allMatch(task -> task.getStatus().getState() == TaskState.TASK_FAILED
                        && task.getDesiredState() == TaskState.TASK_SHUTDOWN);
        cluster.changeLeader();
        cluster.run(LONG);
        assertThat(cluster.tasks("web")).as("a new leader does not start over").hasSize(4);
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(LONG);
        assertThat(web.runningSlots()).as("a new version is tried").containsExactly(1L);
    }

    @Test
    void aTaskThatSucceededIsRestartedOnlyIfThePolicySaysAny() {
        cluster.agents().image("crash", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        cluster.create(restarting(RestartPolicy.Condition.ON_FAILURE, Duration.ofSeconds(5), 0));
        cluster.run(LONG);
        assertThat(cluster.tasks("web")).hasSize(1);
        cluster.update("web", spec -> {
            spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.ANY);
            return spec;
        });
        cluster.run(LONG);
        assertThat(cluster.tasks("web")).as("history").hasSizeGreaterThan(3);
    }

    @Test
    void drainsDoNotCountAsAttempts() {
        cluster.create(restarting(RestartPolicy.Condition.ON_FAILURE, Duration.ofSeconds(5), 1));
        cluster.update("web", spec -> Specs.image(spec, "v1"));
        cluster.run(Duration.ofSeconds(5));
        for (int i = 0; i < 4; i++) {
            var node = web.running().getFirst().getNodeId();
            cluster.availability(node, Availability.AVAILABILITY_DRAIN);
            cluster.run(Duration.ofSeconds(10));
            cluster.availability(node, Availability.AVAILABILITY_ACTIVE);
            cluster.run(Duration.ofSeconds(10));
            assertThat(web.runningSlots()).containsExactly(1L);
        }
    }

    @Test
    void startsAReplacementAfterAMinuteEvenIfTheOldTaskDoesNotStop() {
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofMinutes(10));
        web.create(1);
        cluster.trace().restart(cluster.now());
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(90));
        assertThat(cluster.trace().text()).contains(" 60 s  web.1b to be running\n");
    }

    @ParameterizedTest
    @CsvSource({"70, 70", "600, 170"})
    void waitsForATaskAsLongAsItsOwnGracePeriodLetsItStop(long stops, long starts) {
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(stops));
        var spec = Specs.replicated("web", 1);
        spec.getTaskBuilder().getContainerBuilder().setStopGracePeriod(Durations.of(Duration.ofMinutes(2)));
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
        cluster.trace().restart(cluster.now());
        // The new version's grace period is not the old one's.
        cluster.update("web", next -> {
            next.getTaskBuilder().getContainerBuilder().clearStopGracePeriod();
            return next;
        });
        cluster.run(LONG);
        assertThat(cluster.trace().text()).contains("%3d s  web.1b to be running%n".formatted(starts));

        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(1));
        cluster.run(LONG.multipliedBy(3));
    }

    @Test
    void aChangedRestartPolicyReplacesNothingAndGoesForWhatRuns() {
        cluster.agents().image("crash", new Behaviour.Ends(Duration.ofSeconds(30), TaskState.TASK_FAILED));
        cluster.create(restarting(RestartPolicy.Condition.ANY, Duration.ofSeconds(5), 0));
        cluster.run(Duration.ofSeconds(5));
        cluster.trace().restart(cluster.now());
        cluster.update("web", spec -> {
            spec.getTaskBuilder().setRestart(Specs.restart(RestartPolicy.Condition.ON_FAILURE, Duration.ZERO, 1));
            return spec;
        });
        cluster.run(Duration.ofSeconds(20));
        assertThat(cluster.trace().text()).isEqualTo("\n");
        cluster.run(LONG);
        assertThat(cluster.tasks("web")).hasSize(2).noneMatch(SlotTasks::alive);
        cluster.update("web", spec -> {
            spec.getTaskBuilder().setRestart(Specs.restart(RestartPolicy.Condition.ANY, Duration.ZERO, 0));
            return spec;
        });
        cluster.run(Duration.ofSeconds(5));
        assertThat(web.running()).as("a slot that was given up is used again").hasSize(1);
    }

    @Test
    void aReplacementOfATaskThatWaitsGoesOnWaiting() {
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(20));
        web.create(1);
        cluster.trace().restart(cluster.now());
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(2));
        var waiting = cluster.tasks("web").stream()
                .filter(task -> task.getRevision() == 2)
                .findFirst()
                .orElseThrow();
        cluster.availability(waiting.getNodeId(), Availability.AVAILABILITY_DRAIN);
        cluster.run(Duration.ofSeconds(60));
        assertThat(cluster.trace().text())
                .contains("  2 s  web.1c created, to be ready\n")
                .contains(" 20 s  web.1a is shutdown\n 20 s  web.1c to be running\n");
    }

    @Test
    void anUpdateWaitsForTheTaskThatRunsThoughAnotherWasLostWithItsNode() {
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(20));
        web.create(1);
        cluster.nodeState(web.running().getFirst().getNodeId(), NodeState.NODE_DOWN);
        cluster.run(Duration.ofSeconds(10));
        cluster.trace().restart(cluster.now());
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(60));
        assertThat(cluster.trace().text())
                .contains("  0 s  web.1c created, to be ready\n")
                .contains(" 20 s  web.1b is shutdown\n 20 s  web.1c to be running\n");
    }

    @Test
    void replacesMoreLostTasksThanOnePassTakes() {
        var large = new Simulation(1);
        large.nodes(1100);
        large.create(Specs.replicated("web", 1100));
        large.run(Duration.ofSeconds(5));
        var spared = large.state().nodes().firstKey();
        large.state().nodes().keySet().stream()
                .filter(id -> !id.equals(spared))
                .forEach(id -> large.nodeState(id, NodeState.NODE_DOWN));

        large.run(Duration.ofSeconds(5));

        assertThat(large.state().tasksByNode(spared).size()).isEqualTo(1100);
    }

    @Test
    void keepsAsMuchHistoryAsTheClusterSays() {
        cluster.agents().image("crash", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_FAILED));
        cluster.create(restarting(RestartPolicy.Condition.ANY, Duration.ofSeconds(5), 0));
        cluster.run(LONG);
        assertThat(cluster.tasks("web")).hasSize(5);
    }

    @Test
    void keepsNoEndlessHistoryForEndlessAttempts() {
        cluster.agents().image("crash", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_FAILED));
        cluster.create(restarting(RestartPolicy.Condition.ANY, Duration.ofSeconds(1), 1_000_000));
        cluster.run(LONG.multipliedBy(2));
        assertThat(cluster.tasks("web")).hasSize(101);
    }

    private static ServiceSpec.Builder restarting(RestartPolicy.Condition condition, Duration delay, long attempts) {
        var spec = Specs.image(Specs.replicated("web", 1), "crash");
        spec.getTaskBuilder().setRestart(Specs.restart(condition, delay, attempts));
        return spec;
    }
}
