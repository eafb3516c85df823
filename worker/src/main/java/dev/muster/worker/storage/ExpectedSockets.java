package dev.muster.worker.storage;

import io.netty.channel.Channel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The connections to this node's port that peers have announced, which are not for gRPC. They are known by where they
 * come from. That proves nothing: their TLS does. Thread-safe.
 */
final class ExpectedSockets {
    /** Enough for one lost packet. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Map<SocketAddress, CompletableFuture<Optional<BlockingSocket>>> expected = new ConcurrentHashMap<>();

    /** Tells the peer to connect. */
    interface Invitation {
        void send() throws IOException;
    }

    /** Empty if the connection does not come, or from elsewhere, as through a proxy. */
    Optional<BlockingSocket> await(SocketAddress from, Invitation invitation) throws IOException {
        var arrival = new CompletableFuture<Optional<BlockingSocket>>();
        expected.put(from, arrival);
        try {
            invitation.send();
            return arrival.completeOnTimeout(Optional.empty(), TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        } catch (IOException e) {
            arrival.complete(Optional.empty());
            arrival.join().ifPresent(BlockingSocket::close);
            throw e;
        } finally {
            expected.remove(from, arrival);
        }
    }

    /** Takes a connection that was just accepted, if it is expected. Its server must then leave it alone. */
    boolean take(Channel accepted) {
        var arrival = expected.get(accepted.remoteAddress());
        return arrival != null
                && arrival.complete(Optional.of(new BlockingSocket((Socket) ((UnixChannel) accepted).fd())));
    }
}
