package dev.muster.net.lb;

import dev.muster.net.plan.DerivedIpv6;
import dev.muster.net.plan.Ipv4;
import java.util.function.Function;

/** The words of nftables that differ between IPv4 and IPv6, and the addresses that a table uses. */
final class IpVersion {
    static final IpVersion V4 = new IpVersion("ip", "ipv4_addr", Ipv4::toString);

    /** IPv6 with the derived addresses that published ports use. */
    static final IpVersion V6 = ipv6(address -> new DerivedIpv6(address).toString());

    /** The family of tables, which is also the prefix of header fields. */
    final String family;

    final String addressType;

    private final Function<Ipv4, String> text;

    private IpVersion(String family, String addressType, Function<Ipv4, String> text) {
        this.family = family;
        this.addressType = addressType;
        this.text = text;
    }

    /** @param text gives the IPv6 address that belongs to an IPv4 address */
    static IpVersion ipv6(Function<Ipv4, String> text) {
        return new IpVersion("ip6", "ipv6_addr", text);
    }

    /** The address, in this IP version, of the container with the given IPv4 address. */
    String text(Ipv4 address) {
        return text.apply(address);
    }

    boolean has(String address) {
        return address.contains(":") != equals(V4);
    }
}
