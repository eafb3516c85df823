package dev.muster.manager.orchestrator.slot;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskLease;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.RivalWriters;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Creates tasks: in the state NEW, with the service's current revision. Pure. */
public final class NewTasks {
    private NewTasks() {}

    /** A task without a place; the caller gives it a slot or a node. A job's task is to run to completion. */
    public static Task.Builder of(Service service, RandomGenerator random, Instant now) {
        var task = Task.newBuilder()
                .setId(ContainerIds.newTaskId("", random))
                .setServiceId(service.getId())
                .setServiceName(service.getSpec().getAnnotations().getName())
                .setRevision(service.getRevision())
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(TaskStatus.newBuilder()
                        .setState(TaskState.TASK_NEW)
                        .setMessage("created")
                        .setTimestamp(Timestamps.of(now)));
        long monitor = service.getSpec().getUpdate().getMonitor().getSeconds();
        if (monitor > TaskStates.LISTEN_WITHIN_SECONDS) {
            task.setListenWithinSeconds((int) Math.min(monitor, Integer.MAX_VALUE));
        }
        if (FailoverLabel.LABEL.isIn(service.getSpec())) {
            task.setLease(TaskLease.getDefaultInstance());
        }
        return Mode.of(service).job()
                ? task.setDesiredState(TaskState.TASK_COMPLETE)
                        .setJobIteration(service.getJobStatus().getIteration())
                : task;
    }

    /** Whether the service's tasks have no network and no port, so that they can skip the allocator. */
    public static boolean needNoAllocation(ClusterState state, Service service) {
        return service.getEndpoint().getErr().isEmpty()
                && state.revision(service.getId(), service.getRevision())
                        .filter(revision -> revision.getTask().getNetworksCount() == 0
                                && revision.getEndpoint().getPortsCount() == 0
                                && revision.getRoutePortsCount() == 0)
                        .isPresent();
    }

    /** The task as the allocator would leave it. */
    public static Task.Builder pending(Task.Builder task) {
        task.getStatusBuilder().setState(TaskState.TASK_PENDING).setMessage("pending task scheduling");
        return task;
    }

    /**
     * The next task for a slot without a live task. While an earlier task is still stopping there, the new one only
     * gets ready, because the two must not run at the same time, unless the service uses start-first.
     */
    public static Task.Builder inSlot(Service service, Optional<SlotTasks> slot, RandomGenerator random, Instant now) {
        var task = of(service, random, now);
        if (service.getSpec().getUpdate().getOrder() == UpdateConfig.Order.STOP_FIRST) {
            slot.flatMap(SlotTasks::furthest).ifPresent(leaving -> after(task, leaving, now));
        }
        return task;
    }

    /** Lets the new task only get ready, if its node has to tell first whether it has {@link RivalWriters}. */
    public static Task.Builder checked(ClusterState state, Service service, Task.Builder task) {
        return RivalWriters.arePossible(state, service) ? task.setDesiredState(TaskState.TASK_READY) : task;
    }

    /** Lets the new task get ready, and start once the other one has stopped, and not before this time. */
    public static Task.Builder after(Task.Builder task, Task leaving, Instant notBefore) {
        return task.setReplaces(leaving.getId())
                .setStartNotBefore(Timestamps.of(notBefore))
                .setDesiredState(TaskState.TASK_READY);
    }

    /** The task with a desired state raised to this; unchanged if it is there already or beyond. */
    public static Task desire(Task task, TaskState state) {
        if (task.getDesiredState().getNumber() >= state.getNumber()) {
            return task;
        }
        var next = task.toBuilder().setDesiredState(state);
        if (task.getDesiredState() == TaskState.TASK_READY && !TaskStates.before(state, TaskState.TASK_SHUTDOWN)) {
            // It was never told to run, so no other task has to wait for it.
            next.clearLease();
        }
        return next.build();
    }
}
