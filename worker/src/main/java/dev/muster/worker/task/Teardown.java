package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.TaskStatus;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.Signals;
import dev.muster.host.DurationText;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Duration;
import java.util.Optional;

/** Takes a task down. Each part can be repeated; a resource that is already gone is not an error. One thread. */
final class Teardown {
    static final Duration DEFAULT_GRACE = Duration.ofSeconds(10);

    /** A killed container ends immediately, unless its processes hang in the kernel. */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    /** Most containers end this soon after the signal. Only the others may be paused, which takes two calls to learn. */
    private static final Duration QUICK_EXIT = Duration.ofMillis(100);

    private final NodeServices node;
    private final String taskId;
    private final String containerId;

    /** Whether this object has deleted the container. A task that has ended never gets another one. */
    private boolean deleted;

    private boolean preStopRan;
    private Optional<String> preStopFailure = Optional.empty();

    Teardown(NodeServices node, String taskId) {
        this.node = node;
        this.taskId = taskId;
        this.containerId = ContainerIds.of(taskId);
    }

    /**
     * Stops the container: pre_stop, signal, grace period, kill. A frozen one first waits for its thaw, for up to
     * another grace period.
     *
     * @param spec the spec with which it was created
     * @return how it ended; empty if it is gone
     */
    Optional<ContainerExit> stop(ContainerSpec spec) throws InterruptedException {
        var grace = Durations.duration(spec.hasStopGracePeriod(), spec.getStopGracePeriod(), DEFAULT_GRACE);
        if (!node.guards().awaitThaw(containerId, grace)) {
            return RuntimeFailure.unlessGone(this::kill);
        }
        if (!preStopRan && spec.getHooks().getPreStopCount() > 0 && grace.isPositive()) {
            long start = node.nanoClock().getAsLong();
            preStopRan = true;
            preStopFailure = new HookCommands(node, containerId, spec.getHooks()).preStop(grace);
            grace = grace.minusNanos(node.nanoClock().getAsLong() - start);
        }
        var left = grace.isNegative() ? Duration.ZERO : grace;
        return RuntimeFailure.unlessGone(() -> signalAndAwait(spec, left));
    }

    private ContainerExit signalAndAwait(ContainerSpec spec, Duration grace) throws InterruptedException {
        var runtime = node.runtime();
        runtime.kill(containerId, Signals.number(spec.getStopSignal()), false);
        var brief = Durations.min(grace, QUICK_EXIT);
        var quick = runtime.await(containerId, brief);
        if (quick.isPresent()) {
            return quick.get();
        }
        if (runtime.find(containerId)
                .filter(found -> found.phase() == ContainerSummary.Phase.PAUSED)
                .isPresent()) {
            runtime.resume(containerId);
        }
        var exit = runtime.await(containerId, grace.minus(brief));
        return exit.isPresent() ? exit.get() : kill();
    }

    /** Kills the container while {@link #stop} waits for it. Any thread. */
    void endGracePeriod() {
        try {
            node.runtime().kill(containerId, Signals.SIGKILL, true);
        } catch (RuntimeFailure _) {
            // It has ended, or the stop meets the same failure, and reports and retries it.
        }
    }

    /** Shows a failure of pre_stop in a status that has no other error. */
    TaskStatus withPreStopFailure(TaskStatus status) {
        var failure = preStopFailure;
        if (failure.isEmpty() || !status.getErr().isEmpty()) {
            return status;
        }
        return Explained.of(Code.OTHER, failure.get()).into(status.toBuilder()).build();
    }

    private ContainerExit kill() throws InterruptedException {
        node.runtime().kill(containerId, Signals.SIGKILL, true);
        return node.runtime()
                .await(containerId, KILL_TIMEOUT)
                .orElseThrow(() -> TaskFailure.temporary("SIGKILL did not stop it within "
                        + DurationText.exact(KILL_TIMEOUT) + ": a process of container "
                        + ContainerIds.shortId(containerId) + " may be stuck in the kernel"));
    }

    /** An ended task only takes up space, so its cleanup waits until no container is being started. */
    void delayCleanup(TaskProgress progress) throws InterruptedException {
        long since = node.nanoClock().getAsLong();
        var left = node.gate().cleanupDelay(since);
        while (!left.isZero()) {
            progress.pause(left);
            if (progress.closed()) {
                throw new InterruptedException("closed");
            }
            left = node.gate().cleanupDelay(since);
        }
    }

    private void deleteContainer() throws InterruptedException {
        if (deleted) {
            return;
        }
        node.gate().passCleanup(() -> {
            node.runtime().delete(containerId);
            return containerId;
        });
        deleted = true;
    }

    /** Removes container, network, secrets and mounts. Keeps the log, named volumes and anonymous volumes with data. */
    void release() throws InterruptedException {
        deleteContainer();
        releaseResources();
    }

    /** The same for a task that gets no other container, so its guard goes too. */
    void releaseEnded() throws InterruptedException {
        release();
        node.guards().remove(taskId);
    }

    /** Removes network, secrets and mounts, but not the container itself. */
    void releaseResources() {
        node.networks().detach(taskId);
        node.secrets().unmount(taskId);
        node.directories().memory().free(taskId);
        node.volumes().release(taskId, false);
        node.csi().release(taskId);
    }

    /** Removes everything except named volumes. */
    void erase(ContainerSpec spec) throws InterruptedException {
        // Register the volumes again: if another process prepared the task, its anonymous volumes would stay.
        TaskMounts.volumeNames(taskId, spec).forEach(name -> node.volumes().adopt(taskId, name));
        deleteContainer();
        node.guards().remove(taskId);
        node.networks().detach(taskId);
        node.secrets().unmount(taskId);
        node.volumes().release(taskId, true);
        node.csi().release(taskId);
        node.logs().remove(containerId);
        node.directories().delete(taskId);
        node.journal().deleteStatus(taskId);
    }
}
