package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.JobRun;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A year in which, around each time that is due, the leader changes, the clock jumps, or the job is deployed. */
class ScheduleYearTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private final Simulation cluster = new Simulation(1);
    private final SplittableRandom random = new SplittableRandom(2);

    @Test
    void aDailyJobRunsOnceOnEachDay() {
        var days = LocalDate.of(2026, 1, 1).datesUntil(LocalDate.of(2027, 1, 1));
        runsExactlyAt(
                "30 2 * * *",
                days.map(day -> day.atTime(2, 30).atZone(BERLIN).toInstant()).toList());
    }

    @Test
    @Tag("slow")
    @Tag("group.faults")
    void anHourlyJobRunsOnceInEachHour() {
        runsExactlyAt(
                "@hourly",
                LongStream.rangeClosed(1, 365 * 24)
                        .mapToObj(hour -> Simulation.START.plusSeconds(3600 * hour))
                        .toList());
    }

    private void runsExactlyAt(String times, List<Instant> expected) {
        cluster.nodes(1);
        cluster.agents().image("v1", new Behaviour.Ends(Duration.ofSeconds(5), TaskState.TASK_COMPLETE));
        cluster.create(Specs.scheduled("job", times, "zone=" + BERLIN));
        var dueByTask = new LinkedHashMap<String, Instant>();
        cluster.always(() -> cluster.tasks("job").stream()
                .filter(TaskStates::up)
                .forEach(task -> {
                    var run =
                            cluster.service("job").getJobStatus().getSchedule().getCurrent();
                    dueByTask.put(task.getId(), Timestamps.instant(run.getDueAt()));
                }));
        for (var due : expected) {
            cluster.run(Duration.between(cluster.now(), due.minusSeconds(1)));
            for (int i = 0; i < 4; i++) {
                disturb();
            }
            cluster.run(Duration.between(cluster.now(), due.plus(Duration.ofMinutes(50))));
            assertThat(JobRuns.lastOutcome(cluster.service("job")).map(JobRun::getDueAt))
                    .contains(Timestamps.of(due));
        }
        assertThat(List.copyOf(dueByTask.values())).isEqualTo(expected);
    }

    private void disturb() {
        cluster.setClock(cluster.now().plusSeconds(1));
        switch (random.nextInt(5)) {
            case 0 -> {
                cluster.race();
                cluster.changeLeader();
            }
            case 1 -> cluster.setClock(cluster.now().plusSeconds(random.nextInt(600)));
            case 2 -> cluster.setClock(cluster.now().minusSeconds(random.nextInt(7200)));
            case 3 -> cluster.update("job", spec -> Specs.labelled(spec, "build", "" + random.nextInt()));
            default -> cluster.run(Duration.ofSeconds(random.nextInt(10)));
        }
    }
}
