package dev.muster.manager.control.container;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.rpc.Conversation;

/**
 * Sends orders that nodes execute immediately: commands in containers, and volume operations. A boundary: the
 * composition root connects it to the leader, and tests simulate a node.
 */
@FunctionalInterface
public interface ExecSource {
    /**
     * Blocks until the node has received the order, or the attempt is given up.
     *
     * @param order the first message, which names its node
     * @throws dev.muster.rpc.RpcFailure if the node cannot be reached
     */
    Conversation<ExecInput, ExecOutput> open(ExecInput order);
}
