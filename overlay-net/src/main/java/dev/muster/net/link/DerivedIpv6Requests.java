package dev.muster.net.link;

import static dev.muster.net.link.NetlinkRequest.Family.INET6;
import static dev.muster.net.link.NetlinkRequest.NLM_F_CREATE;
import static dev.muster.net.link.NetlinkRequest.NLM_F_EXCL;

import dev.muster.net.plan.DerivedIpv6;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Requests about the IPv6 addresses that are derived from our IPv4 addresses. Each is idempotent. */
public final class DerivedIpv6Requests {
    private static final int FRA_SRC = 2;
    private static final int FRA_SPORT_RANGE = 23;

    private DerivedIpv6Requests() {}

    public static NetlinkRequest address(int index, InterfaceAddress address) {
        return Ipv6Requests.address(
                index, derived(address.address()), DerivedIpv6.PREFIX_BITS + address.prefixLength());
    }

    /** Whether any link has an IPv6 address that clients could call. */
    static boolean anyGlobalAddress(NetlinkSocket socket) {
        return Ipv6Requests.globalAddresses(socket, link -> link < HostLinks.FIRST_OWN_INDEX).stream()
                .anyMatch(address -> DerivedIpv6.of(address).isEmpty());
    }

    static NetlinkRequest neighbour(int index, Ipv4 address, Mac mac) {
        return Neighbours.neighbour6(index, derived(address), mac);
    }

    static NetlinkRequest removeNeighbour(int index, Ipv4 address) {
        return Neighbours.removeNeighbour6(index, derived(address));
    }

    static Set<Ipv4> neighbours(NetlinkSocket socket, int index) {
        return Neighbours.neighbours6(socket, index).stream()
                .flatMap(address -> DerivedIpv6.of(address).stream())
                .map(DerivedIpv6::address)
                .collect(Collectors.toSet());
    }

    /** A route for sockets that have a port. A TCP client has none yet when it looks for its route. */
    static List<NetlinkRequest> replyRoute(int index, Ipv4 own, Ipv4 gateway, int table) {
        var anyPort = ByteBuffer.allocate(4)
                .order(ByteOrder.nativeOrder())
                .putShort((short) 1)
                .putShort((short) 65_534);
        return List.of(
                Routes.defaultRoute6(index, derived(gateway), table),
                rule(table)
                        .sourceLength(128)
                        .attribute(FRA_SRC, derived(own))
                        .attribute(FRA_SPORT_RANGE, anyPort.array()));
    }

    private static NetlinkRequest rule(int table) {
        return new NetlinkRequest(
                        "route IPv6 replies via table " + table, Routes.RTM_NEWRULE, NLM_F_CREATE | NLM_F_EXCL)
                .route(0, table, 0, 0, Routes.FR_ACT_TO_TBL)
                .family(INET6)
                .attribute(Routes.FRA_PRIORITY, table)
                .tolerating(Errno.EEXIST);
    }

    static byte[] derived(Ipv4 address) {
        return new DerivedIpv6(address).octets();
    }
}
