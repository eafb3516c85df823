package dev.muster.net.link;

import dev.muster.api.network.DualStack;
import dev.muster.api.network.Subnet;
import dev.muster.net.plan.Destination;
import dev.muster.net.plan.HostRoutes;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The links in the host's own namespace: the egress bridge with a port for each container that reaches the outside, and
 * the host's link into the ingress network. Not thread-safe: the overlay calls it under its lock.
 */
public final class HostLinks implements AutoCloseable {
    /** The links with this or a higher index are ours. */
    static final int FIRST_OWN_INDEX = 0x40000000;

    /** Linux keeps 15 characters of a name. */
    private static final String EGRESS = "-egress";

    private static final String INGRESS = "-ingress";
    private static final String EGRESS_PORT = "e";

    private final NetworkNamespace host;
    private final NetlinkSocket socket;
    private final String prefix;
    /** Ports that an earlier daemon made may have other options. */
    private boolean portsConfigured;

    /** The containers whose ports are not isolated. */
    private Set<Ipv4> hairpins = Set.of();

    /** The egress bridge's index at the last check. */
    private int egressBridge;

    /** The MTU of the egress bridge and its ports at the last check. */
    private int egressMtu;

    private HostLinks(NetworkNamespace host, NetlinkSocket socket, String prefix) {
        this.host = host;
        this.socket = socket;
        this.prefix = prefix;
    }

    /** Opens it; {@code prefix} starts the names of all links made here. */
    public static HostLinks open(NetworkNamespace host, String prefix) {
        return new HostLinks(host, host.call(NetlinkSocket::open), prefix);
    }

    public NetlinkSocket socket() {
        return socket;
    }

    public String egressLink() {
        return prefix + EGRESS;
    }

    public String ingressLink() {
        return prefix + INGRESS;
    }

    /** MTU of the link that has this address; absent: none has it. */
    public Optional<Integer> mtuOf(Ipv4 address) {
        return linkOf(address).map(Links.Link::mtu);
    }

    private Optional<Links.Link> linkOf(Ipv4 address) {
        var links = Links.list(socket);
        return Addresses.list(socket).stream()
                .filter(candidate -> candidate.address().address().equals(address))
                .flatMap(found -> links.stream().filter(link -> link.index() == found.index()))
                .findFirst();
    }

    /** The addresses of the host's links, in one version of IP. */
    public Set<InetAddress> addresses(boolean ipv6) {
        var octets = ipv6
                ? Ipv6Requests.globalAddresses(socket, _ -> true).stream()
                : Addresses.list(socket).stream()
                        .map(one -> one.address().address().octets());
        return octets.map(Connections::address).collect(Collectors.toSet());
    }

    /** The host's routes, without those through the egress bridge. */
    public HostRoutes routes() {
        var own = index(egressLink());
        return new HostRoutes(Routes.list(socket).stream()
                .filter(route -> own.filter(index -> index == route.link()).isEmpty())
                .map(route -> new HostRoutes.Route(route.destination(), route.onLink()))
                .toList());
    }

    /** The routes that do not lead through our own links. */
    public List<Destination> foreignRoutes() {
        var own = Links.list(socket).stream()
                .filter(link -> link.name().equals(egressLink()) || link.name().equals(ingressLink()))
                .map(Links.Link::index)
                .toList();
        return Routes.destinations(socket, link -> link < FIRST_OWN_INDEX && !own.contains(link));
    }

    /** The subnet of the egress bridge, if an earlier daemon has made one. */
    public Optional<Subnet> egressSubnet() {
        return index(egressLink())
                .flatMap(bridge -> Addresses.list(socket).stream()
                        .filter(address -> address.index() == bridge)
                        .map(address -> address.address().subnet())
                        .findFirst());
    }

    /** The name of the link that has this address. */
    public Optional<String> nameOf(Ipv4 address) {
        return linkOf(address).map(Links.Link::name);
    }

    /** Whether the host has a bridge that is not ours, as Docker and libvirt make them. */
    public boolean hasOtherBridge() {
        return Links.list(socket).stream()
                .anyMatch(link -> link.kind().equals(Optional.of("bridge"))
                        && !link.name().equals(egressLink()));
    }

    /**
     * Creates the egress bridge, or its missing parts. It also raises the limit of learned neighbours: all namespaces
     * of a machine share that limit, and each container learns the neighbours that it talks to, so the default of 1024
     * is soon used up.
     *
     * @param mtu applies while the bridge has no ports: it would drop packets for a port with a smaller one
     * @return whether the bridge was missing
     */
    public boolean ensureEgress(InterfaceAddress gateway, int mtu) {
        var name = egressLink();
        boolean missing = index(name).isEmpty();
        if (missing) {
            socket.execute(Links.bridge(name, 0, new Mac(gateway.address()), mtu));
        }
        var links = Links.byName(socket);
        var present = Objects.requireNonNull(links.get(name), "the egress bridge has just been deleted");
        int bridge = present.index();
        egressBridge = bridge;
        egressMtu = links.values().stream()
                .filter(link -> link.master() == bridge)
                .mapToInt(Links.Link::mtu)
                .min()
                .orElse(mtu);
        if (present.mtu() != egressMtu) {
            socket.execute(Links.resize(name, egressMtu));
        }
        for (var address : Addresses.list(socket)) {
            if (address.index() == bridge && !address.address().equals(gateway)) {
                socket.execute(Addresses.remove(bridge, address.address()));
            }
        }
        socket.execute(List.of(Links.up(bridge), Addresses.add(bridge, gateway), Routes.connected(bridge, gateway)));
        host.run(() -> {
            Sysctl.raiseIfPresent("ipv4/neigh/default/gc_thresh1", 8192);
            Sysctl.raiseIfPresent("ipv4/neigh/default/gc_thresh2", 32768);
            Sysctl.raiseIfPresent("ipv4/neigh/default/gc_thresh3", 65536);
            memberSettings(name, missing);
        });
        return missing;
    }

    /** Gives a container its port on the egress bridge. */
    public void plugEgress(Ipv4 address, PeerEnd container) {
        Links.createPort(socket, egressPort(address), indexOf(address), egressBridge, egressMtu, container);
        socket.execute(member(address, container.mac(), egressBridge));
    }

    /**
     * The entries that lead to a container's port and to no other. Nothing is flooded, and no other container can claim
     * the address.
     */
    private List<NetlinkRequest> member(Ipv4 address, Mac mac, int bridge) {
        int port = indexOf(address);
        return List.of(
                options(address, hairpins), Neighbours.atPort(port, mac), Neighbours.neighbour(bridge, address, mac));
    }

    private NetlinkRequest options(Ipv4 address, Set<Ipv4> open) {
        return Links.port(
                egressPort(address), open.contains(address) ? PortOptions.EGRESS_PUBLISHER : PortOptions.EGRESS_MEMBER);
    }

    /** Opens the ports of these containers for frames from the same bridge, and isolates all others. */
    public void hairpins(Set<Ipv4> open) {
        // A port that is gone or detached gets its options when it is repaired.
        socket.execute(Stream.concat(open.stream(), hairpins.stream())
                .filter(address -> open.contains(address) != hairpins.contains(address))
                .map(address -> options(address, open).tolerating(Errno.ENODEV, Errno.EOPNOTSUPP))
                .toList());
        hairpins = open;
    }

    /** The names of all ports of the egress bridge, as a pattern of nftables. */
    public String egressPortNames() {
        return prefix + EGRESS_PORT + "*";
    }

    /**
     * Reattaches ports that were detached from the egress bridge.
     *
     * @param held the addresses of the containers that should have a port
     * @return the addresses that have no port
     */
    public SortedSet<Ipv4> repairEgress(Map<Ipv4, Mac> held) {
        var links = Links.byName(socket);
        int bridge = Objects.requireNonNull(links.get(egressLink()), "the egress bridge has just been deleted")
                .index();
        var known = new HashSet<>(Neighbours.neighbours(socket, bridge));
        var forwarded = new HashSet<Ipv4>();
        for (var entry : Neighbours.forwarding(socket)) {
            if (entry.ofBridge() && entry.port() == indexOf(entry.mac().address())) {
                forwarded.add(entry.mac().address());
            }
        }
        var lost = new TreeSet<Ipv4>();
        for (var member : held.entrySet()) {
            var address = member.getKey();
            var port = links.get(egressPort(address));
            if (port == null) {
                lost.add(address);
            } else if (!portsConfigured
                    || port.master() != bridge
                    || !port.up()
                    || !known.contains(address)
                    || !forwarded.contains(address)) {
                // A container may end at any moment.
                socket.execute(List.of(
                        Links.master(port.index(), bridge).tolerating(Errno.ENODEV),
                        Links.up(port.index()).tolerating(Errno.ENODEV)));
                var entries = member(address, member.getValue(), bridge);
                entries.forEach(request -> request.tolerating(Errno.ENODEV, Errno.EINVAL));
                socket.execute(entries);
            }
        }
        portsConfigured = true;
        return lost;
    }

    /** Removes the entries of a container's port, which is about to disappear with its namespace. */
    public void withdrawEgress(Ipv4 address) {
        socket.execute(
                Neighbours.removeNeighbour(egressBridge, address).tolerating(Errno.ENOENT, Errno.ENODEV, Errno.EINVAL));
    }

    /** The addresses of the containers that have a port on the egress bridge. */
    public SortedSet<Ipv4> egressPorts() {
        var ports = Pattern.compile(Pattern.quote(prefix + EGRESS_PORT) + "([0-9a-f]{8})");
        var addresses = new TreeSet<Ipv4>();
        for (var link : Links.list(socket)) {
            var matcher = ports.matcher(link.name());
            if (matcher.matches()) {
                addresses.add(new Ipv4(Integer.parseUnsignedInt(matcher.group(1), 16)));
            }
        }
        return addresses;
    }

    /** Deletes a container's port, if it exists. This is slow: see {@code Leftovers}. */
    public void unplugEgress(Ipv4 address) {
        socket.execute(Links.delete(egressPort(address)));
    }

    /**
     * The host's address in one of its own networks that would become unreachable if the host joined the ingress
     * network with this address. Empty if there is none, or if the host is already a member.
     */
    public Optional<Ipv4> addressCutOffBy(InterfaceAddress member) {
        return index(ingressLink()).isPresent()
                ? Optional.empty()
                : Addresses.list(socket).stream()
                        .map(Addresses.LinkAddress::address)
                        .filter(own -> member.contains(own.address()) && own.prefixLength() < member.prefixLength())
                        .map(InterfaceAddress::address)
                        .findFirst();
    }

    /**
     * Makes the host a member of the ingress network, with the node's address there. Returns true if it was not a
     * member.
     */
    public boolean joinIngress(OverlayBridge ingress) {
        var name = ingressLink();
        var address = ingress.shape().nodeAddress();
        var mac = new Mac(address.address());
        var present = Links.find(socket, name);
        boolean missing = present.flatMap(Links.Link::mac).filter(mac::equals).isEmpty();
        if (missing) {
            socket.execute(Links.delete(name));
            ingress.plugHost(host, name);
        } else {
            ingress.holdHost();
        }
        if (!missing && present.orElseThrow().mtu() != ingress.shape().mtu()) {
            socket.execute(Links.resize(name, ingress.shape().mtu()));
            // The kernel forgets a link's IPv6 settings below 1280 bytes.
            if (present.orElseThrow().mtu() < DualStack.SMALLEST_MTU) {
                host.run(() -> memberSettings(name, true));
            }
        }
        int link = index(name).orElseThrow();
        socket.execute(List.of(Links.up(link), Addresses.add(link, address), Routes.connected(link, address)));
        host.run(() -> memberSettings(name, missing));
        return missing;
    }

    public void leaveIngress() {
        socket.execute(Links.delete(ingressLink()));
    }

    /** Removes every link that an overlay with this prefix has made in the host's namespace. */
    public void removeAll() {
        egressPorts().forEach(this::unplugEgress);
        socket.execute(List.of(Links.delete(ingressLink()), Links.delete(egressLink())));
    }

    @Override
    public void close() {
        socket.close();
    }

    private String egressPort(Ipv4 address) {
        return prefix + EGRESS_PORT + address.hex();
    }

    /**
     * The kernel accepts our index for a container's end only if we also choose the index of the other end. This index
     * is far above the kernel's own choices. The subnets of the bridges in one namespace do not overlap, so the indexes do not
     * collide.
     */
    public static int indexOf(Ipv4 address) {
        return FIRST_OWN_INDEX | (address.bits() & (FIRST_OWN_INDEX - 1));
    }

    private Optional<Integer> index(String name) {
        return Links.find(socket, name).map(Links.Link::index);
    }

    /** Lets the host itself call published ports at 127.0.0.1, and keeps it unreachable by link-local IPv6. */
    public static void memberSettings(String link, boolean isNew) {
        Sysctl.write("ipv4/conf/" + link + "/route_localnet", 1);
        Sysctl.write("ipv4/conf/" + link + "/send_redirects", 0);
        if (isNew) {
            Sysctl.writeIfPresent("ipv6/conf/" + link + "/disable_ipv6", 1);
        }
    }
}
