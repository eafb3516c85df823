package dev.muster.manager.loop;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.TimeAndRandomness;
import dev.muster.manager.loop.LeaderJob.Lane;
import dev.muster.manager.loop.LeaderJob.Work;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class JobRunnerTest {
    private static final Lane TWO = new Lane("two", 2);

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Deque<Runnable> started = new ArrayDeque<>();
    private final List<String> ran = new ArrayList<>();
    private int second;
    private Duration clockError = Duration.ZERO;
    private Supplier<List<Work>> plan = List::of;

    private final TimeAndRandomness time = new TimeAndRandomness(
            () -> Instant.ofEpochSecond(second).plus(clockError),
            () -> ofSeconds(second).toNanos(),
            new SplittableRandom(1),
            new SecureRandom());
    private final LeaderJob job = new LeaderJob() {
        @Override
        public String name() {
            return "test";
        }

        @Override
        public boolean watchesState() {
            return true;
        }

        @Override
        public List<Work> plan(ClusterState state, Instant now, Runs runs) {
            return plan.get();
        }
    };
    private final JobRunner runner = new JobRunner(job, new ClusterStates(), time, started::add, meters);

    private Work work(String key, Lane lane, int dueSecond, int pauseSeconds) {
        return new Work(key, lane, Instant.ofEpochSecond(dueSecond), ofSeconds(pauseSeconds), () -> ran.add(key));
    }

    private void always(Runnable body) {
        plan = () -> List.of(new Work("a", TWO, Instant.EPOCH, Duration.ZERO, body));
    }

    private void finishAll() {
        while (!started.isEmpty()) {
            started.remove().run();
        }
    }

    /** Makes a pass each second until then, and returns the seconds at which something ran. */
    private List<Integer> runsUntil(int end) {
        var seconds = new ArrayList<Integer>();
        for (; second < end; second++) {
            if (runner.pass()) {
                seconds.add(second);
            }
            finishAll();
        }
        return seconds;
    }

    @Test
    void aFullLaneRunsTheEarliestWorkAndDelaysNoOtherLane() {
        plan = () -> List.of(
                work("c", TWO, -1, 9),
                work("b", TWO, -2, 9),
                work("a", TWO, -3, 9),
                work("d", new Lane("other", 1), 0, 9));
        runner.pass();
        runner.pass();
        finishAll();
        assertThat(ran).containsExactly("a", "b", "d");

        runsUntil(1);
        assertThat(ran).containsExactly("a", "b", "d", "c");
    }

    @Test
    void keysTakeTurnsInAFullLane() {
        var one = new Lane("one", 1);
        plan = () -> List.of(work("a", one, 0, 0), work("b", one, 0, 0), work("c", one, 0, 0));
        runsUntil(6);

        assertThat(ran).containsExactly("a", "b", "c", "a", "b", "c");
    }

    @Test
    void aKeyHasOneRunAtATimeEvenInAnotherLane() {
        plan = () -> List.of(work("a", TWO, 0, 0), work("a", new Lane("other", 1), 0, 0));
        runner.pass();
        runner.pass();

        assertThat(started).hasSize(1);
    }

    @Test
    void aRunThatEndsDuringThePlanningIsNotRepeatedFromThatPlan() {
        plan = () -> {
            finishAll();
            return List.of(work("a", TWO, 0, 0));
        };
        runner.pass();
        runner.pass();

        assertThat(ran).containsExactly("a");
        assertThat(started).isEmpty();
    }

    @Test
    void waitsForTheDueTimeAndThenForPausesThatIgnoreTheWallClock() {
        plan = () -> List.of(work("a", TWO, 5, 10));
        assertThat(runsUntil(20)).containsExactly(5, 15);

        clockError = Duration.ofDays(1);
        assertThat(runsUntil(30)).containsExactly(25);
    }

    @Test
    void forgetsAKeyThatIsNoLongerListed() {
        plan = () -> second == 3 ? List.of() : List.of(work("a", TWO, 0, 100));

        assertThat(runsUntil(10)).containsExactly(0, 4);
    }

    @Test
    void backsOffAfterFailuresUntilARunSucceeds() {
        always(() -> {
            if (second != 750) {
                throw new IllegalStateException("a bug");
            }
        });

        assertThat(runsUntil(800)).containsExactly(0, 30, 90, 210, 450, 750, 751, 781);
    }

    @Test
    void retriesAWriteAfterThirtySecondsOrTheWorksOwnPause() {
        Runnable full = () -> {
            throw new LeaderJob.NotStored("the disk is full");
        };
        always(full);
        assertThat(runsUntil(100)).containsExactly(0, 30, 60, 90);

        plan = () -> List.of(new Work("b", TWO, Instant.EPOCH, ofSeconds(5), full));
        assertThat(runsUntil(111)).containsExactly(100, 105, 110);
    }

    @Test
    void plansAgainAfterAFailure() {
        plan = () -> List.of(work("a", TWO, 0, 10 / Integer.signum(second)));

        assertThat(runsUntil(5)).containsExactly(1);
    }

    @Test
    void interruptsARunOnceAfterItsTimeout() {
        var interrupts = new ArrayList<Integer>();
        var lane = new Lane("slow", 1, ofSeconds(3));
        plan = () -> List.of(new Work("a", lane, Instant.EPOCH, Duration.ZERO, () -> {
            for (; second < 60; second++) {
                runner.pass();
                if (Thread.interrupted()) {
                    interrupts.add(second);
                }
            }
        }));
        runsUntil(1);

        assertThat(interrupts).containsExactly(3);
    }

    @Test
    void aJobInterruptsOnlyTheRunsThatItChooses() {
        plan = () -> List.of(work("a", TWO, 0, 0), work("b", TWO, 0, 0));
        runner.pass();
        runner.interrupt(work -> work.key().equals("a"));
        finishAll();

        assertThat(ran).containsExactly("b");
    }

    @Test
    void nothingRunsAfterItIsClosed() {
        always(() -> ran.add("a"));
        runner.pass();
        runner.close();
        runsUntil(3);

        assertThat(ran).isEmpty();
        assertThat(meters.find("muster.leader.job.running").gauges()).isEmpty();
    }

    @Test
    void theEndOfTheTermInterruptsItsRunsAndWaitsForThem() throws InterruptedException {
        var began = new CountDownLatch(1);
        var interrupted = new AtomicBoolean();
        always(() -> {
            try {
                began.countDown();
                var _ = new CountDownLatch(1).await(1, TimeUnit.MINUTES);
            } catch (InterruptedException _) {
                interrupted.set(true);
            }
        });
        var log = new LocalLog(new ClusterStates());
        try (var term = new LeaderTerm(log.elect(), log.states(), time.clock(), time.random())) {
            JobRunner.begin(term, List.of(job), time, new SimpleMeterRegistry());
            assertThat(began.await(1, TimeUnit.MINUTES)).isTrue();
        }

        assertThat(interrupted).isTrue();
    }

    @Test
    void aTermPlansAfterAChangeOfTheStateAndAfterEachRunWhileNoTimePasses() throws InterruptedException {
        var log = new LocalLog(new ClusterStates());
        var planned = new CountDownLatch(1);
        var runs = new CountDownLatch(3);
        plan = () -> {
            boolean due = log.states().current().cluster().isPresent();
            planned.countDown();
            return due ? List.of(new Work("a", TWO, Instant.EPOCH, Duration.ZERO, runs::countDown)) : List.of();
        };
        try (var term = new LeaderTerm(log.elect(), log.states(), time.clock(), time.random())) {
            JobRunner.begin(term, List.of(job), time, new SimpleMeterRegistry());
            assertThat(planned.await(1, TimeUnit.MINUTES)).isTrue();
            log.propose(new ChangeSetBuilder(Instant.EPOCH, "test")
                    .create(Cluster.newBuilder().setId("c1").build())
                    .build());

            assertThat(runs.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void measuresRunsByOutcome() {
        always(() -> {
            second += 2;
            if (second == 2) {
                throw new IllegalStateException("a bug");
            } else if (second < 60) {
                throw new LeaderJob.NotStored("the disk is full");
            }
        });
        var running = meters.get("muster.leader.job.running")
                .tag("leader_job", "test")
                .gauge();
        runner.pass();
        assertThat(running.value()).isEqualTo(1);
        finishAll();
        runsUntil(68);
        plan = List::of;
        runner.pass();

        assertThat(running.value()).isZero();
        assertThat(meters.get("muster.leader.job.duration")
                        .tag("leader_job", "test")
                        .timers())
                .map(timer ->
                        timer.getId().getTag("outcome") + " " + timer.count() + " " + timer.totalTime(TimeUnit.SECONDS))
                .containsExactlyInAnyOrder("failed 1 2.0", "not_stored 1 2.0", "ok 2 4.0");
    }
}
