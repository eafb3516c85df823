package dev.muster.net.link;

import static dev.muster.net.link.NetlinkRequest.Family.INET6;
import static dev.muster.net.link.NetlinkRequest.NLM_F_CREATE;
import static dev.muster.net.link.NetlinkRequest.NLM_F_EXCL;
import static dev.muster.net.link.NetlinkRequest.NLM_F_REPLACE;

import dev.muster.api.network.DualStack;
import dev.muster.api.network.Subnet;
import dev.muster.net.plan.Destination;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Requests about routes and the rules that choose between them: what {@code ip route} and {@code ip rule} do. */
public final class Routes {
    private static final int RTM_NEWROUTE = 24;
    static final int RTM_GETROUTE = 26;
    static final int RTM_NEWRULE = 32;
    static final int RTMSG = 12;
    static final int RT_TABLE_MAIN = 254;
    private static final int RTPROT_KERNEL = 2;
    private static final int RTPROT_STATIC = 4;
    private static final int RT_SCOPE_UNIVERSE = 0;
    private static final int RT_SCOPE_LINK = 253;
    private static final int RTN_UNICAST = 1;
    static final int FR_ACT_TO_TBL = 1;
    static final int RTA_DST = 1;
    static final int RTA_OIF = 4;
    private static final int RTA_GATEWAY = 5;
    private static final int RTA_PREFSRC = 7;
    private static final int RTA_METRICS = 8;
    private static final int RTA_TABLE = 15;
    private static final int RTAX_MTU = 2;
    static final int FRA_PRIORITY = 6;
    private static final int FRA_FWMARK = 10;
    private static final int FRA_TABLE = 15;
    private static final int FRA_FWMASK = 16;

    private static final String ADD_IPV6 = "add an IPv6 route through link ";

    private Routes() {}

    /** A unicast route of the main table with the link that it leaves by; on-link: without a gateway. */
    record Route(Subnet destination, int link, boolean onLink) {}

    static NetlinkRequest defaultRoute(Ipv4 gateway, int index, int table) {
        return via("set the default route via " + gateway, NLM_F_REPLACE, 0, table, gateway.octets(), index);
    }

    /** Sets the default route, or replaces it. */
    static NetlinkRequest replaceDefaultRoute(Ipv4 gateway, int index) {
        return via("set the default route to " + gateway, NLM_F_REPLACE, 0, RT_TABLE_MAIN, gateway.octets(), index);
    }

    static NetlinkRequest defaultRoute6(int index, byte[] gateway, int table) {
        return via(ADD_IPV6 + index, NLM_F_EXCL, 0, table, gateway, index);
    }

    static NetlinkRequest replaceDefaultRoute6(int index, byte[] gateway) {
        return via("set the IPv6 default route", NLM_F_REPLACE, 0, RT_TABLE_MAIN, gateway, index);
    }

    static NetlinkRequest through6(int index, byte[] prefix, int prefixBits, byte[] gateway) {
        return direct6(index, prefix, prefixBits).attribute(RTA_GATEWAY, gateway);
    }

    /** Gives a route an MTU. With 0 it has that of its link. */
    static NetlinkRequest withMtu(NetlinkRequest route, int mtu) {
        return route.nested(RTA_METRICS, metrics -> metrics.attribute(RTAX_MTU, mtu));
    }

    /** The same for IPv6. If less than its smallest MTU fits, VXLAN fragments the packets itself. */
    static NetlinkRequest withMtu6(NetlinkRequest route, int mtu) {
        return withMtu(route, mtu == 0 ? 0 : Math.max(mtu, DualStack.SMALLEST_MTU));
    }

    static NetlinkRequest direct6(int index, byte[] prefix, int prefixBits) {
        return route(ADD_IPV6 + index, NLM_F_REPLACE, prefixBits, RT_TABLE_MAIN, index)
                .family(INET6)
                .attribute(RTA_DST, prefix);
    }

    /** A route through a gateway of either version of IP. */
    private static NetlinkRequest via(String what, int mode, int prefixBits, int table, byte[] gateway, int index) {
        return route(what, mode, prefixBits, table, index)
                .family(family(gateway))
                .attribute(RTA_GATEWAY, gateway);
    }

    /** With {@code NLM_F_EXCL} as the mode, a route that exists stays. */
    private static NetlinkRequest route(String what, int mode, int prefixBits, int table, int index) {
        var request = new NetlinkRequest(what, RTM_NEWROUTE, NLM_F_CREATE | mode)
                .route(prefixBits, table, RTPROT_STATIC, RT_SCOPE_UNIVERSE, RTN_UNICAST)
                .attribute(RTA_OIF, index);
        return mode == NLM_F_EXCL ? request.tolerating(Errno.EEXIST) : request;
    }

    private static int family(byte[] address) {
        return address.length == Integer.BYTES ? NetlinkRequest.Family.INET : INET6;
    }

    static NetlinkRequest through(Ipv4 gateway, int index, Subnet subnet) {
        var what = "route " + subnet + " by " + gateway;
        return via(what, NLM_F_EXCL, subnet.prefixBits(), RT_TABLE_MAIN, gateway.octets(), index)
                .attribute(RTA_DST, Ipv4.of(subnet.first()).octets());
    }

    /** Replaces the default route with one through this link. */
    static NetlinkRequest replaceDefaultRoute(int index) {
        return new NetlinkRequest("route everything via link " + index, RTM_NEWROUTE, NLM_F_CREATE | NLM_F_REPLACE)
                .route(0, RT_TABLE_MAIN, RTPROT_STATIC, RT_SCOPE_LINK, RTN_UNICAST)
                .attribute(RTA_OIF, index);
    }

    /** Restores the route that comes with a link's address, in case it was removed. */
    public static NetlinkRequest connected(int index, InterfaceAddress address) {
        return direct(index, address.subnet(), address.address());
    }

    /** A subnet is reached on a link without a router. */
    static NetlinkRequest direct(int index, Subnet subnet, Ipv4 source) {
        return direct(index, subnet, source, NLM_F_EXCL);
    }

    static NetlinkRequest replaceDirect(int index, Subnet subnet, Ipv4 source) {
        return direct(index, subnet, source, NLM_F_REPLACE);
    }

    private static NetlinkRequest direct(int index, Subnet subnet, Ipv4 source, int mode) {
        return new NetlinkRequest("add the route to " + subnet + " on link " + index, RTM_NEWROUTE, NLM_F_CREATE | mode)
                .route(subnet.prefixBits(), RT_TABLE_MAIN, RTPROT_KERNEL, RT_SCOPE_LINK, RTN_UNICAST)
                .attribute(RTA_DST, Ipv4.of(subnet.first()).octets())
                .attribute(RTA_OIF, index)
                .attribute(RTA_PREFSRC, source.octets())
                .tolerating(Errno.EEXIST);
    }

    /** Packets whose mark has {@code mark} in the bits of {@code mask} follow {@code table}. */
    static NetlinkRequest markRule(int mark, int mask, int table) {
        return new NetlinkRequest("route mark " + mark + " via table " + table, RTM_NEWRULE, NLM_F_CREATE | NLM_F_EXCL)
                .route(0, table, 0, RT_SCOPE_UNIVERSE, FR_ACT_TO_TBL)
                .attribute(FRA_FWMARK, mark)
                .attribute(FRA_FWMASK, mask)
                .attribute(FRA_TABLE, table)
                .tolerating(Errno.EEXIST);
    }

    /** With a priority, the same rule is not added twice. */
    static NetlinkRequest markRule(int mark, int mask, int table, int family, int priority) {
        return markRule(mark, mask, table).family(family).attribute(FRA_PRIORITY, priority);
    }

    /** Sends the packets that have exactly this mark to a gateway, before all other rules. The mark also names their table. */
    static List<NetlinkRequest> ofMark(int mark, byte[] gateway, int index) {
        return List.of(
                via("add the route of mark " + mark, NLM_F_EXCL, 0, 0, gateway, index)
                        .attribute(RTA_TABLE, mark),
                markRule(mark, -1, mark, family(gateway), 1));
    }

    /** The unicast routes through some links, in both versions of IP and in all tables: VPNs have their own. */
    static List<Destination> destinations(NetlinkSocket socket, IntPredicate links) {
        var found = new ArrayList<Destination>();
        for (int family : List.of(NetlinkRequest.Family.INET, NetlinkRequest.Family.INET6)) {
            var request = new NetlinkRequest("list routes", RTM_GETROUTE, 0)
                    .route(0, 0, 0, 0, 0)
                    .family(family);
            for (var reply : socket.dump(request, RTMSG)) {
                // A kernel without IPv6 answers with the routes of all other families.
                if (reply.byteAt(0) == family
                        && reply.byteAt(7) == RTN_UNICAST
                        && links.test(reply.number(RTA_OIF).orElse(0))) {
                    reply.bytes(RTA_DST)
                            .ifPresent(first -> found.add(new Destination(
                                    Connections.address(first),
                                    reply.byteAt(1),
                                    reply.bytes(RTA_GATEWAY).isPresent())));
                }
            }
        }
        return found;
    }

    /** The routes of the main table, without default routes. */
    static List<Route> list(NetlinkSocket socket) {
        var routes = new ArrayList<Route>();
        var request = new NetlinkRequest("list routes", RTM_GETROUTE, 0).route(0, 0, 0, 0, 0);
        for (var reply : socket.dump(request, RTMSG)) {
            if (reply.byteAt(4) == RT_TABLE_MAIN && reply.byteAt(7) == RTN_UNICAST && reply.byteAt(1) > 0) {
                reply.bytes(RTA_DST)
                        .ifPresent(destination -> routes.add(new Route(
                                new Subnet(Ipv4.of(destination).number(), reply.byteAt(1)),
                                reply.number(RTA_OIF).orElse(0),
                                reply.byteAt(6) != RT_SCOPE_UNIVERSE)));
            }
        }
        return routes;
    }
}
