package dev.muster.manager.control.container;

import dev.muster.api.AuditEntry;
import dev.muster.api.ContainerRequest;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.api.Task;
import dev.muster.api.channel.ClosingConversation;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.rpc.Conversation;
import java.util.concurrent.Semaphore;

/** Requests for containers on any node, except commands ({@link Execs}). Any thread. */
public final class ContainerCalls {
    /** Each request holds a call to the leader, and a connection between managers allows 256 calls in total. */
    static final int MAX = 80;

    private final Transactions transactions;
    private final NodeChannel nodes;
    private final Semaphore permits = new Semaphore(MAX);

    public ContainerCalls(Transactions transactions, NodeChannel nodes) {
        this.transactions = transactions;
        this.nodes = nodes;
    }

    /** The task of the container that a user names, on any node. */
    public Task find(String reference) {
        return ContainerTargets.find(transactions.read(), reference);
    }

    /**
     * Forwards a request to the node that has the task's container.
     *
     * @throws dev.muster.rpc.RpcFailure if the node cannot be reached
     */
    public Conversation<RelayInput, RelayOutput> ask(Task task, ContainerRequest request) {
        if (!permits.tryAcquire()) {
            throw ControlFailure.exhausted(
                    MAX + " requests for containers of other nodes are in progress: end one, or use another manager");
        }
        try {
            return new ClosingConversation<>(nodes.open(task.getNodeId(), NodeCall.RELAY, request), permits::release);
        } catch (RuntimeException e) {
            permits.release();
            throw e;
        }
    }

    /**
     * Records an action on a container in the audit log, before the action runs. If it then fails, the gate records that.
     *
     * @param action such as {@code StopContainer}
     * @throws ControlFailure if it cannot be recorded
     */
    public void record(Task task, String action, String detail) {
        transactions.note(entry(task, action, detail));
    }

    public static AuditEntry entry(Task task, String action, String detail) {
        return AuditEntry.newBuilder()
                .setAction(action)
                .addSubjects(RecordedExec.subject(task))
                .setDetail(detail)
                .setResult("requested")
                .build();
    }
}
