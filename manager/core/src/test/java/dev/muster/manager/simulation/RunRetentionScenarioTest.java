package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GlobalJobMode;
import dev.muster.api.JobRun;
import dev.muster.api.RestartPolicy;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node keeps the logs of a task for as long as the managers keep the task. */
class RunRetentionScenarioTest {
    private static final int RUNS = 36;

    @ParameterizedTest(name = "seed {0}, global {1}, {2} tasks")
    @CsvSource({"1, false, 1", "2, false, 12", "3, true, 12", "4, true, 2"})
    void theLastRunsAndTheLastFailedRunsKeepABoundedNumberOfTasks(long seed, boolean global, int tasks) {
        var random = new SplittableRandom(seed);
        var cluster = new Simulation(seed);
        cluster.nodes(global ? tasks : 3);
        cluster.agents().image("v1", new Behaviour.Ends(Duration.ofSeconds(10), TaskState.TASK_COMPLETE));
        var spec = Specs.scheduled("job", "* * * * *", "late=1h");
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        spec.getReplicatedJobBuilder().setTotalCompletions(tasks).setMaxConcurrent(tasks);
        cluster.create(global ? spec.setGlobalJob(GlobalJobMode.getDefaultInstance()) : spec);

        var failed = new TreeMap<Long, String>();
        for (long run = 1; run <= RUNS; run++) {
            cluster.run(Duration.between(cluster.now(), Simulation.START.plusSeconds(60 * run + 5)));
            // More good runs follow the last failure than there are results.
            if (run <= 14 && random.nextInt(4) > 0) {
                var victim = cluster.tasks("job").stream()
                        .filter(TaskStates::runs)
                        .toList()
                        .get(random.nextInt(tasks));
                cluster.crash(victim);
                failed.put(run, victim.getId());
            }
            if (random.nextBoolean()) {
                cluster.race();
                cluster.changeLeader();
            }
            cluster.run(Duration.ofSeconds(20));
            check(cluster, run, tasks, failed);
        }
        assertThat(failed).hasSizeGreaterThan(5);

        cluster.control()
                .services()
                .stop(StopServiceRequest.newBuilder()
                        .setId(cluster.service("job").getId())
                        .build());
        cluster.run(Duration.ofDays(1));
        check(cluster, RUNS, tasks, failed);
    }

    private static void check(Simulation cluster, long latest, long tasks, NavigableMap<Long, String> failed) {
        var lastFailed = failed.descendingKeySet().stream().limit(5).toList();
        var expected = new TreeMap<Long, Long>();
        Stream.concat(LongStream.rangeClosed(Math.max(1, latest - 4), latest).boxed(), lastFailed.stream())
                .forEach(run -> expected.put(run, run == latest ? tasks : Math.min(tasks, 10)));
        var kept = cluster.tasks("job");

        assertThat(kept.stream().collect(Collectors.groupingBy(Task::getJobIteration, Collectors.counting())))
                .isEqualTo(expected);
        assertThat(kept.stream().map(Task::getId))
                .containsAll(lastFailed.stream().map(failed::get).toList());
        assertThat(JobRuns.newestFirst(cluster.service("job")).stream().map(JobRun::getIteration))
                .hasSizeLessThanOrEqualTo(20)
                .containsAll(expected.keySet());
    }
}
