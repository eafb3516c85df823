package dev.muster.api.network;

import dev.muster.api.PortConfig;
import dev.muster.api.PortConfigOrBuilder;
import dev.muster.api.PublishMode;
import dev.muster.api.ServiceSpec;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Where published ports are open: on one address only, or on one node. Pure. */
public final class PortAddresses {

    private PortAddresses() {}

    /** Normalises an address. Every spelling of "all addresses" becomes the empty string. */
    public static String normal(String address) {
        return address.equals("0.0.0.0") || address.equals("::") ? "" : address;
    }

    public static Optional<String> problem(String address) {
        if (address.isEmpty() || (address.contains(":") ? isRoutedIpv6(address) : isIpv4(address))) {
            return Optional.empty();
        }
        return Optional.of("a port cannot be published on " + address
                + ": specify one IPv4 address, such as 127.0.0.1, or one IPv6 address other than ::1 and fe80::/10");
    }

    private static boolean isIpv4(String address) {
        return Subnet.address(address)
                .filter(number -> number != 0 && Subnet.text(number).equals(address))
                .isPresent();
    }

    /** The kernel forwards no packet for a loopback or link-local address. */
    private static boolean isRoutedIpv6(String address) {
        try {
            return address.matches("[0-9a-fA-F:]+")
                    && InetAddress.ofLiteral(address) instanceof Inet6Address parsed
                    && !parsed.isAnyLocalAddress()
                    && !parsed.isLoopbackAddress()
                    && !parsed.isLinkLocalAddress()
                    && !parsed.isMulticastAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    public static boolean anyIn(List<PortConfig> ports) {
        return ports.stream().anyMatch(port -> !port.getHostIp().isEmpty());
    }

    /** The port's address, or the caller's word for all addresses. */
    public static String shown(PortConfig port, String all) {
        return port.getHostIp().isEmpty() ? all : port.getHostIp();
    }

    /** The port's address with a colon, such as "127.0.0.1:", or the empty string. */
    public static String prefix(PortConfig port) {
        return prefix(port.getHostIp());
    }

    public static String prefix(String address) {
        return address.isEmpty() ? "" : (address.contains(":") ? "[" + address + "]" : address) + ":";
    }

    /**
     * Restores fields that clients such as Docker's drop because they do not know them. A port without an address keeps
     * its previous address, so that no update opens it on all addresses by accident. An explicit 0.0.0.0 opens it. A
     * port keeps prefer=local too.
     */
    public static ServiceSpec keeping(ServiceSpec before, ServiceSpec sent) {
        if (sent.getEndpoint().getPortsCount() == 0) {
            return sent;
        }
        var known = new HashMap<List<Integer>, String>();
        before.getEndpoint()
                .getPortsList()
                .forEach(port ->
                        known.merge(identity(port), port.getHostIp(), (one, other) -> one.isEmpty() ? other : one));
        var local = before.getEndpoint().getPortsList().stream()
                .filter(PortConfig::getPreferLocal)
                .map(PortAddresses::identity)
                .collect(Collectors.toSet());
        var next = sent.toBuilder();
        for (var port : next.getEndpointBuilder().getPortsBuilderList()) {
            if (local.contains(identity(port)) && port.getPublishMode() == PublishMode.PUBLISH_INGRESS) {
                port.setPreferLocal(true);
            }
            port.setHostIp(
                    port.getHostIp().isEmpty() ? known.getOrDefault(identity(port), "") : normal(port.getHostIp()));
        }
        return next.build();
    }

    private static List<Integer> identity(PortConfigOrBuilder port) {
        return List.of(
                port.getProtocolValue(),
                port.getPublishedPort(),
                port.getPublishedPort() == 0 ? port.getTargetPort() : 0);
    }

    public static boolean isIngress(PortConfig port) {
        return port.getPublishMode() == PublishMode.PUBLISH_INGRESS;
    }

    /** Whether a task takes this fixed port on its node. */
    public static boolean isOnHost(PortConfig port) {
        return port.getPublishMode() == PublishMode.PUBLISH_HOST && port.getPublishedPort() != 0;
    }
}
