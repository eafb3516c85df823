package dev.muster.manager.control.container;

import com.google.protobuf.UnknownFieldSet;
import dev.muster.api.AuditText;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.channel.ClosingConversation;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.rpc.Conversation;
import java.util.concurrent.Semaphore;

/**
 * Runs commands in containers on any node: the single entry point for all kinds of clients. Each command is recorded
 * with its user ({@link RecordedExec}), and ends when either side closes its conversation.
 */
public final class Execs {
    /** Each command holds a call to the leader, and a connection between managers allows 256 calls in total. */
    static final int MAX = 40;

    private final Transactions transactions;
    private final NodeChannel nodes;
    private final Semaphore permits = new Semaphore(MAX);

    public Execs(Transactions transactions, NodeChannel nodes) {
        this.transactions = transactions;
        this.nodes = nodes;
    }

    /**
     * Runs a command for the thread's acting user, whose role has already been checked. Blocks until the node has
     * received the order.
     *
     * @throws dev.muster.rpc.RpcFailure if it is refused, or the node cannot be reached
     */
    public Conversation<ExecInput, ExecOutput> open(ExecOrder order) {
        check(order);
        var state = transactions.read();
        var task = ExecTargets.find(state, order.getTask());
        // A leader of 0.3.0 may take an unknown field as a request that only managers may make.
        var resolved = order.toBuilder()
                .setTask(task.getId())
                .setNodeId(task.getNodeId())
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
        if (!permits.tryAcquire()) {
            throw ControlFailure.exhausted(
                    MAX + " commands are running in containers through this manager: end one, or use another manager");
        }
        try {
            var record = RecordedExec.begin(transactions, state, task, resolved);
            var command = record.follow(() -> nodes.open(task.getNodeId(), NodeCall.EXEC, resolved));
            return new ClosingConversation<>(command, permits::release);
        } catch (RuntimeException e) {
            permits.release();
            throw e;
        }
    }

    /** The command for the audit log. Scripts may be long, and their start is enough to recognize them. */
    public static String describe(ExecOrder order) {
        return AuditText.shortened((order.getUser().isEmpty() ? "" : "as " + order.getUser() + ": ")
                + String.join(" ", order.getCommandList()));
    }

    /** Refuses orders that no container could run. */
    public static void check(ExecOrder order) {
        if (order.getCommandCount() == 0 || order.getCommand(0).isEmpty()) {
            throw ControlFailure.invalid("no command specified");
        }
        if (order.getPrivileged()) {
            throw ControlFailure.denied(
                    "a command cannot have more privileges than its container: run a service with --privileged"
                            + " instead");
        }
    }
}
