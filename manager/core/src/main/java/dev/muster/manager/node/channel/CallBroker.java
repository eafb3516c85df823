package dev.muster.manager.node.channel;

import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.Ids;
import dev.muster.api.channel.ClosingConversation;
import dev.muster.host.Sleep;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.NodeName;
import dev.muster.pki.Caller;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.wire.GrpcConversation;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Connects calls with their nodes, on the leader. Managers do not connect to workers, which listen only for other nodes
 * that fetch volumes or layers: a call is announced to its node, which connects to accept it. Any thread; blocks.
 */
final class CallBroker {
    private static final System.Logger LOG = System.getLogger(CallBroker.class.getName());

    /** An agent that has just registered listens by then. So does one that has lost its connection, if it is back soon. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** How long a connected node may take to accept a call. */
    private static final Duration ACCEPT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(100);

    private record Pending(String nodeId, CompletableFuture<Conversation<CallFrame, CallFrame>> accepted) {}

    private final BiPredicate<String, CallAnnouncement> announcer;
    private final ClusterStates states;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final Map<String, Pending> pending = new ConcurrentHashMap<>();

    /**
     * @param announcer sends an announcement to the node with this id; false if the node is not connected
     * @param random unguessable and safe for any thread: an id is what lets a node accept a call
     */
    CallBroker(
            BiPredicate<String, CallAnnouncement> announcer,
            ClusterStates states,
            LongSupplier nanoTime,
            RandomGenerator random) {
        this.announcer = announcer;
        this.states = states;
        this.nanoTime = nanoTime;
        this.random = random;
    }

    /**
     * Waits for the node to accept the call, and sends it the start.
     *
     * @throws RpcFailure if the node does not accept it
     */
    Conversation<CallFrame, CallFrame> open(CallStart start) {
        var nodeId = start.getNodeId();
        var announcement =
                CallAnnouncement.newBuilder().setId(Ids.create(random)).build();
        var cancel = announcement.toBuilder().setCancel(true).build();
        var call = new Pending(nodeId, new CompletableFuture<>());
        pending.put(announcement.getId(), call);
        try {
            announce(nodeId, announcement);
            var node = call.accepted().get(ACCEPT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            node.send(CallFrame.newBuilder().setStart(start).build());
            return new ClosingConversation<>(node, () -> {
                var _ = announcer.test(nodeId, cancel);
            });
        } catch (TimeoutException e) {
            throw giveUp(call, "does not respond");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw giveUp(call, "was not waited for");
        } catch (IOException | ExecutionException e) {
            throw giveUp(call, "broke off: " + e.getMessage());
        } finally {
            pending.remove(announcement.getId());
        }
    }

    private void announce(String nodeId, CallAnnouncement announcement) {
        long start = nanoTime.getAsLong();
        while (!announcer.test(nodeId, announcement)) {
            if (nanoTime.getAsLong() - start >= CONNECT_TIMEOUT.toNanos() || !Sleep.trySleep(POLL)) {
                throw unavailable(nodeId, "is not available");
            }
        }
    }

    /** A node that connects later finds no call; one that has just connected is sent away. */
    private RpcFailure giveUp(Pending call, String why) {
        if (!call.accepted().cancel(false)) {
            call.accepted().join().close();
        }
        return unavailable(call.nodeId(), why);
    }

    private RpcFailure unavailable(String nodeId, String why) {
        return new RpcFailure(RpcCode.UNAVAILABLE, "node " + NodeName.of(states.current(), nodeId) + " " + why);
    }

    /** Serves the gRPC call with which a node accepts a call. It is closed if there is no such call for this node. */
    StreamObserver<CallFrame> accept(StreamObserver<CallFrame> responses) {
        var nodeId = Caller.current().node().nodeId();
        var node = GrpcConversation.<CallFrame, CallFrame>serve(responses);
        Thread.ofVirtual().name("call-accept").start(() -> {
            try {
                var call = node.next()
                        .map(CallFrame::getId)
                        .map(pending::get)
                        .filter(found -> found.nodeId().equals(nodeId));
                if (call.isEmpty() || !call.get().accepted().complete(node)) {
                    node.close();
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "a node disconnected before it got its call: {0}", e.getMessage());
            }
        });
        return node.requests();
    }
}
