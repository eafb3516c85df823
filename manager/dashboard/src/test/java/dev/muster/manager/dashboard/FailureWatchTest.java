package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.manager.dashboard.view.Failures;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class FailureWatchTest {
    private final ClusterStates states = new ClusterStates(new ClusterStateBuilder()
            .put(Service.newBuilder()
                    .setId("web")
                    .setSpec(Specs.replicated("web", 1))
                    .build())
            .put(failed("early", Simulation.START.minusSeconds(60), Explained.of(Code.OTHER, "early")))
            .put(failed("old", Simulation.START.minusSeconds(7200), Explained.of(Code.OTHER, "old")))
            .build());
    private volatile Instant now = Simulation.START;

    private static Task failed(String id, Instant at, Explained why) {
        return Task.newBuilder()
                .setId(id)
                .setServiceId("web")
                .setSlot(1)
                .setStatus(why.into(TaskStatus.newBuilder())
                        .setState(TaskState.TASK_FAILED)
                        .setTimestamp(Timestamps.of(at)))
                .build();
    }

    @Test
    @Timeout(120)
    void failuresOfTheLastHourAreCountedAlsoWhenTheirTasksAreGone() {
        try (var watch = new FailureWatch(states, () -> now)) {
            watch.start();
            assertThat(watch.lastHour().get("web")).isEqualTo(new Failures(1, now.minusSeconds(60), "early"));

            now = now.plusSeconds(600);
            states.publish(
                    new ClusterStateBuilder(states.current())
                            .put(failed("late", now, Explained.of(Code.EXITED, "1", "task: non-zero exit (1)")))
                            .build(),
                    Touched.EVERYTHING);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .dontCatchUncaughtExceptions()
                    .until(() -> watch.lastHour().get("web").count() >= 2);
            assertThat(watch.lastHour().get("web")).isEqualTo(new Failures(2, now, "exit code 1"));

            now = now.plus(Duration.ofMinutes(59));
            assertThat(watch.lastHour().get("web").count()).isEqualTo(1);
            now = now.plus(Duration.ofMinutes(1));
            assertThat(watch.lastHour()).isEmpty();
        }
    }
}
