package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_READY;
import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.api.TaskState.TASK_SHUTDOWN;
import static dev.muster.worker.task.TaskLab.await;
import static dev.muster.worker.task.TaskLab.container;
import static dev.muster.worker.task.TaskLab.desired;
import static dev.muster.worker.task.TaskLab.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.EndpointSpec;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.TaskState;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageService;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node does for a new task while the task that it replaces still runs. */
@Tag("kernel")
class SuccessorTest {
    @TempDir
    Path directory;

    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory).withNetworks().withControllers();
    }

    private static AssignedTask task(int number, TaskState desired, int... ports) {
        var plain = TaskLab.task(number, desired, container().build());
        var endpoint = EndpointSpec.newBuilder();
        IntStream.of(ports)
                .forEach(port -> endpoint.addPortsBuilder()
                        .setTargetPort(port)
                        .setPublishedPort(port)
                        .setPublishMode(PublishMode.PUBLISH_HOST));
        var revision = plain.revision().orElseThrow().toBuilder().setEndpoint(endpoint);
        return TaskLab.withTask(
                TaskLab.withRevision(plain, revision.build()),
                plain.task().toBuilder().setReplaces(id(number - 1)));
    }

    private void assign(AssignedTask task) {
        lab.controllers.assign(task);
        var state = task.task().getDesiredState();
        await(task + " " + state, () -> lab.reports.last(task.id()).getState() == state);
    }

    private List<Integer> published(int number) {
        return lab.network.attached().entrySet().stream()
                .filter(sandbox -> sandbox.getKey().equals(id(number)))
                .flatMap(sandbox -> sandbox.getValue().hostPorts().stream())
                .map(PortConfig::getPublishedPort)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itIsPreparedWithoutTheHostPortsThatAreHeldAndStartsWithThem(boolean daemonRestarts) {
        var old = task(1, TASK_RUNNING, 80);
        var next = task(2, TASK_READY, 80, 443);
        assign(old);
        assign(next);
        assertThat(published(2)).containsExactly(443);
        if (daemonRestarts) {
            lab = lab.restarted(directory).withNetworks().withControllers(lab.reports);
        }

        assign(desired(old, TASK_SHUTDOWN));
        assign(desired(next, TASK_RUNNING));

        assertThat(published(2)).containsExactly(80, 443);
        assertThat(lab.lastReport(2).getHostPortsCount()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"30, true", "70, false"})
    void aPullThatFailsIsRepeatedUnlessItWasLongWithoutProgress(long seconds, boolean repeated) {
        lab.images.fail("slow:1", new ImageFailure(ImageFailure.Kind.UNREACHABLE, "the download broke"));
        var nanos = new AtomicLong();

        assertThatThrownBy(() -> Preparation.pull(
                        lab.images,
                        ImageService.reference("slow:1"),
                        "",
                        () -> nanos.addAndGet(seconds * 1_000_000_000L)))
                .hasMessageEndingWith("the download broke")
                .isInstanceOfSatisfying(
                        RuntimeException.class,
                        failure ->
                                assertThat(TaskFailure.of(failure).temporary()).isEqualTo(repeated));
    }

    @Test
    void anImageIsPulledAheadOnce() {
        var next = container().setImage("next:1");
        next.getPullBuilder().setRegistryAuth("login");
        lab.controllers.pullAhead(List.of(next.build(), next.build()));
        await("the pull", () -> !lab.images.auths.isEmpty());

        lab.controllers.pullAhead(List.of(next.build(), container().build()));

        await("the other pull", () -> lab.images.auths.contains(""));
        assertThat(lab.images.auths).containsExactly("login", "");
    }
}
