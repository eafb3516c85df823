package dev.muster.worker.storage;

import dev.muster.host.ProgramFailure;
import dev.muster.host.StateLock;
import dev.muster.pki.Caller;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.TlsContexts;
import dev.muster.worker.image.pull.LayerCache;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * This node's end of transfers. A manager's server has the port, and gets {@link #service}. On a worker this class
 * listens, and only while there is something to send. Thread-safe.
 */
public final class TransferServer implements LayerCache.Port {
    private static final Logger LOG = System.getLogger(TransferServer.class.getName());
    private static final int MAX_CALLS_PER_CONNECTION = 16;
    private static final long KEEPALIVE_SECONDS = 20;
    /** Less than the interval of {@link ManagerChannel}. */
    private static final long MIN_KEEPALIVE_SECONDS = 5;

    private static final Duration CLOSING_TIMEOUT = Duration.ofSeconds(5);

    /**
     * How this node takes part in its cluster.
     *
     * @param loops an epoll group
     * @param advertisedPort the port to which other nodes connect
     */
    public record Settings(TlsContexts tls, EventLoopGroup loops, InetSocketAddress listen, int advertisedPort) {}

    private final BindableService service;
    private final ExpectedSockets sockets = new ExpectedSockets();
    private volatile @Nullable Settings settings;

    // Guarded by this.
    private @Nullable Server server;
    private Optional<BindableService> layers = Optional.empty();
    private int openWork;
    private boolean yielded;

    TransferServer(BindableService service) {
        this.service = service;
    }

    /** Needs {@link Caller#current}. */
    public BindableService service() {
        return service;
    }

    /** Whoever has the port offers each connection that it accepts, and leaves it alone if it is taken. Does not block. */
    public boolean take(Channel accepted) {
        return sockets.take(accepted);
    }

    ExpectedSockets sockets() {
        return sockets;
    }

    /** Call before the agent connects. */
    public synchronized void configure(Settings next) {
        settings = next;
        if (server != null) {
            // It listens with the earlier settings.
            yieldPort(true);
            yieldPort(false);
        }
    }

    /** Also serves the cache's layers while this node is a worker. Call before the agent connects. */
    public synchronized void serve(LayerCache cache) {
        layers = Optional.of(cache.serveOn(this));
    }

    @Override
    public synchronized boolean isAvailable() {
        return settings != null && !yielded;
    }

    /** 0 outside a cluster. */
    public int advertisedPort() {
        var now = settings;
        return now == null ? 0 : now.advertisedPort();
    }

    Settings settings() {
        return Objects.requireNonNull(settings, "work was assigned outside a cluster");
    }

    /** Sets whether this node's manager needs the port. It is free when this returns; the peers try again. */
    public synchronized void yieldPort(boolean toManager) {
        yielded = toManager;
        try {
            update();
        } catch (WorkFailure | ProgramFailure e) {
            LOG.log(Level.WARNING, "{0}", e.getMessage());
        }
    }

    /** Makes the service reachable until the result is closed. */
    @Override
    public synchronized StateLock.Held open() {
        openWork++;
        try {
            update();
        } catch (RuntimeException e) {
            openWork--;
            throw e;
        }
        return this::release;
    }

    private synchronized void release() {
        if (--openWork == 0) {
            update();
        }
    }

    private void update() {
        var now = server;
        if (openWork > 0 && !yielded) {
            server = now == null ? listen(settings()) : now;
        } else if (now != null) {
            server = null;
            boolean interrupted = Thread.interrupted();
            try {
                now.shutdownNow().awaitTermination(CLOSING_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Server listen(Settings on) {
        try {
            return NettyServerBuilder.forAddress(on.listen())
                    .bossEventLoopGroup(on.loops())
                    .workerEventLoopGroup(on.loops())
                    .channelFactory(this::listeningChannel)
                    .sslContext(on.tls().server())
                    .intercept(new NodesOnly())
                    .addService(service)
                    .addServices(
                            layers.stream().map(BindableService::bindService).toList())
                    .flowControlWindow(ManagerChannel.FLOW_WINDOW_BYTES)
                    .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                    .permitKeepAliveTime(MIN_KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                    .permitKeepAliveWithoutCalls(true)
                    .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                    .build()
                    .start();
        } catch (IOException e) {
            throw new WorkFailure("cannot listen on port " + on.listen().getPort() + " to send volumes and layers: "
                    + Objects.requireNonNullElse(e.getCause(), e).getMessage()
                    + ". Stop what uses the port, or join with another --listen-addr");
        }
    }

    private ServerChannel listeningChannel() {
        var listening = new EpollServerSocketChannel();
        listening.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                if (!take((Channel) accepted)) {
                    context.fireChannelRead(accepted);
                }
            }
        });
        return listening;
    }

    private static final class NodesOnly implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            var caller = Caller.of(call.getAttributes());
            if (caller.identity().isEmpty()) {
                call.close(
                        Status.UNAUTHENTICATED.withDescription("this call needs the certificate of a node"),
                        new Metadata());
                return new ServerCall.Listener<>() {};
            }
            return Contexts.interceptCall(caller.within(Context.current()), call, headers, next);
        }
    }
}
