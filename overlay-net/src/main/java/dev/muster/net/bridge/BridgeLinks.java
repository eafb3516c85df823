package dev.muster.net.bridge;

import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.Subnet;
import dev.muster.net.link.Addresses;
import dev.muster.net.link.DerivedIpv6Requests;
import dev.muster.net.link.Errno;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.Ipv6Requests;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.Links;
import dev.muster.net.link.NetlinkRequest;
import dev.muster.net.link.NetlinkSocket;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.PeerEnd;
import dev.muster.net.link.PortOptions;
import dev.muster.net.link.Routes;
import dev.muster.net.plan.Mac;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The links of bridge and macvlan networks in the host's namespace. The bridges are in a group of links, so those that
 * users have named are recognised too. Not thread-safe: the overlay calls it under its lock.
 *
 * @param socket in the host's namespace
 * @param defaultMtu for networks that name none
 */
public record BridgeLinks(NetworkNamespace host, NetlinkSocket socket, String prefix, int defaultMtu) {

    /** The links of the host at one moment. */
    public record Listing(Map<String, Links.Link> byName) {
        private Optional<Links.Link> find(String name) {
            return Optional.ofNullable(byName.get(name));
        }
    }

    public Listing list() {
        return new Listing(Links.byName(socket));
    }

    /** The letter M, and the prefix as a number. */
    private int group() {
        return 'M' << 24 | Integer.parseInt(prefix, Character.MAX_RADIX);
    }

    private static int index(BridgeNetwork network) {
        return HostLinks.indexOf(network.gateways().getFirst().address());
    }

    /**
     * Creates a network's bridge, or its missing parts. Returns whether it was missing.
     *
     * @param derivedIpv6 whether the host serves containers over IPv6
     */
    public boolean ensure(BridgeNetwork network, boolean derivedIpv6, Listing links) {
        var name = network.link(prefix);
        int index = index(network);
        var mac = new Mac(network.gateways().getFirst().address());
        var present = links.find(name);
        if (isNameTaken(network, links)) {
            throw new KernelException(
                    "create bridge " + name, Errno.EEXIST, "another program has an interface with that name");
        }
        if (present.isEmpty()) {
            socket.execute(Links.bridgeInGroup(name, index, mac, network.mtu().orElse(defaultMtu), group()));
        }
        boolean ipv6 = host.call(() -> {
            HostLinks.memberSettings(name, present.isEmpty());
            if (network.subnet6().isPresent()) {
                Ipv6Requests.require(name);
                return true;
            }
            return derivedIpv6 && Ipv6Requests.enable(name);
        });
        var requests = new ArrayList<>(List.of(Links.up(index)));
        for (var gateway : network.gateways()) {
            requests.addAll(List.of(Addresses.add(index, gateway), Routes.connected(index, gateway)));
            if (ipv6 && derivedIpv6) {
                requests.add(DerivedIpv6Requests.address(index, gateway));
            }
        }
        if (ipv6) {
            requests.add(Ipv6Requests.linkLocal(index, mac));
        }
        network.subnet6()
                .ifPresent(subnet -> requests.add(Ipv6Requests.address(
                        index, Subnet.octets(network.gateway6().orElseThrow()), subnet.prefixBits())));
        socket.execute(requests);
        return present.isEmpty();
    }

    /** Whether a link that is not ours has the name of the network's bridge. */
    public boolean isNameTaken(BridgeNetwork network, Listing links) {
        return links.find(network.link(prefix))
                .filter(link -> link.group() != group())
                .isPresent();
    }

    /** Deletes our other bridges. Returns whether there were any. */
    public boolean removeAllBut(Collection<BridgeNetwork> kept, Listing links) {
        var names = kept.stream().map(network -> network.link(prefix)).collect(Collectors.toSet());
        var requests = links.byName.values().stream()
                .filter(link -> link.group() == group() && !names.contains(link.name()))
                .map(link -> Links.delete(link.name()))
                .toList();
        socket.execute(requests);
        return !requests.isEmpty();
    }

    /**
     * Gives a container its link in a network.
     *
     * @param publishes whether it has published ports
     */
    public void plug(BridgeEndpoint endpoint, boolean publishes, PeerEnd container) {
        var network = endpoint.network();
        if (network.isMacvlan()) {
            var parent = parent(network, list());
            var mode = network.option(NetworkDriver.MACVLAN_MODE).orElse("");
            socket.execute(Links.macvlan(parent, mode, network.mtu().orElse(parent.mtu()), container));
            return;
        }
        var address = endpoint.address().address();
        Links.createPort(
                socket,
                port(endpoint),
                HostLinks.indexOf(address),
                index(network),
                network.mtu().orElse(defaultMtu),
                container);
        socket.execute(options(endpoint, publishes));
    }

    /** Throws {@link KernelException} unless the host has the link on which a macvlan network is. */
    public void requireParent(BridgeNetwork network) {
        var _ = parent(network, list());
    }

    private static Links.Link parent(BridgeNetwork network, Listing links) {
        var name = network.option(NetworkDriver.PARENT).orElse("");
        return links.find(name)
                .orElseThrow(() -> new KernelException(
                        "use " + name + " as the parent of network " + network.name(),
                        Errno.ENODEV,
                        "create that interface first, or specify another one"));
    }

    /** Puts a container's port back on its bridge. False if the port is gone. */
    public boolean repair(BridgeEndpoint endpoint, boolean publishes, Listing links) {
        int bridge = index(endpoint.network());
        var port = links.find(port(endpoint));
        port.filter(link -> link.master() != bridge || !link.up())
                .ifPresent(link -> socket.execute(List.of(
                        Links.master(link.index(), bridge), Links.up(link.index()), options(endpoint, publishes))));
        return port.isPresent();
    }

    private NetlinkRequest options(BridgeEndpoint endpoint, boolean publishes) {
        return Links.port(
                port(endpoint),
                PortOptions.ofBridgeNetwork(publishes, !endpoint.network().icc()));
    }

    private String port(BridgeEndpoint endpoint) {
        return prefix + "b" + endpoint.address().address().hex();
    }
}
