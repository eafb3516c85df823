package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Dependency;
import dev.muster.api.GlobalJobMode;
import dev.muster.api.NodeState;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleScenarioTest {
    private final Simulation cluster = new Simulation(1);

    @BeforeEach
    void nodesAndImages() {
        cluster.nodes(2);
        cluster.agents()
                .image("v1", new Behaviour.Ends(Duration.ofSeconds(10), TaskState.TASK_COMPLETE))
                .image("bad", new Behaviour.FailsToStart());
    }

    private static ServiceSpec.Builder everyMinute(String image, String options) {
        return Specs.image(Specs.scheduled("job", "* * * * *", options), image);
    }

    private void until(long seconds) {
        cluster.run(Duration.between(cluster.now(), Simulation.START.plusSeconds(seconds)));
    }

    private List<String> results() {
        return cluster.service("job").getJobStatus().getSchedule().getResultsList().stream()
                .map(JobRuns::describe)
                .toList();
    }

    @Test
    void changesOfTheJobAndOfTheLeaderNeitherBeginNorEndARun() {
        cluster.create(everyMinute("v1", "late=1h"));
        for (int second : List.of(30, 60, 65, 90)) {
            until(second);
            cluster.update("job", spec -> Specs.image(spec, "v2"));
            cluster.changeLeader();
            cluster.settle();
            cluster.rollBack("job");
        }
        until(140);
        assertThat(cluster.trace().text()).isEqualTo("""
                 60 s  job.a created, to be complete
                 61 s  job.a is running
                 71 s  job.a is complete
                120 s  job.a to be shutdown
                120 s  job.b created, to be complete
                121 s  job.b is running
                131 s  job.b is complete
                """);
        assertThat(results()).containsExactly("run 1 complete", "run 2 complete");
    }

    @Test
    void aLongRunMakesOthersSkipUntilItTimesOut() {
        cluster.create(everyMinute("endless", "timeout=90s"));
        until(170);
        assertThat(cluster.trace().text()).isEqualTo("""
                 60 s  job.a created, to be complete
                 61 s  job.a is running
                150 s  job.a to be shutdown
                151 s  job.a is shutdown
                """);
        assertThat(results())
                .containsExactly("run skipped: run 1 has not ended", "run 1 timed out: not complete after 1m30s");
    }

    @Test
    void aRunThatReplacesAnotherStartsAfterItsEnd() {
        cluster.create(everyMinute("endless", "overlap=replace"));
        until(130);
        assertThat(cluster.trace().text()).isEqualTo("""
                 60 s  job.a created, to be complete
                 61 s  job.a is running
                120 s  job.a to be shutdown
                120 s  job.b created, to be ready
                121 s  job.a is shutdown
                121 s  job.b to be complete
                122 s  job.b is running
                """);
        assertThat(results()).containsExactly("run 1 replaced: run 2 began");
    }

    @Test
    void aRunFailsAfterThreeRestartsAndStaysAmongTheTwentyResults() {
        cluster.create(everyMinute("bad", "late=1h"));
        until(110);
        assertThat(results()).containsExactly("run 1 failed on node1: failed");
        assertThat(cluster.tasks("job"))
                .hasSize(4)
                .extracting(Task::getId)
                .contains(JobRuns.lastOutcome(cluster.service("job"))
                        .orElseThrow()
                        .getFailedTask());
        cluster.update("job", spec -> Specs.image(spec, "v1"));
        until(21 * 60 + 30);
        assertThat(results()).hasSize(20).startsWith("run 1 failed on node1: failed", "run 3 complete");
    }

    @Test
    void missedTimesMakeOneRunUnlessAllAreTooLate() {
        cluster.create(Specs.scheduled("job", "0 1-3 * * *", "late=90m"));
        for (int minutes : List.of(190, 29 * 60)) {
            cluster.setClock(Simulation.START.plusSeconds(60L * minutes));
            cluster.run(Duration.ofMinutes(10));
        }
        assertThat(results())
                .containsExactly("run 1 complete", "run missed: the managers could not start it within 1h30m0s");
    }

    @ParameterizedTest
    @ValueSource(ints = {3650, -3650})
    void theScheduleGoesOnAfterTheClockWasYearsOff(int days) {
        cluster.create(Specs.scheduled("job", "0 1 * * *", "late=1h"));
        until(3700);
        cluster.setClock(Simulation.START.plus(Duration.ofDays(days)));
        cluster.settle();
        cluster.setClock(Simulation.START.plusSeconds(3800));
        cluster.run(Duration.ofDays(1));
        assertThat(results())
                .filteredOn(result -> !result.contains("missed"))
                .containsExactly("run 1 complete", "run 2 complete");
    }

    @Test
    void aGlobalRunWaitsForNodesThatLookForTheLeaderAndLeavesOutLaterOnes() {
        cluster.create(everyMinute("v1", "late=1h").setGlobalJob(GlobalJobMode.getDefaultInstance()));
        cluster.nodeState("node2", NodeState.NODE_UNKNOWN);
        until(80);
        assertThat(results()).isEmpty();
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        until(90);
        cluster.nodeState("node2", NodeState.NODE_READY);
        cluster.changeLeader();
        until(110);
        assertThat(cluster.tasks("job")).extracting(Task::getNodeId).containsExactly("node1");
        until(125);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        until(170);
        cluster.availability("node1", Availability.AVAILABILITY_DRAIN);
        until(190);
        assertThat(results())
                .containsExactly(
                        "run 1 complete",
                        "run 2 failed on node2: the task lost its node (1 of 2 tasks did not complete)",
                        "run 3 failed: no node can run it");
    }

    @Test
    void aJobThatGetsAScheduleFinishesItsRun() {
        var spec = everyMinute("v1", "late=1h");
        spec.getReplicatedJobBuilder().setTotalCompletions(3).setMaxConcurrent(1);
        var plain = spec.clone();
        plain.getAnnotationsBuilder().clearLabels();
        cluster.create(plain);
        until(5);
        cluster.update("job", _ -> spec);
        until(30);
        assertThat(results()).isEmpty();
        until(35);
        assertThat(results()).containsExactly("run 1 complete");
    }

    @Test
    void noServiceWaitsForAScheduledJob() {
        cluster.create(everyMinute("v1", "late=1h"));
        cluster.create(Specs.replicated("web", 1)
                .addDependencies(Dependency.newBuilder().setService("job")));
        until(5);
        assertThat(cluster.tasks("web")).singleElement().matches(TaskStates::up);
    }

    @Test
    void aRunFailsIfPreStartHasFailed() {
        var spec = everyMinute("bad", "late=1h");
        Specs.addPreStart(spec).addCommand("migrate");
        cluster.create(spec);
        until(70);
        assertThat(results())
                .singleElement()
                .asString()
                .startsWith("run 1 failed: ")
                .contains("pre_start");
    }
}
