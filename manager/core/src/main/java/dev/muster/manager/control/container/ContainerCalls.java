package dev.muster.manager.control.container;

import dev.muster.api.AuditEntry;
import dev.muster.api.ContainerRequest;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Task;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** Requests for containers on any node, except commands ({@link Execs}). Any thread. */
public final class ContainerCalls {
    /** Each request holds a call to the leader, and a connection between managers allows 256 calls in total. */
    static final int MAX = 80;

    private final Transactions transactions;
    private final ExecSource source;
    private final Semaphore places = new Semaphore(MAX);

    public ContainerCalls(Transactions transactions, ExecSource source) {
        this.transactions = transactions;
        this.source = source;
    }

    /** The task of the container that a user names, on any node. */
    public Task find(String reference) {
        return ContainerTargets.find(transactions.read(), reference);
    }

    /**
     * Forwards a request to the node that has the task's container. The response comes as {@link ExecOutput}s: the
     * first is a head and the last is an end.
     *
     * @throws dev.muster.rpc.RpcFailure if the node cannot be reached
     */
    public Conversation<ExecInput, ExecOutput> ask(Task task, ContainerRequest request) {
        if (!places.tryAcquire()) {
            throw new ControlFailure(
                    RpcCode.RESOURCE_EXHAUSTED,
                    MAX + " requests for containers of other nodes are under way: end one, or ask another manager");
        }
        try {
            var node = source.open(ExecInput.newBuilder()
                    .setOrder(ExecOrder.newBuilder()
                            .setTask(task.getId())
                            .setNodeId(task.getNodeId())
                            .setRequest(request))
                    .build());
            return new Placed(node, places, new AtomicBoolean());
        } catch (RuntimeException e) {
            places.release();
            throw e;
        }
    }

    /** A conversation that releases its permit when it is closed. */
    private record Placed(Conversation<ExecInput, ExecOutput> node, Semaphore places, AtomicBoolean closed)
            implements Conversation<ExecInput, ExecOutput> {
        @Override
        public void send(ExecInput message) throws IOException {
            node.send(message);
        }

        @Override
        public Optional<ExecOutput> next() throws IOException {
            return node.next();
        }

        @Override
        public void end() {
            node.end();
        }

        @Override
        public void close() {
            node.close();
            if (closed.compareAndSet(false, true)) {
                places.release();
            }
        }
    }

    /**
     * Records an action on a container in the audit log, before the action runs.
     *
     * @param deed such as {@code StopContainer}
     * @throws ControlFailure if it cannot be recorded
     */
    public void record(Task task, String deed, String detail) {
        transactions.note(entry(task, deed, detail));
    }

    public static AuditEntry entry(Task task, String deed, String detail) {
        return AuditEntry.newBuilder()
                .setAction(deed)
                .addSubjects(RecordedExec.subject(task))
                .setDetail(detail)
                .build();
    }
}
