package dev.muster.manager.peer;

import dev.muster.pki.ManagerChannel;
import dev.muster.pki.TlsContexts;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.netty.channel.EventLoopGroup;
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
    private final EventLoopGroup loops;
    private final Map<String, ManagedChannel> links = new HashMap<>();
    private boolean closed;

    /** @param loops an epoll group; outlives this */
    public PeerLinks(TlsContexts tls, EventLoopGroup loops) {
        this.tls = tls;
        this.loops = loops;
    }

    /** A channel to the manager at HOST:PORT; empty when this is closed. */
    synchronized Optional<ManagedChannel> to(String address) {
        return closed
                ? Optional.empty()
                : Optional.of(links.computeIfAbsent(address, to -> ManagerChannel.open(to, tls.client(), loops)));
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
    }
}
