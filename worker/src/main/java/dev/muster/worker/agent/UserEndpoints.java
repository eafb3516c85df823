package dev.muster.worker.agent;

import dev.muster.api.Peer;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The endpoints that managers have announced as meant for people and not for containers. Pure. */
final class UserEndpoints {
    private UserEndpoints() {}

    /** The endpoints that containers must not reach. Only IPv4 addresses count: over IPv6 their ports are closed everywhere. */
    static Set<InetSocketAddress> closed(Collection<Peer> managers) {
        return managers.stream()
                .flatMap(manager -> manager.getClosedToContainersList().stream())
                .flatMap(text -> endpoint(text).stream())
                .collect(Collectors.toSet());
    }

    private static Optional<InetSocketAddress> endpoint(String text) {
        int colon = text.lastIndexOf(':');
        try {
            InetAddress address = InetAddress.ofLiteral(text.substring(0, Math.max(0, colon)));
            int port = Integer.parseInt(text.substring(colon + 1));
            return address instanceof Inet4Address
                    ? Optional.of(new InetSocketAddress(address, port))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
