package dev.muster.net.plan;

import dev.muster.api.network.DualStack;
import dev.muster.api.network.Subnet;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * The IPv6 address that is derived from a link's IPv4 address, so it needs no allocation. It is used only between a
 * host and its containers, and never appears outside.
 */
public record DerivedIpv6(Ipv4 address) {
    /** A unique local prefix (RFC 4193). */
    public static final String PREFIX = DualStack.PUBLISHED_PORTS_PREFIX;

    public static final int PREFIX_BITS = 96;

    private static final byte[] PREFIX_OCTETS = InetAddress.ofLiteral(PREFIX).getAddress();
    private static final int OWN_PART = PREFIX_BITS / Byte.SIZE;

    /** Empty for any other address. */
    public static Optional<DerivedIpv6> of(byte[] octets) {
        return octets.length == PREFIX_OCTETS.length && Arrays.equals(octets, 0, OWN_PART, PREFIX_OCTETS, 0, OWN_PART)
                ? Optional.of(new DerivedIpv6(new Ipv4(ByteBuffer.wrap(octets).getInt(OWN_PART))))
                : Optional.empty();
    }

    /** The subnet of the addresses that are derived from those of this one. */
    public static String text(Subnet subnet) {
        return new DerivedIpv6(Ipv4.of(subnet.first())) + "/" + (PREFIX_BITS + subnet.prefixBits());
    }

    public byte[] octets() {
        return ByteBuffer.wrap(PREFIX_OCTETS.clone())
                .putInt(OWN_PART, address.bits())
                .array();
    }

    @Override
    public String toString() {
        return PREFIX + Integer.toHexString(address.bits() >>> 16) + ":" + Integer.toHexString(address.bits() & 0xffff);
    }
}
