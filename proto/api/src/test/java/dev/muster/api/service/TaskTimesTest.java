package dev.muster.api.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Meta;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TaskTimesTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    private static TaskStatus status(TaskState state, Instant at) {
        return TaskStatus.newBuilder()
                .setState(state)
                .setTimestamp(Timestamps.of(at))
                .build();
    }

    @Test
    void keepsTheTimesOfEarlierStatesForYears() {
        Instant ran = CREATED.plus(Duration.ofDays(400)).plusMillis(250);
        var status = TaskTimes.merged(
                status(TaskState.TASK_ASSIGNED, CREATED.minusSeconds(2)), status(TaskState.TASK_RUNNING, ran));
        status = TaskTimes.merged(status, status(TaskState.TASK_FAILED, ran.plus(Duration.ofDays(2000))));
        var task = Task.newBuilder()
                .setMeta(Meta.newBuilder().setCreatedAt(Timestamps.of(CREATED)))
                .setStatus(status)
                .build();

        assertThat(TaskTimes.entered(task, TaskState.TASK_ASSIGNED)).contains(CREATED.minusSeconds(2));
        assertThat(TaskTimes.entered(task, TaskState.TASK_PREPARING)).isEmpty();
        assertThat(TaskTimes.entered(task, TaskState.TASK_RUNNING)).contains(ran);
    }

    @Test
    void timesAloneChangeNoStatus() {
        var known = status(TaskState.TASK_RUNNING, CREATED);

        assertThat(TaskTimes.merged(known, TaskTimes.stamped(known))).isEqualTo(known);
    }
}
