package dev.muster.worker.runtime.containerd;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.muster.containerd.tasks.CreateTaskRequest;
import dev.muster.containerd.tasks.DeleteTaskRequest;
import dev.muster.containerd.tasks.GetRequest;
import dev.muster.containerd.tasks.KillRequest;
import dev.muster.containerd.tasks.ListTasksRequest;
import dev.muster.containerd.tasks.PauseTaskRequest;
import dev.muster.containerd.tasks.Process;
import dev.muster.containerd.tasks.ResizePtyRequest;
import dev.muster.containerd.tasks.ResumeTaskRequest;
import dev.muster.containerd.tasks.StartRequest;
import dev.muster.containerd.tasks.Status;
import dev.muster.containerd.tasks.UpdateTaskRequest;
import dev.muster.containerd.types.Mount;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.RuntimeFailure.Kind;
import dev.muster.worker.runtime.oci.OciProcess;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * containerd's task calls, which manage the processes of containers. After a failed call, this class asks for the state
 * to learn what happened, because the errors of containerd 1.6 and its shims have no reliable codes. Thread safe.
 */
record ContainerTasks(ContainerdClient client) {

    /** @param input a named pipe for client input; without a terminal the runtime's script finds it by itself */
    void create(ContainerPlan plan, List<Mount> mounts, Optional<Path> input) {
        CreateTaskRequest.Builder request = CreateTaskRequest.newBuilder()
                .setContainerId(plan.id())
                .addAllRootfs(mounts)
                .setTerminal(plan.spec().getTty());
        if (plan.spec().getTty()) {
            // There is only one stream, and the shim opens it even if it has no name.
            request.setStdout(plan.logUri().orElse("/dev/null"));
            input.map(Path::toString).ifPresent(request::setStdin);
        } else {
            plan.logUri().ifPresent(uri -> request.setStdout(uri).setStderr(uri));
        }
        try {
            client.tasks().create(request.build());
        } catch (StatusRuntimeException e) {
            var what = "create container " + plan.id();
            if (!ContainerdClient.refused(e)) {
                throw client.failure(what, e);
            }
            // A refusal by the OCI runtime means an invalid plan: a missing command or mount source.
            var program =
                    OciProcess.arguments(plan.spec(), plan.image().config()).getFirst();
            var words = FailureText.naming(program, String.valueOf(e.getStatus().getDescription()));
            throw new RuntimeFailure(Kind.INVALID, FailureText.explained(what, words), e);
        }
    }

    int start(String containerId) {
        try {
            return client.tasks()
                    .start(StartRequest.newBuilder().setContainerId(containerId).build())
                    .getPid();
        } catch (StatusRuntimeException e) {
            return find(containerId)
                    .filter(each -> each.getStatus() == Status.STATUS_RUNNING)
                    .map(Process::getPid)
                    .orElseThrow(() -> client.failure("start container " + containerId, e));
        }
    }

    /** False if nothing is left to signal. */
    boolean kill(String containerId, int signal, boolean everyProcess) {
        try {
            client.tasks()
                    .kill(KillRequest.newBuilder()
                            .setContainerId(containerId)
                            .setSignal(signal)
                            .setAll(everyProcess)
                            .build());
            return true;
        } catch (StatusRuntimeException e) {
            Optional<Process> process = find(containerId);
            if (process.isEmpty() || process.get().getStatus() == Status.STATUS_STOPPED) {
                return false;
            }
            throw client.failure("send signal " + signal + " to container " + containerId, e);
        }
    }

    /** False if the task is running. A missing task is not an error. */
    boolean delete(String containerId) {
        var request = DeleteTaskRequest.newBuilder().setContainerId(containerId).build();
        var what = "delete container " + containerId;
        try {
            client.tasks().delete(request);
            return true;
        } catch (StatusRuntimeException e) {
            Optional<Process> process = find(containerId);
            if (process.isEmpty()) {
                return true;
            }
            return switch (process.get().getStatus()) {
                case STATUS_RUNNING, STATUS_PAUSED, STATUS_PAUSING, STATUS_CREATED -> false;
                case STATUS_STOPPED -> {
                    // It may have ended just after containerd refused.
                    client.callUnlessGone(what, () -> client.tasks().delete(request));
                    yield true;
                }
                case STATUS_UNKNOWN, UNRECOGNIZED -> throw client.failure(what, e);
            };
        }
    }

    Optional<Process> find(String containerId) {
        var request = GetRequest.newBuilder().setContainerId(containerId).build();
        return client.find(
                "get the state of container " + containerId,
                () -> client.tasks().get(request).getProcess());
    }

    List<Process> list() {
        return client.call(
                "list running containers",
                () -> client.tasks().list(ListTasksRequest.getDefaultInstance()).getTasksList());
    }

    void resize(String containerId, ExecCommand.Screen screen) {
        var request = ResizePtyRequest.newBuilder()
                .setContainerId(containerId)
                .setWidth(screen.columns())
                .setHeight(screen.rows());
        client.call(
                "resize the terminal of container " + containerId,
                () -> client.tasks().resizePty(request.build()));
    }

    /** @param resources as in an OCI spec */
    void update(String containerId, String resources) {
        var request = UpdateTaskRequest.newBuilder()
                .setContainerId(containerId)
                .setResources(Any.newBuilder()
                        .setTypeUrl("types.containerd.io/opencontainers/runtime-spec/1/LinuxResources")
                        .setValue(ByteString.copyFromUtf8(resources)));
        client.call(
                "change the limits of container " + containerId,
                () -> client.tasks().update(request.build()));
    }

    void pause(String containerId) {
        var request = PauseTaskRequest.newBuilder().setContainerId(containerId);
        client.call("pause container " + containerId, () -> client.tasks().pause(request.build()));
    }

    void resume(String containerId) {
        var request = ResumeTaskRequest.newBuilder().setContainerId(containerId);
        client.call("resume container " + containerId, () -> client.tasks().resume(request.build()));
    }
}
