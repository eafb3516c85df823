package dev.muster.api.check;

import static dev.muster.api.network.NetworkFeatures.MTU;

import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.Names;
import dev.muster.api.NetworkSpec;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.network.Subnet;
import dev.muster.rpc.RpcCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the spec of a cluster's network is valid in isolation and uses only supported features. Pure. */
public final class NetworkSpecCheck {
    private static final String PREDEFINED_LABEL = "com.docker.swarm.predefined";

    /** Below this IPv4 does not work (RFC 791). */
    private static final int SMALLEST_MTU = 68;

    private static final int MAX_MTU = 65_535;
    private static final int MAX_SUBNETS = 32;
    private static final int MAX_PREFIX = 29;
    private static final int MIN_PREFIX = 8;
    private static final int MAX_VNI = (1 << 24) - 1;

    private NetworkSpecCheck() {}

    public static void check(NetworkSpec spec) {
        var name = spec.getAnnotations().getName();
        Names.problemOfService(name).ifPresent(problem -> {
            throw SpecFailure.invalid(problem);
        });
        annotations(spec);
        if (NetworkDriver.MACVLAN.drives(spec)) {
            macvlan(spec);
            return;
        }
        driver(spec);
        Ipv6SpecCheck.check(spec);
        if (!spec.getConfigFrom().isEmpty() || spec.getConfigOnly()) {
            throw SpecFailure.invalid("--config-only and --config-from are for bridge and macvlan networks");
        }
        if (!NetworkDriver.scope(spec).equals(NetworkDriver.SWARM)) {
            throw SpecFailure.invalid(
                    "invalid scope \"" + spec.getScope() + "\": overlay networks must have swarm scope");
        }
        if (spec.getIngress() && spec.getAttachable()) {
            throw SpecFailure.invalid("ingress network cannot be attachable");
        }
        if (spec.getIngress() && spec.getIpam().getConfigsCount() > 1) {
            throw SpecFailure.invalid("the ingress network has only one subnet: choose a larger one");
        }
        if (spec.hasIpam()) {
            ipam(spec.getIpam(), MAX_PREFIX);
        }
    }

    /** What a valid spec asks for in vain. Docker stores such options too, but a misspelt one should be noticed. */
    public static List<String> warnings(NetworkSpec spec) {
        var known = Set.of(MTU, NetworkFeatures.ENCRYPTED, NetworkFeatures.VNI);
        var warnings = new ArrayList<>(unused(spec, NetworkDriver.OVERLAY.drives(spec) ? known : Set.of()));
        if (NetworkDriver.MACVLAN.drives(spec) && spec.getConfigFrom().isEmpty()) {
            warnings.add("no task can run in this network: it needs --config-from");
        }
        return warnings;
    }

    static List<String> unused(NetworkSpec spec, Set<String> known) {
        return Stream.concat(
                        spec.getDriver().getOptionsMap().keySet().stream().filter(option -> !known.contains(option)),
                        spec.getIpam().getDriver().getOptionsMap().keySet().stream())
                .sorted()
                .map(option -> "network " + spec.getAnnotations().getName() + ": the option \"" + option
                        + "\" is stored, but has no effect")
                .toList();
    }

    static void annotations(NetworkSpec spec) {
        var name = spec.getAnnotations().getName();
        if (PredefinedNetwork.of(name).isPresent()) {
            throw new SpecFailure(RpcCode.ALREADY_EXISTS, "network with name " + name + " already exists");
        }
        if (spec.getAnnotations().containsLabels(PREDEFINED_LABEL)) {
            throw new SpecFailure(
                    RpcCode.PERMISSION_DENIED, "label " + PREDEFINED_LABEL + " is for internally created networks");
        }
    }

    /** Each node gives out addresses by itself, so one range for all would give the same address to several tasks. */
    private static void macvlan(NetworkSpec spec) {
        if (!spec.getScope().equals(NetworkDriver.SWARM) || spec.getIngress() || spec.getConfigOnly()) {
            throw SpecFailure.invalid(
                    "a macvlan network for services needs --scope swarm, without --ingress and --config-only");
        }
        if (LocalNetworkCheck.isConfigured(spec)) {
            throw SpecFailure.invalid("a macvlan network for services takes its subnet and its options from each node:"
                    + " create a network with --config-only and a separate range on each node, and refer to"
                    + " it with --config-from");
        }
    }

    private static void driver(NetworkSpec spec) {
        if (NetworkDriver.BRIDGE.drives(spec)) {
            throw SpecFailure.invalid("a bridge network belongs to one host: services need an overlay network");
        }
        if (!NetworkDriver.OVERLAY.drives(spec)) {
            throw unknownDriver(spec);
        }
        mtu(spec);
        var vni = spec.getDriver().getOptionsOrDefault(NetworkFeatures.VNI, "1");
        if (!vni.matches("[0-9]{1,8}(,[0-9]{1,8})*")
                || NetworkFeatures.vni(spec)
                        .filter(one -> one < 1 || one > MAX_VNI)
                        .isPresent()) {
            throw SpecFailure.invalid("network driver option " + NetworkFeatures.VNI + ": \"" + vni
                    + "\" is not a number from 1 to " + MAX_VNI);
        }
    }

    static SpecFailure unknownDriver(NetworkSpec spec) {
        return SpecFailure.notYet(
                "network driver \"" + NetworkDriver.word(spec) + "\" (valid drivers are overlay, bridge and macvlan)");
    }

    static void mtu(NetworkSpec spec) {
        var text = spec.getDriver().getOptionsOrDefault(MTU, Integer.toString(MAX_MTU));
        boolean number = text.matches("[0-9]{1,5}");
        if (!number || Integer.parseInt(text) < SMALLEST_MTU || Integer.parseInt(text) > MAX_MTU) {
            throw SpecFailure.invalid("network driver option " + MTU + ": \"" + text + "\" is not a number from "
                    + SMALLEST_MTU + " to " + MAX_MTU);
        }
    }

    /** Checks all but the IPv6 subnets. */
    static void ipam(Ipam ipam, int maxPrefix) {
        var driver = ipam.getDriver();
        if (!driver.getName().isEmpty() && !driver.getName().equals("default")) {
            throw SpecFailure.notYet("IPAM driver \"" + driver.getName() + "\"");
        }
        if (ipam.getConfigsCount() > MAX_SUBNETS) {
            throw SpecFailure.invalid("ipam configuration: a network has at most " + MAX_SUBNETS + " subnets");
        }
        var earlier = new ArrayList<Subnet>();
        for (var config : ipam.getConfigsList()) {
            config(config, maxPrefix);
            Subnet.parse(config.getSubnet()).ifPresent(subnet -> {
                earlier.stream().filter(subnet::overlaps).findFirst().ifPresent(other -> {
                    throw SpecFailure.invalid("ipam configuration: subnet " + subnet + " overlaps with " + other);
                });
                earlier.add(subnet);
            });
        }
    }

    private static void config(IpamConfig config, int maxPrefix) {
        if (config.getSubnet().isEmpty()) {
            if (!config.getRange().isEmpty() || !config.getGateway().isEmpty()) {
                throw SpecFailure.invalid("ipam configuration: a range or gateway needs a subnet");
            }
            if (config.getAuxiliaryCount() > 0) {
                throw SpecFailure.invalid("ipam configuration: an auxiliary address needs a subnet");
            }
            return;
        }
        if (DualStack.isIpv6(config)) {
            return;
        }
        var subnet = Subnet.parse(config.getSubnet())
                .orElseThrow(() -> SpecFailure.invalid("ipam configuration: invalid subnet " + config.getSubnet()));
        if (!subnet.toString().equals(config.getSubnet())) {
            throw SpecFailure.invalid(
                    "ipam configuration: invalid subnet " + config.getSubnet() + ": it should be " + subnet);
        }
        if (subnet.prefixBits() > maxPrefix || subnet.prefixBits() < MIN_PREFIX) {
            throw SpecFailure.invalid("ipam configuration: invalid subnet " + subnet + ": its length must be from /"
                    + MIN_PREFIX + " to /" + maxPrefix);
        }
        if (!config.getRange().isEmpty()) {
            var range = Subnet.parse(config.getRange())
                    .orElseThrow(() -> SpecFailure.invalid("ipam configuration: invalid range " + config.getRange()));
            if (!subnet.contains(range)) {
                throw SpecFailure.invalid(
                        "ipam configuration: subnet " + subnet + " does not contain range " + config.getRange());
            }
        }
        if (!config.getGateway().isEmpty()) {
            requireWithin(subnet, "gateway", config.getGateway());
        }
        config.getAuxiliaryMap().values().forEach(address -> requireWithin(subnet, "auxiliary address", address));
    }

    private static void requireWithin(Subnet subnet, String what, String text) {
        var address = Subnet.address(text);
        if (address.isEmpty() || text.contains("/")) {
            throw SpecFailure.invalid("ipam configuration: invalid " + what + " " + text);
        }
        if (!subnet.contains(address.get())) {
            throw SpecFailure.invalid(
                    "ipam configuration: subnet " + subnet + " does not contain " + what + " " + text);
        }
    }
}
