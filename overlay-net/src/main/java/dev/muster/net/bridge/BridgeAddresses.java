package dev.muster.net.bridge;

import dev.muster.api.IpamConfig;
import dev.muster.api.LocalAttachment;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.network.Subnet;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the addresses of containers in a {@link BridgeNetwork}. A container gets the lowest free ones, as in Docker, so
 * it usually has the same again after a restart. Pure.
 *
 * @param others the containers that are in the network
 */
public record BridgeAddresses(BridgeNetwork network, List<BridgeEndpoint> others) {

    /** The addresses of one subnet, of either version of IP, that containers may have. */
    private record Span(BigInteger first, BigInteger last, int prefixBits) {
        /** Without the subnet's own address and, for IPv4, its broadcast address. */
        static Span hosts(String subnet) {
            var all = all(subnet);
            return new Span(
                    all.first.add(BigInteger.ONE),
                    subnet.contains(":") ? all.last : all.last.subtract(BigInteger.ONE),
                    all.prefixBits);
        }

        static Span all(String subnet) {
            var parsed = Subnet.parseAny(subnet).orElseThrow();
            var first = parsed.firstNumber();
            return new Span(first, first.add(parsed.addressCount()).subtract(BigInteger.ONE), parsed.prefixBits());
        }

        /** The addresses that are given to containers that ask for none. */
        static Span dynamic(IpamConfig config) {
            var hosts = hosts(config.getSubnet());
            var range = config.getRange().isEmpty() ? hosts : all(config.getRange());
            return new Span(hosts.first.max(range.first), hosts.last.min(range.last), hosts.prefixBits);
        }

        boolean contains(BigInteger address) {
            return first.compareTo(address) <= 0 && address.compareTo(last) <= 0;
        }
    }

    /**
     * The attachment with its addresses.
     *
     * @throws IllegalArgumentException with the reason for users, if it cannot have them
     */
    public LocalAttachment assign(LocalAttachment wanted) {
        var config = wanted.getConfig();
        var promised = wanted.getPromisedList();
        var assigned = wanted.toBuilder().clearPromised().setAddress(choose(false, config.getIpv4Address(), promised));
        if (network.subnet6().isPresent() || !config.getIpv6Address().isEmpty()) {
            assigned.setAddress6(choose(true, config.getIpv6Address(), promised));
        }
        var mac = new BridgeEndpoint(assigned.build()).mac();
        if (others.stream().anyMatch(other -> other.mac().equals(mac))) {
            throw new IllegalArgumentException(
                    "MAC address " + mac + " is already in use in network " + network.name());
        }
        return assigned.build();
    }

    private String choose(boolean ipv6, String asked, List<String> promised) {
        var configs = network.configs(ipv6);
        var taken = new HashSet<BigInteger>();
        for (var config : configs) {
            number(config.getGateway(), ipv6).ifPresent(taken::add);
            config.getAuxiliaryMap().values().forEach(text -> number(text, ipv6).ifPresent(taken::add));
        }
        for (var other : others) {
            var held = other.attachment();
            number(ipv6 ? held.getAddress6() : held.getAddress(), ipv6).ifPresent(taken::add);
        }
        if (!asked.isEmpty()) {
            var span = subnetOf(asked, ipv6);
            var address = number(asked, ipv6).orElseThrow();
            if (taken.contains(address)) {
                throw new IllegalArgumentException(
                        "Address already in use: " + asked + " in network " + network.name());
            }
            return text(address, span, ipv6);
        }
        promised.forEach(text -> number(text, ipv6).ifPresent(taken::add));
        for (var config : configs) {
            var span = Span.dynamic(config);
            for (var address = span.first; span.contains(address); address = address.add(BigInteger.ONE)) {
                if (!taken.contains(address)) {
                    return text(address, span, ipv6);
                }
            }
        }
        throw new IllegalArgumentException("no free " + (ipv6 ? "IPv6" : "IPv4") + " address in network "
                + network.name() + ": stop containers, or use a network with a larger subnet");
    }

    /** Throws {@link IllegalArgumentException} if an address that the container asks for is not one of the network. */
    public static void check(BridgeNetwork network, NetworkAttachmentConfig config) {
        var addresses = new BridgeAddresses(network, List.of());
        Stream.of(config.getIpv4Address(), config.getIpv6Address())
                .filter(asked -> !asked.isEmpty())
                .forEach(asked -> addresses.subnetOf(asked, asked.contains(":")));
    }

    private Span subnetOf(String asked, boolean ipv6) {
        return network.configs(ipv6).stream()
                .map(config -> Span.hosts(config.getSubnet()))
                .filter(span -> number(asked, ipv6).filter(span::contains).isPresent())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no subnet of network " + network.name() + " has the address " + asked + " for a container"));
    }

    /** Empty for an address of the other version. */
    private static Optional<BigInteger> number(String text, boolean ipv6) {
        return ipv6
                ? Subnet.address6(text.replaceFirst("/.*", ""))
                : Subnet.address(text).map(BigInteger::valueOf);
    }

    private static String text(BigInteger address, Span span, boolean ipv6) {
        return (ipv6 ? Subnet.text(address) : Subnet.text(address.longValue())) + "/" + span.prefixBits;
    }
}
