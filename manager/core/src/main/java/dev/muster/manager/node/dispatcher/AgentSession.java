package dev.muster.manager.node.dispatcher;

import dev.muster.api.NodeHost;
import dev.muster.api.SessionMessage;
import dev.muster.manager.state.ClusterState;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One registration of an agent: the streams that live as long as it does. It ends when the agent registers again, when
 * its heartbeats stop, when its node is removed, or with the leadership; not when a stream breaks. Any thread.
 */
final class AgentSession {
    private final String id;
    private final String nodeId;
    private final NodeHost host;
    private final LatestOnlyStream<SessionMessage> messageStream;
    private final CountDownLatch starting = new CountDownLatch(1);
    private volatile long heardNanos;
    private volatile @Nullable SessionMessage lastSent;
    private @Nullable AssignmentFeed feed;
    private @Nullable StatusRuntimeException end;

    AgentSession(
            String id, String nodeId, NodeHost host, long nowNanos, LatestOnlyStream<SessionMessage> messageStream) {
        this.id = id;
        this.nodeId = nodeId;
        this.host = host;
        this.heardNanos = nowNanos;
        this.messageStream = messageStream;
        messageStream.whenAbandoned(starting::countDown);
    }

    String id() {
        return id;
    }

    String nodeId() {
        return nodeId;
    }

    NodeHost host() {
        return host;
    }

    /** The time of the registration, or of the last heartbeat. */
    long heardNanos() {
        return heardNanos;
    }

    void heard(long nowNanos) {
        heardNanos = nowNanos;
    }

    /** Notes that its first set of assignments is sent. */
    void started() {
        starting.countDown();
    }

    /** Waits for that, for its end, or until the agent gives up. */
    void awaitStart(Duration atMost) throws InterruptedException {
        var _ = starting.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    }

    boolean isOpen() {
        return messageStream.isOpen();
    }

    /**
     * Tells the agent about itself and the cluster. One thread at a time.
     *
     * @param forAll the message that all agents get for this state
     */
    void send(SessionMessage forAll, ClusterState state) {
        lastSent = forAll;
        messageStream.offer(SessionMessages.of(forAll, state, nodeId, id));
    }

    /** Whether this is the last message that the agent was sent. */
    boolean knows(SessionMessage forAll) {
        return Objects.equals(forAll, lastSent);
    }

    synchronized Optional<AssignmentFeed> feed() {
        return Optional.ofNullable(feed);
    }

    /** Replaces the feed: an agent that opens a second stream has lost the first. Empty if the session is over. */
    synchronized Optional<AssignmentFeed> openFeed(Supplier<AssignmentFeed> open) {
        if (end != null) {
            return Optional.empty();
        }
        if (feed != null) {
            feed.close();
        }
        feed = open.get();
        return Optional.of(feed);
    }

    /** Why the session has ended or, if the session continues, why one of its streams has. */
    synchronized StatusRuntimeException endOfStream() {
        return end != null ? end : DispatcherStatus.over("a newer stream replaced this one");
    }

    void end(StatusRuntimeException status) {
        synchronized (this) {
            if (end != null) {
                return;
            }
            end = status;
            if (feed != null) {
                feed.close();
            }
        }
        starting.countDown();
        messageStream.end(status);
    }
}
