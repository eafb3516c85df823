package dev.muster.net.link;

import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Ipv6Addresses;
import dev.muster.net.plan.Mac;
import dev.muster.net.plan.Subnets;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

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

    public SandboxLinks() {
        requests.add(Links.up(LOOPBACK_INDEX));
    }

    public void address(int position, InterfaceAddress address) {
        requests.add(Links.up(index(position)));
        requests.add(Addresses.add(index(position), address));
    }

    /** Adds routes to the network's other subnets, which are on the same link. */
    public void otherSubnets(int position, Ipv4 address, Subnets subnets) {
        subnets.others(address).forEach(subnet -> requests.add(Routes.direct(index(position), subnet, address)));
    }

    /** Gives a link its IPv6 address, and sends the packets for the network's subnet to the node's bridge. */
    public void ipv6(int position, Ipv6Addresses ipv6, Ipv4 own, Ipv4 node) {
        Ipv6Requests.require(name(position));
        requests.add(Ipv6Requests.addressWithoutRoute(index(position), ipv6.octets(own), ipv6.prefixBits()));
        var router = InetAddress.ofLiteral(IPV6_ROUTER).getAddress();
        requests.add(Ipv6Requests.neighbour(index(position), router, new Mac(node)));
        requests.add(Ipv6Requests.route(index(position), ipv6.prefix(), ipv6.prefixBits(), router));
    }

    /** Removes a link, together with its other end, its addresses and its routes. */
    public void remove(int position) {
        requests.add(Links.delete(name(position)));
    }

    public void defaultRoute(int position, Ipv4 gateway) {
        requests.add(Routes.defaultRoute(gateway, index(position)));
    }

    /**
     * Routes packets that have {@code mark} in the bits of {@code mask} through {@code gateway}, whatever their
     * destination.
     */
    public void markedRoute(int position, Ipv4 gateway, int mark, int mask, int table) {
        requests.add(Routes.defaultRoute(gateway, index(position), table));
        requests.add(Routes.markRule(mark, mask, table));
    }

    /** Lets the container answer clients that come over IPv6 by this link. */
    public void answerIpv6(int position, InterfaceAddress address, Ipv4 gateway, int table) {
        if (Ipv6Requests.enable(name(position))) {
            requests.add(DerivedIpv6Requests.address(index(position), address));
            requests.addAll(DerivedIpv6Requests.replyRoute(index(position), address.address(), gateway, table));
        }
    }

    public void execute() {
        try (var socket = NetlinkSocket.open()) {
            socket.execute(requests);
        }
    }
}
