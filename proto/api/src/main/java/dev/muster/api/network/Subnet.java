package dev.muster.api.network;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A range of IP addresses with the same first bits: {@code 10.0.1.0/24} or {@code fd00:1::/64}. Subnets of different
 * versions of IP never overlap. An IPv4 address is a {@code long}, and an IPv6 address is a {@link BigInteger}. No method
 * resolves a name.
 *
 * @param high the first 64 bits of the network's own address; an IPv4 address fills the upper half
 * @param low the other 64 bits
 * @param prefixBits 0 to 32 for IPv4, and 0 to 128 for IPv6
 */
public record Subnet(boolean ipv6, long high, long low, int prefixBits) {
    public static final int IPV6_BYTES = 16;
    private static final int IPV4_BITS = 32;
    private static final int IPV6_BITS = 128;
    private static final int GROUPS = 8;

    private static final Pattern IPV4_FORM = Pattern.compile("[^/]+/\\d{1,2}");
    private static final Pattern IPV6_FORM = Pattern.compile("[0-9a-fA-F:.]{2,45}/\\d{1,3}");
    private static final Pattern PREFIX_LENGTH = Pattern.compile("\\d{1,3}");

    public Subnet {
        if (prefixBits < 0 || prefixBits > addressBits(ipv6)) {
            throw new IllegalArgumentException("invalid prefix length: " + prefixBits);
        }
        high &= mask(prefixBits);
        low &= mask(prefixBits - Long.SIZE);
    }

    /** The IPv4 subnet around an address. */
    public Subnet(long address, int prefixBits) {
        this(false, address << IPV4_BITS, 0, prefixBits);
    }

    /** The IPv6 subnet around an address. */
    public Subnet(BigInteger address, int prefixBits) {
        this(true, address.shiftRight(Long.SIZE).longValue(), address.longValue(), prefixBits);
    }

    /** The subnet around an address of either version. */
    public static Subnet around(InetAddress address, int prefixBits) {
        var bytes = ByteBuffer.wrap(Arrays.copyOf(address.getAddress(), IPV6_BYTES));
        return new Subnet(address instanceof Inet6Address, bytes.getLong(), bytes.getLong(), prefixBits);
    }

    /** Reads {@code address/length} or a single address, of either version; empty for anything else. */
    public static Optional<Subnet> parseAny(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return literal(text).map(Subnet::single);
        }
        var length = text.substring(slash + 1);
        if (!PREFIX_LENGTH.matcher(length).matches()) {
            return Optional.empty();
        }
        int bits = Integer.parseInt(length);
        return literal(text.substring(0, slash))
                .filter(address -> bits <= addressBits(address instanceof Inet6Address))
                .map(address -> around(address, bits));
    }

    /** Reads an IPv4 {@code address/length}; empty for anything else. */
    public static Optional<Subnet> parse(String text) {
        return IPV4_FORM.matcher(text).matches() ? parseAny(text).filter(subnet -> !subnet.ipv6) : Optional.empty();
    }

    /** Reads an IPv6 {@code address/length} without brackets or zone; empty for anything else. */
    public static Optional<Subnet> parse6(String text) {
        return IPV6_FORM.matcher(text).matches() ? parseAny(text).filter(Subnet::ipv6) : Optional.empty();
    }

    /** Reads an IPv4 address, with or without a prefix length behind it; empty for anything else. */
    public static Optional<Long> address(String text) {
        int slash = text.indexOf('/');
        return literal(slash < 0 ? text : text.substring(0, slash))
                .filter(Inet4Address.class::isInstance)
                .map(address -> Integer.toUnsignedLong(
                        ByteBuffer.wrap(address.getAddress()).getInt()));
    }

    /** Reads an IPv6 address without brackets, zone or prefix length; empty for anything else. */
    public static Optional<BigInteger> address6(String text) {
        return parse6(text + "/" + IPV6_BITS).map(Subnet::firstNumber);
    }

    private static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Subnet single(InetAddress address) {
        return around(address, addressBits(address instanceof Inet6Address));
    }

    public static String text(long address) {
        return (address >> 24 & 0xff) + "." + (address >> 16 & 0xff) + "." + (address >> 8 & 0xff) + "."
                + (address & 0xff);
    }

    /** The shortest form of an IPv6 address (RFC 5952). */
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

    /** The 16 bytes of an IPv6 address. */
    public static byte[] octets(BigInteger address) {
        var octets = new byte[IPV6_BYTES];
        var significant = address.toByteArray();
        int length = Math.min(IPV6_BYTES, significant.length);
        System.arraycopy(significant, significant.length - length, octets, IPV6_BYTES - length, length);
        return octets;
    }

    /** The position of an address when these IPv4 subnets are counted one after the other; empty if it is in none. */
    public static Optional<Long> position(List<Subnet> subnets, long address) {
        long before = 0;
        for (var subnet : subnets) {
            if (subnet.contains(address)) {
                return Optional.of(before + address - subnet.first());
            }
            before += subnet.size();
        }
        return Optional.empty();
    }

    /** The address at a {@link #position}. */
    public static Optional<Long> at(List<Subnet> subnets, long position) {
        long left = position;
        for (var subnet : subnets) {
            if (left < subnet.size()) {
                return Optional.of(subnet.first() + left);
            }
            left -= subnet.size();
        }
        return Optional.empty();
    }

    /** The network's own address. Only for IPv4. */
    public long first() {
        requireIpv4();
        return high >>> IPV4_BITS;
    }

    /** The number of addresses. Only for IPv4. */
    public long size() {
        requireIpv4();
        return 1L << (IPV4_BITS - prefixBits);
    }

    /** The broadcast address. Only for IPv4. */
    public long last() {
        return first() + size() - 1;
    }

    private void requireIpv4() {
        if (ipv6) {
            throw new IllegalStateException(this + " is not an IPv4 subnet");
        }
    }

    /** Like {@link #first}, for either version. */
    public BigInteger firstNumber() {
        var bytes = ByteBuffer.allocate(IPV6_BYTES).putLong(high).putLong(low);
        return new BigInteger(1, bytes.array(), 0, addressBits(ipv6) / Byte.SIZE);
    }

    /** Like {@link #size}, for either version. */
    public BigInteger addressCount() {
        return BigInteger.ONE.shiftLeft(addressBits(ipv6) - prefixBits);
    }

    public boolean contains(long address) {
        return !ipv6 && first() <= address && address <= last();
    }

    /** Whether the text is a single address in this subnet. */
    public boolean containsAddress(String text) {
        return literal(text).map(Subnet::single).filter(this::contains).isPresent();
    }

    public boolean contains(Subnet other) {
        return prefixBits <= other.prefixBits && overlaps(other);
    }

    public boolean overlaps(Subnet other) {
        int bits = Math.min(prefixBits, other.prefixBits);
        return ((high ^ other.high) & mask(bits)) == 0
                && ((low ^ other.low) & mask(bits - Long.SIZE)) == 0
                && ipv6 == other.ipv6;
    }

    private static int addressBits(boolean ipv6) {
        return ipv6 ? IPV6_BITS : IPV4_BITS;
    }

    /** A number whose first bits are set: none of them below 1, and all of them from 64 on. */
    private static long mask(int bits) {
        return bits <= 0 ? 0 : -1L << Math.max(0, Long.SIZE - bits);
    }

    @Override
    public String toString() {
        return (ipv6 ? text(firstNumber()) : text(first())) + "/" + prefixBits;
    }
}
