package dev.muster.worker.agent;

import com.google.protobuf.Empty;
import dev.muster.api.TaskFile;
import dev.muster.api.TaskFileRequest;
import dev.muster.api.TaskHealth;
import dev.muster.api.TaskHealthRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.container.ContainerIds;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.files.FileBrowser;
import dev.muster.worker.mount.BlockingCalls;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.TaskControllers;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Tells managers what only this node knows about a task: the results of its health check, and its files. Thread-safe. */
final class TaskAnswers {
    /** A file server that hangs keeps a thread for each request. */
    private static final int MAX_READERS = 8;

    private static final Duration MAX_READ = Duration.ofMinutes(30);

    private final TaskControllers controllers;
    private final ContainerRuntime runtime;
    private final Semaphore readers = new Semaphore(MAX_READERS);

    TaskAnswers(TaskControllers controllers, ContainerRuntime runtime) {
        this.controllers = controllers;
        this.runtime = runtime;
    }

    TaskHealth health(TaskHealthRequest request) {
        var answer = TaskHealth.newBuilder()
                .setChecking(controllers.health(request.getTaskId()).isPresent());
        for (var probe : controllers.probes(request.getTaskId())) {
            answer.addResultsBuilder()
                    .setStart(Timestamps.of(probe.start()))
                    .setMillis(Math.clamp(
                            Duration.between(probe.start(), probe.end()).toMillis(), 0, Integer.MAX_VALUE))
                    .setExitCode(probe.exitCode())
                    .setOutput(probe.output());
        }
        return answer.build();
    }

    void file(TaskFileRequest request, Conversation<TaskFile, Empty> caller) throws InterruptedException {
        var browser = new FileBrowser(pid(request.getTaskId()));
        if (!readers.tryAcquire()) {
            throw new RpcFailure(
                    RpcCode.RESOURCE_EXHAUSTED, "the node is already reading " + MAX_READERS + " files: try again");
        }
        Supplier<Boolean> read = () -> {
            try {
                browser.answer(request, caller::send);
                return true;
            } catch (IOException e) {
                throw new RpcFailure(RpcCode.UNKNOWN, "could not read " + request.getPath() + ": " + e.getMessage());
            } finally {
                readers.release();
            }
        };
        if (BlockingCalls.call("task-file", MAX_READ, read, _ -> {}).isEmpty()) {
            throw new RpcFailure(RpcCode.DEADLINE_EXCEEDED, "reading " + request.getPath() + " takes too long");
        }
    }

    private int pid(String taskId) {
        try {
            return runtime.find(ContainerIds.of(taskId))
                    .filter(ContainerSummary::runs)
                    .orElseThrow(() -> new RpcFailure(
                            RpcCode.FAILED_PRECONDITION, "the task's container is not running, so it has no files"))
                    .pid();
        } catch (RuntimeFailure e) {
            throw new RpcFailure(RpcCode.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }
}
