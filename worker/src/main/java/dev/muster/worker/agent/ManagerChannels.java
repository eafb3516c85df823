package dev.muster.worker.agent;

import dev.muster.api.LeaderNotice;
import dev.muster.pki.NodeIdentity;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An agent's connections to the managers, one each. They outlive sessions and are opened in advance, so that a new
 * leader does not begin with a TLS handshake for every node. Not thread-safe.
 */
final class ManagerChannels {
    private static final System.Logger LOG = System.getLogger(ManagerChannels.class.getName());

    /** As many as a cluster should have managers. */
    static final int MAX_STANDBY = 7;

    /** @param identity the certificate and the roots with which the channel was opened */
    private record OpenChannel(ManagedChannel channel, NodeIdentity identity, LeaderWatch watch) {}

    private final Function<String, ManagedChannel> open;
    private final Supplier<NodeIdentity> identity;
    private final SourceAddress source = new SourceAddress();
    private final SequencedMap<String, OpenChannel> kept = new LinkedHashMap<>();

    ManagerChannels(Function<String, ManagedChannel> open, Supplier<NodeIdentity> identity) {
        this.open = open;
        this.identity = identity;
    }

    /** A link on the connection to this manager. If there is none, a new channel connects without gRPC's backoff. */
    ManagerLink link(String address, ClientInterceptor headers) {
        boolean connected = isConnected(address);
        if (!connected) {
            close(address);
            if (kept.size() > MAX_STANDBY) {
                close(kept.firstEntry().getKey());
            }
        }
        return ManagerLink.on(
                address, ClientInterceptors.intercept(kept(address).channel(), source, headers), connected);
    }

    /**
     * Connects to the managers that have no connection, and closes all other connections, and those of an earlier
     * certificate. gRPC retries a manager that cannot be reached, with pauses that grow to two minutes.
     *
     * @param inUse the address of the session, whose connection stays
     * @param listener gets what the managers say about the leader, on any thread
     */
    void standBy(List<String> managers, String inUse, Consumer<LeaderNotice> listener) {
        var wanted = managers.stream()
                .filter(address -> !address.equals(inUse))
                .limit(MAX_STANDBY)
                .toList();
        for (var address : List.copyOf(kept.keySet())) {
            if (!address.equals(inUse) && !(wanted.contains(address) && isCurrent(address))) {
                close(address);
            }
        }
        for (var address : wanted) {
            try {
                var one = kept(address);
                var _ = one.channel().getState(true);
                one.watch().renew(one.channel(), listener);
            } catch (LinkFailure e) {
                LOG.log(System.Logger.Level.DEBUG, "no standby connection: {0}", e.getMessage());
            }
        }
    }

    boolean isConnected(String address) {
        return isCurrent(address) && isOpen(address);
    }

    /** Like {@link #isConnected}, but also with an earlier certificate. */
    boolean isOpen(String address) {
        var one = kept.get(address);
        return one != null && one.channel().getState(false) == ConnectivityState.READY;
    }

    /** HOST:PORT of the leader that this manager hears; empty if that is not known. */
    String leaderOf(String address) {
        var one = kept.get(address);
        return one == null ? "" : one.watch().leader();
    }

    void close(String address) {
        var closed = kept.remove(address);
        if (closed != null) {
            closed.channel().shutdownNow();
        }
    }

    /** Whether this host has lost the address that its connections come from. Any thread. */
    boolean lostSource() {
        return source.isGone();
    }

    void closeAll() {
        source.forget();
        List.copyOf(kept.keySet()).forEach(this::close);
    }

    private boolean isCurrent(String address) {
        var one = kept.get(address);
        return one != null && one.identity().equals(identity.get());
    }

    private OpenChannel kept(String address) {
        try {
            return kept.computeIfAbsent(
                    address, to -> new OpenChannel(open.apply(to), identity.get(), new LeaderWatch()));
        } catch (IllegalArgumentException e) {
            throw new LinkFailure(String.valueOf(e.getMessage()));
        }
    }
}
