package dev.muster.pki;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The peer that makes the gRPC call that is being served: the node its certificate names, and the address it comes from.
 *
 * @param identity empty if the client showed no certificate
 * @param address the address of the other end of the connection, without port; empty if there is none (in-process)
 */
public record Caller(Optional<PeerIdentity> identity, String address) {
    private static final Context.Key<Caller> KEY = Context.key("muster-caller");
    private static final Attributes.Key<Caller> OF_CONNECTION = Attributes.Key.create("muster-caller");

    /** The caller of the call that this thread serves; empty if it serves none. */
    public static Optional<Caller> known() {
        return Optional.ofNullable(KEY.get());
    }

    /** The caller of the call that this thread serves. Fails outside a call. */
    public static Caller current() {
        var caller = KEY.get();
        if (caller == null) {
            throw new IllegalStateException("not inside a call, or its server does not tell who calls");
        }
        return caller;
    }

    /** The caller's node. Fails if the client showed no certificate, which the server's rules should have prevented. */
    public PeerIdentity node() {
        return identity.orElseThrow(() -> new IllegalStateException("the caller presented no certificate"));
    }

    /** The call's context with this caller in it, for servers and tests that know the caller otherwise. */
    public Context within(Context context) {
        return context.withValue(KEY, this);
    }

    /** Lets a server read the certificate of a connection once, instead of at each call. */
    public static ServerTransportFilter identifyingFilter() {
        return new ServerTransportFilter() {
            @Override
            public Attributes transportReady(Attributes connection) {
                return connection.toBuilder().set(OF_CONNECTION, of(connection)).build();
            }
        };
    }

    /** The caller behind a connection. */
    public static Caller of(Attributes connection) {
        var known = connection.get(OF_CONNECTION);
        if (known != null) {
            return known;
        }
        var session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        var remote = connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        var address = remote instanceof InetSocketAddress socket && socket.getAddress() != null
                ? socket.getAddress().getHostAddress()
                : "";
        return new Caller(session == null ? Optional.empty() : PeerIdentity.of(session), address);
    }
}
