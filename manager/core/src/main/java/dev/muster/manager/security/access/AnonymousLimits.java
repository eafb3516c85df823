package dev.muster.manager.security.access;

import dev.muster.pki.PeerIdentity;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Limits callers that have shown no certificate. They must be let in, since a node has no certificate
 * before it joins. But joining takes only two small requests, and the port is open to everybody. Every connection
 * begins as anonymous. Any thread.
 */
public final class AnonymousLimits {
    /** Simultaneous connections: many nodes may reconnect at the same time, even from one address. */
    static final int MAX = 1024;

    static final int MAX_OF_AN_ADDRESS = 256;

    /** Joining takes a second, or a few seconds if an external CA signs. */
    private static final Duration MAX_DURATION = Duration.ofSeconds(30);

    /** Total for one connection. A certificate request needs much less. */
    static final long MAX_BYTES = 64 * 1024;

    public static final int MAX_CALLS = 4;

    private static final Attributes.Key<Usage> USAGE = Attributes.Key.create("muster-visit");

    private final Map<InetAddress, Integer> addresses = new HashMap<>();
    private final Map<SocketAddress, InetAddress> peers = new HashMap<>();

    /** The bytes and calls that one anonymous connection has used so far. */
    private record Usage(AtomicLong bytes, AtomicInteger calls) {}

    /** Makes the server apply these limits to each connection that is not taken from it, and to its calls and messages. */
    public void guard(NettyServerBuilder server, HandshakeQueue handshakes, Predicate<Channel> taken) {
        server.channelFactory(() -> {
                    // Netty's default socket would accept IPv6 on 0.0.0.0 too. Guards and firewall rules cover IPv4.
                    var listening = new EpollServerSocketChannel(SocketProtocolFamily.INET);
                    listening.pipeline().addFirst(new AcceptHandler(handshakes, taken));
                    return listening;
                })
                .addTransportFilter(new HandshakeFilter())
                .addStreamTracerFactory(new Meters())
                .intercept(new CallCount());
    }

    synchronized boolean enter(InetSocketAddress peer) {
        if (peers.size() >= MAX || addresses.getOrDefault(peer.getAddress(), 0) >= MAX_OF_AN_ADDRESS) {
            return false;
        }
        peers.put(peer, peer.getAddress());
        addresses.merge(peer.getAddress(), 1, Integer::sum);
        return true;
    }

    /** The peer has disconnected or shown a certificate. Returns true if it was anonymous until now. */
    synchronized boolean leave(SocketAddress peer) {
        var address = peers.remove(peer);
        if (address == null) {
            return false;
        }
        addresses.computeIfPresent(address, (_, count) -> count > 1 ? count - 1 : null);
        return true;
    }

    /** The handler of the listening socket: sees each connection first. */
    private final class AcceptHandler extends ChannelInboundHandlerAdapter {
        private final HandshakeQueue handshakes;
        private final Predicate<Channel> taken;

        AcceptHandler(HandshakeQueue handshakes, Predicate<Channel> taken) {
            this.handshakes = handshakes;
            this.taken = taken;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object connection) {
            var channel = (Channel) connection;
            if (taken.test(channel)) {
                return;
            }
            // Before TLS and HTTP/2 are set up for it, which would delay the heartbeats on this thread.
            if (handshakes.turnsAway(channel.remoteAddress())) {
                channel.unsafe().closeForcibly();
                return;
            }
            channel.pipeline().addFirst(new ConnectionHandler(), handshakes.gate());
            context.fireChannelRead(connection);
        }
    }

    /** The handler of one connection. */
    private final class ConnectionHandler extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            var peer = (InetSocketAddress) context.channel().remoteAddress();
            if (peer == null || !enter(peer)) {
                var _ = context.close();
                return;
            }
            var _ = context.channel().closeFuture().addListener(_ -> leave(peer));
            var _ = context.executor()
                    .schedule(
                            () -> {
                                if (leave(peer)) {
                                    var _ = context.close();
                                }
                            },
                            MAX_DURATION.toMillis(),
                            TimeUnit.MILLISECONDS);
            context.fireChannelActive();
        }
    }

    /** The filter that runs after each handshake. */
    private final class HandshakeFilter extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes transport) {
            var session = transport.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            if (session != null && PeerIdentity.of(session).isPresent()) {
                leave(transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
                return transport;
            }
            return transport.toBuilder()
                    .set(USAGE, new Usage(new AtomicLong(), new AtomicInteger()))
                    .build();
        }
    }

    private static final class Meters extends ServerStreamTracer.Factory {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new Meter();
        }
    }

    /** Meters one call. If it throws, gRPC ends the call, as it does for a message that is too large. */
    private static final class Meter extends ServerStreamTracer {
        private volatile Optional<Usage> usage = Optional.empty();

        /** Comes before anything of the call is read. */
        @Override
        public void serverCallStarted(ServerCallInfo<?, ?> call) {
            usage = Optional.ofNullable(call.getAttributes().get(USAGE));
        }

        @Override
        public void inboundWireSize(long bytes) {
            usage.ifPresent(one -> {
                if (one.bytes().addAndGet(bytes) > MAX_BYTES) {
                    throw Status.RESOURCE_EXHAUSTED
                            .withDescription(
                                    "without a certificate a connection may send at" + " most " + MAX_BYTES + " bytes")
                            .asRuntimeException();
                }
            });
        }
    }

    private static final class CallCount implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            var usage = call.getAttributes().get(USAGE);
            if (usage != null && usage.calls().incrementAndGet() > MAX_CALLS) {
                call.close(
                        Status.RESOURCE_EXHAUSTED.withDescription(
                                "without a certificate a connection may make only " + MAX_CALLS + " calls"),
                        new Metadata());
                return new ServerCall.Listener<>() {};
            }
            return next.startCall(call, headers);
        }
    }
}
