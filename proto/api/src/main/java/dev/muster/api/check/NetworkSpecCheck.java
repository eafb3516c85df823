package dev.muster.api.check;

import static dev.muster.api.NetworkFeatures.MTU;

import dev.muster.api.DualStack;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.Names;
import dev.muster.api.NetworkFeatures;
import dev.muster.api.NetworkSpec;
import dev.muster.api.PredefinedNetwork;
import dev.muster.api.Subnet;
import dev.muster.rpc.RpcCode;
import java.util.ArrayList;

/** Checks that a network's spec is valid in isolation and uses only supported features. Pure. */
public final class NetworkSpecCheck {
    private static final String PREDEFINED_LABEL = "com.docker.swarm.predefined";

    /** Below this IPv4 does not work (RFC 791). */
    private static final int SMALLEST_MTU = 68;

    private static final int MAX_MTU = 65_535;
    private static final int MAX_SUBNETS = 32;
    private static final int MAX_PREFIX = 29;
    private static final int MIN_PREFIX = 8;

    private NetworkSpecCheck() {}

    public static void check(NetworkSpec spec) {
        var name = spec.getAnnotations().getName();
        Names.problemOfService(name).ifPresent(problem -> {
            throw SpecFailure.invalid(problem);
        });
        if (PredefinedNetwork.of(name).isPresent()) {
            throw new SpecFailure(RpcCode.ALREADY_EXISTS, "network with name " + name + " already exists");
        }
        if (spec.getAnnotations().containsLabels(PREDEFINED_LABEL)) {
            throw new SpecFailure(
                    RpcCode.PERMISSION_DENIED, "label " + PREDEFINED_LABEL + " is for internally created networks");
        }
        driver(spec);
        Ipv6SpecCheck.check(spec);
        if (!spec.getConfigFrom().isEmpty()) {
            throw SpecFailure.notYet("taking a network's configuration from another network");
        }
        if (!spec.getScope().isEmpty() && !spec.getScope().equals("swarm")) {
            throw SpecFailure.invalid("invalid scope \"" + spec.getScope() + "\": overlay networks are of swarm scope");
        }
        if (spec.getIngress() && spec.getAttachable()) {
            throw SpecFailure.invalid("ingress network cannot be attachable");
        }
        if (spec.getIngress() && spec.getIpam().getConfigsCount() > 1) {
            throw SpecFailure.invalid("the ingress network has only one subnet: choose a larger one");
        }
        if (spec.hasIpam()) {
            ipam(spec.getIpam());
        }
    }

    private static void driver(NetworkSpec spec) {
        var driver = spec.getDriver();
        if (!driver.getName().isEmpty() && !driver.getName().equals("overlay")) {
            throw SpecFailure.notYet("network driver \"" + driver.getName() + "\" (only overlay is there)");
        }
        for (var entry : driver.getOptionsMap().entrySet()) {
            var option = entry.getKey();
            if (option.equals(MTU)) {
                mtu(entry.getValue());
            } else if (!option.equals(NetworkFeatures.ENCRYPTED)) {
                throw SpecFailure.notYet("network driver option \"" + option + "\"");
            }
        }
    }

    private static void mtu(String text) {
        boolean number = text.matches("[0-9]{1,5}");
        if (!number || Integer.parseInt(text) < SMALLEST_MTU || Integer.parseInt(text) > MAX_MTU) {
            throw SpecFailure.invalid("network driver option " + MTU + ": \"" + text + "\" is not a number from "
                    + SMALLEST_MTU + " to " + MAX_MTU);
        }
    }

    private static void ipam(Ipam ipam) {
        var driver = ipam.getDriver();
        if (!driver.getName().isEmpty() && !driver.getName().equals("default")) {
            throw SpecFailure.notYet("address management driver \"" + driver.getName() + "\"");
        }
        if (!driver.getOptionsMap().isEmpty()) {
            throw SpecFailure.notYet("options of the address management driver");
        }
        if (ipam.getConfigsCount() > MAX_SUBNETS) {
            throw SpecFailure.invalid("ipam configuration: a network has at most " + MAX_SUBNETS + " subnets");
        }
        var earlier = new ArrayList<Subnet>();
        for (var config : ipam.getConfigsList()) {
            config(config);
            Subnet.parse(config.getSubnet()).ifPresent(subnet -> {
                earlier.stream().filter(subnet::overlaps).findFirst().ifPresent(other -> {
                    throw SpecFailure.invalid("ipam configuration: subnet " + subnet + " overlaps with " + other);
                });
                earlier.add(subnet);
            });
        }
    }

    private static void config(IpamConfig config) {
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
        if (subnet.prefixBits() > MAX_PREFIX || subnet.prefixBits() < MIN_PREFIX) {
            throw SpecFailure.invalid("ipam configuration: invalid subnet " + subnet + ": its length must be from /"
                    + MIN_PREFIX + " to /" + MAX_PREFIX);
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
        var address = Subnet.address(text)
                .filter(_ -> text.indexOf('/') < 0)
                .orElseThrow(() -> SpecFailure.invalid("ipam configuration: invalid " + what + " " + text));
        if (!subnet.contains(address)) {
            throw SpecFailure.invalid(
                    "ipam configuration: subnet " + subnet + " does not contain " + what + " " + text);
        }
    }
}
