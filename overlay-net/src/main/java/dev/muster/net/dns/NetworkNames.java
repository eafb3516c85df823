package dev.muster.net.dns;

import dev.muster.api.LetterCase;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Ipv6Addresses;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import dev.muster.net.plan.Subnets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The DNS names of one network. A service resolves to its virtual address or, if it has none, to all its serving tasks.
 * {@code tasks.NAME} always resolves to the tasks. A hostname that several tasks share resolves to all of them. A known
 * name can have no addresses at the moment, which is different from an unknown name.
 *
 * @param network the network's name in lower case: {@code NAME.NETWORK} is a name too
 * @param addresses by name in lower case
 * @param pointers names by address, each followed by the network's name
 */
public record NetworkNames(
        String network,
        Subnets subnets,
        Optional<Ipv6Addresses> ipv6,
        Map<String, List<Ipv4>> addresses,
        Map<Ipv4, String> pointers) {
    private static final String TASKS = "tasks.";

    /** No names resolve on the ingress network, because containers do not call each other there. */
    public static NetworkNames of(NetworkTables tables) {
        if (tables.ingress()) {
            return new NetworkNames(key(tables.name()), tables.subnets(), Optional.empty(), Map.of(), Map.of());
        }
        var serving = new HashMap<String, List<Ipv4>>();
        var addresses = new HashMap<String, List<Ipv4>>();
        var pointers = new HashMap<Ipv4, String>();
        for (var endpoint : tables.endpoints().values()) {
            var address = InterfaceAddress.parse(endpoint.getAddress()).address();
            if (endpoint.getServing()) {
                serving.computeIfAbsent(endpoint.getServiceId(), id -> new ArrayList<>())
                        .add(address);
            }
            for (var name : endpoint.getNamesList()) {
                var bearers = addresses.computeIfAbsent(key(name), _ -> new ArrayList<>());
                if (endpoint.getServing()) {
                    bearers.add(address);
                }
                pointers.putIfAbsent(address, name + "." + tables.name());
            }
        }
        // Several services may share an alias: then it stands for all of them.
        var aliases = new TreeMap<String, List<Ipv4>>();
        var names = new TreeMap<String, List<Ipv4>>();
        var best = ServicePlan.serving(tables);
        for (var service : tables.services().values()) {
            var tasks = serving.getOrDefault(service.getServiceId(), List.of());
            var vip = service.getVirtualIp().isEmpty()
                    ? Optional.<Ipv4>empty()
                    : Optional.of(Ipv4.parse(service.getVirtualIp()));
            var self =
                    vip.map(List::of).orElseGet(() -> List.copyOf(best.getOrDefault(service.getServiceId(), Set.of())));
            vip.ifPresent(address -> pointers.put(address, service.getName() + "." + tables.name()));
            names.put(key(service.getName()), self);
            names.put(TASKS + key(service.getName()), tasks);
            for (var alias : service.getAliasesList()) {
                aliases.computeIfAbsent(key(alias), name -> new ArrayList<>()).addAll(self);
                aliases.computeIfAbsent(TASKS + key(alias), name -> new ArrayList<>())
                        .addAll(tasks);
            }
        }
        addresses.putAll(aliases);
        addresses.putAll(names);
        return new NetworkNames(key(tables.name()), tables.subnets(), tables.ipv6(), addresses, pointers);
    }

    /**
     * The addresses of a name in lower case, given with or without the network's name. Empty if the name is unknown.
     */
    Optional<List<Ipv4>> of(String name) {
        var full = "." + network;
        var known = addresses.get(name);
        return known == null && name.endsWith(full)
                ? Optional.ofNullable(addresses.get(name.substring(0, name.length() - full.length())))
                : Optional.ofNullable(known);
    }

    private static String key(String name) {
        return LetterCase.lower(name);
    }
}
