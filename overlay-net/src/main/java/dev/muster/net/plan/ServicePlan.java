package dev.muster.net.plan;

import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkPeer;
import dev.muster.api.NetworkService;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.network.PortAddresses;
import java.util.Collections;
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

/** Which tasks take a service's new connections: the serving ones, and canaries by their share. */
public final class ServicePlan {
    private static final Balance.Target NOBODY = new Balance.Target(Set.of(), 0);

    private ServicePlan() {}

    /** The virtual addresses of a network. */
    public static SortedMap<Ipv4, Balance.Target> vips(NetworkTables tables) {
        var serving = serving(tables);
        var staying = tables.endpoints().values().stream()
                .filter(task -> !task.getStopping() && !serving.containsKey(task.getServiceId()))
                .collect(Collectors.groupingBy(NetworkEndpoint::getServiceId));
        var vips = new TreeMap<Ipv4, Balance.Target>();
        for (var service : tables.services().values()) {
            if (!service.getVirtualIp().isEmpty()) {
                vips.putIfAbsent(
                        Ipv4.parse(service.getVirtualIp()),
                        serving.getOrDefault(
                                service.getServiceId(),
                                member(service, staying.getOrDefault(service.getServiceId(), List.of()))));
            }
        }
        return vips;
    }

    /**
     * A service's only task is reachable before it is healthy if the service's name hides its hostname: its health may
     * depend on peers that call it. The name must still resolve to the virtual address, because clients such as nginx keep
     * their first answer.
     */
    private static Balance.Target member(NetworkService service, List<NetworkEndpoint> tasks) {
        boolean hidden = tasks.size() == 1
                && tasks.getFirst().getStarting()
                && tasks.getFirst().getNamesList().stream()
                        .anyMatch(own -> names(service).anyMatch(own::equalsIgnoreCase));
        return hidden ? new Balance.Target(Set.of(address(tasks.getFirst())), 0) : NOBODY;
    }

    /** A service's name and its aliases. */
    public static Stream<String> names(NetworkService service) {
        return Stream.concat(Stream.of(service.getName()), service.getAliasesList().stream());
    }

    /** The ports of the routing mesh. If two services publish the same port, the one with the lower id gets it. */
    public static SortedMap<PublishedPort, Balance.Target> published(NetworkTables ingress) {
        var serving = serving(ingress);
        var self = ingress.self().map(NetworkPeer::getNodeId).orElse("");
        var local = addresses(
                ingress,
                task -> task.getServing()
                        && !task.getLastResort()
                        && task.getNodeId().equals(self));
        var ports = new TreeMap<PublishedPort, Balance.Target>();
        for (var service : ingress.services().values()) {
            var all = serving.getOrDefault(service.getServiceId(), NOBODY);
            for (var port : ports(service)) {
                ports.putIfAbsent(
                        new PublishedPort(port.getProtocol(), port.getPublishedPort()),
                        new Balance.Target(
                                port.getPreferLocal()
                                        ? nearest(all, local.getOrDefault(service.getServiceId(), Set.of()))
                                        : all.backends(),
                                port.getTargetPort(),
                                all.canaries()));
            }
        }
        return ports;
    }

    /** Canaries keep their share wherever they run. */
    private static Set<Ipv4> nearest(Balance.Target all, Set<Ipv4> local) {
        return Collections.disjoint(all.backends(), local)
                ? all.backends()
                : union(local, all.canaries().tasks());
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

    /** Where new connections go, by service id. Last resorts count only if a service has no other task. */
    public static Map<String, Balance.Target> serving(NetworkTables tables) {
        var serving = serving(tables, true);
        serving.putAll(serving(tables, false));
        return serving;
    }

    private static Map<String, Balance.Target> serving(NetworkTables tables, boolean lastResort) {
        var targets = new HashMap<String, Balance.Target>();
        addresses(tables, task -> task.getServing() && task.getLastResort() == lastResort)
                .forEach((service, tasks) -> targets.put(service, new Balance.Target(tasks, 0)));
        tables.endpoints().values().stream()
                .filter(task -> hasShare(task) && task.getLastResort() == lastResort)
                .collect(Collectors.groupingBy(NetworkEndpoint::getServiceId))
                .forEach((service, canaries) -> targets.put(
                        service, shared(targets.getOrDefault(service, NOBODY).backends(), canaries)));
        return targets;
    }

    private static Balance.Target shared(Set<Ipv4> stable, List<NetworkEndpoint> canaries) {
        int percent = canaries.getFirst().getCanary().getTrafficPercent();
        var tasks = canaries.stream().map(ServicePlan::address).collect(Collectors.toSet());
        return stable.isEmpty() || percent >= 100
                ? new Balance.Target(tasks, 0)
                : new Balance.Target(union(stable, tasks), 0, new CanaryShare(tasks, percent));
    }

    /** Whether the task is a serving canary with a share above 0. */
    public static boolean hasShare(NetworkEndpoint task) {
        return task.getCanary().getServing() && task.getCanary().getTrafficPercent() > 0;
    }

    /** Whether the task takes clients, if only those that ask for a canary. */
    public static boolean takesClients(NetworkEndpoint task) {
        return task.getServing() || task.getCanary().getServing();
    }

    /** The serving canaries, whatever their share, by service id. Last resorts count only if there is no other. */
    public static Map<String, Set<Ipv4>> canaries(NetworkTables tables) {
        var canaries = addresses(tables, task -> task.getCanary().getServing());
        canaries.putAll(addresses(tables, task -> task.getCanary().getServing() && !task.getLastResort()));
        return canaries;
    }

    private static Set<Ipv4> union(Set<Ipv4> some, Set<Ipv4> others) {
        var all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    public static Ipv4 address(NetworkEndpoint task) {
        return InterfaceAddress.parse(task.getAddress()).address();
    }

    /** The tasks that are stopping in order, on hosts that answer. */
    public static Set<Ipv4> stopping(NetworkTables tables) {
        return tables.endpoints().values().stream()
                .filter(task -> task.getStopping() && !task.getLastResort())
                .map(ServicePlan::address)
                .collect(Collectors.toSet());
    }

    private static Map<String, Set<Ipv4>> addresses(NetworkTables tables, Predicate<NetworkEndpoint> which) {
        var found = new HashMap<String, Set<Ipv4>>();
        for (var endpoint : tables.endpoints().values()) {
            if (which.test(endpoint)) {
                found.computeIfAbsent(endpoint.getServiceId(), _ -> new TreeSet<>())
                        .add(address(endpoint));
            }
        }
        return found;
    }
}
