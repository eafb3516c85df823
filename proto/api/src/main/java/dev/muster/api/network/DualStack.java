package dev.muster.api.network;

import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The IPv6 addresses of a network. Each IPv4 address has one, at the same position in the IPv6 subnet: 10.0.1.5 in
 * 10.0.1.0/24 has fd00::5 in fd00::/64. Several IPv4 subnets are counted one after the other. So IPv6 addresses need no
 * allocation, and every node can derive them. Pure.
 */
public record DualStack(List<Subnet> ipv4, Subnet subnet) {
    /** IPv6 does not work with less (RFC 8200). */
    public static final int SMALLEST_MTU = 1280;

    /** The start of the addresses that published ports use inside nodes. No network may have them. */
    public static final String PUBLISHED_PORTS_PREFIX = "fd4d:7573:7465::";

    /** Empty if the network has no IPv6 subnet. */
    public static Optional<DualStack> of(Network network) {
        return Subnet.parse6(network.getSubnet6())
                .map(subnet -> new DualStack(subnets(network.getIpam().getConfigsList()), subnet));
    }

    /** The valid IPv4 subnets among these. */
    public static List<Subnet> subnets(List<IpamConfig> configs) {
        return configs.stream()
                .flatMap(config -> Subnet.parse(config.getSubnet()).stream())
                .toList();
    }

    public static boolean isIpv6(IpamConfig config) {
        return config.getSubnet().indexOf(':') >= 0;
    }

    /** The IPv6 subnet that a spec names, if any. */
    public static Optional<Subnet> named(NetworkSpec spec) {
        return spec.getIpam().getConfigsList().stream()
                .flatMap(config -> Subnet.parse6(config.getSubnet()).stream())
                .findFirst();
    }

    /** The IPv6 address, with its prefix length, for an IPv4 address in a network; "" if it has none. */
    public static String interfaceAddress(Network network, String ipv4Address) {
        var stack = of(network);
        if (stack.isEmpty()) {
            return "";
        }
        var address = Subnet.address(ipv4Address).flatMap(stack.get()::ipv6);
        return address.isEmpty()
                ? ""
                : Subnet.text(address.get()) + "/" + stack.get().subnet.prefixBits();
    }

    /** The counterpart of the first IPv4 gateway; "" if the network has no IPv6. */
    public static String gateway(Network network) {
        return network.getIpam().getConfigsList().stream()
                .findFirst()
                .map(config -> interfaceAddress(network, config.getGateway()).replaceFirst("/.*", ""))
                .orElse("");
    }

    /** Why the IPv6 subnet is too small; empty if it is not. */
    public Optional<String> shortage() {
        long needed = ipv4.stream().mapToLong(Subnet::size).sum();
        return subnet.addressCount().compareTo(BigInteger.valueOf(needed)) >= 0
                ? Optional.empty()
                : Optional.of("subnet " + subnet + " is too small: it needs one address for each of the network's "
                        + needed + " IPv4 addresses");
    }

    /** Empty if the address is not in the network. */
    public Optional<BigInteger> ipv6(long address) {
        return Subnet.position(ipv4, address)
                .map(position -> subnet.firstNumber().add(BigInteger.valueOf(position)));
    }

    /** The reverse of {@link #ipv6}. */
    public Optional<Long> ipv4(BigInteger address) {
        var position = address.subtract(subnet.firstNumber());
        if (position.signum() < 0 || position.bitLength() > Integer.SIZE) {
            return Optional.empty();
        }
        return Subnet.at(ipv4, position.longValue());
    }
}
