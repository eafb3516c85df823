package dev.muster.net.sandbox;

import dev.muster.api.network.Subnet;
import dev.muster.api.text.LetterCase;
import dev.muster.net.dns.ResolvConf;
import dev.muster.net.dns.ResolverSockets;
import dev.muster.net.dns.SandboxView;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Derives from a sandbox's record the container's network files and the resolver's view. Pure. */
final class SandboxDescription {
    /** How many dots a name needs to be tried as it is before the search list. */
    private static final String NDOTS = "ndots:";

    /** How often a client sends a query. With the usual two, musl gives up on a restart that takes 2.5 s. */
    private static final String ATTEMPTS = "attempts:";

    private SandboxDescription() {}

    /**
     * The sandbox as the container sees it.
     *
     * @param resolver the host's resolver configuration, for settings that the container does not give
     * @param host the host's address on the egress bridge
     * @param networks gives an overlay network's tables by its id
     */
    static Sandbox sandbox(
            SandboxRecord record,
            Path netns,
            ResolvConf resolver,
            Ipv4 host,
            Function<String, Optional<NetworkTables>> networks) {
        return new Sandbox(
                record.id(),
                netns,
                resolvConf(record.spec(), resolver),
                hosts(record, networks),
                record.egress().map(Ipv4::toString),
                host.toString(),
                record.hostPorts());
    }

    /**
     * The sandbox as the resolver sees it.
     *
     * @throws IllegalArgumentException if it names a server that is not an IP address
     */
    static SandboxView view(SandboxRecord record, Path netns) {
        var aliases = new HashMap<String, List<Ipv4>>();
        for (var attachment : record.spec().attachments()) {
            var address = InterfaceAddress.parse(attachment.getAddress()).address();
            for (var alias : attachment.getAliasesList()) {
                aliases.put(LetterCase.lower(alias), List.of(address));
            }
        }
        var links = new HashMap<String, String>();
        record.spec()
                .local()
                .getLinksMap()
                .forEach((alias, name) -> links.put(LetterCase.lower(alias), LetterCase.lower(name)));
        return new SandboxView(
                record.id(),
                netns,
                Stream.concat(record.spec().networkIds().stream(), Stream.of(LocalNames.ofLinks(record)))
                        .toList(),
                aliases,
                links,
                record.egress().isPresent() || record.gateway().isPresent(),
                record.spec().dnsOptions().stream()
                        .anyMatch(option -> option.startsWith(NDOTS) && !option.equals(NDOTS + "0")),
                record.spec().dnsServers().stream().map(ResolvConf::server).toList());
    }

    private static List<String> resolvConf(SandboxSpec spec, ResolvConf host) {
        var lines = new ArrayList<String>();
        lines.add("nameserver " + ResolverSockets.ADDRESS.getHostAddress());
        var search = spec.dnsSearch().isEmpty() ? host.search() : spec.dnsSearch();
        // "." is Docker's way to ask for no search list at all.
        if (!search.isEmpty() && !search.equals(List.of("."))) {
            lines.add("search " + String.join(" ", search));
        }
        var options = new ArrayList<>(spec.dnsOptions().isEmpty() ? host.options() : spec.dnsOptions());
        if (options.stream().noneMatch(option -> option.startsWith(ATTEMPTS))) {
            options.add(ATTEMPTS + "5");
        }
        if (options.stream().noneMatch(option -> option.startsWith(NDOTS))) {
            options.add(NDOTS + "0");
        }
        lines.add("options " + String.join(" ", options));
        return lines;
    }

    /** The hostname has an address in the ingress network only if that is eth0: no peer can reach it there. */
    private static List<String> hosts(SandboxRecord record, Function<String, Optional<NetworkTables>> networks) {
        var spec = record.spec();
        var lines = new ArrayList<>(List.of("127.0.0.1\tlocalhost", "::1\tlocalhost ip6-localhost ip6-loopback"));
        for (var attachment : spec.attachments()) {
            var network = networks.apply(attachment.getNetworkId());
            if (network.filter(NetworkTables::ingress).isPresent()
                    && record.links().indexOf(attachment.getNetworkId()) > 0) {
                continue;
            }
            var address = InterfaceAddress.parse(attachment.getAddress()).address();
            lines.add(address + "\t" + spec.hostname());
            network.flatMap(NetworkTables::ipv6)
                    .ifPresent(found -> lines.add(found.text(address) + "\t" + spec.hostname()));
        }
        for (var endpoint : spec.bridges()) {
            lines.add(endpoint.address().address() + "\t" + spec.hostname());
            endpoint.address6().ifPresent(address -> lines.add(Subnet.text(address) + "\t" + spec.hostname()));
        }
        return lines;
    }
}
