package dev.muster.node.training;

import dev.muster.api.AssignmentsRequest;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.FeatureLevel;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.NodeDescription;
import dev.muster.api.Platform;
import dev.muster.api.Resources;
import dev.muster.api.SessionRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.host.Sleep;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** A node whose tasks reach their desired state at once. One thread runs it, any thread may read. */
final class TrainingAgent {
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final int number;
    private final List<String> managers;
    private final Function<String, ManagedChannel> channels;
    private final InstantSource clock;
    private volatile String leader = "";

    /** @param managers their addresses; the list may grow */
    TrainingAgent(int number, List<String> managers, Function<String, ManagedChannel> channels, InstantSource clock) {
        this.number = number;
        this.managers = managers;
        this.channels = channels;
        this.clock = clock;
    }

    static NodeDescription description(int number) {
        return NodeDescription.newBuilder()
                .setFeatureLevel(FeatureLevel.CURRENT)
                .setHostname("node-" + number)
                .setPlatform(Platform.newBuilder().setOs("linux").setArchitecture("x86_64"))
                .setResources(
                        Resources.newBuilder().setNanoCpus(64_000_000_000L).setMemoryBytes(256L << 30))
                .putEngineLabels("zone", "zone-" + number % 3)
                .build();
    }

    /** The manager that last sent assignments; empty before the first. */
    String leader() {
        return leader;
    }

    /** Tries the managers in turns, until the process ends. */
    void run() {
        for (int attempt = 0; ; attempt++) {
            String address = managers.get(attempt % managers.size());
            var channel = channels.apply(address);
            try {
                follow(address, channel);
            } catch (StatusException | StatusRuntimeException _) {
                Sleep.sleep(RETRY_PAUSE);
            } catch (InterruptedException _) {
                return;
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private void follow(String address, ManagedChannel channel) throws StatusException, InterruptedException {
        var dispatcher = DispatcherGrpc.newBlockingV2Stub(channel);
        var session = dispatcher.session(SessionRequest.newBuilder()
                .setDescription(description(number))
                .setDataPathAddress("192.0.2." + (1 + number))
                .build());
        String id = Objects.requireNonNull(session.read()).getSessionId();
        var assignments = dispatcher.assignments();
        assignments.write(AssignmentsRequest.newBuilder().setSessionId(id).build());
        Thread.ofVirtual().name("training-heartbeats").start(() -> sendHeartbeats(dispatcher, id));
        for (var message = assignments.read(); message != null; message = assignments.read()) {
            leader = address;
            var statuses = UpdateTaskStatusRequest.newBuilder().setSessionId(id);
            for (var change : message.getChangesList()) {
                Task task = change.getSet().getTask();
                if (change.getSet().hasTask() && task.getStatus().getState() != reached(task)) {
                    statuses.addUpdatesBuilder().setTaskId(task.getId()).setStatus(status(task));
                }
            }
            if (statuses.getUpdatesCount() > 0) {
                var _ = dispatcher.updateTaskStatus(statuses.build());
            }
            if (!message.getMore()) {
                assignments.write(AssignmentsRequest.newBuilder()
                        .setSessionId(id)
                        .setApplied(message.getGeneration())
                        .build());
            }
        }
    }

    private static TaskState reached(Task task) {
        return TaskStates.terminal(task.getDesiredState()) ? TaskState.TASK_SHUTDOWN : task.getDesiredState();
    }

    private TaskStatus status(Task task) {
        var status = TaskStatus.newBuilder()
                .setState(reached(task))
                .setMessage(TaskStates.display(reached(task)))
                .setTimestamp(Timestamps.of(clock.instant()));
        status.getContainerBuilder().setContainerId(task.getId()).setPid(1);
        return TaskTimes.stamped(status.build());
    }

    private void sendHeartbeats(DispatcherGrpc.DispatcherBlockingV2Stub dispatcher, String id) {
        var heartbeat = HeartbeatRequest.newBuilder().setSessionId(id).setWholeUsage(true);
        heartbeat.getUsageBuilder().setCpuPercent(number).setMemoryKib(1 << 20);
        try {
            do {
                var _ = dispatcher.heartbeat(heartbeat.build());
            } while (Sleep.trySleep(HEARTBEAT_INTERVAL));
        } catch (StatusException _) {
            // The session has ended, and the next one sends its own.
        }
    }
}
