package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Durations;
import dev.muster.api.Stopped;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AutoscaleScenarioTest {
    private static LoadedWeb steady(long seed, int replicas, String label) {
        var web = new LoadedWeb(seed, replicas, label);
        assertThat(web.run(70)).isEmpty();
        return web;
    }

    private static LoadedWeb steady() {
        return steady(1, 4, "min=2,max=20,cpu=0.5");
    }

    @Test
    void followsTheLoadWithinItsRange() {
        var web = steady();
        var steps = new ArrayList<String>();
        for (double load : List.of(2.15, 3.24, 40.0, 0.0)) {
            web.load = load;
            steps.add("load " + load);
            steps.addAll(web.run(load > 0 ? 100 : 360));
        }
        assertThat(String.join("\n", steps)).isEqualTo("""
                load 2.15
                load 3.24
                10 s: 4 → 6 tasks: 0.64 cores each, target 0.5
                load 40.0
                5 s: 6 → 11 tasks: 0.89 cores each, target 0.5
                35 s: 11 → 20 tasks: 3.64 cores each, target 0.5
                load 0.0
                310 s: 20 → 13 tasks: at most 0.32 cores each for 5 minutes, target 0.5
                340 s: 13 → 2 tasks: at most 0 cores each for 5 minutes, target 0.5""");
    }

    @Test
    void theAimThatNeedsMoreTasksWins() {
        var web = steady(1, 4, "max=8,cpu=3,requests=200");
        assertThat(web.run(400)).isEmpty();
        web.load = 8;
        assertThat(web.run(60)).first().asString().endsWith("requests per second each, target 200");
        assertThat(web.replicas()).isEqualTo(8);
    }

    /** Without a limit, a capacity of 1 is a program with one thread. */
    @ParameterizedTest
    @CsvSource({"cpu=0.5, 4, 0", "cpu=0.5, 1, 0", "cpu=0.5, 0.6, 600000000", "requests=200, 1, 0"})
    void servesFourfoldLoadWithin90Seconds(String aim, double capacity, long limit) {
        fourfoldLoad(aim, capacity, limit, 2);
    }

    @Tag("slow")
    @Tag("group.faults")
    @ParameterizedTest
    @CsvSource({"cpu=0.5, 4, 0", "cpu=0.5, 1, 0", "cpu=0.5, 0.6, 600000000", "requests=200, 1, 0"})
    void servesFourfoldLoadAtManySizes(String aim, double capacity, long limit) {
        fourfoldLoad(aim, capacity, limit, 16);
    }

    /** With every second seed, the leader changes at the moment when the load rises. */
    private static void fourfoldLoad(String aim, double capacity, long limit, int seeds) {
        for (int seed = 0; seed < seeds; seed++) {
            int replicas = 2 + seed / 2;
            var web = new LoadedWeb(seed, replicas, "max=100," + aim);
            web.capacity = capacity;
            web.cluster.update("web", spec -> {
                spec.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().setNanoCpus(limit);
                return spec;
            });
            assertThat(web.run(70)).isEmpty();
            web.load *= 4;
            if (seed % 2 == 1) {
                web.changeLeader();
            }
            var steps = web.run(90);
            // Enough is within the tolerance. Tasks at their limit can cause one doubling too many.
            assertThat(web.running().size() / (4.0 * replicas))
                    .as("seed %d: %s", seed, steps)
                    .isBetween(1 / 1.1, limit > 0 ? 2 : 1.25);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cpu=0.5", "requests=200"})
    void makesNoStepUnderSteadyNoisyLoad(String aim) {
        var web = steady(3, 10, "max=100," + aim);
        web.load = 4.7;
        web.noise = 0.3;
        for (int term = 0; term < 2; term++) {
            assertThat(web.run(450)).isEmpty();
            web.cluster.crash(web.running().getFirst());
            assertThat(web.run(450)).isEmpty();
            web.changeLeader();
        }
    }

    @Test
    void aNewLeaderShrinksOnlyAfterFiveMinutes() {
        var web = steady();
        web.load = 0;
        web.run(280);
        web.changeLeader();
        assertThat(web.run(300)).isEmpty();
        assertThat(web.run(15)).hasSize(1);
    }

    @Test
    void nothingShrinksWhileATaskIsNotMeasured() {
        var web = steady();
        web.load = 0;
        web.silentNode = "node2";
        assertThat(web.run(400)).isEmpty();
        web.silentNode = "";
        assertThat(web.run(315)).hasSize(1);
    }

    @Test
    void nothingGrowsWhileTasksArePending() {
        var web = steady();
        web.cluster
                .state()
                .nodes()
                .keySet()
                .forEach(id -> web.cluster.availability(id, Availability.AVAILABILITY_PAUSE));
        web.load = 10;
        assertThat(web.run(120)).hasSize(1);
        web.cluster.availability("node1", Availability.AVAILABILITY_ACTIVE);
        assertThat(web.run(10)).hasSize(1);
    }

    @Test
    void aStoppedServiceKeepsItsCountDespiteRequests() {
        var web = steady(1, 4, "max=20,requests=200");
        web.cluster.replace(web.cluster.service("web").toBuilder()
                .setStopped(Stopped.getDefaultInstance())
                .build());
        web.load = 10;
        assertThat(web.run(60)).isEmpty();
        assertThat(web.running()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "muster.canary"})
    void duringAnUpdateItOnlyGrowsAndChangesNothingElse(String label) {
        var web = steady();
        web.cluster.update("web", spec -> {
            spec.getAnnotationsBuilder().putLabels(label, "tasks=1");
            return Specs.image(spec, "next").setUpdate(Specs.update(1, Duration.ofHours(1)));
        });
        web.load = 0;
        assertThat(web.run(400)).isEmpty();
        var expected = web.cluster.service("web").toBuilder().clearMeta();
        web.load = 20;
        web.run(90);
        expected.getSpecBuilder().getReplicatedBuilder().setReplicas(20);
        assertThat(web.cluster.service("web").toBuilder()
                        .clearMeta()
                        .clearAutoscaled()
                        .build())
                .isEqualTo(expected.build());
        web.cluster.rollBack("web");
        assertThat(web.replicas()).isEqualTo(20);
    }

    @Test
    void anAutomaticRollbackKeepsTheCount() {
        var web = steady(1, 4, "max=6,cpu=0.5");
        web.cluster.agents().image("bad", new Behaviour.Ends(Duration.ofSeconds(60), TaskState.TASK_FAILED));
        web.cluster.update(
                "web",
                spec -> Specs.image(spec, "bad")
                        .setUpdate(Specs.update(1, Duration.ofHours(1))
                                .setMonitor(Durations.of(Duration.ofHours(1)))
                                .setFailureAction(UpdateConfig.FailureAction.ROLLBACK)));
        web.load = 8;
        web.run(50);
        assertThat(web.run(120)).isEmpty();
        assertThat(new Web(web.cluster).status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
        assertThat(web.running()).hasSize(6);
    }
}
