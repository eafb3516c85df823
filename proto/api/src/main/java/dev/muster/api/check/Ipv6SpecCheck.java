package dev.muster.api.check;

import dev.muster.api.IpamConfig;
import dev.muster.api.NetworkSpec;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.Subnet;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the IPv6 part of a network's spec. Its driver options have been checked before. Pure. */
final class Ipv6SpecCheck {
    /** Global and unique local addresses (RFC 4291, RFC 4193). */
    private static final List<Subnet> USABLE = List.of(subnet("2000::/3"), subnet("fc00::/7"));

    /** Nodes use these between a host and the containers behind its published ports. */
    private static final Subnet PUBLISHED_PORTS = subnet(DualStack.PUBLISHED_PORTS_PREFIX + "/96");

    private Ipv6SpecCheck() {}

    /** For an overlay network, whose IPv6 addresses follow from its IPv4 addresses. */
    static void check(NetworkSpec spec) {
        named(spec).ifPresent(config -> derived(spec, config, subnetOf(config)));
    }

    /** For a bridge or macvlan network. */
    static void checkLocal(NetworkSpec spec) {
        named(spec).ifPresent(config -> {
            var subnet = subnetOf(config);
            if (subnet.addressCount().bitLength() <= 2) {
                throw invalid("subnet " + subnet + " has no addresses for containers");
            }
            if (!config.getRange().isEmpty()
                    && Subnet.parse6(config.getRange()).filter(subnet::contains).isEmpty()) {
                throw invalid("subnet " + subnet + " does not contain range " + config.getRange());
            }
            Stream.concat(Stream.of(config.getGateway()), config.getAuxiliaryMap().values().stream())
                    .filter(text ->
                            !text.isEmpty() && (Subnet.address6(text).isEmpty() || !subnet.containsAddress(text)))
                    .findFirst()
                    .ifPresent(text -> {
                        throw invalid("subnet " + subnet + " does not contain " + text);
                    });
        });
    }

    /** The IPv6 subnet, if the spec has one and may have it. */
    private static Optional<IpamConfig> named(NetworkSpec spec) {
        var configs = spec.getIpam().getConfigsList().stream()
                .filter(DualStack::isIpv6)
                .toList();
        if (!spec.getIpv6()) {
            if (!configs.isEmpty()) {
                throw invalid("subnet " + configs.getFirst().getSubnet()
                        + " needs --ipv6, or enable_ipv6: true in a stack file");
            }
            return Optional.empty();
        }
        if (spec.getIngress()) {
            throw SpecFailure.invalid(
                    "the ingress network does not accept --ipv6: published ports work over IPv6 without it");
        }
        var mtu = spec.getDriver().getOptionsOrDefault(NetworkFeatures.MTU, "");
        if (!mtu.isEmpty() && Integer.parseInt(mtu) < DualStack.SMALLEST_MTU) {
            throw SpecFailure.invalid("IPv6 needs an MTU of at least " + DualStack.SMALLEST_MTU + ", not " + mtu);
        }
        if (configs.size() > 1) {
            throw invalid("a network has at most one IPv6 subnet");
        }
        return configs.stream().findFirst();
    }

    private static Subnet subnetOf(IpamConfig config) {
        var text = config.getSubnet();
        var subnet = Subnet.parse6(text).orElseThrow(() -> invalid("invalid subnet " + text));
        if (!Subnet.address6(text.substring(0, text.indexOf('/'))).equals(Optional.of(subnet.firstNumber()))) {
            throw invalid("invalid subnet " + text + ": it should be " + subnet);
        }
        if (USABLE.stream().noneMatch(usable -> usable.contains(subnet))) {
            throw invalid(
                    "invalid subnet " + text + ": it must be part of " + USABLE.getFirst() + " or " + USABLE.getLast());
        }
        if (subnet.overlaps(PUBLISHED_PORTS)) {
            throw invalid("subnet " + subnet + " overlaps with " + PUBLISHED_PORTS + ", which published ports use");
        }
        return subnet;
    }

    private static void derived(NetworkSpec spec, IpamConfig config, Subnet subnet) {
        if (!config.getRange().isEmpty() || config.getAuxiliaryCount() > 0) {
            throw invalid(
                    "IPv6 addresses are derived from the IPv4 addresses: specify ranges and auxiliary addresses for"
                            + " the IPv4 subnet");
        }
        new DualStack(DualStack.subnets(spec.getIpam().getConfigsList()), subnet)
                .shortage()
                .ifPresent(shortage -> {
                    throw invalid(shortage);
                });
        var gateway = subnet.firstNumber().add(BigInteger.valueOf(gatewayPosition(spec)));
        if (!config.getGateway().isEmpty()
                && !Subnet.address6(config.getGateway()).equals(Optional.of(gateway))) {
            throw invalid("the IPv6 gateway is derived from the IPv4 gateway: it is " + Subnet.text(gateway) + ", not "
                    + config.getGateway());
        }
    }

    /** The position of the gateway in the first IPv4 subnet. */
    private static long gatewayPosition(NetworkSpec spec) {
        for (var config : spec.getIpam().getConfigsList()) {
            if (!DualStack.isIpv6(config)) {
                var subnet = Subnet.parse(config.getSubnet());
                var gateway = Subnet.address(config.getGateway());
                return subnet.isPresent() && gateway.isPresent()
                        ? gateway.get() - subnet.get().first()
                        : 1;
            }
        }
        return 1;
    }

    private static Subnet subnet(String text) {
        return Subnet.parse6(text).orElseThrow();
    }

    private static SpecFailure invalid(String problem) {
        return SpecFailure.invalid("ipam configuration: " + problem);
    }
}
