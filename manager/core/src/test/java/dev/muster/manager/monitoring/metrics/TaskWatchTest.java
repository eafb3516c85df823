package dev.muster.manager.monitoring.metrics;

import static dev.muster.manager.monitoring.metrics.ClusterMetricsTest.service;
import static dev.muster.manager.monitoring.metrics.ClusterMetricsTest.task;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.muster.api.Explained;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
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
                .setStatus(TaskStatus.newBuilder().setState(state).setErr(err))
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
        "exit,task: non-zero exit (1)",
        "oom,task: non-zero exit (137): out of memory",
        "health,task: non-zero exit (137): dockerexec: unhealthy container: curl failed",
        "node_lost,'task: non-zero exit (137): nobody saw the container end, its host was restarted'",
        "image,image nginx:nope: not found",
        "image,login to registry.example.com refused (denied): wrong name or password",
        "mount,volume data: cannot mount it",
        "network,no free address in network tiny",
        "resources,cannot make it: no space left on device",
        "other,unexpected failure on the node"
    })
    void readsTheReasonFromWhatNodesReport(String reason, String err) {
        assertThat(FailureReason.of(TaskStatus.newBuilder().setErr(err).build()).label())
                .isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "RESOURCES,no suitable node (insufficient resources on 3 nodes; scheduling constraints not satisfied on 1"
                + " node)",
        "CONSTRAINT,no suitable node (scheduling constraints not satisfied on 4 nodes; unsupported platform on 1 node)",
        "PORT,no suitable node (host-mode port already in use on 1 node)",
        "PLATFORM,no suitable node (unsupported platform on 2 nodes)",
        "VOLUME,volume data is on node-2; the volume label muster.start-empty=true lets the service start elsewhere",
        "OTHER,no suitable node (1 node not available for new tasks)"
    })
    void readsWhatATaskWaitsForFromWhatTheSchedulerWrote(WaitingReason reason, String err) {
        assertThat(WaitingReason.of(
                        Explained.of(TaskStatus.newBuilder().setErr(err).build())
                                .code()))
                .isEqualTo(reason);
    }
}
