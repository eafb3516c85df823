package dev.muster.manager.control.container;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.muster.api.AuditText;
import dev.muster.api.Task;
import dev.muster.api.TaskFile;
import dev.muster.api.TaskFileRequest;
import dev.muster.api.TaskHealth;
import dev.muster.api.TaskHealthRequest;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.NodeName;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** Asks a task's node for what only it knows. Any thread; blocks, and throws {@link RpcFailure}. */
public final class TaskDetails {
    /** For each part of an answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Each request holds a call to the leader, as in {@link Execs}. */
    private static final int MAX = 16;

    /** PATH_MAX of Linux. */
    private static final int MAX_PATH = 4096;

    /** Takes the parts of an answer. */
    public interface Receiver<T> {
        void accept(T part) throws IOException;
    }

    private final Transactions transactions;
    private final NodeChannel nodes;
    private final Semaphore permits = new Semaphore(MAX);

    public TaskDetails(Transactions transactions, NodeChannel nodes) {
        this.transactions = transactions;
        this.nodes = nodes;
    }

    public void health(String taskId, Receiver<TaskHealth> receiver) throws IOException {
        var task = placed(taskId);
        ask(
                task,
                NodeCall.TASK_HEALTH,
                TaskHealthRequest.newBuilder().setTaskId(task.getId()).build(),
                receiver);
    }

    /** Nothing is read unless the audit log has taken the request. */
    public void file(TaskFileRequest request, Receiver<TaskFile> receiver) throws IOException {
        var path = request.getPath();
        if (!path.startsWith("/") || path.length() > MAX_PATH || path.indexOf(0) >= 0) {
            throw ControlFailure.invalid(
                    "a path must begin with /, and have at most " + MAX_PATH + " characters, none of them NUL");
        }
        var task = placed(request.getTaskId());
        transactions.note(ContainerCalls.entry(
                task, request.getDownload() ? "DownloadFile" : "ShowFile", AuditText.shortened(path)));
        ask(
                task,
                NodeCall.TASK_FILE,
                request.toBuilder().setTaskId(task.getId()).build(),
                receiver);
    }

    private Task placed(String taskId) {
        var task = Lookup.task(transactions.read(), taskId);
        if (task.getNodeId().isEmpty()) {
            throw ControlFailure.precondition("task " + taskId + " has no node");
        }
        return task;
    }

    private <Q extends MessageLite, R extends MessageLite> void ask(
            Task task, NodeCall<Q, Empty, R> call, Q request, Receiver<R> receiver) throws IOException {
        var node = NodeName.of(transactions.afterwards(), task.getNodeId());
        if (!permits.tryAcquire()) {
            throw ControlFailure.exhausted("this manager is already querying nodes about " + MAX + " tasks: try again");
        }
        try (var conversation = nodes.open(task.getNodeId(), call, request)) {
            var part = NodeAnswer.await(node, conversation, TIMEOUT);
            if (part.isEmpty()) {
                throw NodeAnswer.missing(node);
            }
            for (; part.isPresent(); part = NodeAnswer.await(node, conversation, TIMEOUT)) {
                receiver.accept(part.get());
            }
        } finally {
            permits.release();
        }
    }
}
