package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Explained;
import dev.muster.api.HookProgress;
import dev.muster.api.HookSpec;
import dev.muster.api.Reason.Code;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.service.Hooks;
import dev.muster.host.DurationText;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.TaskSituation.HookPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Performs the steps of {@link TaskPlan} that run a task's hooks while it is starting, on its controller's thread.
 *
 * <p>Each pre_start step in turn is the task's container, so logs, stops and the cleanup need to know nothing of hooks.
 * The progress is part of the journaled status: the next process adopts a running step, and repeats none that has ended.
 * Only a post_start step that was cut off runs again.
 *
 * @param report journals a status and reports it
 */
record TaskHooks(NodeServices node, TaskProgress progress, Consumer<TaskStatus> report) {
    static HookPhase phase(AssignedTask assigned, TaskStatus status) {
        var hooks = assigned.container().getHooks();
        var done = status.getHooks();
        if (done.getBetween()) {
            return HookPhase.BETWEEN;
        }
        if (Hooks.nextPerReplica(hooks, done.getPreStartFrom()).isPresent()) {
            return HookPhase.PRE_START;
        }
        return done.getPostStartFrom() < hooks.getPostStartCount() ? HookPhase.POST_START : HookPhase.DONE;
    }

    boolean inPreStart() {
        return step().isPresent();
    }

    /** The task as its next container runs it. */
    AssignedTask next() {
        var own = progress.assigned();
        if (!inPreStart()) {
            return own;
        }
        var revision = own.revision().map(whole -> Hooks.ofStep(whole, step().orElseThrow()));
        return new AssignedTask(
                own.task(), revision, own.secrets(), own.configs(), own.networks(), own.defaultLogDriver());
    }

    /**
     * Removes the container of the last step. Before the first one, pulls the task's own image, because the old task is
     * stopped when this one is prepared. False if the plan has changed meanwhile.
     */
    boolean beforePreparation() throws InterruptedException {
        if (done().getBetween()) {
            node.runtime().delete(containerId());
            node.networks().detach(progress.assigned().id());
            progress.ended(Optional.empty());
            return true;
        }
        var own = progress.assigned().container();
        return !inPreStart()
                || progress.whilePlanned(
                        new TaskStep.Prepare(),
                        () -> Preparation.pull(
                                node.images(),
                                ImageService.reference(own.getImage()),
                                own.getPull().getRegistryAuth(),
                                node.nanoClock()));
    }

    void prepared() {
        if (done().getBetween()) {
            save(done().setBetween(false));
        }
    }

    void awaitPreStart() throws InterruptedException {
        var timeout = Hooks.timeout(hooks().getPreStart(step().orElseThrow()));
        var now = node.clock().instant();
        var left = timeout.minus(Duration.between(
                node.directories().startedAt(progress.assigned().id()).orElse(now), now));
        var exit = new ArrayList<ContainerExit>();
        if (!progress.whilePlanned(
                new TaskStep.AwaitPreStart(), () -> await(left).ifPresent(exit::add))) {
            return;
        }
        if (exit.isEmpty()) {
            progress.fail(preStartFailure("it did not finish within " + DurationText.exact(timeout)), StopOrder.USUAL);
        } else {
            progress.ended(Optional.of(exit.getFirst()));
        }
    }

    private Optional<ContainerExit> await(Duration left) throws InterruptedException {
        var atMost = left.isNegative() ? Duration.ZERO : left;
        return RuntimeFailure.unlessGone(() -> node.runtime().await(containerId(), atMost))
                .orElse(Optional.of(ContainerExit.lost()));
    }

    void concludePreStart() {
        var exit = progress.exit().orElseGet(ContainerExit::lost);
        if (exit.exitCode() == 0) {
            save(done().setPreStartFrom(step().orElseThrow() + 1).setBetween(true));
            return;
        }
        var ended = TaskEnding.ended(
                progress.status(), exit, Optional.empty(), node.clock().instant());
        report.accept(Explained.of(Code.PRE_START_FAILED, preStartFailure(ended.getErr()))
                .into(ended.toBuilder())
                .build());
    }

    /** Runs the next step of the spec with which the container was created. */
    void postStart(ContainerSpec spec) throws InterruptedException {
        int index = done().getPostStartFrom();
        var commands = new HookCommands(node, containerId(), spec.getHooks());
        var failure = new ArrayList<String>();
        if (!progress.whilePlanned(
                new TaskStep.PostStart(), () -> commands.postStart(index).ifPresent(failure::add))) {
            return;
        }
        if (failure.isEmpty()) {
            save(done().setPostStartFrom(index + 1));
        } else {
            progress.fail(failure.getFirst(), StopOrder.USUAL);
        }
    }

    private void save(HookProgress.Builder done) {
        var status = progress.status().toBuilder()
                .setHooks(done)
                .setTimestamp(Timestamps.of(node.clock().instant()));
        if (done.getBetween()) {
            // With a process id, the services that wait for this one would count it as started.
            status.getContainerBuilder().clearPid();
        }
        report.accept(status.build());
    }

    private String preStartFailure(String reason) {
        return Hooks.describe(hooks(), Hooks.PRE_START, step().orElseThrow()) + " has failed: " + reason;
    }

    private OptionalInt step() {
        return Hooks.nextPerReplica(hooks(), progress.status().getHooks().getPreStartFrom());
    }

    private HookSpec hooks() {
        return progress.assigned().container().getHooks();
    }

    private HookProgress.Builder done() {
        return progress.status().getHooks().toBuilder();
    }

    private String containerId() {
        return ContainerIds.of(progress.assigned().id());
    }
}
