package dev.muster.net.dns;

import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkService;
import dev.muster.api.text.LetterCase;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Ipv6Addresses;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import dev.muster.net.plan.Subnets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The DNS names of one network. A service resolves to its virtual address or, if it has none, to its serving tasks, and
 * to its starting ones while none serves. {@code tasks.NAME} and hostnames resolve to all tasks that have started,
 * healthy or not. A stopping task keeps its own names while no other task has them. A known name can have no addresses at the moment, which is different from an unknown name.
 *
 * <p>{@code canary.NAME} resolves to the serving canaries. An answer cannot give them a share, so those that have one are
 * left out of all names that stand for other tasks too.
 *
 * <p>A stopping task may still need a service of its stack that stops too. For such a task alone, that service resolves to its
 * stopping tasks, because the virtual address leads nowhere.
 *
 * @param network the network's name in lower case: {@code NAME.NETWORK} is a name too
 * @param addresses by name in lower case
 * @param pointers names by address, each followed by the network's name
 * @param hostnames by address, of the tasks whose service sets one
 * @param stacks by task id: the names of the services and tasks that are in the same stack as the task
 */
public record NetworkNames(
        String network,
        Subnets subnets,
        Optional<Ipv6Addresses> ipv6,
        Map<String, List<Ipv4>> addresses,
        Map<Ipv4, String> pointers,
        Map<Ipv4, String> hostnames,
        Map<String, Map<String, List<Ipv4>>> stacks) {
    private static final String TASKS = "tasks.";
    private static final String CANARY = "canary.";

    /** The default hostname is the container's short id, which says less than the container's name. */
    private static final Pattern CHOSEN_HOSTNAME = Pattern.compile("(?![0-9a-f]{12}$)[^.]{1,63}(\\.[^.]{1,63})*");

    /** By service id. */
    private record Serving(Map<String, Balance.Target> all, Map<String, Set<Ipv4>> canaries) {}

    /** No names resolve on the ingress network, because containers do not call each other there. */
    public static NetworkNames of(NetworkTables tables) {
        if (tables.ingress()) {
            return new NetworkNames(
                    key(tables.name()), tables.subnets(), Optional.empty(), Map.of(), Map.of(), Map.of(), Map.of());
        }
        var pointers = new HashMap<Ipv4, String>();
        var hostnames = new HashMap<Ipv4, String>();
        for (var endpoint : tables.endpoints().values()) {
            chosenHostname(endpoint).ifPresent(name -> hostnames.put(ServicePlan.address(endpoint), name));
            if (endpoint.getNamesCount() > 0) {
                pointers.putIfAbsent(ServicePlan.address(endpoint), endpoint.getNames(0) + "." + tables.name());
            }
        }
        for (var service : tables.services().values()) {
            if (!service.getVirtualIp().isEmpty()) {
                pointers.put(Ipv4.parse(service.getVirtualIp()), service.getName() + "." + tables.name());
            }
        }
        var serving = new Serving(ServicePlan.serving(tables), ServicePlan.canaries(tables));
        var addresses = addresses(tables.endpoints().values(), tables.services().values(), serving);
        return new NetworkNames(
                key(tables.name()),
                tables.subnets(),
                tables.ipv6(),
                addresses,
                pointers,
                hostnames,
                stacks(tables, serving));
    }

    /** The hostname of a task, if its service sets one that a DNS answer can hold. */
    private static Optional<String> chosenHostname(NetworkEndpoint task) {
        if (task.getServiceId().isEmpty()) {
            return Optional.empty();
        }
        return task.getNamesList().stream()
                .skip(1)
                .filter(CHOSEN_HOSTNAME.asMatchPredicate())
                .findFirst();
    }

    private static Map<String, Map<String, List<Ipv4>>> stacks(NetworkTables tables, Serving serving) {
        var tasks = tables.endpoints().values().stream().collect(Collectors.groupingBy(NetworkEndpoint::getServiceId));
        var stacks = new HashMap<String, Map<String, List<Ipv4>>>();
        tables.services().values().stream()
                .collect(Collectors.groupingBy(NetworkService::getStack))
                .forEach((stack, services) -> {
                    var members = tasksOf(services, tasks);
                    var names = stack.isEmpty() ? Map.<String, List<Ipv4>>of() : addresses(members, services, serving);
                    var last = new HashMap<>(names);
                    last.putAll(ending(services, tasks));
                    for (var service : services) {
                        tasksOf(List.of(service), tasks)
                                .forEach(task -> stacks.put(
                                        task.getTaskId(), task.getStopping() || isRemoved(service) ? last : names));
                    }
                });
        return stacks;
    }

    /** The names of the services that are removed or have only stopping tasks, except those that another service has. */
    private static Map<String, List<Ipv4>> ending(
            List<NetworkService> services, Map<String, List<NetworkEndpoint>> tasks) {
        var names = new HashMap<String, List<Ipv4>>();
        var taken = new HashSet<String>();
        for (var service : services) {
            var running = tasksOf(List.of(service), tasks).stream()
                    .filter(task -> task.getStopping() || task.getStarting() || ServicePlan.takesClients(task))
                    .toList();
            var all = Stream.concat(ServicePlan.names(service), service.getFormerNamesList().stream())
                    .flatMap(name -> Stream.of(key(name), TASKS + key(name)))
                    .distinct();
            if (isRemoved(service) || (!running.isEmpty() && running.stream().allMatch(NetworkEndpoint::getStopping))) {
                var addresses = running.stream().map(ServicePlan::address).toList();
                all.forEach(name -> add(names, name, addresses));
            } else {
                all.forEach(taken::add);
            }
        }
        names.keySet().removeAll(taken);
        return names;
    }

    private static boolean isRemoved(NetworkService service) {
        return service.getFormerNamesCount() > 0;
    }

    private static List<NetworkEndpoint> tasksOf(
            List<NetworkService> services, Map<String, List<NetworkEndpoint>> tasks) {
        return services.stream()
                .flatMap(service -> tasks.getOrDefault(service.getServiceId(), List.of()).stream())
                .toList();
    }

    private static Map<String, List<Ipv4>> addresses(
            Collection<NetworkEndpoint> endpoints, Collection<NetworkService> services, Serving serving) {
        var started = new HashMap<String, List<Ipv4>>();
        var unknown = new HashMap<String, List<Ipv4>>();
        var addresses = new HashMap<String, List<Ipv4>>();
        var ofCanaries = new HashMap<String, List<Ipv4>>();
        var ofStopping = new HashMap<String, List<Ipv4>>();
        for (var endpoint : endpoints) {
            if (endpoint.getStopping()) {
                endpoint.getNamesList()
                        .forEach(name -> add(ofStopping, key(name), List.of(ServicePlan.address(endpoint))));
            }
            if (endpoint.getCanary().hasTrafficPercent()) {
                endpoint.getNamesList()
                        .forEach(name -> add(ofCanaries, key(name), List.of(ServicePlan.address(endpoint))));
                continue;
            }
            var own = endpoint.getServing() || endpoint.getStarting()
                    ? List.of(ServicePlan.address(endpoint))
                    : List.<Ipv4>of();
            add(endpoint.getNodeDown() ? unknown : started, endpoint.getServiceId(), own);
            endpoint.getNamesList().forEach(name -> add(addresses, key(name), own));
        }
        unknown.forEach(
                (service, tasks) -> started.merge(service, tasks, (known, _) -> known.isEmpty() ? tasks : known));
        // Several services may share an alias: then it stands for all of them.
        var aliases = new HashMap<String, List<Ipv4>>();
        var names = new HashMap<String, List<Ipv4>>();
        for (var service : services) {
            var tasks = started.getOrDefault(service.getServiceId(), List.of());
            var best = serving.all.get(service.getServiceId());
            var self = service.getVirtualIp().isEmpty()
                    ? (best == null ? tasks : withoutShare(best))
                    : List.of(Ipv4.parse(service.getVirtualIp()));
            names.put(key(service.getName()), self);
            names.put(TASKS + key(service.getName()), tasks);
            for (var alias : service.getAliasesList()) {
                add(aliases, key(alias), self);
                add(aliases, TASKS + key(alias), tasks);
            }
            if (service.getCanaryNames()) {
                var canaries = List.copyOf(serving.canaries.getOrDefault(service.getServiceId(), Set.of()));
                ServicePlan.names(service)
                        .map(name -> CANARY + key(name))
                        .distinct()
                        .forEach(name -> add(ofCanaries, name, canaries));
            }
        }
        ofCanaries.forEach(addresses::putIfAbsent);
        addresses.putAll(aliases);
        addresses.putAll(names);
        ofStopping.forEach(
                (name, tasks) -> addresses.merge(name, tasks, (known, _) -> known.isEmpty() ? tasks : known));
        return addresses;
    }

    private static List<Ipv4> withoutShare(Balance.Target target) {
        return target.backends().stream()
                .filter(task -> !target.canaries().tasks().contains(task))
                .toList();
    }

    private static void add(Map<String, List<Ipv4>> lists, String key, List<Ipv4> more) {
        lists.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(more);
    }

    /**
     * The addresses of a name in lower case, given with or without the network's name. Empty if the name is unknown.
     */
    Optional<List<Ipv4>> of(String name) {
        return find(addresses, name);
    }

    /** The same among the names of a task's own stack. */
    Optional<List<Ipv4>> inStackOf(String taskId, String name) {
        return find(stacks.getOrDefault(taskId, Map.of()), name);
    }

    private Optional<List<Ipv4>> find(Map<String, List<Ipv4>> names, String name) {
        var full = "." + network;
        var known = names.get(name);
        return known == null && name.endsWith(full)
                ? Optional.ofNullable(names.get(name.substring(0, name.length() - full.length())))
                : Optional.ofNullable(known);
    }

    private static String key(String name) {
        return LetterCase.lower(name);
    }
}
