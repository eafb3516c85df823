package dev.muster.manager.node.logs;

import dev.muster.api.PublishRequest;

/** One node's call that sends the logs of a subscription. A boundary, implemented by gRPC or by a test. */
interface NodeFeed {
    /** The node may send one more request. */
    void grant();

    /** Ends the call: no more lines are needed. */
    void end();

    /** An event for a reader. Events arrive in order. */
    sealed interface Event {}

    record Sent(String nodeId, NodeFeed feed, PublishRequest request) implements Event {}

    /** The call has ended. That is normal if the node had reported that it is done. */
    record Over(String nodeId, NodeFeed feed, String why) implements Event {}

    /** Agents have connected or disconnected. */
    record Changed() implements Event {}
}
