package dev.muster.net.link;

import dev.muster.api.network.Subnet;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Ipv6Addresses;
import dev.muster.net.plan.Mac;
import dev.muster.net.plan.Subnets;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A container's side of its network: loopback, addresses, routes. Made on a thread inside the container's namespace and
 * used there. Requests are collected, then carried out together.
 */
public final class SandboxLinks {
    private static final int LOOPBACK_INDEX = 1;
    /** The first index that we use, above those of links that the kernel creates by itself. */
    private static final int FIRST_INDEX = 100;

    /** Only names the neighbour entry of the bridge: no link has this address. */
    private static final String IPV6_ROUTER = "fe80::1";

    private final List<NetlinkRequest> requests = new ArrayList<>();
    private final Set<Integer> withIpv6 = new HashSet<>();

    /** Settings that must precede the links. IPv6 is off on them until a network needs it. */
    public static void settings() {
        Sysctl.writeIfPresent("ipv6/conf/default/disable_ipv6", 1);
    }

    /** Accepts clients' packets on a link even if the route to the clients uses another link. */
    public static void acceptFromAnywhere(String link) {
        Sysctl.write("ipv4/conf/all/rp_filter", 0);
        Sysctl.write("ipv4/conf/" + link + "/rp_filter", 0);
    }

    /** Lets an accepted TCP socket keep the mark of its first packet, and with it the route for marked packets. */
    public static void inheritMarks() {
        Sysctl.write("ipv4/tcp_fwmark_accept", 1);
    }

    /** The index of the container's interface at a position. */
    public static int index(int position) {
        return FIRST_INDEX + position;
    }

    public static String name(int position) {
        return "eth" + position;
    }

    /** One of the container's interfaces. */
    public record Link(int position, int index) {
        public static Link at(int position) {
            return new Link(position, SandboxLinks.index(position));
        }

        /** A macvlan link needs an index that no link of the host has, so the index follows from the address. */
        public static Link of(int position, Ipv4 address) {
            int half = HostLinks.FIRST_OWN_INDEX / 2;
            return new Link(position, half | (address.bits() & (half - 1)));
        }
    }

    /** The indexes of the links in the calling thread's namespace. */
    public static Set<Integer> present() {
        try (var socket = NetlinkSocket.open()) {
            return Links.list(socket).stream().map(Links.Link::index).collect(Collectors.toSet());
        }
    }

    public SandboxLinks() {
        requests.add(Links.up(LOOPBACK_INDEX));
    }

    public void address(int position, InterfaceAddress address) {
        requests.add(Links.up(index(position)));
        requests.add(Addresses.add(index(position), address));
    }

    /**
     * Sets the routes to all subnets of a network, which are on the same link.
     *
     * @param mtu of the routes, here and below; 0: that of the link
     */
    public void subnets(int position, Ipv4 address, Subnets subnets, int mtu) {
        subnets.all()
                .forEach(subnet ->
                        requests.add(Routes.withMtu(Routes.replaceDirect(index(position), subnet, address), mtu)));
    }

    /** Gives a link its IPv6 address, and sends the packets for the network's subnet to the node's bridge. */
    public void ipv6(int position, Ipv6Addresses ipv6, Ipv4 own, Ipv4 node, int mtu) {
        Ipv6Requests.require(name(position));
        withIpv6.add(index(position));
        requests.add(Ipv6Requests.addressWithoutRoute(index(position), ipv6.octets(own), ipv6.prefixBits()));
        var router = InetAddress.ofLiteral(IPV6_ROUTER).getAddress();
        requests.add(Neighbours.neighbour6(index(position), router, new Mac(node)));

        requests.add(Routes.withMtu6(Routes.through6(index(position), ipv6.prefix(), ipv6.prefixBits(), router), mtu));
    }

    /** Gives a link in a bridge or macvlan network its IPv4 address. */
    public void announcedAddress(Link link, InterfaceAddress own, Subnets subnets) {
        // Neighbours may remember another hardware address for the same address.
        Sysctl.write("ipv4/conf/" + name(link.position) + "/arp_notify", 1);
        requests.add(Addresses.add(link.index, own));
        requests.add(Links.up(link.index));
        subnets.others(own.address()).forEach(subnet -> requests.add(Routes.direct(link.index, subnet, own.address())));
    }

    /** The same for IPv6. */
    public void announcedAddress(Link link, Mac mac, BigInteger address, int prefixBits) {
        Ipv6Requests.require(name(link.position));
        withIpv6.add(link.index);
        Sysctl.write("ipv6/conf/" + name(link.position) + "/ndisc_notify", 1);
        requests.add(Ipv6Requests.linkLocal(link.index, mac));
        requests.add(Ipv6Requests.address(link.index, Subnet.octets(address), prefixBits));
    }

    /** Adds the link-local addresses that the user has named. */
    public void linkLocal(Link link, List<String> addresses) {
        for (var address : addresses) {
            if (address.contains(":")) {
                Ipv6Requests.require(name(link.position));
                withIpv6.add(link.index);
                requests.add(Ipv6Requests.address(
                        link.index, InetAddress.ofLiteral(address).getAddress(), Ipv6Requests.ADDRESS_BITS / 2));
            } else {
                requests.add(Addresses.add(link.index, InterfaceAddress.parse(address + "/16")));
            }
        }
    }

    public void resize(int position, int mtu) {
        requests.add(Links.resize(name(position), mtu));
    }

    /** Removes a link, together with its other end, its addresses and its routes. */
    public void remove(int position) {
        requests.add(Links.delete(name(position)));
    }

    public void defaultRoute(Link link, Ipv4 gateway) {
        requests.add(Routes.replaceDefaultRoute(gateway, link.index));
    }

    public void defaultRoute(Link link, BigInteger gateway) {
        requests.add(Routes.replaceDefaultRoute6(link.index, Subnet.octets(gateway)));
    }

    /** Sends the packets for the link's own subnet to the gateway too. The routes to its two halves take precedence. */
    public void allThroughGateway(Link link, InterfaceAddress gateway) {
        var subnet = gateway.subnet();
        for (long address : List.of(subnet.first(), subnet.last())) {
            requests.add(Routes.through(gateway.address(), link.index, new Subnet(address, subnet.prefixBits() + 1)));
        }
    }

    /**
     * Routes packets that have {@code mark} in the bits of {@code mask} through {@code gateway}, whatever their
     * destination.
     */
    public void markedRoute(int position, Ipv4 gateway, int mark, int mask, int table, int mtu) {
        requests.add(Routes.withMtu(Routes.defaultRoute(gateway, index(position), table), mtu));
        requests.add(Routes.markRule(mark, mask, table));
    }

    /** Sends the packets that have exactly this mark to a host on the link. */
    public void routeBack(int position, int mark, Ipv4 host, boolean ipv6) {
        int index = index(position);
        requests.add(
                ipv6 ? DerivedIpv6Requests.neighbour(index, host, new Mac(host)) : Neighbours.neighbour(index, host));
        requests.addAll(Routes.ofMark(mark, ipv6 ? DerivedIpv6Requests.derived(host) : host.octets(), index));
    }

    /** Lets the container answer clients that come over IPv6 by this link. False if the link cannot have IPv6. */
    public boolean answerIpv6(Link link, InterfaceAddress address, Ipv4 gateway, int table) {
        return deriveIpv6(link, address, gateway)
                && requests.addAll(DerivedIpv6Requests.replyRoute(link.index, address.address(), gateway, table));
    }

    /** The rule of {@link #markedRoute} for IPv6. */
    public void markedIpv6(int mark, int mask, int table) {
        requests.add(Routes.markRule(mark, mask, table, NetlinkRequest.Family.INET6, table));
    }

    /** Lets the container reach the outside over IPv6 by this link. */
    public void reachIpv6(Link link, InterfaceAddress address, Ipv4 gateway) {
        if (deriveIpv6(link, address, gateway)) {
            requests.add(Routes.replaceDefaultRoute6(link.index, DerivedIpv6Requests.derived(gateway)));
        }
    }

    private boolean deriveIpv6(Link link, InterfaceAddress address, Ipv4 gateway) {
        boolean possible = Ipv6Requests.enable(name(link.position));
        if (possible) {
            withIpv6.add(link.index);
            requests.add(DerivedIpv6Requests.address(link.index, address));
            requests.add(DerivedIpv6Requests.neighbour(link.index, gateway, new Mac(gateway)));
        }
        return possible;
    }

    public void execute() {
        try (var socket = NetlinkSocket.open()) {
            socket.execute(requests);
            if (!withIpv6.isEmpty()) {
                Ipv6Requests.awaitAddresses(socket, withIpv6::contains);
            }
        }
    }
}
