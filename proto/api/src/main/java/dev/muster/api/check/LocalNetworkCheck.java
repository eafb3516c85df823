package dev.muster.api.check;

import dev.muster.api.IpamConfig;
import dev.muster.api.NetworkSpec;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.Subnet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the spec of a network of one host: a bridge, a macvlan network, or the configuration of one. Pure. */
public final class LocalNetworkCheck {
    /** A slash would not survive in a URL, and a colon marks the network of a container. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_][^\\p{C}/:]{0,127}(?<!\\p{Z})");

    /** The names of links that the kernel and nftables take as they are. */
    private static final String LINK = "[a-zA-Z0-9_][a-zA-Z0-9_.-]{0,14}";

    /** Room for the gateway and one container. */
    private static final int MAX_PREFIX = 30;

    private static final List<Subnet> SPECIAL = Stream.of("0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/4")
            .flatMap(text -> Subnet.parse(text).stream())
            .toList();

    private static final Set<String> BRIDGE_OPTIONS = Set.of(
            NetworkFeatures.MTU,
            NetworkDriver.BRIDGE_NAME,
            NetworkDriver.ICC,
            NetworkDriver.MASQUERADE,
            NetworkDriver.HOST_BINDING);
    private static final Set<String> MACVLAN_OPTIONS =
            Set.of(NetworkFeatures.MTU, NetworkDriver.PARENT, NetworkDriver.MACVLAN_MODE);

    /** The options on which Docker acts and Muster does not, each with the value that applies anyway. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "com.docker.network.bridge.gateway_mode_ipv4", "nat",
            "com.docker.network.bridge.gateway_mode_ipv6", "nat",
            "com.docker.network.bridge.inhibit_ipv4", "false",
            "com.docker.network.bridge.trusted_host_interfaces", "",
            "com.docker.network.container_iface_prefix", "eth",
            "com.docker.network.host_ipv4", "",
            "com.docker.network.host_ipv6", "");

    private LocalNetworkCheck() {}

    /** Checks a spec as a user gave it. One that takes its configuration from another network is checked again with it. */
    public static void check(NetworkSpec spec) {
        var name = spec.getAnnotations().getName();
        if (!NAME.matcher(name).matches() || name.equals("default")) {
            throw SpecFailure.invalid("invalid network name \"" + name
                    + "\": it must begin with a letter, a digit or _, have at most 128 characters,"
                    + " no / or : and no space at its end, and not be \"default\"");
        }
        NetworkSpecCheck.annotations(spec);
        if (spec.getIngress() || (NetworkDriver.OVERLAY.drives(spec) && !spec.getConfigOnly())) {
            throw SpecFailure.invalid("overlay networks and the ingress network must have swarm scope");
        }
        if (spec.getConfigFrom().isEmpty()) {
            configuration(spec);
        } else if (isConfigured(spec) || spec.getConfigOnly()) {
            throw SpecFailure.invalid(
                    "a network with --config-from gets its subnets and options from that configuration: do"
                            + " not specify them");
        }
    }

    static boolean isConfigured(NetworkSpec spec) {
        return spec.getIpv6()
                || spec.getDriver().getOptionsCount() > 0
                || spec.getIpam().getConfigsList().stream().anyMatch(config -> config.getSerializedSize() > 0);
    }

    /** Checks the options and the subnets. */
    public static void configuration(NetworkSpec spec) {
        boolean macvlan = NetworkDriver.MACVLAN.drives(spec);
        if (!macvlan && !NetworkDriver.BRIDGE.drives(spec) && !spec.getConfigOnly()) {
            throw NetworkSpecCheck.unknownDriver(spec);
        }
        NetworkSpecCheck.mtu(spec);
        NetworkSpecCheck.ipam(spec.getIpam(), MAX_PREFIX);
        spec.getIpam().getConfigsList().forEach(LocalNetworkCheck::usable);
        Ipv6SpecCheck.checkLocal(spec);
        new TreeMap<>(spec.getDriver().getOptionsMap()).forEach((option, value) -> option(spec, option, value));
        if (macvlan && !spec.getConfigOnly()) {
            if (spec.getDriver().getOptionsOrDefault(NetworkDriver.PARENT, "").isEmpty()) {
                throw SpecFailure.invalid("a macvlan network needs an interface of the host: --opt parent=eth0");
            }
            if (DualStack.subnets(spec.getIpam().getConfigsList()).isEmpty()) {
                throw SpecFailure.invalid("a macvlan network needs the subnet of its parent: --subnet 192.168.1.0/24");
            }
        }
    }

    private static void usable(IpamConfig config) {
        Subnet.parse(config.getSubnet()).ifPresent(subnet -> {
            if (SPECIAL.stream().anyMatch(subnet::overlaps)) {
                throw SpecFailure.invalid("ipam configuration: subnet " + subnet
                        + " is reserved for loopback, multicast or another special use");
            }
            if (Subnet.address(config.getGateway())
                    .filter(gateway -> gateway == subnet.first() || gateway == subnet.last())
                    .isPresent()) {
                throw SpecFailure.invalid(
                        "ipam configuration: the first and the last address of " + subnet + " cannot be its gateway");
            }
        });
    }

    private static void option(NetworkSpec spec, String option, String value) {
        if (!UNSUPPORTED.getOrDefault(option, value).equals(value)) {
            throw SpecFailure.notYet("network driver option " + option + "=" + value);
        }
        var expected = switch (option) {
            case NetworkDriver.BRIDGE_NAME, NetworkDriver.PARENT ->
                value.matches(LINK) ? "" : "the name of an interface, of at most 15 characters";
            case NetworkDriver.ICC, NetworkDriver.MASQUERADE ->
                NetworkDriver.isOn(spec, option).isPresent() ? "" : "true or false";
            case NetworkDriver.HOST_BINDING -> AttachmentCheck.isIpv4(value) ? "" : "an IPv4 address";
            case NetworkDriver.MACVLAN_MODE ->
                value.matches("|bridge|private|vepa|passthru") ? "" : "bridge, private, vepa or passthru";
            default -> "";
        };
        if (!expected.isEmpty()) {
            throw SpecFailure.invalid("network driver option " + option + ": \"" + value + "\" is not " + expected);
        }
    }

    /** What a valid spec asks for in vain. */
    public static List<String> warnings(NetworkSpec spec) {
        var known = new HashSet<>(UNSUPPORTED.keySet());
        known.addAll(NetworkDriver.MACVLAN.drives(spec) ? Set.of() : BRIDGE_OPTIONS);
        known.addAll(NetworkDriver.BRIDGE.drives(spec) ? Set.of() : MACVLAN_OPTIONS);
        return NetworkSpecCheck.unused(spec, known);
    }
}
