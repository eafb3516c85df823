package dev.muster.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Driver;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.worker.task.AssignedTask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImageHousekeepingTest {
    private static AssignedTask assigned(String id) {
        var task = Task.newBuilder().setId(id).setStatus(status(TaskState.TASK_ASSIGNED));
        return new AssignedTask(
                task.build(), Optional.empty(), Map.of(), Map.of(), Map.of(), Driver.getDefaultInstance());
    }

    private static TaskStatus status(TaskState state) {
        return TaskStatus.newBuilder().setState(state).build();
    }

    @Test
    void aTaskThatHasEndedHereNeedsNoImage() {
        var statuses = Map.of("old", status(TaskState.TASK_COMPLETE), "new", status(TaskState.TASK_PREPARING));
        assertThat(ImageHousekeeping.notEnded(List.of(assigned("old"), assigned("new")), statuses))
                .extracting(AssignedTask::id)
                .containsExactly("new");
    }
}
