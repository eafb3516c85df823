package dev.muster.manager.assembly;

import dev.muster.api.DispatcherGrpc;
import dev.muster.api.LeaderNotice;
import dev.muster.api.ReadsGrpc;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.node.dispatcher.LeadersEndpoint;
import dev.muster.manager.node.relay.Relay;
import dev.muster.manager.security.access.AccessInterceptor;
import dev.muster.manager.security.access.AccessWatch;
import dev.muster.manager.security.access.AnonymousLimits;
import dev.muster.manager.security.access.HandshakeQueue;
import dev.muster.manager.security.access.RelayedCalls;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.pki.Caller;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.TlsContexts;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The gRPC server of a manager. Calls run on virtual threads, so they may block. The event loops, which are the
 * daemon's, move bytes and answer heartbeats and questions for the term, which thus wait behind no other call.
 */
final class ManagerServer implements AutoCloseable {
    /** A connection belongs to one node: it has a session, assignments, logs and a few calls open at a time. */
    private static final int MAX_CALLS_PER_CONNECTION = 256;

    /** Headers hold a path and little else. */
    private static final int MAX_METADATA_BYTES = 16 * 1024;

    private static final long HANDSHAKE_SECONDS = 10;

    /** The shortest keepalive interval that peers may use. */
    private static final long MIN_KEEPALIVE_SECONDS = 5;

    private static final long KEEPALIVE_SECONDS = 20;
    private static final long KEEPALIVE_TIMEOUT_SECONDS = 10;
    private static final long CLOSE_SECONDS = 2;

    /** The time for requests that are on their way when the server closes. */
    private static final long CLOSE_POLL_MILLIS = 20;

    /** These never block. */
    private static final Set<String> ANSWERED_AT_ONCE = Set.of(
            DispatcherGrpc.getHeartbeatMethod().getFullMethodName(),
            ReadsGrpc.getTermMethod().getFullMethodName());

    private final InetSocketAddress listen;
    private final Server server;
    private final ExecutorService calls;
    private final AccessWatch watch;
    private final UnaryCalls unary = new UnaryCalls();
    private final LeadersEndpoint leaders = new LeadersEndpoint();
    private final Relay relay;
    private final String nodeId;

    /**
     * Does nothing before {@link #start}.
     *
     * @param states the state from which callers' permissions are read
     */
    ManagerServer(
            InetSocketAddress listen,
            TlsContexts tls,
            ManagerContext context,
            ClusterStates states,
            List<? extends BindableService> services) {
        this.listen = listen;
        this.calls = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("grpc-call-", 0).factory());
        var access = new AccessInterceptor(tls.identity().clusterId(), states::current);
        this.watch = new AccessWatch(access, states);
        this.nodeId = tls.identity().nodeId();
        this.relay = new Relay(
                leader -> ManagerChannel.ofRelay(leader, tls.client(), context.loops()), MAX_CALLS_PER_CONNECTION);
        var handshakes = HandshakeQueue.exempting(
                peer -> isManager(states.current(), peer), context.sources().nanoTime());
        var builder = NettyServerBuilder.forAddress(listen)
                .bossEventLoopGroup(context.loops())
                .workerEventLoopGroup(context.loops())
                .executor(handshakes.beside(Runnable::run))
                .callExecutor(this::executor)
                .sslContext(tls.server())
                .addTransportFilter(Caller.identifyingFilter())
                .addService(leaders)
                .intercept(relay)
                .intercept(unary)
                .intercept(access)
                .flowControlWindow(ManagerChannel.FLOW_WINDOW_BYTES)
                .maxInboundMessageSize(ManagerChannel.MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(MAX_METADATA_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(MIN_KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEPALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        new AnonymousLimits().guard(builder, handshakes, context.nodeConnections());
        for (var service : services) {
            var bound = service.bindService();
            builder.addService(bound).addService(RelayedCalls.of(bound));
        }
        this.server = builder.build();
    }

    private Executor executor(ServerCall<?, ?> call, Metadata headers) {
        var method = RelayedCalls.original(call.getMethodDescriptor().getFullMethodName());
        return ANSWERED_AT_ONCE.contains(method) ? Runnable::run : calls;
    }

    /** Says which leader this manager hears now. One thread. */
    void follow(LeaderNotice leader) {
        if (leaders.announce(leader)) {
            relay.follow(leader.getNodeId().equals(nodeId) ? "" : leader.getAddress());
        }
    }

    /** Listens when this returns. */
    void start() {
        watch.start();
        try {
            server.start();
        } catch (IOException e) {
            var cause = e.getCause() == null ? e : e.getCause();
            throw ManagerFailure.forNow(
                    "cannot listen on " + text(listen) + ": " + cause.getMessage()
                            + ". Stop what uses the port (Docker's swarm?), or init or join with another --listen-addr",
                    e);
        }
    }

    /** Requests get a moment for their answers. Streams are cut, because most never end by themselves. */
    @Override
    public void close() {
        server.shutdown();
        try {
            long polls = TimeUnit.SECONDS.toMillis(CLOSE_SECONDS) / CLOSE_POLL_MILLIS;
            while (!server.awaitTermination(CLOSE_POLL_MILLIS, TimeUnit.MILLISECONDS) && unary.running() && polls > 0) {
                polls--;
            }
            server.shutdownNow().awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        calls.shutdownNow();
        relay.close();
        watch.close();
    }

    /** Other managers pass users' requests on, which must not wait until all nodes are back. */
    private static boolean isManager(ClusterState state, SocketAddress peer) {
        return peer instanceof InetSocketAddress from
                && state.managers().values().stream()
                        .anyMatch(node -> node.getManagerStatus().getAddress().startsWith(from.getHostString() + ":"));
    }

    private static String text(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }
}
