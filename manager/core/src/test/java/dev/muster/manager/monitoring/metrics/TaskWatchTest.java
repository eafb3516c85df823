package dev.muster.manager.monitoring.metrics;

import static dev.muster.manager.monitoring.metrics.ClusterMetricsTest.service;
import static dev.muster.manager.monitoring.metrics.ClusterMetricsTest.task;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.muster.api.Explained;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.metrics.Families;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskWatchTest {
    private static final Task RUNNING = task("t", "web", TaskState.TASK_RUNNING, TaskState.TASK_RUNNING);

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final TaskWatch watch = new TaskWatch(meters);

    /** The state in which the task has become another one; the watch has seen it. */
    private ClusterState change(ClusterState from, Task to) {
        var states = new ClusterStates(from);
        try (var updates = states.subscribe()) {
            var log = new LocalLog(states);
            var current = from.task(to.getId()).orElseThrow();
            assertThat(log.elect()
                            .proposer()
                            .propose(new ChangeSetBuilder(Instant.EPOCH, "test")
                                    .update(to.toBuilder()
                                            .setMeta(current.getMeta())
                                            .setRevision(current.getRevision())
                                            .build())
                                    .build())
                            .accepted())
                    .isTrue();
            watch.see(updates.poll().orElseThrow());
        }
        return states.current();
    }

    private List<String> failures(ClusterState state) {
        var families = new Families();
        watch.add(state, families);
        return Scraped.lines(families, "muster_task_failures");
    }

    private static Task with(TaskState state, String err) {
        return RUNNING.toBuilder()
                .setStatus(Explained.of(Code.EXITED, err)
                        .into(TaskStatus.newBuilder())
                        .setState(state))
                .build();
    }

    @Test
    void countsFailuresUntilTheServiceIsGone() {
        var begin = new ClusterStateBuilder()
                .put(service("web", "shop", 1))
                .put(RUNNING)
                .build();

        var failed = change(begin, with(TaskState.TASK_FAILED, "task: non-zero exit (1)"));

        assertThat(failures(failed))
                .containsExactly("muster_task_failures_total{reason=\"exit\",service=\"shop_web\",stack=\"shop\"} 1.0");
        assertThat(failures(ClusterState.EMPTY)).isEmpty();
        assertThat(failures(failed)).isEmpty();
    }

    @Test
    void aTaskWhoseNodeIsLostHasFailedAndOneThatWasToldToStopHasNot() {
        var onLostNode = RUNNING.toBuilder().setNodeId("w").build();
        var lost = new ClusterStateBuilder()
                .put(ClusterMetricsTest.node("w", NodeRole.ROLE_WORKER, NodeState.NODE_DOWN))
                .put(service("web", "", 1))
                .put(onLostNode)
                .build();
        var stopped = new ClusterStateBuilder()
                .put(service("web", "", 1))
                .put(RUNNING.toBuilder()
                        .setDesiredState(TaskState.TASK_SHUTDOWN)
                        .build())
                .build();

        change(
                stopped,
                with(TaskState.TASK_FAILED, "task: non-zero exit (143)").toBuilder()
                        .setDesiredState(TaskState.TASK_SHUTDOWN)
                        .build());
        var after = change(
                lost,
                onLostNode.toBuilder().setDesiredState(TaskState.TASK_SHUTDOWN).build());

        assertThat(failures(after))
                .containsExactly("muster_task_failures_total{reason=\"node_lost\",service=\"_web\",stack=\"\"} 1.0");
    }

    @Test
    void timesTheWayToRunning() {
        var starting = with(TaskState.TASK_STARTING, "").toBuilder();
        starting.getMetaBuilder().setCreatedAt(Timestamp.newBuilder().setSeconds(10));
        var running = with(TaskState.TASK_RUNNING, "").toBuilder();
        running.getStatusBuilder().setAppliedAt(Timestamp.newBuilder().setSeconds(12));

        change(
                new ClusterStateBuilder()
                        .put(service("web", "", 1))
                        .put(starting.build())
                        .build(),
                running.build());

        var delay = meters.get("swarm.dispatcher.scheduling.delay").timer();
        assertThat(delay.count()).isEqualTo(1);
        assertThat(delay.totalTime(TimeUnit.SECONDS)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "exit,EXITED",
        "oom,OUT_OF_MEMORY",
        "health,UNHEALTHY",
        "node_lost,HOST_RESTARTED",
        "image,IMAGE_NOT_FOUND",
        "image,LOGIN_REFUSED",
        "mount,MOUNT_FAILED",
        "network,NO_ADDRESS",
        "resources,DISK_FULL",
        "other,OTHER"
    })
    void readsTheReasonFromWhatNodesReport(String reason, Code code) {
        var status = Explained.of(code, "failed").into(TaskStatus.newBuilder());
        assertThat(FailureReason.of(status.build()).label()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "RESOURCES,RESOURCES",
        "CONSTRAINT,CONSTRAINTS",
        "PORT,PORT_IN_USE",
        "PLATFORM,WRONG_PLATFORM",
        "VOLUME,VOLUME_ELSEWHERE",
        "OTHER,NO_NODE_AVAILABLE"
    })
    void readsWhatATaskWaitsForFromWhatTheSchedulerWrote(WaitingReason reason, Code code) {
        assertThat(WaitingReason.of(code)).isEqualTo(reason);
    }
}
