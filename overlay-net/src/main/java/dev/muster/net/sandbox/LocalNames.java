package dev.muster.net.sandbox;

import dev.muster.api.network.DualStack;
import dev.muster.api.text.LetterCase;
import dev.muster.net.bridge.BridgeEndpoint;
import dev.muster.net.dns.NetworkNames;
import dev.muster.net.lb.HostTable;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Ipv6Addresses;
import dev.muster.net.plan.Subnets;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The names and links that containers have in the networks of this host. Pure. */
final class LocalNames {
    private LocalNames() {}

    /** The id of a network that has only the names of the containers to which this one links on the egress bridge. */
    static String ofLinks(SandboxRecord record) {
        return "links/" + record.id();
    }

    /** The names in each network, by its id. */
    static Map<String, NetworkNames> of(Collection<SandboxRecord> sandboxes) {
        var members = new HashMap<String, Map<BridgeEndpoint, SandboxRecord>>();
        for (var record : sandboxes) {
            record.spec()
                    .bridges()
                    .forEach(endpoint -> members.computeIfAbsent(
                                    endpoint.network().id(), _ -> new LinkedHashMap<>())
                            .put(endpoint, record));
        }
        var names = new HashMap<String, NetworkNames>();
        members.forEach((id, endpoints) -> names.put(id, names(endpoints)));
        linked(sandboxes)
                .forEach((record, targets) -> names.put(
                        ofLinks(record),
                        new NetworkNames(
                                "bridge",
                                new Subnets(List.of()),
                                Optional.empty(),
                                targets,
                                Map.of(),
                                Map.of(),
                                Map.of())));
        return names;
    }

    private static NetworkNames names(Map<BridgeEndpoint, SandboxRecord> members) {
        var network = members.keySet().iterator().next().network();
        var addresses = new HashMap<String, List<Ipv4>>();
        var pointers = new HashMap<Ipv4, String>();
        var addresses6 = new HashMap<Ipv4, BigInteger>();
        members.forEach((endpoint, record) -> {
            var address = endpoint.address().address();
            var all = Stream.of(
                            record.spec().local().getNamesList(),
                            endpoint.attachment().getConfig().getAliasesList(),
                            List.of(record.spec().hostname()))
                    .flatMap(List::stream)
                    .map(LetterCase::lower)
                    .distinct()
                    .toList();
            all.forEach(name ->
                    addresses.computeIfAbsent(name, _ -> new ArrayList<>()).add(address));
            pointers.put(address, all.getFirst() + "." + network.name());
            endpoint.address6().ifPresent(address6 -> addresses6.put(address, address6));
        });
        return new NetworkNames(
                LetterCase.lower(network.name()),
                network.subnets(),
                network.subnet6()
                        .map(subnet -> new Ipv6Addresses(
                                new DualStack(network.subnets().all(), subnet), addresses6)),
                addresses,
                pointers,
                Map.of(),
                Map.of());
    }

    /** The connections on the egress bridge that links allow. */
    static Set<HostTable.Link> links(Collection<SandboxRecord> sandboxes) {
        var links = new HashSet<HostTable.Link>();
        linked(sandboxes)
                .forEach((record, targets) -> targets.values()
                        .forEach(to ->
                                links.add(new HostTable.Link(record.egress().orElseThrow(), to.getFirst()))));
        return links;
    }

    /** For each container in the network "bridge" that has links, the addresses there of those to which it links. */
    private static Map<SandboxRecord, Map<String, List<Ipv4>>> linked(Collection<SandboxRecord> sandboxes) {
        var members = sandboxes.stream()
                .filter(record ->
                        record.spec().egress() && record.spec().local().getNamesCount() > 0)
                .toList();
        var byName = new HashMap<String, Ipv4>();
        members.forEach(record ->
                byName.put(record.spec().local().getNames(0), record.egress().orElseThrow()));
        var linked = new HashMap<SandboxRecord, Map<String, List<Ipv4>>>();
        for (var record : members) {
            for (var name : record.spec().local().getLinksMap().values()) {
                Optional.ofNullable(byName.get(name))
                        .ifPresent(address -> linked.computeIfAbsent(record, _ -> new HashMap<>())
                                .put(LetterCase.lower(name), List.of(address)));
            }
        }
        return linked;
    }
}
