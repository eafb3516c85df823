package dev.muster.worker.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.HealthConfig;
import dev.muster.worker.health.HealthState.Phase;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The tests move the clock; probes run when a pass orders them. */
class HealthMonitorTest {
    private static final HealthCheck CHECK = new HealthCheck(
            List.of("check", "me"),
            Duration.ofSeconds(10),
            Duration.ofSeconds(3),
            Duration.ofSeconds(12),
            Duration.ofSeconds(5),
            2);

    private long now = 1_000;
    private final List<String> log = new ArrayList<>();
    private ExecResult answer = new ExecResult.Ended(0, "fine");
    private final HealthMonitor monitor =
            new HealthMonitor(() -> now, () -> Instant.ofEpochSecond(0, now), Runnable::run);

    private HealthWatch watch(boolean healthy) {
        return monitor.watch(
                CHECK,
                Duration.ZERO,
                healthy ? HealthState.HEALTHY : HealthState.STARTING,
                plan -> {
                    log.add(second() + " " + String.join(" ", plan.command().args()) + " " + plan.timeout());
                    return answer;
                },
                state -> log.add(second() + " " + state));
    }

    private long second() {
        return TimeUnit.NANOSECONDS.toSeconds(now);
    }

    /** Moves time on to the given second, passing whenever the monitor wants it. */
    private void runUntil(long second) {
        long end = TimeUnit.SECONDS.toNanos(second) + 1_000;
        while (true) {
            long wait = monitor.pass(now);
            if (now + wait > end) {
                now = end;
                return;
            }
            now += wait;
        }
    }

    @Test
    void probesAtTheStartIntervalThenAtTheInterval() {
        watch(false);

        runUntil(26);

        assertThat(log)
                .containsExactly(
                        "5 check me PT3S",
                        "5 HealthState[phase=HEALTHY, failingStreak=0]",
                        "15 check me PT3S",
                        "25 check me PT3S");
    }

    @Test
    void becomesUnhealthyAfterTheRetriesOutsideTheStartPeriod() {
        answer = new ExecResult.Ended(1, "down");
        var watch = watch(false);

        runUntil(30);

        // 5 s and 10 s lie in the start period; 15 s is the first that counts, then every 10 s.
        assertThat(log)
                .containsExactly(
                        "5 check me PT3S",
                        "10 check me PT3S",
                        "15 check me PT3S",
                        "25 check me PT3S",
                        "25 HealthState[phase=UNHEALTHY, failingStreak=2]");
        assertThat(watch.recent()).hasSize(4).last().satisfies(last -> {
            assertThat(last.exitCode()).isEqualTo(1);
            assertThat(last.output()).isEqualTo("down");
        });
    }

    @Test
    void timeoutsAndCommandsThatDoNotStartAreFailures() {
        var watch = watch(true);
        answer = new ExecResult.TimedOut("half");
        runUntil(10);
        answer = new ExecResult.NotStarted("no such file");
        runUntil(20);

        assertThat(watch.state()).isEqualTo(new HealthState(Phase.UNHEALTHY, 2));
        assertThat(watch.recent().stream().map(ProbeRecord::output))
                .containsExactly("Health check exceeded timeout (3s): half", "no such file");
    }

    private ProbeRecord afterAShell(String notStarted) {
        var shell = HealthCheck.of(HealthConfig.newBuilder()
                        .addTest("CMD-SHELL")
                        .addTest("curl -f localhost")
                        .setRetries(1)
                        .build())
                .orElseThrow();
        var watch = monitor.watch(
                shell,
                Duration.ZERO,
                HealthState.HEALTHY,
                plan -> new ExecResult.NotStarted(notStarted),
                state -> log.add(state.phase().name()));
        runUntil(31);
        return watch.recent().getLast();
    }

    @Test
    void anImageWithoutAShellIsToldFromAFailingCheck() {
        assertThat(afterAShell("`/bin/sh` is not in the image").inShort())
                .isEqualTo("`/bin/sh` is not in the image, and the health check needs it, unless a stack file defines"
                        + " the check as test: [\"CMD\", …]");
    }

    @Test
    void aContainerThatIsEndingLacksNoShell() {
        assertThat(afterAShell("cannot exec in a stopped container").inShort())
                .isEqualTo("cannot exec in a stopped container");
    }

    @Test
    void aRuntimeThatFailsCountsAsAFailureAndChecksGoOn() {
        var calls = new ArrayList<ExecPlan>();
        monitor.watch(
                CHECK,
                Duration.ZERO,
                HealthState.HEALTHY,
                plan -> {
                    calls.add(plan);
                    throw new RuntimeFailure(RuntimeFailure.Kind.INTERNAL, "broken");
                },
                state -> log.add(state.phase().name()));

        runUntil(31);

        assertThat(calls).hasSize(3);
        assertThat(log).containsExactly("UNHEALTHY");
    }

    @Test
    void aCheckThatCannotRunNeitherPassesNorFails() {
        var watch = monitor.watch(
                        CHECK,
                        Duration.ZERO,
                        HealthState.HEALTHY,
                        _ -> {
                            if (second() < 100) {
                                throw new RuntimeFailure(RuntimeFailure.Kind.UNAVAILABLE, "away");
                            }
                            return answer;
                        },
                        state -> log.add(state.phase().name()))
                .whenUnknown(why -> log.add(second() + " " + why));

        runUntil(99);
        assertThat(watch.state().phase()).isEqualTo(Phase.UNHEALTHY);
        runUntil(100);

        assertThat(watch.state()).isEqualTo(HealthState.HEALTHY);
        assertThat(log).containsExactly("0 ", "20 containerd does not respond", "100 ");
    }

    @Test
    void aBrokenOciRuntimeMakesTheHealthUnknown() {
        Prober broken = _ -> {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "crun failed");
        };
        monitor.watch(
                        CHECK,
                        Duration.ZERO,
                        HealthState.HEALTHY,
                        broken,
                        state -> log.add(state.phase().name()))
                .whenUnknown(log::add);

        runUntil(100);

        assertThat(log).containsExactly("", "crun failed");
    }

    @Test
    void timeoutsCountOnlyWhileTheRuntimeAnswers() {
        monitor.watch(
                        CHECK,
                        Duration.ZERO,
                        HealthState.HEALTHY,
                        _ -> {
                            if (second() < 100) {
                                monitor.runtimeFails("hung");
                            }
                            throw new RuntimeFailure(RuntimeFailure.Kind.TIMEOUT, "late");
                        },
                        state -> log.add(second() + " " + state.phase()))
                .whenUnknown(why -> log.add(second() + " " + why));

        runUntil(120);

        assertThat(log).containsExactly("0 ", "10 hung", "110 UNHEALTHY");
    }

    @Test
    void failuresOnAFailingDiskUseUpNoRetries() {
        var prober = new Prober() {
            @Override
            public ExecResult probe(ExecPlan plan) {
                return new ExecResult.TimedOut("");
            }

            @Override
            public HostWatch watchHost() {
                return () -> second() < 100 ? Optional.of("frozen") : Optional.empty();
            }
        };
        monitor.watch(
                        CHECK,
                        Duration.ZERO,
                        HealthState.HEALTHY,
                        prober,
                        state -> log.add(second() + " " + state.phase()))
                .whenUnknown(why -> log.add(second() + " " + why));

        runUntil(120);

        assertThat(log).containsExactly("0 ", "30 frozen", "110 UNHEALTHY");
    }

    @Test
    void aClosedWatchIsNotProbed() {
        var watch = watch(true);
        runUntil(12);
        watch.close();

        runUntil(60);

        assertThat(log).containsExactly("10 check me PT3S");
        assertThat(monitor.pass(now)).isEqualTo(Duration.ofHours(1).toNanos());
    }

    @Test
    void closingBreaksOffTheProbeUnderWay() throws Exception {
        var entered = new CountDownLatch(1);
        var interrupted = new CountDownLatch(1);
        try (var real = HealthMonitor.start(System::nanoTime, () -> Instant.EPOCH)) {
            var quick = new HealthCheck(
                    List.of("x"), Duration.ofMillis(1), Duration.ofMinutes(1), Duration.ZERO, Duration.ofMillis(1), 3);
            var watch = real.watch(
                    quick,
                    Duration.ZERO,
                    HealthState.STARTING,
                    plan -> {
                        entered.countDown();
                        try {
                            new CountDownLatch(1).await();
                        } catch (InterruptedException e) {
                            interrupted.countDown();
                            throw e;
                        }
                        return answer;
                    },
                    state -> log.add("unexpected " + state));
            assertThat(entered.await(1, TimeUnit.MINUTES)).isTrue();

            watch.close();

            assertThat(interrupted.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(log).isEmpty();
        }
    }
}
