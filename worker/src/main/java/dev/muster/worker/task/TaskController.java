package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Explained;
import dev.muster.api.NodeProblem;
import dev.muster.api.Reason.Code;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.worker.health.HealthWatch;
import dev.muster.worker.health.ProbeRecord;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerSummary.Phase;
import dev.muster.worker.task.TaskSituation.Container;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Executes the steps that {@link TaskPlan} decides for one task, on one virtual thread. Every status is journaled
 * before it is reported. Closing ends the thread, not the container.
 */
final class TaskController {
    private static final Logger LOG = System.getLogger(TaskController.class.getName());

    /** After this time, a temporary failure counts as permanent, because another node may do better. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final NodeServices node;
    private final TaskListener listener;
    private final TaskControllers all;
    private final TaskProgress progress;
    private final String taskId;
    private final String containerId;
    private final Teardown teardown;
    private final TaskHooks hooks;
    private final ExitWatch exitWatch;
    private final PortWatch portWatch;
    private final MountNotes mountNotes;
    private final LastFailure lastFailure;
    private final Thread thread;

    private final CurrentHealthWatch healthWatch = new CurrentHealthWatch();

    // Used only by the controller's thread.
    private ContainerSpec spec;

    private Optional<Long> failingSinceNanos = Optional.empty();

    /** 0 if an earlier process started the container, or if its start time is already recorded. */
    private long startedNanos;

    TaskController(
            NodeServices node, AssignedTask assigned, TaskStatus status, TaskListener listener, TaskControllers all) {
        this.node = node;
        this.listener = listener;
        this.all = all;
        this.progress = new TaskProgress(assigned, status);
        this.taskId = assigned.id();
        this.containerId = ContainerIds.of(taskId);
        this.teardown = new Teardown(node, taskId);
        this.hooks = new TaskHooks(node, progress, this::report);
        this.lastFailure = LastFailure.ofTask(taskId);
        this.spec = assigned.container();
        this.exitWatch = new ExitWatch(node.runtime(), containerId, progress::ended);
        this.portWatch = new PortWatch(node, progress);
        this.mountNotes = new MountNotes(node, progress);
        this.thread = Thread.ofVirtual().name("task-" + taskId).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Takes a newer assignment. False if the task is being erased; it must then be created again afterwards. */
    boolean assign(AssignedTask next) {
        boolean stopping = TaskStates.stopRequested(assigned().task()) && !progress.isFenced();
        boolean taken = progress.assign(next);
        if (stopping && progress.isFenced()) {
            Thread.startVirtualThread(teardown::endGracePeriod);
        }
        return taken;
    }

    /** The task's object was deleted, so everything that belongs to the task must be removed. */
    void withdraw() {
        progress.withdraw();
    }

    /** If the task is running, ends its container for this reason. */
    void fail(String reason, StopOrder how) {
        progress.fail(reason, how);
    }

    /** Empty while no health check runs. */
    Optional<HealthWatch> health() {
        return healthWatch.active();
    }

    /** The latest results of the health check, also after the container has ended. */
    List<ProbeRecord> probes() {
        return healthWatch.probes();
    }

    /** Ends the thread after its current step, and interrupts waits. */
    void close() {
        progress.close();
    }

    /** False if the thread is still running after that time. */
    boolean join(Duration atMost) throws InterruptedException {
        return thread.join(atMost);
    }

    AssignedTask assigned() {
        return progress.assigned();
    }

    TaskStatus status() {
        return progress.status();
    }

    private void run() {
        try {
            if (!observeUntilSeen()) {
                return;
            }
            while (true) {
                var step = progress.next();
                if (step.isEmpty()) {
                    return;
                }
                try {
                    perform(step.get());
                    lastFailure.clear();
                    failingSinceNanos = Optional.empty();
                    if (step.get() instanceof TaskStep.Erase) {
                        all.forget(taskId);
                        listener.erased(taskId);
                        return;
                    }
                } catch (RuntimeException e) {
                    failed(step.get(), e);
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "task {0}: interrupted by closing", taskId);
        } finally {
            exitWatch.close();
            portWatch.close();
            healthWatch.end();
        }
    }

    /** False if the controller was closed before the runtime reported the container's state. */
    private boolean observeUntilSeen() throws InterruptedException {
        while (!progress.closed()) {
            try {
                observe();
                lastFailure.clear();
                return true;
            } catch (RuntimeException e) {
                lastFailure.report("finding its container: " + e.getMessage());
                progress.pause(TaskFailure.RETRY_PAUSE);
            }
        }
        return false;
    }

    /** Finds the task's existing resources, whichever process created them. */
    private void observe() {
        var found = node.runtime().find(containerId);
        spec = node.directories().spec(taskId).orElse(spec);
        if (found.isPresent()) {
            TaskMounts.volumeNames(taskId, spec).forEach(name -> node.volumes().adopt(taskId, name));
        }
        progress.found(Container.of(found), found.flatMap(summary -> summary.exit()));
        if (found.filter(summary -> summary.phase() == Phase.PAUSED).isPresent()) {
            all.notePaused(taskId, true);
        }
        if (progress.container() == Container.RUNNING) {
            // The status that an earlier process kept may be from before the start.
            found.ifPresent(summary -> progress.started(containerId, spec.getHostname(), summary.pid()));
            watch();
        }
    }

    private void perform(TaskStep step) throws InterruptedException {
        switch (step) {
            case TaskStep.Advance(var state, var message) ->
                report(TaskEnding.advanced(
                        progress.statusWithExit(), state, message, node.clock().instant()));
            case TaskStep.Prepare prepare -> prepare();
            case TaskStep.Start start -> startContainer();
            case TaskStep.AwaitPreStart _ -> hooks.awaitPreStart();
            case TaskStep.ConcludePreStart _ -> hooks.concludePreStart();
            case TaskStep.PostStart _ -> hooks.postStart(spec);
            case TaskStep.Stop(var forHealth) -> stopContainer(forHealth);
            case TaskStep.Conclude conclude -> conclude(progress.exit().orElseGet(ContainerExit::lost));
            case TaskStep.Lose lose -> conclude(ContainerExit.lost());
            case TaskStep.Release release -> {
                healthWatch.end();
                teardown.delayCleanup(progress);
                teardown.releaseEnded();
                progress.released();
                listener.detached(progress.assigned());
            }
            case TaskStep.Erase erase -> {
                healthWatch.end();
                if (progress.container() == Container.ENDED) {
                    teardown.delayCleanup(progress);
                }
                teardown.erase(spec);
                if (!progress.status().getContainer().getContainerId().isEmpty()) {
                    events().publish("destroy");
                }
                listener.detached(progress.assigned());
            }
            case TaskStep.Remark _ -> remark();
            case TaskStep.Await await -> {}
        }
    }

    private void prepare() throws InterruptedException {
        long start = node.nanoClock().getAsLong();
        if (progress.container() == Container.TRIAL) {
            new Teardown(node, taskId).release();
            progress.ended(Optional.empty());
        }
        new TaskMounts(node).requireData(assigned().task(), true);
        var preparation = new Preparation(node, hooks.next());
        if (!hooks.beforePreparation() || !progress.whilePlanned(new TaskStep.Prepare(), preparation::gather)) {
            return;
        }
        var prepared = preparation.create();
        spec = prepared.spec();
        mountNotes.prepared(preparation);
        progress.created(containerId, spec.getHostname(), prepared.hostPorts(), preparation.isTrial());
        hooks.prepared();
        events().publish("create");
        node.startTimes().prepared(preparation.pullNanos(), node.nanoClock().getAsLong() - start);
    }

    private void startContainer() throws InterruptedException {
        if (!progress.whilePlanned(new TaskStep.Start(), () -> node.guards().awaitThaw(containerId))) {
            return;
        }
        long start = node.nanoClock().getAsLong();
        new TaskMounts(node).requireData(assigned().task(), false);
        int pid = new HeldContainer(node, taskId, spec).start();
        startedNanos = node.nanoClock().getAsLong();
        node.startTimes().started(startedNanos - start);
        node.directories().noteStart(taskId, node.clock().instant());
        progress.started(containerId, spec.getHostname(), pid);
        events().started();
        watch();
    }

    private void watch() {
        if (hooks.inPreStart()) {
            return;
        }
        exitWatch.start();
        healthWatch.begin(node, progress, spec);
        mountNotes.started(spec);
        node.logs().watch(containerId, problem -> progress.remark(remarks -> remarks.withLog(problem)));
        portWatch.start(spec);
    }

    private void remark() throws InterruptedException {
        var before = progress.status();
        spec = mountNotes.review(spec);
        if (!progress.remarks().addTo(progress.status()).equals(before)) {
            report(progress.status());
        }
    }

    private void stopContainer(boolean forHealth) throws InterruptedException {
        if (forHealth) {
            progress.unhealthy(healthWatch.lastInShort());
        } else {
            progress.stopping();
        }
        healthWatch.end();
        listener.stopping(taskId);
        var end = new AtomicReference<Optional<ContainerExit>>(Optional.empty());
        progress.untilClosed(() -> end.set(teardown.stop(progress.stop().applied(spec))));
        freeHostPorts();
        progress.ended(Objects.requireNonNull(end.get()));
        mountNotes.ended(spec);
        events().publish("stop");
    }

    private void conclude(ContainerExit how) throws InterruptedException {
        healthWatch.end();
        mountNotes.ended(spec);
        freeHostPorts();
        var now = node.clock().instant();
        var ended = TaskEnding.ended(progress.status(), how, progress.unhealthy(), now);
        var reason = progress.reason();
        boolean explains = reason.isPresent() && progress.unhealthy().isPresent();
        report(explains ? TaskEnding.failed(ended, Explained.of(Code.OTHER, reason.get()), now) : ended);
    }

    /** Runs before managers learn of the end, because they may immediately start the next task on these ports. */
    private void freeHostPorts() {
        if (progress.status().getHostPortsCount() > 0) {
            node.networks().detach(taskId);
        }
    }

    private void report(TaskStatus status) {
        var next = TaskTimes.stamped(progress.remarks().addTo(teardown.withPreStopFailure(status)));
        if (next.getState() == TaskState.TASK_RUNNING && health().isPresent() && startedNanos != 0) {
            node.startTimes().healthy(node.nanoClock().getAsLong() - startedNanos);
            startedNanos = 0;
        }
        // A migration must not start again after a loss of power.
        boolean durable = TaskStates.terminal(next.getState())
                || Hooks.isPreStart(assigned().task());
        node.journal().saveStatus(taskId, next, durable);
        if (TaskStates.terminal(next.getState())) {
            progress.exit().ifPresent(events()::died);
        }
        progress.moved(next);
        listener.reported(progress.assigned(), next);
    }

    private ContainerEvents events() {
        return new ContainerEvents(node.events(), progress.assigned());
    }

    private void failed(TaskStep step, RuntimeException thrown) throws InterruptedException {
        var failure = TaskFailure.of(thrown);
        long now = node.nanoClock().getAsLong();
        if (failingSinceNanos.isEmpty() || failure.waits()) {
            failingSinceNanos = Optional.of(now);
        }
        var remaining = TIMEOUT.minusNanos(now - failingSinceNanos.get());
        boolean mayRetry = remaining.isPositive();
        boolean decisive = step instanceof TaskStep.Prepare || step instanceof TaskStep.Start;

        var reason = step.getClass().getSimpleName() + ": " + thrown.getMessage();
        if (!decisive) {
            lastFailure.report(reason);
            progress.pause(TaskFailure.RETRY_PAUSE);
            return;
        }
        lastFailure.logStart(reason, progress.assigned().task().getRestarts());
        var before = progress.status();
        var error = failure.explained(hooks.next().container().getImage());
        try {
            if (!(failure.temporary() && mayRetry)) {
                report(TaskEnding.failed(before, error, node.clock().instant()));
                failingSinceNanos = Optional.empty();
                return;
            }
            if (!Explained.of(before).equals(error)) {
                report(TaskEnding.withError(before, error, node.clock().instant()));
            }
        } catch (JournalFailure e) {
            // As on a full disk. The step is tried again, until its outcome can be recorded.
            lastFailure.report(reason + "; " + e.getMessage());
            remaining = TIMEOUT;
        }
        progress.pause(TaskFailure.pause(failure.notBefore(), remaining));
        if (step instanceof TaskStep.Start) {
            // It is unknown whether the container started.
            observe();
        }
    }

    /** A failure that the task's status does not show, and that is being retried. */
    Optional<NodeProblem> problem() {
        return lastFailure.problem();
    }
}
