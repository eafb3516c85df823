package dev.muster.api.network;

import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A range of IPv6 addresses with the same first bits, {@code fd00:1::/64}; addresses are numbers.
 *
 * @param first the network's own address
 * @param prefixBits 0 to 128
 */
public record Ipv6Subnet(BigInteger first, int prefixBits) {
    public static final int ADDRESS_BYTES = 16;

    private static final int ADDRESS_BITS = ADDRESS_BYTES * Byte.SIZE;
    private static final int GROUPS = 8;

    public Ipv6Subnet {
        if (prefixBits < 0 || prefixBits > ADDRESS_BITS) {
            throw new IllegalArgumentException("invalid prefix length: " + prefixBits);
        }
        first = first.shiftRight(ADDRESS_BITS - prefixBits).shiftLeft(ADDRESS_BITS - prefixBits);
    }

    /** Reads {@code address/length}; empty for anything else, IPv4 included. */
    public static Optional<Ipv6Subnet> parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("[0-9]{1,3}")) {
            return Optional.empty();
        }
        int bits = Integer.parseInt(text.substring(slash + 1));
        return bits > ADDRESS_BITS
                ? Optional.empty()
                : address(text.substring(0, slash)).map(address -> new Ipv6Subnet(address, bits));
    }

    /** Reads an address without brackets, zone or prefix length; empty for anything else. */
    public static Optional<BigInteger> address(String text) {
        try {
            return text.matches("[0-9a-fA-F:.]{2,45}") && InetAddress.ofLiteral(text) instanceof Inet6Address parsed
                    ? Optional.of(new BigInteger(1, parsed.getAddress()))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The shortest form of an address (RFC 5952). */
    public static String text(BigInteger address) {
        int[] groups = IntStream.range(0, GROUPS)
                .map(at -> address.shiftRight((GROUPS - 1 - at) * Short.SIZE).intValue() & 0xffff)
                .toArray();
        int gapEnd = 0;
        int gapLength = 1;
        int zeros = 0;
        for (int at = 0; at < GROUPS; at++) {
            zeros = groups[at] == 0 ? zeros + 1 : 0;
            if (zeros > gapLength) {
                gapLength = zeros;
                gapEnd = at + 1;
            }
        }
        return gapEnd == 0
                ? join(groups, 0, GROUPS)
                : join(groups, 0, gapEnd - gapLength) + "::" + join(groups, gapEnd, GROUPS);
    }

    private static String join(int[] groups, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(at -> Integer.toHexString(groups[at]))
                .collect(Collectors.joining(":"));
    }

    public static byte[] octets(BigInteger address) {
        var octets = new byte[ADDRESS_BYTES];
        var significant = address.toByteArray();
        int length = Math.min(ADDRESS_BYTES, significant.length);
        System.arraycopy(significant, significant.length - length, octets, ADDRESS_BYTES - length, length);
        return octets;
    }

    public BigInteger size() {
        return BigInteger.ONE.shiftLeft(ADDRESS_BITS - prefixBits);
    }

    public boolean contains(BigInteger address) {
        return new Ipv6Subnet(address, prefixBits).equals(this);
    }

    public boolean contains(Ipv6Subnet other) {
        return prefixBits <= other.prefixBits && contains(other.first);
    }

    public boolean overlaps(Ipv6Subnet other) {
        return contains(other) || other.contains(this);
    }

    @Override
    public String toString() {
        return text(first) + "/" + prefixBits;
    }
}
