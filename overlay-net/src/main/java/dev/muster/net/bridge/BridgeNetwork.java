package dev.muster.net.bridge;

import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.Subnet;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Subnets;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * A network that does not span hosts: a bridge of this host, or a macvlan network. Its spec has been checked, and each of
 * its subnets has a gateway. Pure.
 */
public record BridgeNetwork(Network network) {
    /** The characters of the id that fit into the name of a link. */
    private static final int ID_IN_NAME = 8;

    public String id() {
        return network.getId();
    }

    public String name() {
        return network.getSpec().getAnnotations().getName();
    }

    public boolean isMacvlan() {
        return NetworkDriver.MACVLAN.drives(network.getSpec());
    }

    public boolean internal() {
        return network.getSpec().getInternal();
    }

    /** Whether its containers reach each other. */
    public boolean icc() {
        return NetworkDriver.isOn(network.getSpec(), NetworkDriver.ICC).orElseThrow();
    }

    /** Whether its containers reach the outside with the host's address. */
    public boolean masquerades() {
        return NetworkDriver.isOn(network.getSpec(), NetworkDriver.MASQUERADE).orElseThrow();
    }

    public Optional<String> option(String name) {
        return Optional.of(network.getSpec().getDriver().getOptionsOrDefault(name, ""))
                .filter(value -> !value.isEmpty());
    }

    public Optional<Integer> mtu() {
        return option(NetworkFeatures.MTU).map(Integer::valueOf);
    }

    /** The start of the names of all bridges that users have not named. */
    public static String linkPrefix(String prefix) {
        return prefix + "-br";
    }

    /** The name of its bridge. */
    public String link(String prefix) {
        return option(NetworkDriver.BRIDGE_NAME).orElseGet(() -> linkPrefix(prefix) + id().substring(0, ID_IN_NAME));
    }

    public List<IpamConfig> configs(boolean ipv6) {
        return network.getIpam().getConfigsList().stream()
                .filter(config -> DualStack.isIpv6(config) == ipv6)
                .toList();
    }

    public Subnets subnets() {
        return new Subnets(DualStack.subnets(configs(false)));
    }

    /** One for each IPv4 subnet. */
    public List<InterfaceAddress> gateways() {
        return configs(false).stream()
                .map(config -> new InterfaceAddress(
                        Ipv4.parse(config.getGateway()),
                        Subnet.parse(config.getSubnet()).orElseThrow().prefixBits()))
                .toList();
    }

    public Optional<Subnet> subnet6() {
        return configs(true).stream().findFirst().flatMap(config -> Subnet.parse6(config.getSubnet()));
    }

    public Optional<BigInteger> gateway6() {
        return configs(true).stream().findFirst().flatMap(config -> Subnet.address6(config.getGateway()));
    }
}
