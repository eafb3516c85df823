package dev.muster.net.host;

import dev.muster.api.PortProtocol;
import dev.muster.net.link.Connections;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.DerivedIpv6;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.PublishedPort;
import dev.muster.net.plan.Slots;
import dev.muster.net.plan.UdpTargets;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the UDP flows to published ports follow the host's rules, for one version of IP. The host's other flows are
 * left alone. The overlay calls this class under its lock.
 */
final class PortFlows {
    private final NetworkNamespace host;
    private final HostLinks links;
    private final boolean ipv6;
    private Ports inForce = new Ports(new UdpTargets<>(Map.of(), Set.of()), Map.of(), List.of());
    private @Nullable Ports wanted;
    private boolean stale;

    /**
     * The published UDP ports, by number.
     *
     * @param addressed the addresses of those that are open on one address only
     * @param links the host's addresses on the links that lead to containers
     */
    private record Ports(UdpTargets<Integer> udp, Map<Integer, InetAddress> addressed, List<InterfaceAddress> links) {
        boolean isStale(Connections.Flow flow, Set<InetAddress> own) {
            if (flow.masqueraded() && !flow.redirected()) {
                // A container that sends from a published port gets what its peer sends there, even after its end.
                return isServed(flow.translatedSource(), own) && !allows(flow.translatedSource(), flow.source());
            }
            boolean toContainer = flow.redirected()
                    && container(flow.server()).stream()
                            .anyMatch(address -> links.stream().anyMatch(link -> link.contains(address)));
            return (toContainer || isServed(flow.destination(), own)) && !allows(flow.destination(), flow.server());
        }

        private boolean isServed(InetSocketAddress port, Set<InetAddress> own) {
            return udp.serves(port.getPort())
                    && isOpen(port)
                    && (own.contains(port.getAddress()) || port.getAddress().isLoopbackAddress());
        }

        private boolean isOpen(InetSocketAddress port) {
            return addressed.getOrDefault(port.getPort(), port.getAddress()).equals(port.getAddress());
        }

        private boolean allows(InetSocketAddress port, InetSocketAddress server) {
            return isOpen(port)
                    && container(server)
                            .filter(address -> udp.allows(port.getPort(), address, server.getPort()))
                            .isPresent();
        }

        private static Optional<Ipv4> container(InetSocketAddress end) {
            var octets = end.getAddress().getAddress();
            return octets.length == 4
                    ? Optional.of(Ipv4.of(octets))
                    : DerivedIpv6.of(octets).map(DerivedIpv6::address);
        }
    }

    PortFlows(NetworkNamespace host, HostLinks links, boolean ipv6) {
        this.host = host;
        this.links = links;
        this.ipv6 = ipv6;
    }

    /**
     * To be called when the rules for this state are in force.
     *
     * @param rewritten whether the rules may have been missing for a while
     */
    void follow(Ipv6Ports.Wanted now, boolean rewritten) {
        var state = now.state();
        var targets = new HashMap<PublishedPort, Slots>();
        state.hostPorts().forEach((port, to) -> targets.put(port, new Slots(List.of(to.address()), to.port())));
        state.mesh().entries().forEach((port, slots) -> {
            if (!slots.backends().isEmpty() || !targets.containsKey(port)) {
                targets.put(port, slots);
            }
        });
        var addressed = new HashMap<Integer, InetAddress>();
        udp(state.addressed()).forEach((port, address) -> addressed.put(port, InetAddress.ofLiteral(address)));
        var subnets = Stream.of(Stream.of(state.frame().egress()), now.bridges().stream(), now.ingress().stream())
                .flatMap(some -> some);
        wanted = new Ports(new UdpTargets<>(udp(targets), now.stopping()), addressed, subnets.toList());
        repair(rewritten);
    }

    /** Finishes what {@link #follow} could not, and starts again if the rules had to be rewritten. */
    void repair(boolean rewritten) {
        var next = wanted;
        stale |= rewritten;
        if (next == null) {
            return;
        }
        boolean any = !next.udp.targets().isEmpty() || !inForce.udp.targets().isEmpty();
        stale |= next.udp.outdates(inForce.udp) || !next.addressed.equals(inForce.addressed);
        if (any && stale) {
            var own = links.addresses(ipv6);
            host.run(() -> Connections.forgetDatagrams(ipv6, flow -> next.isStale(flow, own)));
        }
        stale = false;
        inForce = next;
    }

    private static <V> Map<Integer, V> udp(Map<PublishedPort, V> ports) {
        var found = new HashMap<Integer, V>();
        ports.forEach((port, value) -> {
            if (port.protocol() == PortProtocol.PROTOCOL_UDP) {
                found.put(port.port(), value);
            }
        });
        return found;
    }
}
