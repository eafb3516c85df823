package dev.muster.dial;

import java.net.InetSocketAddress;

/**
 * The proxy through which a request goes.
 *
 * @param login "user:password", or empty
 */
public record HttpProxy(InetSocketAddress address, String login) {
    /** Without the password. */
    @Override
    public String toString() {
        return address.getHostString() + ":" + address.getPort();
    }
}
