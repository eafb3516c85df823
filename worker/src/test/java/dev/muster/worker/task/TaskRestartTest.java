package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_COMPLETE;
import static dev.muster.api.TaskState.TASK_FAILED;
import static dev.muster.api.TaskState.TASK_READY;
import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.api.TaskState.TASK_SHUTDOWN;
import static dev.muster.worker.task.TaskLab.await;
import static dev.muster.worker.task.TaskLab.container;
import static dev.muster.worker.task.TaskLab.desired;
import static dev.muster.worker.task.TaskLab.id;
import static dev.muster.worker.task.TaskLab.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.container.ContainerIds;
import dev.muster.worker.runtime.ContainerSummary.Phase;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a new process takes over the tasks that an earlier process left. */
@Tag("kernel")
class TaskRestartTest {
    private static final String CONTAINER_1 = ContainerIds.of(id(1));

    @TempDir
    Path directory;

    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory).withNetworks().withControllers();
    }

    private void restart() {
        lab = lab.restarted(directory).withNetworks().withControllers();
    }

    @Test
    void adoptsARunningContainerWithoutTouchingIt() {
        var task = task(1, TASK_RUNNING, container().build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);
        restart();

        lab.controllers.assign(task);
        await("adopted", () -> lab.controllers.status(id(1)).isPresent());
        lab.runtime.end(CONTAINER_1, 3, false);

        lab.awaitState(1, TASK_FAILED);
        assertThat(lab.reports.states(id(1))).containsExactly(TASK_FAILED);
        await("cleared away", () -> !lab.runtime.calls().isEmpty());
        assertThat(lab.runtime.calls()).containsExactly("delete " + CONTAINER_1);
    }

    @Test
    void reportsAnEndThatCameWhileNobodyWatched() {
        var task = task(1, TASK_RUNNING, container().build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);
        lab.controllers.close();
        lab.runtime.end(CONTAINER_1, 7, false);
        restart();

        lab.controllers.assign(task);

        lab.awaitState(1, TASK_FAILED);
        assertThat(lab.lastReport(1).getErr()).isEqualTo("task: non-zero exit (7)");
    }

    /** Otherwise its host ports would stay taken, and its replacement could not have them. */
    @Test
    void theNetworkOfAContainerThatEndedMeanwhileGoesThoughTheNodesNetworksOpenLater() {
        var task = task(1, TASK_RUNNING, container().build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);
        lab.controllers.close();
        lab.runtime.end(CONTAINER_1, 7, false);
        lab = lab.restarted(directory).withControllers();

        lab.controllers.assign(task);
        await("cleared away", () -> lab.directories.memory().tasks().isEmpty());
        assertThat(lab.network.attached()).isNotEmpty();

        lab.withNetworks();
        assertThat(lab.network.attached()).isEmpty();
    }

    @Test
    void aContainerThatEndedWhileItWasBeingStoppedIsShutDown() {
        var task = task(1, TASK_RUNNING, container().build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);
        lab.controllers.close();
        lab.runtime.end(CONTAINER_1, 143, false);
        restart();

        lab.controllers.assign(desired(task, TASK_SHUTDOWN));

        lab.awaitState(1, TASK_SHUTDOWN);
        assertThat(lab.lastReport(1).getContainer().getExitCode()).isEqualTo(143);
    }

    @Test
    void aContainerThatVanishedIsAFailure() {
        var task = task(1, TASK_RUNNING, container().build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);
        lab.controllers.close();
        lab.runtime.delete(CONTAINER_1);
        restart();

        lab.controllers.assign(task);

        lab.awaitState(1, TASK_FAILED);
        assertThat(lab.lastReport(1).getErr()).startsWith("task: non-zero exit (255): nobody saw the container end");
    }

    @Test
    void neverRunsAnEndedTaskAgainAfterARestart() {
        var task = task(1, TASK_RUNNING, container().addCommand("true").build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_COMPLETE);
        await("removed", () -> lab.runtime.find(CONTAINER_1).isEmpty());
        restart();

        lab.controllers.assign(task);
        await("released", () -> lab.runtime.calls().contains("delete " + CONTAINER_1));

        assertThat(lab.controllers.status(id(1)).orElseThrow().getState()).isEqualTo(TASK_COMPLETE);
        assertThat(lab.runtime.calls()).noneMatch(call -> call.startsWith("create"));
        assertThat(lab.reports.all).isEmpty();
    }

    @Test
    void goesOnWithAPreparedContainerAfterARestart() {
        var task = task(
                1, TASK_READY, container().setHostname("web-{{.Task.Slot}}").build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_READY);
        restart();

        lab.controllers.assign(desired(task, TASK_RUNNING));

        lab.awaitState(1, TASK_RUNNING);
        assertThat(lab.runtime.calls()).containsExactly("start " + CONTAINER_1);
        assertThat(lab.lastReport(1).getContainer().getHostname()).isEqualTo("web-1");
    }

    @Test
    void resumesAPausedContainerSoThatItCanActOnItsStopSignal() {
        var task = task(1, TASK_RUNNING, container().addCommand("deaf").build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);
        lab.runtime.pause(CONTAINER_1);
        restart();

        lab.controllers.assign(desired(task, TASK_SHUTDOWN));

        await("resumed", () -> lab.runtime.find(CONTAINER_1).orElseThrow().phase() == Phase.RUNNING);
        lab.runtime.end(CONTAINER_1, 0, false);
        lab.awaitState(1, TASK_SHUTDOWN);
    }

    @Test
    void removesWhatBelongsToNobody() throws Exception {
        lab.controllers.assign(task(1, TASK_RUNNING, container().build()));
        lab.controllers.assign(task(2, TASK_RUNNING, container().build()));
        lab.awaitState(1, TASK_RUNNING);
        lab.awaitState(2, TASK_RUNNING);
        restart();
        lab.controllers.assign(task(2, TASK_RUNNING, container().build()));

        assertThat(lab.controllers.removeOrphans()).isEmpty();

        assertThat(lab.runtime.list())
                .singleElement()
                .satisfies(left -> assertThat(left.id()).isEqualTo(ContainerIds.of(id(2))));
        assertThat(lab.network.attached()).containsOnlyKeys(id(2));
        assertThat(lab.directories.tasks()).containsExactly(id(2));
        assertThat(lab.journal.statuses()).containsOnlyKeys(id(2));
    }
}
