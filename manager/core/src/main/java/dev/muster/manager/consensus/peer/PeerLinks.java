package dev.muster.manager.consensus.peer;

import dev.muster.host.ThreadPriority;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.TlsContexts;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Connections to the other managers, one each. They are opened in advance: otherwise a new leader, and the managers
 * that call it, would begin with handshakes while users wait. Any thread.
 */
public final class PeerLinks implements AutoCloseable {
    private final TlsContexts tls;

    /** Apart from the loop that serves the nodes: a leader's reads must not wait behind its messages to all of them. */
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());

    private final Map<String, ManagedChannel> links = new HashMap<>();
    private boolean closed;

    public PeerLinks(TlsContexts tls) {
        this.tls = tls;
        loop.execute(ThreadPriority::raise);
    }

    /** A channel to the manager at HOST:PORT; empty when this is closed. */
    synchronized Optional<ManagedChannel> to(String address) {
        return closed
                ? Optional.empty()
                : Optional.of(links.computeIfAbsent(address, to -> ManagerChannel.open(to, tls.client(), loop)));
    }

    /**
     * Connects to the given managers that have no connection, and releases the connections to all other addresses;
     * their running calls can finish. To be called now and then: a manager that was away is not noticed otherwise until
     * gRPC tries again, after two minutes at worst.
     *
     * @param addresses HOST:PORT of each other manager
     */
    public synchronized void keep(Set<String> addresses) {
        links.entrySet().removeIf(link -> {
            boolean gone = !addresses.contains(link.getKey());
            if (gone) {
                link.getValue().shutdown();
            }
            return gone;
        });
        for (var address : addresses) {
            to(address).ifPresent(link -> {
                if (link.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
                    link.resetConnectBackoff();
                }
            });
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        links.values().forEach(ManagedChannel::shutdownNow);
        try {
            for (var link : links.values()) {
                var _ = link.awaitTermination(1, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        links.clear();
        var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
