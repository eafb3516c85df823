package dev.muster.manager.node.logs;

import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.SubscriptionMessage;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One reader's request to the nodes, and a queue of their responses that the reader has not taken yet. The queue is
 * bounded, because each node may send only a few requests ahead. Any thread adds; the reader takes.
 */
final class LogSubscription {
    private final LogSelector selector;
    private final SubscriptionMessage message;
    private final LinkedBlockingQueue<NodeFeed.Event> events = new LinkedBlockingQueue<>();
    private final AtomicBoolean ended = new AtomicBoolean();

    LogSubscription(String id, LogSelector selector, LogOptions options) {
        this.selector = selector;
        this.message = SubscriptionMessage.newBuilder()
                .setId(id)
                .setSelector(LogTargets.onEachNode(selector))
                .setOptions(options)
                .build();
    }

    String id() {
        return message.getId();
    }

    /** The selection of logs that the reader requested. */
    LogSelector selector() {
        return selector;
    }

    /** The message that starts the subscription on a node. */
    SubscriptionMessage begin() {
        return message;
    }

    SubscriptionMessage close() {
        return SubscriptionMessage.newBuilder().setId(id()).setClose(true).build();
    }

    void add(NodeFeed.Event event) {
        events.add(event);
    }

    Optional<NodeFeed.Event> poll(long nanos) throws InterruptedException {
        return Optional.ofNullable(events.poll(nanos, TimeUnit.NANOSECONDS));
    }

    /** Called when this manager is no longer the leader: the agents connect to another one. */
    void end() {
        ended.set(true);
        events.add(new NodeFeed.Changed());
    }

    boolean ended() {
        return ended.get();
    }
}
