package dev.muster.net.dns;

import dev.muster.api.text.LetterCase;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Ipv6Addresses;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The resolver's decision about a name. */
sealed interface Resolution {
    /** The name has these addresses. There may be none at the moment, or none of the requested type. */
    record Addresses(List<Ipv4> addresses) implements Resolution {}

    /** The name has the IPv6 addresses that belong to these addresses of one network. */
    record Ipv6(List<Ipv4> addresses, Ipv6Addresses network) implements Resolution {}

    record Pointer(String name) implements Resolution {}

    /** The name does not exist. */
    record Unknown() implements Resolution {}

    /** The query is forwarded to an outside server. */
    record Forwarded() implements Resolution {}

    String TASKS = "tasks.";

    /** Decides; {@code names} has all networks by id. */
    static Resolution of(DnsMessage.Query query, SandboxView view, Map<String, NetworkNames> names) {
        var name = query.name();
        var known = addresses(view.links().getOrDefault(name, name), view, names);
        if (known.isPresent()) {
            return switch (query.type()) {
                case DnsMessage.TYPE_A -> new Addresses(known.get());
                case DnsMessage.TYPE_AAAA -> ipv6(known.get(), view, names);
                default -> new Addresses(List.of());
            };
        }
        var reversed6 = ReverseNames.ipv6(name);
        if (reversed6.isPresent()) {
            return pointer(reversed6.get(), query, view, names);
        }
        var reversed = ReverseNames.ipv4(name);
        if (reversed.isPresent()) {
            return pointer(reversed.get(), query, view, names);
        }
        return view.forwards() && !ours(name, query.type(), view) ? new Forwarded() : new Unknown();
    }

    /** No top-level domain is called "tasks", so such names are not forwarded. */
    private static boolean ours(String name, int type, SandboxView view) {
        boolean address = type == DnsMessage.TYPE_A || type == DnsMessage.TYPE_AAAA;
        boolean single = !name.isEmpty() && name.indexOf('.') < 0;
        return (single && address && view.completes())
                || (name.startsWith(TASKS) && name.indexOf('.', TASKS.length()) < 0);
    }

    /** A name of the container's own stack wins even while it has no addresses: another stack's service is no substitute. */
    private static Optional<List<Ipv4>> addresses(String name, SandboxView view, Map<String, NetworkNames> names) {
        var inStack = first(view, names, network -> network.inStackOf(view.id(), name));
        if (inStack.isPresent()) {
            return inStack;
        }
        var inNetwork = first(view, names, network -> network.of(name));
        return inNetwork.isPresent()
                ? inNetwork
                : Optional.ofNullable(view.aliases().get(name));
    }

    /** The answer of the first network that has addresses, or else of one that knows the name. */
    private static Optional<List<Ipv4>> first(
            SandboxView view, Map<String, NetworkNames> names, Function<NetworkNames, Optional<List<Ipv4>>> lookUp) {
        Optional<List<Ipv4>> withoutAddresses = Optional.empty();
        for (var id : view.networks()) {
            var known = Optional.ofNullable(names.get(id)).flatMap(lookUp);
            if (known.isPresent() && !known.get().isEmpty()) {
                return known;
            }
            withoutAddresses = withoutAddresses.or(() -> known);
        }
        return withoutAddresses;
    }

    /** All addresses of a name are in one network. */
    private static Resolution ipv6(List<Ipv4> addresses, SandboxView view, Map<String, NetworkNames> names) {
        if (addresses.isEmpty()) {
            return new Addresses(List.of());
        }
        var ipv6 = networkOf(addresses.getFirst(), view, names).flatMap(NetworkNames::ipv6);
        return ipv6.isPresent() ? new Ipv6(addresses, ipv6.get()) : new Addresses(List.of());
    }

    private static Optional<NetworkNames> networkOf(Ipv4 address, SandboxView view, Map<String, NetworkNames> names) {
        return networks(view, names)
                .filter(known -> known.subnets().containing(address).isPresent())
                .findFirst();
    }

    private static Stream<NetworkNames> networks(SandboxView view, Map<String, NetworkNames> names) {
        return view.networks().stream().map(names::get).filter(Objects::nonNull);
    }

    private static Resolution pointer(
            byte[] address, DnsMessage.Query query, SandboxView view, Map<String, NetworkNames> names) {
        var network = networks(view, names)
                .flatMap(known -> known.ipv6().stream())
                .filter(ipv6 -> ipv6.contains(address))
                .findFirst();
        if (network.isEmpty()) {
            return outside(view);
        }
        var ipv4 = network.get().ipv4(address);
        return ipv4.isPresent() ? pointer(ipv4.get(), query, view, names) : new Unknown();
    }

    private static Resolution pointer(
            Ipv4 address, DnsMessage.Query query, SandboxView view, Map<String, NetworkNames> names) {
        var network = networkOf(address, view, names);
        if (network.isEmpty()) {
            return outside(view);
        }
        // A hostname is the answer only if it leads this client back to the same address, and to no other.
        var name = Stream.ofNullable(network.get().hostnames().get(address))
                .flatMap(hostname ->
                        Stream.of(hostname, hostname + "." + network.get().network()))
                .filter(hostname ->
                        addresses(LetterCase.lower(hostname), view, names).equals(Optional.of(List.of(address))))
                .findFirst()
                .orElse(network.get().pointers().get(address));
        if (name == null) {
            return new Unknown();
        }
        return query.type() == DnsMessage.TYPE_PTR ? new Pointer(name) : new Addresses(List.of());
    }

    private static Resolution outside(SandboxView view) {
        return view.forwards() ? new Forwarded() : new Unknown();
    }
}
