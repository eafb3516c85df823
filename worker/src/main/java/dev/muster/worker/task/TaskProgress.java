package dev.muster.worker.task;

import dev.muster.api.FoundMount;
import dev.muster.api.ImageUse;
import dev.muster.api.PortConfig;
import dev.muster.api.TaskFence;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.host.StateLock;
import dev.muster.worker.health.HealthState;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.task.TaskSituation.Container;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All state of one task, under one lock: the desired state, the controller's progress and the container's state. A
 * change from outside wakes the controller's thread, or interrupts its current step if that is allowed.
 */
final class TaskProgress {
    private final StateLock lock = new StateLock();
    private AssignedTask assigned;
    private TaskStatus status;
    private long changes;
    private boolean withdrawn;
    private boolean erasing;
    private boolean closed;
    private boolean stopping;
    private Optional<String> unhealthy = Optional.empty();
    private boolean released;
    private boolean looksAgain;
    private Container container = Container.ABSENT;
    private HealthState.Phase health = HealthState.Phase.HEALTHY;
    private Optional<ContainerExit> exit = Optional.empty();
    /** Why the container has to end, though managers want it to run. */
    private Optional<String> reason = Optional.empty();

    private final AtomicReference<StatusNotes> remarks = new AtomicReference<>(StatusNotes.NONE);
    private StopOrder stop = StopOrder.USUAL;

    /** The controller's thread while a change of plan may interrupt it; in the next field, while only closing may. */
    @Nullable
    private Thread planBound;

    @Nullable
    private Thread closeBound;

    /** The step that {@link #planBound} performs. */
    private TaskStep planned = new TaskStep.Await();

    TaskProgress(AssignedTask assigned, TaskStatus status) {
        this.assigned = assigned;
        this.status = status;
    }

    /** A part of a step. */
    @FunctionalInterface
    interface Section {
        void run() throws InterruptedException;
    }

    /** Takes a newer assignment. False if the task is being erased; it must then be created again afterwards. */
    boolean assign(AssignedTask next) {
        try (var _ = lock.hold()) {
            if (erasing) {
                return false;
            }
            looksAgain |= !assigned.keepsVolumes() && next.keepsVolumes();
            assigned = next;
            withdrawn = false;
            woken();
            return true;
        }
    }

    /** The task's object was deleted. */
    void withdraw() {
        update(() -> withdrawn = true);
    }

    void close() {
        update(() -> {
            closed = true;
            if (closeBound != null) {
                closeBound.interrupt();
            }
        });
    }

    /** The container has ended, or is gone. */
    void ended(Optional<ContainerExit> how) {
        update(() -> {
            container = how.isPresent() ? Container.ENDED : Container.ABSENT;
            exit = how.or(() -> exit);
        });
    }

    /**
     * Fails the task. Ignored before the container exists, because a new one gets all its resources afresh.
     *
     * @param how how to stop the container
     */
    void fail(String why, StopOrder how) {
        update(() -> {
            if (!TaskStates.before(status.getState(), TaskState.TASK_READY)) {
                reason = Optional.of(why);
                stop = how;
            }
        });
    }

    StopOrder stop() {
        return isFenced() ? StopOrder.KILL : lock.read(() -> stop);
    }

    /** Whether its successor may run. */
    boolean isFenced() {
        return assigned().task().getFence().getState() != TaskFence.State.PENDING;
    }

    Optional<String> reason() {
        return lock.read(() -> reason);
    }

    void remark(UnaryOperator<StatusNotes> change) {
        if (!change.apply(remarks()).equals(remarks())) {
            update(() -> remarks.updateAndGet(change));
        }
    }

    StatusNotes remarks() {
        return Objects.requireNonNull(remarks.get());
    }

    /** Takes the result of the health check, with its last output. */
    void healthChanged(HealthState.Phase phase, String output) {
        update(() -> {
            health = phase;
            Optional<String> unhealthy = phase == HealthState.Phase.UNHEALTHY ? Optional.of(output) : Optional.empty();
            remarks.updateAndGet(notes -> notes.withUnhealthy(unhealthy));
        });
    }

    /** Records what an earlier process left. If the container had to stop and has ended, it was probably stopped. */
    void found(Container now, Optional<ContainerExit> how) {
        update(() -> {
            container = HeldPorts.adopted(now, assigned, status);
            exit = how;
            looksAgain = now == Container.RUNNING;
            stopping |= now == Container.ENDED && !TaskStates.before(situation().desired(), TaskState.TASK_SHUTDOWN);
        });
    }

    /** The hostname is reported before the start, so that it resolves while the container is not healthy yet. */
    void created(String containerId, String hostname, List<PortConfig> hostPorts, boolean trial) {
        update(() -> {
            container = trial ? Container.TRIAL : Container.CREATED;
            exit = Optional.empty();
            status = status.toBuilder()
                    .clearHostPorts()
                    .addAllHostPorts(hostPorts)
                    .setContainer(status.getContainer().toBuilder()
                            .setContainerId(containerId)
                            .setHostname(hostname))
                    .build();
        });
    }

    void started(String containerId, String hostname, int pid) {
        update(() -> {
            container = Container.RUNNING;
            status = status.toBuilder()
                    .setContainer(status.getContainer().toBuilder()
                            .setContainerId(containerId)
                            .setHostname(hostname)
                            .setPid(pid))
                    .build();
        });
    }

    void lookAgain() {
        update(() -> looksAgain = true);
    }

    /** Whether the mounts of a running container need a look: another process has made it, its volumes are now kept, or a file has changed. */
    boolean looksAgain() {
        return lock.read(() -> looksAgain && container == Container.RUNNING);
    }

    /** @param keeping whether the look was for an assignment that keeps volumes */
    void looked(List<FoundMount> found, List<String> anonymous, boolean keeping) {
        update(() -> {
            looksAgain = !keeping && assigned.keepsVolumes();
            var next = status.getContainer().toBuilder().clearFoundMounts().addAllFoundMounts(found);
            if (next.getAnonymousVolumesCount() > 0) {
                next.clearAnonymousVolumes().addAllAnonymousVolumes(anonymous);
            }
            if (!next.build().equals(status.getContainer())) {
                status = status.toBuilder().setContainer(next).build();
            }
        });
    }

    void uses(ImageUse use) {
        update(() -> status = status.toBuilder()
                .setContainer(status.getContainer().toBuilder().setImageUse(use))
                .build());
    }

    void stopping() {
        update(() -> stopping = true);
    }

    /** The container is being stopped because it is unhealthy. */
    void unhealthy(String why) {
        update(() -> unhealthy = Optional.of(why));
    }

    void released() {
        update(() -> {
            container = Container.ABSENT;
            released = true;
        });
    }

    void moved(TaskStatus next) {
        update(() -> status = next);
    }

    private void update(Runnable change) {
        try (var _ = lock.hold()) {
            change.run();
            woken();
        }
    }

    private void woken() {
        changes++;
        if (planBound != null && (closed || !stillPlanned())) {
            planBound.interrupt();
        }
        lock.signalAll();
    }

    private boolean stillPlanned() {
        return TaskPlan.decide(situation()).equals(planned);
    }

    /** Blocks until there is something to do; empty when closed. */
    Optional<TaskStep> next() throws InterruptedException {
        try (var _ = lock.hold()) {
            lock.await(() -> closed
                    || !(TaskPlan.decide(situation()) instanceof TaskStep.Await)
                    || looksAgain()
                    || !remarks().addTo(status).equals(status));
            if (closed) {
                return Optional.empty();
            }
            var step = TaskPlan.decide(situation());
            if (step instanceof TaskStep.Await) {
                return Optional.of(new TaskStep.Remark());
            }
            erasing = step instanceof TaskStep.Erase;
            return Optional.of(step);
        }
    }

    /**
     * Runs a part of a step, which a change of plan interrupts.
     *
     * @return false if the plan has changed, so the result no longer matters
     */
    boolean whilePlanned(TaskStep step, Section section) throws InterruptedException {
        try (var _ = lock.hold()) {
            planned = step;
            if (closed || !stillPlanned()) {
                return false;
            }
            planBound = Thread.currentThread();
        }
        RuntimeException failure = null;
        boolean interrupted = false;
        try {
            section.run();
        } catch (InterruptedException e) {
            interrupted = true;
        } catch (RuntimeException e) {
            failure = e;
        }
        try (var _ = lock.hold()) {
            planBound = null;
            interrupted |= Thread.interrupted();
            if (interrupted || closed || !stillPlanned()) {
                return false;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return true;
    }

    /** Runs a section that only closing interrupts. */
    void untilClosed(Section section) throws InterruptedException {
        try (var _ = lock.hold()) {
            if (closed) {
                throw new InterruptedException();
            }
            closeBound = Thread.currentThread();
        }
        try {
            section.run();
        } finally {
            try (var _ = lock.hold()) {
                closeBound = null;
            }
        }
    }

    /** Waits, but returns early when anything changes. */
    void pause(Duration atMost) throws InterruptedException {
        try (var _ = lock.hold()) {
            long before = changes;
            lock.await(() -> closed || changes != before, atMost);
        }
    }

    private TaskSituation situation() {
        boolean endedForManagers =
                TaskStates.terminal(assigned.task().getStatus().getState());
        boolean kept = health == HealthState.Phase.UNHEALTHY && assigned.task().getKeepUnhealthy();
        return new TaskSituation(
                status.getState(),
                endedForManagers ? TaskState.TASK_SHUTDOWN : assigned.task().getDesiredState(),
                withdrawn,
                assigned.missing().isEmpty(),
                container,
                reason.isPresent() ? HealthState.Phase.UNHEALTHY : kept ? HealthState.Phase.STARTING : health,
                // A guard may kill a replaced task before the controller stops it.
                stopping || (isFenced() && TaskStates.stopRequested(assigned.task())),
                released,
                TaskHooks.phase(assigned, status));
    }

    AssignedTask assigned() {
        return lock.read(() -> assigned);
    }

    TaskStatus status() {
        return lock.read(() -> status);
    }

    /** A stopped container's status says how it ended. */
    TaskStatus statusWithExit() {
        return lock.read(() -> exit.map(how -> status.toBuilder()
                        .setContainer(TaskEnding.container(status, how))
                        .build())
                .orElse(status));
    }

    Container container() {
        return lock.read(() -> container);
    }

    Optional<ContainerExit> exit() {
        return lock.read(() -> exit);
    }

    /** The reason, if the container was stopped as unhealthy. */
    Optional<String> unhealthy() {
        return lock.read(() -> unhealthy);
    }

    boolean closed() {
        return lock.read(() -> closed);
    }
}
