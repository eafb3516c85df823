package dev.muster.manager.node.dispatcher;

import dev.muster.api.HeartbeatRequest;
import java.time.Duration;

/** A listener for what nodes report with their heartbeats. Any thread; must not block. */
@FunctionalInterface
public interface HeartbeatListener {
    /**
     * A heartbeat of a node's session.
     *
     * @param period the time until the node's next heartbeat
     */
    void heard(String nodeId, HeartbeatRequest heartbeat, Duration period);
}
