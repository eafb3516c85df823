package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_ACCEPTED;
import static dev.muster.api.TaskState.TASK_COMPLETE;
import static dev.muster.api.TaskState.TASK_FAILED;
import static dev.muster.api.TaskState.TASK_PREPARING;
import static dev.muster.api.TaskState.TASK_READY;
import static dev.muster.api.TaskState.TASK_REJECTED;
import static dev.muster.api.TaskState.TASK_REMOVE;
import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.api.TaskState.TASK_SHUTDOWN;
import static dev.muster.api.TaskState.TASK_STARTING;
import static dev.muster.worker.task.TaskLab.await;
import static dev.muster.worker.task.TaskLab.container;
import static dev.muster.worker.task.TaskLab.desired;
import static dev.muster.worker.task.TaskLab.id;
import static dev.muster.worker.task.TaskLab.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Durations;
import dev.muster.api.EndpointSpec;
import dev.muster.api.HealthConfig;
import dev.muster.api.Mount;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.container.ContainerIds;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.RuntimeFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controllers at work on a fake runtime. */
@Tag("kernel")
class TaskControllersTest {
    private static final String CONTAINER_1 = ContainerIds.of(id(1));

    @TempDir
    Path directory;

    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory).withNetworks().withControllers();
    }

    @Test
    void bringsATaskToRunningThroughEveryState() {
        lab.controllers.assign(task(1, TASK_RUNNING, container().build()));

        lab.awaitState(1, TASK_RUNNING);
        assertThat(lab.reports.states(id(1)))
                .containsExactly(TASK_ACCEPTED, TASK_PREPARING, TASK_READY, TASK_STARTING, TASK_RUNNING);
        assertThat(lab.reports.all.stream().map(entry -> entry.getValue().getMessage()))
                .containsExactly("accepted", "preparing", "prepared", "starting", "started");
        var status = lab.lastReport(1);
        assertThat(status.getContainer().getContainerId())
                .isEqualTo(CONTAINER_1)
                .hasSize(64);
        assertThat(status.getContainer().getPid()).isPositive();
        assertThat(lab.journal.statuses()).containsEntry(id(1), status);
    }

    @Test
    void waitsPreparedUntilItMayRun() {
        var prepared = task(1, TASK_READY, container().build());
        lab.controllers.assign(prepared);
        lab.awaitState(1, TASK_READY);
        assertThat(lab.runtime.calls()).containsExactly("create " + CONTAINER_1);

        lab.controllers.assign(desired(prepared, TASK_RUNNING));

        lab.awaitState(1, TASK_RUNNING);
    }

    @Test
    void namesAndLabelsTheContainerAsSwarmDoes() {
        lab.controllers.assign(task(
                1,
                TASK_RUNNING,
                container()
                        .putLabels("mine", "1")
                        .putLabels("com.docker.swarm.task.id", "forged")
                        .build()));
        lab.awaitState(1, TASK_RUNNING);

        var plan = lab.runtime.plan(CONTAINER_1);
        assertThat(plan.labels())
                .containsEntry("mine", "1")
                .containsEntry("com.docker.swarm.task.id", id(1))
                .containsEntry("com.docker.swarm.task.name", "web.1." + id(1))
                .containsEntry("com.docker.swarm.service.id", "service1")
                .containsEntry("com.docker.swarm.service.name", "web")
                .containsEntry("com.docker.swarm.node.id", "node1")
                .containsEntry("com.docker.swarm.task", "");
        assertThat(plan.hostname()).isEqualTo(CONTAINER_1.substring(0, 12));
    }

    @Test
    void stopsWithTheSignalOfTheSpecAndRemovesTheContainer() {
        var task = task(1, TASK_RUNNING, container().setStopSignal("SIGINT").build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);

        lab.controllers.assign(desired(task, TASK_SHUTDOWN));

        lab.awaitState(1, TASK_SHUTDOWN);
        await("removed", () -> lab.runtime.find(CONTAINER_1).isEmpty());
        await("detached", () -> lab.network.attached().isEmpty());
        assertThat(lab.runtime.calls()).contains("kill " + CONTAINER_1 + " 2");
        assertThat(lab.runtime.calls()).doesNotContain("kill " + CONTAINER_1 + " 9");
        var status = lab.lastReport(1);
        assertThat(status.getMessage()).isEqualTo("shutdown");
        assertThat(status.getErr()).isEmpty();
        assertThat(status.getContainer().getExitCode()).isEqualTo(130);
        assertThat(lab.logs.has(CONTAINER_1))
                .as("log stays until the task is gone")
                .isTrue();
    }

    @Test
    void killsWhatDoesNotStopWithinTheGracePeriod() {
        var task = task(
                1,
                TASK_RUNNING,
                container()
                        .addCommand("deaf")
                        .setStopGracePeriod(Durations.of(Duration.ofMillis(50)))
                        .build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);

        lab.controllers.assign(desired(task, TASK_REMOVE));

        lab.awaitState(1, TASK_SHUTDOWN);
        assertThat(lab.runtime.calls()).contains("kill " + CONTAINER_1 + " 15", "kill " + CONTAINER_1 + " 9");
    }

    @Test
    void reportsHowAContainerEnded() {
        lab.controllers.assign(
                task(1, TASK_RUNNING, container().addCommand("true").build()));
        lab.controllers.assign(
                task(2, TASK_RUNNING, container().addCommand("false").build()));
        lab.controllers.assign(task(3, TASK_RUNNING, container().build()));
        lab.awaitState(3, TASK_RUNNING);
        lab.runtime.end(ContainerIds.of(id(3)), 137, true);

        lab.awaitState(1, TASK_COMPLETE);
        lab.awaitState(2, TASK_FAILED);
        lab.awaitState(3, TASK_FAILED);
        assertThat(lab.lastReport(1).getMessage()).isEqualTo("finished");
        assertThat(lab.lastReport(2).getErr()).isEqualTo("task: non-zero exit (1)");
        assertThat(lab.lastReport(2).getContainer().getExitCode()).isEqualTo(1);
        assertThat(lab.lastReport(3).getErr()).isEqualTo("task: non-zero exit (137): out of memory");
        assertThat(lab.lastReport(3).getContainer().getOomKilled()).isTrue();
    }

    @Test
    void warnsOnlyOfTheFirstTasksOfASlotThatFailsAgainAndAgain() {
        var warned = new AtomicInteger();
        var log = Logger.getLogger(LastFailure.class.getName());
        log.setFilter(_ -> warned.incrementAndGet() < 0);
        try {
            for (int number = 1; number <= 6; number++) {
                var missing = task(
                        number,
                        TASK_RUNNING,
                        container().setImage("nothing/here:1").build());
                var again = missing.task().toBuilder();
                again.getRestartsBuilder().setInARow(number - 1);
                lab.controllers.assign(new AssignedTask(
                        again.build(), missing.revision(), Map.of(), Map.of(), Map.of(), missing.defaultLogDriver()));
                lab.awaitState(number, TASK_REJECTED);
            }
        } finally {
            log.setFilter(null);
        }
        assertThat(warned).hasValue(3);
    }

    @Test
    void rejectsATaskWhoseImageDoesNotExist() {
        lab.controllers.assign(
                task(1, TASK_RUNNING, container().setImage("nothing/here:1").build()));

        lab.awaitState(1, TASK_REJECTED);
        assertThat(lab.lastReport(1).getErr()).isEqualTo("No such image: docker.io/nothing/here:1");
        assertThat(lab.lastReport(1).getMessage()).isEqualTo("preparing");
        await("nothing left", () -> lab.network.attached().isEmpty());
    }

    @Test
    void triesAgainWhatMayPassAndSaysWhatHindersIt() {
        lab.images.fail(TaskLab.IMAGE, new ImageFailure(ImageFailure.Kind.UNREACHABLE, "registry does not respond"));
        lab.controllers.assign(task(1, TASK_RUNNING, container().build()));
        await("hindrance", () -> lab.lastReport(1).getErr().equals("registry does not respond"));
        assertThat(lab.lastReport(1).getState()).isEqualTo(TASK_PREPARING);

        lab.images.heal(TaskLab.IMAGE);

        lab.awaitState(1, TASK_RUNNING);
        assertThat(lab.lastReport(1).getErr()).isEmpty();
    }

    @Test
    void aFailureToStartIsAFailureOfTheTask() {
        lab.runtime.failNext("start", new RuntimeFailure(RuntimeFailure.Kind.INTERNAL, "runc broke"));

        lab.controllers.assign(task(1, TASK_RUNNING, container().build()));

        lab.awaitState(1, TASK_FAILED);
        assertThat(lab.lastReport(1).getErr()).isEqualTo("runc broke");
        await("removed", () -> lab.runtime.find(CONTAINER_1).isEmpty());
    }

    @Test
    void aContainerThatCannotBeRemovedIsAProblemOfTheNodeUntilItIsGone() {
        var task = task(1, TASK_RUNNING, container().build());
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);
        lab.runtime.failAll("delete", new RuntimeFailure(RuntimeFailure.Kind.INTERNAL, "device busy"));

        lab.controllers.assign(desired(task, TASK_SHUTDOWN));

        await("reported", () -> !lab.controllers.problems().isEmpty());
        assertThat(lab.controllers.problems().getFirst().getTaskId()).isEqualTo(id(1));
        assertThat(lab.controllers.problems().getFirst().getMessage()).endsWith("device busy");
        lab.runtime.heal("delete");
        await("cleared", () -> lab.controllers.problems().isEmpty());
    }

    @Test
    void breaksOffAPullWhenTheTaskIsToStop() throws Exception {
        var task = task(1, TASK_RUNNING, container().setImage("x/hangs:1").build());
        lab.controllers.assign(task);
        lab.images.hanging.await();

        lab.controllers.assign(desired(task, TASK_SHUTDOWN));

        lab.awaitState(1, TASK_SHUTDOWN);
        assertThat(lab.runtime.calls()).noneMatch(call -> call.startsWith("create"));
    }

    @Test
    void startsOnlyWhenHealthyAndFailsWhenUnhealthy() {
        var answers = new AtomicInteger(1);
        lab.runtime.answerCommands((container, plan) -> new ExecResult.Ended(answers.get(), "checked"));
        var check = HealthConfig.newBuilder()
                .addTest("CMD")
                .addTest("check")
                .setInterval(Durations.of(Duration.ofMillis(20)))
                .setRetries(3)
                .setStartPeriod(Durations.of(Duration.ofMinutes(1)))
                .setStartInterval(Durations.of(Duration.ofMillis(20)));
        lab.controllers.assign(
                task(1, TASK_RUNNING, container().setHealthcheck(check).build()));
        await(
                "checked",
                () -> lab.runtime.calls().stream()
                                .filter(call -> call.startsWith("exec"))
                                .count()
                        > 3);
        assertThat(lab.lastReport(1).getState()).isEqualTo(TASK_STARTING);
        assertThat(lab.lastReport(1).getContainer().getHostname()).isNotEmpty();

        answers.set(0);
        lab.awaitState(1, TASK_RUNNING);
        answers.set(1);

        lab.awaitState(1, TASK_FAILED);
        assertThat(lab.lastReport(1).getErr())
                .isEqualTo("task: non-zero exit (143): dockerexec: unhealthy container: checked");
        assertThat(lab.runtime.calls()).contains("kill " + CONTAINER_1 + " 15");
    }

    @Test
    void aTaskWhoseNetworkIsLostEndsForThatReason() {
        lab.controllers.assign(task(1, TASK_RUNNING, container().build()));
        lab.awaitState(1, TASK_RUNNING);
        lab.network.lose(id(1), "its network cannot be repaired");
        lab.awaitState(1, TASK_FAILED);
        assertThat(lab.lastReport(1).getErr()).isEqualTo("its network cannot be repaired");
        assertThat(lab.runtime.calls()).contains("kill " + CONTAINER_1 + " 15");
    }

    /** As when the daemon ended while the network was being made: the container gets a new network. */
    @Test
    void aNetworkThatIsLostBeforeThereIsAContainerEndsNone() {
        lab.images.fail(TaskLab.IMAGE, new ImageFailure(ImageFailure.Kind.UNREACHABLE, "registry does not respond"));
        lab.controllers.assign(task(1, TASK_RUNNING, container().build()));
        await("hindrance", () -> lab.lastReport(1).getErr().equals("registry does not respond"));
        lab.network.lose(id(1), "its network is gone");

        lab.images.heal(TaskLab.IMAGE);

        lab.awaitState(1, TASK_RUNNING);
    }

    @Test
    void erasesEverythingOfATaskThatIsGone() {
        var mount = Mount.newBuilder().setType(Mount.Type.VOLUME).setTarget("/scratch");
        var named =
                Mount.newBuilder().setType(Mount.Type.VOLUME).setSource("kept").setTarget("/data");
        lab.controllers.assign(task(
                1, TASK_RUNNING, container().addMounts(mount).addMounts(named).build()));
        lab.awaitState(1, TASK_RUNNING);
        assertThat(lab.volumes.list()).hasSize(2);

        lab.controllers.withdraw(id(1));

        await("erased", () -> lab.reports.erased.contains(id(1)));
        assertThat(lab.runtime.list()).isEmpty();
        assertThat(lab.network.attached()).isEmpty();
        assertThat(lab.logs.has(CONTAINER_1)).isFalse();
        assertThat(lab.directories.tasks()).isEmpty();
        assertThat(lab.journal.statuses()).isEmpty();
        assertThat(lab.volumes.list())
                .singleElement()
                .satisfies(volume -> assertThat(volume.name()).isEqualTo("kept"));
        assertThat(lab.controllers.ids()).isEmpty();
    }

    @Test
    void reportsHostPortsAndFreesThemBeforeTheEndIsReported() {
        var plain = task(1, TASK_RUNNING, container().build());
        var port = PortConfig.newBuilder()
                .setTargetPort(80)
                .setPublishMode(PublishMode.PUBLISH_HOST)
                .build();
        var revision = plain.revision().orElseThrow().toBuilder()
                .setEndpoint(EndpointSpec.newBuilder().addPorts(port))
                .build();
        var task = TaskLab.withRevision(plain, revision);
        lab.controllers.assign(task);
        lab.awaitState(1, TASK_RUNNING);
        assertThat(lab.lastReport(1).getHostPortsList())
                .isEqualTo(List.of(port.toBuilder().setPublishedPort(32768).build()));

        lab.controllers.assign(desired(task, TASK_SHUTDOWN));

        await("reported", () -> lab.lastReport(1).getState() == TASK_SHUTDOWN);
        assertThat(lab.network.attached()).isEmpty();
    }

    @Test
    void startsManyTasksAtOnce() {
        for (int i = 1; i <= 100; i++) {
            lab.controllers.assign(task(i, TASK_RUNNING, container().build()));
        }
        for (int i = 1; i <= 100; i++) {
            lab.awaitState(i, TASK_RUNNING);
        }
        assertThat(lab.runtime.list()).hasSize(100);
    }
}
