package dev.muster.manager.orchestrator.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StartedSlotsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final long RUN = 5;

    private static Task task(String id, int second, TaskState state) {
        var task = Task.newBuilder()
                .setId(id)
                .setServiceId("web")
                .setRevision(2)
                .setSlot(1)
                .setDesiredState(TaskState.TASK_SHUTDOWN);
        task.getMetaBuilder().setCreatedAt(Timestamps.of(START.plusSeconds(second)));
        task.getStatusBuilder().setState(state).setTimestamp(Timestamps.of(START.plusSeconds(second + 1)));
        return task.build();
    }

    /**
     * Managers of an earlier version, which know no notes on tasks, may lead for a while in the midst of an update, and begin a slot
     * again whose task was stopped.
     */
    @Test
    void aSlotThatFailedUnderAnEarlierManagerStaysFailed() {
        var stopped = task("t1", 1, TaskState.TASK_SHUTDOWN).toBuilder();
        stopped.getUpdateBuilder().setRun(RUN);
        var failed = task("t2", 10, TaskState.TASK_FAILED);
        var service = Service.newBuilder().setId("web").setRevision(2);
        service.getUpdateStatusBuilder().setStartedAt(Timestamps.of(START));
        service.getUpdateProgressBuilder()
                .setRevision(2)
                .setRun(RUN)
                .setSlotsTotal(1)
                .addSlotsBuilder()
                .setSlot(1)
                .setTaskId("t2")
                .setFailed(true)
                .setFinishedAt(Timestamps.of(START.plusSeconds(12)));
        var state = new ClusterStateBuilder()
                .put(service.build())
                .put(stopped.build())
                .put(failed)
                .build();
        var slot = SlotTasks.of(Slot.replica("web", 1), List.of(stopped.build(), failed));
        var now = START.plusSeconds(60);

        var book = StartedSlots.read(
                state, service.build(), Map.of(slot.slot(), slot), UpdateSettings.of(service.build(), false), now);

        assertThat(book.failures()).containsExactly("t2");
        assertThat(book.has(slot, now)).as("not to be begun again").isTrue();
    }
}
