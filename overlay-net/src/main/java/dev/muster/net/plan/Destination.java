package dev.muster.net.plan;

import dev.muster.api.network.Subnet;
import java.net.Inet6Address;
import java.net.InetAddress;

/** Where a route of the host leads, in either version of IP. */
public record Destination(InetAddress first, int prefixBits, boolean throughGateway) {
    /** Wider routes stand for the default route: VPNs add 0.0.0.0/1 and 2000::/3. */
    private static final int WIDEST_IPV4 = 8;

    private static final int WIDEST_IPV6 = 16;

    public boolean ipv6() {
        return first instanceof Inet6Address;
    }

    /** False for a single address, for most of the internet, and for what every link has. */
    public boolean isSubnet() {
        return prefixBits >= (ipv6() ? WIDEST_IPV6 : WIDEST_IPV4)
                && prefixBits < first.getAddress().length * Byte.SIZE
                && !first.isLinkLocalAddress()
                && !first.isMulticastAddress();
    }

    public String text() {
        return Subnet.around(first, prefixBits).toString();
    }
}
