package dev.muster.api.network;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * A range of IPv4 addresses with the same first bits, {@code 10.0.1.0/24}; addresses are numbers.
 *
 * @param first the network's own address
 * @param prefixBits 0 to 32
 */
public record Subnet(long first, int prefixBits) {
    private static final int ADDRESS_BITS = 32;

    public Subnet {
        if (prefixBits < 0 || prefixBits > ADDRESS_BITS) {
            throw new IllegalArgumentException("invalid prefix length: " + prefixBits);
        }
        first &= -(1L << (ADDRESS_BITS - prefixBits));
    }

    /** Reads {@code address/length}; empty for anything else, IPv6 included. */
    public static Optional<Subnet> parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("\\d{1,2}")) {
            return Optional.empty();
        }
        int bits = Integer.parseInt(text.substring(slash + 1));
        return bits > ADDRESS_BITS
                ? Optional.empty()
                : address(text.substring(0, slash)).map(address -> new Subnet(address, bits));
    }

    /** Reads an address, with or without a prefix length behind it; empty for anything else. */
    public static Optional<Long> address(String text) {
        int slash = text.indexOf('/');
        try {
            var parsed = InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
            if (!(parsed instanceof Inet4Address)) {
                return Optional.empty();
            }
            long address = 0;
            for (byte part : parsed.getAddress()) {
                address = address << Byte.SIZE | Byte.toUnsignedLong(part);
            }
            return Optional.of(address);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    public static String text(long address) {
        return (address >> 24 & 0xff) + "." + (address >> 16 & 0xff) + "." + (address >> 8 & 0xff) + "."
                + (address & 0xff);
    }

    /** The position of an address when these subnets are counted one after the other; empty if it is in none. */
    public static Optional<Long> position(List<Subnet> subnets, long address) {
        long before = 0;
        for (var subnet : subnets) {
            if (subnet.contains(address)) {
                return Optional.of(before + address - subnet.first);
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
                return Optional.of(subnet.first + left);
            }
            left -= subnet.size();
        }
        return Optional.empty();
    }

    public long size() {
        return 1L << (ADDRESS_BITS - prefixBits);
    }

    public long last() {
        return first + size() - 1;
    }

    public boolean contains(long address) {
        return first <= address && address <= last();
    }

    public boolean contains(Subnet other) {
        return first <= other.first && other.last() <= last();
    }

    public boolean overlaps(Subnet other) {
        return first <= other.last() && other.first <= last();
    }

    @Override
    public String toString() {
        return text(first) + "/" + prefixBits;
    }
}
