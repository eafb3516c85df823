package dev.muster.bench.fleet;

import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentKey;
import dev.muster.api.Ids;
import dev.muster.api.NodeUsage;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tasks of one simulated node, and their statuses that no manager has accepted yet. A real agent reports an
 * intermediate state only if it lasts half a second. So most tasks here report once, and one in four is slow and reports
 * twice. Only the fleet's thread uses this.
 */
final class SimulatedTasks {
    private static final Duration QUICK = Duration.ofMillis(300);
    private static final Duration INTERMEDIATE = Duration.ofMillis(500);
    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final int BATCH = 1000;

    private static final class Held {
        final String id;
        final long number;
        TaskState desired = TaskState.TASK_NEW;
        TaskState state = TaskState.TASK_ASSIGNED;
        TaskState accepted = TaskState.TASK_ASSIGNED;

        Held(String id) {
            this.id = id;
            this.number = Ids.number(id);
        }
    }

    private final Fleet fleet;
    private final Runnable report;
    private final Map<String, Held> tasks = new HashMap<>();
    private final Set<Held> unreported = new LinkedHashSet<>();
    private int running;

    /** @param report called when there are new statuses */
    SimulatedTasks(Fleet fleet, Runnable report) {
        this.fleet = fleet;
        this.report = report;
    }

    void apply(List<AssignmentChange> changes, boolean complete) {
        var gone = new HashSet<>(complete ? tasks.keySet() : Set.of());
        var quick = new ArrayList<Held>();
        var slow = new ArrayList<Held>();
        for (var change : changes) {
            if (change.hasRemove() && change.getRemove().getType() == AssignmentKey.Type.TASK) {
                gone.add(change.getRemove().getId());
            } else if (change.getSet().hasTask()) {
                var task = change.getSet().getTask();
                gone.remove(task.getId());
                var held = tasks.computeIfAbsent(task.getId(), Held::new);
                if (held.desired != task.getDesiredState()) {
                    held.desired = task.getDesiredState();
                    (held.state == TaskState.TASK_ASSIGNED && held.number % 4 == 0 ? slow : quick).add(held);
                }
            }
        }
        for (var id : gone) {
            Optional.ofNullable(tasks.remove(id)).ifPresent(held -> {
                accept(held, TaskState.TASK_SHUTDOWN);
                held.state = TaskState.TASK_SHUTDOWN;
                unreported.remove(held);
            });
        }
        advance(quick, QUICK, TaskState.TASK_SHUTDOWN);
        advance(slow, INTERMEDIATE, TaskState.TASK_PREPARING);
        advance(slow, SLOW, TaskState.TASK_SHUTDOWN);
    }

    /** After the delay, moves the tasks toward their desired state, but not beyond the limit. */
    private void advance(List<Held> some, Duration delay, TaskState limit) {
        if (some.isEmpty()) {
            return;
        }
        fleet.after(delay, () -> {
            for (var held : some) {
                var next = TaskStates.before(held.desired, limit) ? held.desired : limit;
                if (TaskStates.before(held.state, next)) {
                    held.state = next;
                    unreported.add(held);
                }
            }
            report.run();
        });
    }

    /** The next statuses to send. They stay until they are {@link #accepted}. */
    List<UpdateTaskStatusRequest.Update> batch() {
        var now = Timestamps.of(fleet.clock().instant());
        return unreported.stream()
                .limit(BATCH)
                .map(held -> UpdateTaskStatusRequest.Update.newBuilder()
                        .setTaskId(held.id)
                        .setStatus(status(held, TaskStatus.newBuilder().setTimestamp(now)))
                        .build())
                .toList();
    }

    private static TaskStatus status(Held held, TaskStatus.Builder status) {
        status.setState(held.state).setMessage(TaskStates.display(held.state));
        if (held.state != TaskState.TASK_PREPARING) {
            var container = HexFormat.of().toHexDigits(held.number).repeat(4);
            status.getContainerBuilder()
                    .setContainerId(container)
                    .setPid(12_345)
                    .setHostname(container.substring(0, 12));
        }
        var stamped = TaskTimes.stamped(status.build());
        int now = stamped.getRunningAt();
        return now == 0
                ? stamped
                : stamped.toBuilder()
                        .setPreparingAt(now)
                        .setReadyAt(now)
                        .setStartingAt(now)
                        .build();
    }

    void accepted(List<UpdateTaskStatusRequest.Update> batch) {
        for (var update : batch) {
            Optional.ofNullable(tasks.get(update.getTaskId())).ifPresent(held -> {
                accept(held, update.getStatus().getState());
                if (held.accepted == held.state) {
                    unreported.remove(held);
                }
            });
        }
    }

    private void accept(Held held, TaskState state) {
        running += (state == TaskState.TASK_RUNNING ? 1 : 0) - (held.accepted == TaskState.TASK_RUNNING ? 1 : 0);
        held.accepted = state;
    }

    /** The number of tasks that a manager has accepted as running. */
    int running() {
        return running;
    }

    int held() {
        return tasks.size();
    }

    Set<String> runningIds() {
        return tasks.values().stream()
                .filter(held -> held.state == TaskState.TASK_RUNNING)
                .map(held -> held.id)
                .collect(Collectors.toSet());
    }

    /** A measurement of all tasks, or of the third of them whose usage has changed. */
    NodeUsage usage(boolean whole) {
        var random = fleet.random();
        var usage = NodeUsage.newBuilder()
                .setCpuPercent(random.nextInt(800))
                .setMemoryKib(random.nextInt(1 << 24))
                .setDiskMib(20_000)
                .setDiskSizeMib(500_000);
        for (var held : tasks.values()) {
            if (held.state == TaskState.TASK_RUNNING && (whole || random.nextInt(3) == 0)) {
                usage.addTasks(held.number)
                        .addTaskCpuPercent(random.nextInt(50))
                        .addTaskMemoryKib(1 + random.nextInt(1 << 16));
            }
        }
        return usage.build();
    }
}
