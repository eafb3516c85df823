package dev.muster.net.plan;

import dev.muster.api.network.DualStack;
import dev.muster.api.network.Subnet;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;

/**
 * The IPv6 addresses of a network, in the forms that the kernel and the resolver need. Tables name each by its IPv4 address.
 *
 * @param chosen the addresses that are not derived, as in bridge networks
 */
public record Ipv6Addresses(DualStack stack, Map<Ipv4, BigInteger> chosen) {
    public Ipv6Addresses(DualStack stack) {
        this(stack, Map.of());
    }

    public int prefixBits() {
        return stack.subnet().prefixBits();
    }

    /** The network's own address. */
    public byte[] prefix() {
        return Subnet.octets(stack.subnet().firstNumber());
    }

    /** The IPv6 address that belongs to an IPv4 address, which must be in the network. */
    public byte[] octets(Ipv4 address) {
        return Subnet.octets(number(address));
    }

    /** The result of {@link #octets}, as text. */
    public String text(Ipv4 address) {
        return Subnet.text(number(address));
    }

    public boolean contains(byte[] octets) {
        return stack.subnet().contains(new Subnet(new BigInteger(1, octets), Subnet.IPV6_BYTES * Byte.SIZE));
    }

    /** Empty if no IPv4 address of the network belongs to this one. */
    public Optional<Ipv4> ipv4(byte[] octets) {
        var number = new BigInteger(1, octets);
        return chosen.isEmpty()
                ? stack.ipv4(number).map(Ipv4::of)
                : chosen.keySet().stream()
                        .filter(address -> number.equals(chosen.get(address)))
                        .findFirst();
    }

    private BigInteger number(Ipv4 address) {
        return Optional.ofNullable(chosen.get(address))
                .or(() -> stack.ipv6(address.number()))
                .orElseThrow(() -> new IllegalArgumentException(address + " is not in the subnets " + stack.ipv4()));
    }
}
