package dev.muster.worker.runtime.containerd;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.muster.api.container.Signals;
import dev.muster.containerd.tasks.CloseIORequest;
import dev.muster.containerd.tasks.DeleteProcessRequest;
import dev.muster.containerd.tasks.ExecProcessRequest;
import dev.muster.containerd.tasks.GetRequest;
import dev.muster.containerd.tasks.KillRequest;
import dev.muster.containerd.tasks.Process;
import dev.muster.containerd.tasks.ResizePtyRequest;
import dev.muster.containerd.tasks.StartRequest;
import dev.muster.containerd.tasks.Status;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.RuntimeFailure.Kind;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The containerd calls for one command in a container. Thread safe.
 *
 * @param execId unique in the container
 */
record ExecProcess(ContainerdClient client, LongSupplier nanos, String containerId, String execId) {
    private static final String PROCESS_TYPE = "types.containerd.io/opencontainers/runtime-spec/1/Process";

    private static final Duration RECHECK = Duration.ofSeconds(2);

    /** Paths of named pipes; empty for a stream that the command does not have. */
    record Streams(String input, String output, String errors, boolean terminal) {}

    void prepare(byte[] process, Streams streams) {
        var request = ExecProcessRequest.newBuilder()
                .setContainerId(containerId)
                .setExecId(execId)
                .setStdin(streams.input())
                .setStdout(streams.output())
                .setStderr(streams.errors())
                .setTerminal(streams.terminal())
                .setSpec(Any.newBuilder().setTypeUrl(PROCESS_TYPE).setValue(ByteString.copyFrom(process)));
        client.call(
                "run a command in container " + containerId,
                () -> client.tasks().exec(request.build()));
    }

    /**
     * Starts the command; returns its process id on the host.
     *
     * @throws RuntimeFailure INVALID, with only the reason, if the command cannot be started
     */
    int start(String program) {
        try {
            return client.tasks()
                    .start(StartRequest.newBuilder()
                            .setContainerId(containerId)
                            .setExecId(execId)
                            .build())
                    .getPid();
        } catch (StatusRuntimeException e) {
            if (ContainerdClient.refused(e)) {
                var words = String.valueOf(e.getStatus().getDescription());
                throw new RuntimeFailure(Kind.INVALID, FailureText.ofExec(program, words), e);
            }
            throw client.failure("run " + program + " in container " + containerId, e);
        }
    }

    /** Waits for the exit code; empty after the timeout. When a container ends, its commands end too. */
    Optional<Integer> awaitEnd(Duration atMost, ExitEvents.Waiter waiter) throws InterruptedException {
        long end = nanos.getAsLong() + atMost.toNanos();
        while (true) {
            var request = GetRequest.newBuilder().setContainerId(containerId).setExecId(execId);
            Process process = client.call(
                    "get the state of a command in container " + containerId,
                    () -> client.tasks().get(request.build()).getProcess());
            if (process.getStatus() == Status.STATUS_STOPPED) {
                return Optional.of(process.getExitStatus());
            }
            long left = end - nanos.getAsLong();
            if (left <= 0) {
                return Optional.empty();
            }
            waiter.await(Duration.ofNanos(Math.min(left, RECHECK.toNanos())));
        }
    }

    void kill() {
        var request = KillRequest.newBuilder()
                .setContainerId(containerId)
                .setExecId(execId)
                .setSignal(Signals.SIGKILL);
        client.callUnlessGone(
                "kill a command in container " + containerId,
                () -> client.tasks().kill(request.build()));
    }

    /** Removes the process. This lets the shim close the pipes, even if a process in the container holds them. */
    void remove() {
        DeleteProcessRequest request = DeleteProcessRequest.newBuilder()
                .setContainerId(containerId)
                .setExecId(execId)
                .build();
        try {
            client.tasks().deleteProcess(request);
        } catch (StatusRuntimeException e) {
            // It is gone or ends with its container. An interrupted command that still runs is killed first.
            if (e.getStatus().getCode() != io.grpc.Status.Code.NOT_FOUND) {
                kill();
            }
        }
    }

    void resize(ExecCommand.Screen screen) {
        var request = ResizePtyRequest.newBuilder()
                .setContainerId(containerId)
                .setExecId(execId)
                .setWidth(screen.columns())
                .setHeight(screen.rows());
        client.callUnlessGone(
                "resize the terminal of a command in container " + containerId,
                () -> client.tasks().resizePty(request.build()));
    }

    /** Signals the end of input. Until then, the shim holds the pipe open too. */
    void endInput() {
        var request = CloseIORequest.newBuilder()
                .setContainerId(containerId)
                .setExecId(execId)
                .setStdin(true);
        client.callUnlessGone(
                "close the input of a command in container " + containerId,
                () -> client.tasks().closeIO(request.build()));
    }
}
