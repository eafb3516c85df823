package dev.muster.manager.consensus.peer;

import io.grpc.ManagedChannel;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The connection to the current leader. Any thread.
 *
 * @param leader HOST:PORT of the leading manager's gRPC; empty if this manager leads or no leader is known
 */
public record LeaderLink(PeerLinks links, Supplier<Optional<String>> leader) {
    /** A channel to the leader; empty if no leader is known, or if this manager leads. */
    public Optional<ManagedChannel> channel() {
        return leader.get().flatMap(links::to);
    }
}
