package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_FAILED;
import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.api.TaskState.TASK_STARTING;
import static dev.muster.worker.task.TaskLab.await;
import static dev.muster.worker.task.TaskLab.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.worker.runtime.ExecResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task that a failing health check does not stop. */
@Tag("kernel")
class KeptUnhealthyTest {
    @TempDir
    Path directory;

    private final AtomicInteger exitCode = new AtomicInteger(1);
    private final AtomicInteger checks = new AtomicInteger();

    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory).withNetworks().withControllers();
        lab.runtime.answerCommands(
                (_, _) -> new ExecResult.Ended(exitCode.get(), "no quorum " + checks.incrementAndGet()));
        assign(true);
    }

    private void assign(boolean keep) {
        var check = HealthConfig.newBuilder()
                .addTest("CMD")
                .addTest("check")
                .setInterval(Durations.of(Duration.ofMillis(20)))
                .setRetries(2);
        var plain = TaskLab.task(
                1, TASK_RUNNING, TaskLab.container().setHealthcheck(check).build());
        lab.controllers.assign(TaskLab.withTask(plain, plain.task().toBuilder().setKeepUnhealthy(keep)));
    }

    private TaskStatus awaitReport(TaskState state, boolean unhealthy) {
        await(state + ", unhealthy: " + unhealthy, () -> {
            var last = lab.lastReport(1);
            return last.getState() == state && last.getUnhealthy() == unhealthy;
        });
        return lab.lastReport(1);
    }

    private void awaitMoreChecks() {
        int until = checks.get() + 5;
        await("more checks", () -> checks.get() > until);
    }

    private void passThenFail() {
        exitCode.set(0);
        assertThat(awaitReport(TASK_RUNNING, false).getErr()).isEmpty();
        exitCode.set(1);
        awaitReport(TASK_RUNNING, true);
    }

    @Test
    void isStoppedNeitherAtItsStartNorLaterAndIsReportedOnlyWhenItsHealthChanges() {
        awaitReport(TASK_STARTING, true);
        awaitMoreChecks();
        assertThat(lab.lastReport(1).getErr()).isEqualTo("unhealthy: no quorum 2");

        passThenFail();
        awaitMoreChecks();
        exitCode.set(0);

        assertThat(awaitReport(TASK_RUNNING, false).getErr()).isEmpty();
        assertThat(lab.runtime.calls()).noneMatch(call -> call.startsWith("kill"));
    }

    @Test
    void staysUnhealthyOverARestartOfTheDaemonUntilACheckPasses() {
        passThenFail();
        var before = lab.lastReport(1);
        lab = lab.restarted(directory).withNetworks().withControllers();
        assign(true);

        awaitMoreChecks();
        assertThat(lab.reports.states(id(1))).isEmpty();
        assertThat(lab.controllers.status(id(1))).contains(before);

        exitCode.set(0);
        awaitReport(TASK_RUNNING, false);
    }

    @Test
    void failsAsSoonAsItIsNoLongerToBeKept() {
        passThenFail();

        assign(false);

        assertThat(awaitReport(TASK_FAILED, false).getErr()).contains("unhealthy container: no quorum");
    }
}
