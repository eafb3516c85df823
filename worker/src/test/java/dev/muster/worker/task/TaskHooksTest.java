package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.api.HookSpec;
import dev.muster.api.TaskFence;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.container.ContainerIds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class TaskHooksTest {
    private static final String TASK = TaskLab.id(1);
    private static final String CONTAINER = ContainerIds.of(TASK);

    @TempDir
    Path directory;

    private final ContainerSpec.Builder spec =
            TaskLab.container().addArgs("serve").setStopSignal("SIGKILL");
    private final HookSpec.Builder hooks = spec.getHooksBuilder();

    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory).withNetworks().withControllers();
    }

    private void restart() {
        lab = lab.restarted(directory).withNetworks().withControllers(lab.reports);
    }

    private void assign(TaskState desired) {
        lab.controllers.assign(TaskLab.task(1, desired, spec.build()));
    }

    private TaskStatus await(TaskState state) {
        TaskLab.await(state.name(), () -> lab.reports.last(TASK).getState() == state);
        return lab.reports.last(TASK);
    }

    private List<String> calls(String... names) {
        return lab.runtime.calls().stream()
                .map(call -> call.split(" ", 2)[0])
                .filter(List.of(names)::contains)
                .toList();
    }

    private void startMigration() {
        hooks.addPreStartBuilder().addCommand("migrate").setPerReplica(true);
        assign(TaskState.TASK_RUNNING);
        TaskLab.await("its start", () -> !calls("start").isEmpty());
    }

    @Test
    void theNextProcessAdoptsAStepInsteadOfRepeatingIt() {
        hooks.addPreStartBuilder().addCommand("once");
        startMigration();
        assertThat(lab.runtime.plan(CONTAINER).spec().getArgsList()).containsExactly("migrate");
        restart();
        assign(TaskState.TASK_RUNNING);
        lab.runtime.end(CONTAINER, 0, false);
        await(TaskState.TASK_RUNNING);
        assertThat(lab.runtime.plan(CONTAINER).spec().getArgsList()).containsExactly("serve");
        assertThat(calls("start")).hasSize(1);
    }

    @Test
    void aFailedStepFailsTheTask() {
        hooks.addPreStartBuilder().addCommand("true").setPerReplica(true);
        hooks.addPreStartBuilder().addCommand("false").setPerReplica(true);
        assign(TaskState.TASK_RUNNING);
        assertThat(await(TaskState.TASK_FAILED).getErr())
                .isEqualTo("pre_start step 2 has failed: task: non-zero exit (1)");
        assertThat(calls("start")).hasSize(2);
    }

    @Test
    void aStepIsStoppedAtItsTimeout() {
        hooks.addPreStartBuilder()
                .addCommand("hangs")
                .setPerReplica(true)
                .getTimeoutBuilder()
                .setNanos(1);
        assign(TaskState.TASK_RUNNING);
        assertThat(await(TaskState.TASK_FAILED).getErr()).startsWith("pre_start has failed: it did not finish within");
    }

    @Test
    void aStopDoesNotWaitForAStep() {
        hooks.addPreStopBuilder().addCommand("true");
        startMigration();
        assign(TaskState.TASK_SHUTDOWN);
        await(TaskState.TASK_SHUTDOWN);
        assertThat(calls("start", "exec")).containsExactly("start");
    }

    @Test
    void aTaskWhosePostStartFailsNeverCountsAsRunning() {
        hooks.addPostStartBuilder().addCommand("true");
        hooks.addPostStartBuilder().addAllCommand(List.of("sh", "-c", "echo cold; exit 3"));
        assign(TaskState.TASK_RUNNING);
        assertThat(await(TaskState.TASK_FAILED).getErr())
                .isEqualTo("post_start step 2 has failed: non-zero exit (3): cold");
        assertThat(lab.reports.states(TASK)).doesNotContain(TaskState.TASK_RUNNING);
    }

    @Test
    void preStopRunsBeforeTheSignalAndItsFailureIsOnlyShown() {
        hooks.addPostStartBuilder().addCommand("true");
        hooks.addPreStopBuilder().addCommand("false");
        assign(TaskState.TASK_RUNNING);
        await(TaskState.TASK_RUNNING);
        restart();
        assign(TaskState.TASK_SHUTDOWN);
        assertThat(await(TaskState.TASK_SHUTDOWN).getErr()).isEqualTo("pre_stop has failed: non-zero exit (1)");
        assertThat(calls("exec", "kill")).containsExactly("exec", "kill");
    }

    @Test
    void aFencedTaskIsKilledWithoutItsHook() {
        spec.setStopSignal("SIGTERM");
        hooks.addPreStopBuilder().addCommand("true");
        assign(TaskState.TASK_RUNNING);
        await(TaskState.TASK_RUNNING);
        assertKilledByAFence();
    }

    @Test
    void aFenceEndsTheGracePeriod() {
        spec.setStopSignal("SIGTERM").getStopGracePeriodBuilder().setSeconds(3600);
        assign(TaskState.TASK_RUNNING);
        await(TaskState.TASK_RUNNING);
        assign(TaskState.TASK_SHUTDOWN);
        TaskLab.await("its signal", () -> !calls("kill").isEmpty());
        assertKilledByAFence();
    }

    private void assertKilledByAFence() {
        var stopped = TaskLab.task(1, TaskState.TASK_SHUTDOWN, spec.build());
        var task = stopped.task().toBuilder().setFence(TaskFence.newBuilder().setState(TaskFence.State.CONFIRMED));
        lab.controllers.assign(TaskLab.withTask(stopped, task));

        assertThat(await(TaskState.TASK_SHUTDOWN).getContainer().getExitCode()).isEqualTo(137);
        assertThat(calls("exec")).isEmpty();
    }
}
