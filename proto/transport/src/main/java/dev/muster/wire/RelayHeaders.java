package dev.muster.wire;

import io.grpc.Metadata;

/** How an agent asks a follower to pass a call on to the leader. */
public final class RelayHeaders {
    /**
     * HOST:PORT of a manager that the agent does not reach. If that is the leader, the follower relays the call, and
     * repeats this header in its response. Otherwise it answers as it would without the header.
     */
    public static final Metadata.Key<String> TO = Metadata.Key.of("muster-relay-to", Metadata.ASCII_STRING_MARSHALLER);

    /** Present if the call only repeats a late one, so that the follower may refuse it to spare the leader. */
    public static final Metadata.Key<String> REPEAT =
            Metadata.Key.of("muster-relay-repeat", Metadata.ASCII_STRING_MARSHALLER);

    private RelayHeaders() {}
}
