package dev.muster.manager.exec;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.api.Ids;
import dev.muster.api.SubscriptionMessage;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.NodeName;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Connects orders with their target nodes, on the leader. Nodes accept no connections for this: a node is notified that
 * there is an order, and calls the leader to take it. Any thread; blocks.
 */
public final class ExecBroker {
    /** An agent that has lost its connection is back by then, if it comes back soon at all. */
    static final Duration CONNECT_BOUND = Duration.ofSeconds(5);

    /** How long a connected node may take to fetch its order. */
    static final Duration COMING_BOUND = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(100);

    /** Notifies a node of an order; false if it is not connected. A boundary to the agents' open streams. */
    @FunctionalInterface
    public interface Notifier {
        boolean ring(String nodeId, SubscriptionMessage message);
    }

    private record Awaited(String nodeId, CompletableFuture<Conversation<ExecInput, ExecOutput>> arrival) {}

    private final Notifier notifier;
    private final ClusterStates states;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final Map<String, Awaited> awaited = new ConcurrentHashMap<>();

    /** @param random unguessable and safe for any thread: an id is what lets a node take an order */
    public ExecBroker(Notifier notifier, ClusterStates states, LongSupplier nanoTime, RandomGenerator random) {
        this.notifier = notifier;
        this.states = states;
        this.nanoTime = nanoTime;
        this.random = random;
    }

    /**
     * Sends an order to a node.
     *
     * @param order names its node
     * @throws RpcFailure if the node does not fetch the order
     */
    public Conversation<ExecInput, ExecOutput> open(ExecInput order) {
        var nodeId = nodeId(order);
        var id = Ids.create(random);
        var arrival = new CompletableFuture<Conversation<ExecInput, ExecOutput>>();
        awaited.put(id, new Awaited(nodeId, arrival));
        try {
            ring(nodeId, id);
            var node = arrival.get(COMING_BOUND.toNanos(), TimeUnit.NANOSECONDS);
            node.send(order);
            return new OrderedExec(
                    node, () -> notifier.ring(nodeId, notice(id).setClose(true).build()));
        } catch (TimeoutException e) {
            throw giveUp(nodeId, arrival, "does not answer");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw giveUp(nodeId, arrival, "was not waited for");
        } catch (IOException | ExecutionException e) {
            throw giveUp(nodeId, arrival, "broke off: " + e.getMessage());
        } finally {
            awaited.remove(id);
        }
    }

    private static String nodeId(ExecInput order) {
        return order.hasVolumes()
                ? order.getVolumes().getNodeId()
                : order.getOrder().getNodeId();
    }

    /** Abandons the order. A node that comes later finds no order; one that has just come is sent away. */
    private RpcFailure giveUp(
            String nodeId, CompletableFuture<Conversation<ExecInput, ExecOutput>> arrival, String why) {
        if (!arrival.cancel(false)) {
            arrival.join().close();
        }
        return new RpcFailure(RpcCode.UNAVAILABLE, "node " + name(nodeId) + " " + why);
    }

    private static SubscriptionMessage.Builder notice(String id) {
        return SubscriptionMessage.newBuilder().setId(id).setExec(true);
    }

    private void ring(String nodeId, String id) {
        var message = notice(id).build();
        long start = nanoTime.getAsLong();
        while (!notifier.ring(nodeId, message)) {
            if (nanoTime.getAsLong() - start >= CONNECT_BOUND.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new RpcFailure(RpcCode.UNAVAILABLE, "node " + name(nodeId) + " is not available");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private String name(String nodeId) {
        return NodeName.of(states.current(), nodeId);
    }

    /** A node has come to fetch an order. False if there is no such order for it. */
    boolean arrived(String nodeId, String id, Conversation<ExecInput, ExecOutput> node) {
        var order = awaited.get(id);
        return order != null && order.nodeId().equals(nodeId) && order.arrival().complete(node);
    }
}
