package dev.muster.manager.node.channel;

import com.google.protobuf.MessageLite;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.pki.Caller;
import dev.muster.pki.PeerIdentity;
import dev.muster.rpc.Conversation;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A leader's endpoints behind real gRPC on loopback. */
final class TestLeader implements AutoCloseable {
    final ManagedChannel channel;

    /** The channel of another manager. */
    final NodeChannel follower;

    /** The node whose certificate the next gRPC calls have. */
    volatile String caller = "node1";

    /** Whether the leader gives up waiting for a node to connect. */
    volatile boolean timePasses;

    /** One permit for each time that the leader has read its clock. */
    final Semaphore clockReads = new Semaphore(0);

    private final AtomicLong nanos = new AtomicLong();
    private final Server server;

    TestLeader() throws IOException {
        LongSupplier clock = () -> {
            clockReads.release();
            return nanos.addAndGet(timePasses ? 1_000_000_000 : 0);
        };
        var states = new ClusterStates(new ClusterStateBuilder()
                .put(Node.newBuilder()
                        .setId("node2")
                        .setDescription(NodeDescription.newBuilder().setHostname("host2"))
                        .build())
                .build());

        var endpoint =
                new ChannelEndpoint((_, session) -> session.equals("s1"), states, clock, new SplittableRandom(9));
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(endpoint)
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                        var who = new Caller(
                                Optional.of(new PeerIdentity(caller, NodeRole.ROLE_WORKER, "c")), "10.1.1.1");
                        return Contexts.interceptCall(who.within(Context.current()), call, headers, next);
                    }
                })
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        follower = new CallRouter(() -> Optional.of(channel), endpoint);
    }

    /** Opens a call through another manager, without waiting for the node. */
    <Q extends MessageLite, I extends MessageLite, O extends MessageLite> Future<Conversation<I, O>> call(
            NodeCall<Q, I, O> call, Q request) {
        return CompletableFuture.supplyAsync(() -> follower.open("node1", call, request), Thread::startVirtualThread);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }
}
