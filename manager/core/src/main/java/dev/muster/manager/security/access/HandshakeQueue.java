package dev.muster.manager.security.access;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Computes a server's TLS handshakes apart from its calls, and turns new connections away while many wait. After a
 * change of leader all nodes connect at once. In one queue, their handshakes would delay heartbeats and end after the
 * nodes have given up, and the nodes would try again for ever. Any thread.
 */
public final class HandshakeQueue {
    /** For each thread. A new JVM works them off within a second, and an agent waits for five. */
    private static final int MAX_WAITING = 16;

    /** If the oldest has waited longer, no more are let in. Each connection passes the queue twice within its five seconds. */
    static final Duration MAX_DELAY = Duration.ofMillis(500);

    /** These may wait longer: the first handshake of a new JVM takes a second. */
    private static final int FEW = 4;

    private static final long IDLE_SECONDS = 10;

    private final Executor threads;
    private final int limit;
    private final Predicate<SocketAddress> exempt;
    private final LongSupplier nanoTime;

    /** Since when each waits, the oldest first. */
    private final Queue<Long> waiting = new LinkedBlockingQueue<>();

    HandshakeQueue(Executor threads, int limit, Predicate<SocketAddress> exempt, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.threads = threads;
        this.limit = limit;
        this.exempt = exempt;
    }

    /**
     * A queue that takes up to half of the processors. Its threads end when they are idle.
     *
     * @param exempt the peers that are never turned away
     */
    public static HandshakeQueue exempting(Predicate<SocketAddress> exempt, LongSupplier nanoTime) {
        int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        var threads = new ThreadPoolExecutor(
                count,
                count,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("handshake-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
        return new HandshakeQueue(threads, count * MAX_WAITING, exempt, nanoTime);
    }

    /** The executor for a gRPC server, which has only one for handshakes and calls. */
    public Executor beside(Executor calls) {
        return task -> {
            if (task.getClass().getEnclosingClass() != SslHandler.class) {
                calls.execute(task);
                return;
            }
            waiting.add(nanoTime.getAsLong());
            threads.execute(() -> {
                waiting.remove();
                task.run();
            });
        };
    }

    /** Whether a connection of this peer is to be closed before its handshake. */
    boolean turnsAway(SocketAddress peer) {
        var oldest = waiting.peek();
        boolean slow = oldest != null && waiting.size() >= FEW && nanoTime.getAsLong() - oldest > MAX_DELAY.toNanos();
        return (slow || waiting.size() >= limit) && !exempt.test(peer);
    }

    /** The first handler of one connection. It decides when the first bytes arrive, so silent peers keep nobody out. */
    public ChannelHandler gate() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) {
                if (turnsAway(context.channel().remoteAddress())) {
                    ReferenceCountUtil.release(bytes);
                    var _ = context.close();
                    return;
                }
                context.pipeline().remove(this);
                context.fireChannelRead(bytes);
            }
        };
    }
}
