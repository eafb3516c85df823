package dev.muster.manager.node.logs;

import dev.muster.api.SubscriptionMessage;

/** The stream on which one agent is told what to send. A boundary, implemented by gRPC or by a test. Never blocks. */
interface AgentLink {
    void send(SubscriptionMessage message);

    /** Ends the stream, because this manager is no longer the leader or the agent has opened another stream. */
    void end(String why);
}
