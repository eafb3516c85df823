package dev.muster.net.plan;

import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkPeer;
import dev.muster.api.NetworkService;
import dev.muster.api.PortAddresses;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which tasks take a service's new connections: the serving ones. */
public final class ServicePlan {
    private ServicePlan() {}

    /** The virtual addresses of a network. */
    public static SortedMap<Ipv4, Balance.Target> vips(NetworkTables tables) {
        var serving = serving(tables);
        var vips = new TreeMap<Ipv4, Balance.Target>();
        for (var service : tables.services().values()) {
            if (!service.getVirtualIp().isEmpty()) {
                var backends = serving.getOrDefault(service.getServiceId(), Set.of());
                vips.putIfAbsent(Ipv4.parse(service.getVirtualIp()), new Balance.Target(backends, 0));
            }
        }
        return vips;
    }

    /** The ports of the routing mesh. If two services publish the same port, the one with the lower id gets it. */
    public static SortedMap<PublishedPort, Balance.Target> published(NetworkTables ingress) {
        var serving = serving(ingress);
        var self = ingress.self().map(NetworkPeer::getNodeId).orElse("");
        var local = addresses(
                ingress, task -> !task.getLastResort() && task.getNodeId().equals(self));
        var ports = new TreeMap<PublishedPort, Balance.Target>();
        for (var service : ingress.services().values()) {
            var backends = serving.getOrDefault(service.getServiceId(), Set.of());
            for (var port : ports(service)) {
                ports.putIfAbsent(
                        new PublishedPort(port.getProtocol(), port.getPublishedPort()),
                        new Balance.Target(
                                port.getPreferLocal() ? local.getOrDefault(service.getServiceId(), backends) : backends,
                                port.getTargetPort()));
            }
        }
        return ports;
    }

    /** Those ports of the routing mesh that are open on one address only. */
    public static Map<PublishedPort, String> addressed(NetworkTables ingress) {
        var addresses = new HashMap<PublishedPort, String>();
        ingress.services().values().stream()
                .flatMap(service -> ports(service).stream())
                .filter(port -> !port.getHostIp().isEmpty())
                .forEach(port -> addresses.putIfAbsent(
                        new PublishedPort(port.getProtocol(), port.getPublishedPort()), port.getHostIp()));
        return addresses;
    }

    private static List<PortConfig> ports(NetworkService service) {
        return Stream.concat(service.getPortsList().stream(), service.getAddressedPortsList().stream())
                .filter(port -> port.getPublishMode() == PublishMode.PUBLISH_INGRESS
                        && port.getProtocol() != PortProtocol.UNRECOGNIZED
                        && valid(port.getPublishedPort())
                        && valid(port.getTargetPort())
                        && PortAddresses.problem(port.getHostIp()).isEmpty())
                .toList();
    }

    private static boolean valid(int port) {
        return port >= 1 && port <= 65535;
    }

    /** The serving tasks, by service id. Last resorts count only if a service has no other task. */
    public static Map<String, Set<Ipv4>> serving(NetworkTables tables) {
        var serving = addresses(tables, NetworkEndpoint::getLastResort);
        serving.putAll(addresses(tables, endpoint -> !endpoint.getLastResort()));
        return serving;
    }

    /** The tasks that are stopping in order, on hosts that answer. */
    public static Set<Ipv4> stopping(NetworkTables tables) {
        return tables.endpoints().values().stream()
                .filter(task -> task.getStopping() && !task.getLastResort())
                .map(task -> InterfaceAddress.parse(task.getAddress()).address())
                .collect(Collectors.toSet());
    }

    private static Map<String, Set<Ipv4>> addresses(NetworkTables tables, Predicate<NetworkEndpoint> which) {
        var found = new HashMap<String, Set<Ipv4>>();
        for (var endpoint : tables.endpoints().values()) {
            if (endpoint.getServing() && which.test(endpoint)) {
                found.computeIfAbsent(endpoint.getServiceId(), _ -> new TreeSet<>())
                        .add(InterfaceAddress.parse(endpoint.getAddress()).address());
            }
        }
        return found;
    }
}
