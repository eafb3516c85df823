package dev.muster.worker.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerStatus;
import dev.muster.api.Reason;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneContainer.Phase;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.worker.runtime.ContainerExit;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandalonePlanTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** Rows: the restart policy or --rm, the events since the creation, the next step. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        no             | create                               | Await[]
        no             | start                                | AwaitExit[]
        no             | start stop                           | AwaitExit[]
        no             | start exit1                          | Await[]
        no             | remove                               | Done[]
        always         | create                               | Await[]
        always         | start exit0                          | Restart[delay=PT0.1S]
        always         | start exit0 retry                    | AwaitExit[]
        always         | start exit0 retry exit0              | Restart[delay=PT0.2S]
        always         | start exit0 retry exit0 retry late0  | Restart[delay=PT0.1S]
        always         | start exit0 retry exit0 start exit0  | Restart[delay=PT0.1S]
        always         | start stop exit0                     | Await[]
        always         | start exit0 stop                     | Await[]
        always         | start stop exit0 start exit0         | Restart[delay=PT0.1S]
        always         | failedStart                          | Await[]
        always         | start exit0 failedRetry              | Restart[delay=PT0.2S]
        unless-stopped | start exit0                          | Restart[delay=PT0.1S]
        on-failure     | start exit0                          | Await[]
        on-failure     | start exit1 retry exit1              | Restart[delay=PT0.2S]
        on-failure:1   | start exit1                          | Restart[delay=PT0.1S]
        on-failure:1   | start exit1 retry exit1              | Await[]
        on-failure:1   | start exit1 failedRetry              | Await[]
        on-failure:1   | start exit1 retry exit1 start exit1  | Restart[delay=PT0.1S]
        --rm           | create                               | Await[]
        --rm           | start                                | AwaitExit[]
        --rm           | start exit0                          | Remove[afterOutput=true]
        --rm           | failedStart                          | Remove[afterOutput=false]
        --rm           | start beginRestart stop exit0        | Await[]
        --rm           | start beginRestart exit0 endRestart  | Remove[afterOutput=true]
        --rm           | start exit0 remove                   | Done[]
        """)
    void decidesTheNextStep(String option, String events, String step) {
        assertThat(StandalonePlan.decide(after(created(option), events))).hasToString(step);
    }

    /** Rows: the condition, the events before and during the wait, whether it is over. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        not-running | create      | create      | true
        not-running | start       | stop        | false
        not-running | start       | exit0 retry | true
        next-exit   | start exit0 | start       | false
        next-exit   | create      | failedStart | true
        next-exit   | create      | remove      | true
        removed     | start       | exit0       | false
        removed     | create      | remove      | true
        """)
    void aWaitEndsWithItsCondition(String condition, String before, String during, boolean over) {
        var earlier = after(created("always"), before);

        assertThat(after(earlier, during).satisfies(condition, earlier)).isEqualTo(over);
    }

    @Test
    void aFailedStartIsRecordedWithItsError() {
        assertThat(after(created("no"), "failedStart").container().getStatus())
                .isEqualTo(TaskStatus.newBuilder()
                        .setState(TaskState.TASK_REJECTED)
                        .setErr("no such file")
                        .setReason(Reason.newBuilder().setCode(Reason.Code.OTHER))
                        .setTimestamp(Timestamps.of(NOW))
                        .setContainer(ContainerStatus.newBuilder().setExitCode(128))
                        .build());
    }

    private static StandaloneState created(String option) {
        var container = StandaloneContainer.newBuilder();
        var policy = (option + ":0").split(":", -1);
        if (option.equals("--rm")) {
            container.getSpecBuilder().setAutoRemove(true);
        } else {
            container
                    .getSpecBuilder()
                    .getRestartBuilder()
                    .setName(policy[0])
                    .setMaximumRetryCount(Integer.parseInt(policy[1]));
        }
        return StandaloneState.of(container.build());
    }

    private static StandaloneState after(StandaloneState first, String events) {
        var state = first;
        for (var event : events.split(" ", -1)) {
            state = switch (event) {
                case "create" -> state;
                case "start" -> running(nextRun(state.startedByUser()));
                case "retry" -> running(nextRun(state.startedByPolicy()));
                case "failedStart" -> nextRun(state.startedByUser()).failedToStart("no such file", false, NOW);
                case "failedRetry" -> nextRun(state.startedByPolicy()).failedToStart("no such file", true, NOW);
                case "exit0" -> state.exited(new ContainerExit(0, NOW, false), NOW);
                case "exit1" -> state.exited(new ContainerExit(1, NOW, false), NOW);
                case "late0" -> state.exited(new ContainerExit(0, NOW.plusSeconds(10), false), NOW);
                case "stop" -> state.stoppedByUser();
                case "beginRestart" -> state.plusUserRestarts(1);
                case "endRestart" -> state.plusUserRestarts(-1);
                case "remove" -> state.asRemoved();
                default -> throw new IllegalArgumentException(event);
            };
        }
        return state;
    }

    private static StandaloneState nextRun(StandaloneState state) {
        return state.with(
                state.container().toBuilder().setRuns(state.container().getRuns() + 1));
    }

    private static StandaloneState running(StandaloneState state) {
        return state.with(state.container().toBuilder().setPhase(Phase.RUNNING).setStartedAt(Timestamps.of(NOW)));
    }
}
