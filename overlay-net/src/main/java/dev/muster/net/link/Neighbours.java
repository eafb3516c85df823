package dev.muster.net.link;

import static dev.muster.net.link.NetlinkRequest.Family.BRIDGE;
import static dev.muster.net.link.NetlinkRequest.Family.INET;
import static dev.muster.net.link.NetlinkRequest.Family.INET6;
import static dev.muster.net.link.NetlinkRequest.NLM_F_CREATE;
import static dev.muster.net.link.NetlinkRequest.NLM_F_REPLACE;

import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Requests about the location of addresses: neighbours ({@code ip neighbour}: address → hardware address) and
 * forwarding entries ({@code bridge fdb}: hardware address → port or remote host).
 */
final class Neighbours {
    private static final int RTM_NEWNEIGH = 28;
    private static final int RTM_DELNEIGH = 29;
    static final int RTM_GETNEIGH = 30;
    static final int NDMSG = 12;
    static final int NDA_DST = 1;
    static final int NDA_LLADDR = 2;
    private static final int NDA_MASTER = 9;
    private static final int NTF_SELF = 2;
    private static final int NTF_MASTER = 4;
    private static final int NUD_PERMANENT = 0x80;
    /** For the bridge (NOARP): a fixed entry that is not the host's own; for vxlan (REACHABLE): a valid one. */
    private static final int NUD_STATIC = 0x42;

    private static final int REPLACE = NLM_F_CREATE | NLM_F_REPLACE;

    private Neighbours() {}

    /** A forwarding entry: of the bridge (by port), or of the vxlan device itself (by remote host). */
    record Forwarding(int port, Mac mac, boolean ofBridge, Optional<Ipv4> remote) {}

    static NetlinkRequest neighbour(int index, Ipv4 address) {
        return neighbour(index, address, new Mac(address));
    }

    static NetlinkRequest neighbour(int index, Ipv4 address, Mac mac) {
        return add("add neighbour " + address + " to link " + index, INET, index, address.octets(), mac);
    }

    static NetlinkRequest neighbour6(int index, byte[] address, Mac mac) {
        return add("add the IPv6 neighbour at " + mac, INET6, index, address, mac);
    }

    private static NetlinkRequest add(String what, int family, int index, byte[] address, Mac mac) {
        return new NetlinkRequest(what, RTM_NEWNEIGH, REPLACE)
                .neighbour(family, index, NUD_PERMANENT, 0)
                .attribute(NDA_DST, address)
                .attribute(NDA_LLADDR, mac.octets());
    }

    static NetlinkRequest removeNeighbour(int index, Ipv4 address) {
        return remove("remove neighbour " + address + " from link " + index, INET, index, address.octets());
    }

    static NetlinkRequest removeNeighbour6(int index, byte[] address) {
        return remove("remove an IPv6 neighbour from link " + index, INET6, index, address);
    }

    private static NetlinkRequest remove(String what, int family, int index, byte[] address) {
        return new NetlinkRequest(what, RTM_DELNEIGH, 0)
                .neighbour(family, index, 0, 0)
                .attribute(NDA_DST, address)
                .tolerating(Errno.ENOENT);
    }

    /** Forwards frames for this address to a port of the bridge. */
    static NetlinkRequest atPort(int port, Mac mac) {
        return new NetlinkRequest("forward " + mac + " to port " + port, RTM_NEWNEIGH, REPLACE)
                .neighbour(BRIDGE, port, NUD_STATIC, NTF_MASTER)
                .attribute(NDA_LLADDR, mac.octets());
    }

    /** Forwards frames for this address through the vxlan device to a remote host. */
    static NetlinkRequest atHost(int vxlan, Ipv4 address, Ipv4 host) {
        return new NetlinkRequest("forward " + address + " to host " + host, RTM_NEWNEIGH, REPLACE)
                .neighbour(BRIDGE, vxlan, NUD_STATIC, NTF_SELF | NTF_MASTER)
                .attribute(NDA_LLADDR, new Mac(address).octets())
                .attribute(NDA_DST, host.octets());
    }

    /** On a vxlan device without a bridge: sends the frames for a host's own hardware address to that host. */
    static NetlinkRequest toHost(int vxlan, Ipv4 host) {
        return new NetlinkRequest("forward to host " + host, RTM_NEWNEIGH, REPLACE)
                .neighbour(BRIDGE, vxlan, NUD_STATIC, NTF_SELF)
                .attribute(NDA_LLADDR, new Mac(host).octets())
                .attribute(NDA_DST, host.octets());
    }

    static NetlinkRequest removeFromPort(int port, Ipv4 address) {
        return forget(port, address, NTF_MASTER);
    }

    static NetlinkRequest removeFromHost(int vxlan, Ipv4 address) {
        return forget(vxlan, address, NTF_SELF);
    }

    private static NetlinkRequest forget(int port, Ipv4 address, int flags) {
        return new NetlinkRequest("stop forwarding " + address + " to port " + port, RTM_DELNEIGH, 0)
                .neighbour(BRIDGE, port, 0, flags)
                .attribute(NDA_LLADDR, new Mac(address).octets())
                .tolerating(Errno.ENOENT);
    }

    /** The addresses that have a permanent neighbour entry on a link. */
    static List<Ipv4> neighbours(NetlinkSocket socket, int index) {
        return list("list neighbours", INET, socket, index).stream()
                .map(Ipv4::of)
                .toList();
    }

    static List<byte[]> neighbours6(NetlinkSocket socket, int index) {
        return list("list IPv6 neighbours", INET6, socket, index);
    }

    /** The permanent neighbours of a link that have hardware addresses of ours. */
    static Map<Ipv4, Mac> macs(NetlinkSocket socket, int index) {
        var macs = new HashMap<Ipv4, Mac>();
        permanent("list neighbours", INET, socket, index)
                .forEach(reply -> reply.bytes(NDA_LLADDR)
                        .filter(Mac::isOurs)
                        .ifPresent(mac -> macs.put(Ipv4.of(reply.bytes(NDA_DST).orElseThrow()), Mac.of(mac))));
        return macs;
    }

    private static List<byte[]> list(String what, int family, NetlinkSocket socket, int index) {
        return permanent(what, family, socket, index)
                .flatMap(reply -> reply.bytes(NDA_DST).stream())
                .toList();
    }

    private static Stream<NetlinkReply> permanent(String what, int family, NetlinkSocket socket, int index) {
        var request = new NetlinkRequest(what, RTM_GETNEIGH, 0).neighbour(family, 0, 0, 0);
        return socket.dump(request, NDMSG).stream()
                .filter(reply -> reply.intAt(4) == index && (reply.shortAt(8) & NUD_PERMANENT) != 0);
    }

    /** The forwarding entries for hardware addresses of ours. */
    static List<Forwarding> forwarding(NetlinkSocket socket) {
        var entries = new ArrayList<Forwarding>();
        var request = new NetlinkRequest("list forwarding entries", RTM_GETNEIGH, 0).neighbour(BRIDGE, 0, 0, 0);
        for (var reply : socket.dump(request, NDMSG)) {
            reply.bytes(NDA_LLADDR)
                    .filter(Mac::isOurs)
                    .map(Mac::of)
                    .ifPresent(mac -> entries.add(new Forwarding(
                            reply.intAt(4),
                            mac,
                            reply.bytes(NDA_MASTER).isPresent(),
                            reply.bytes(NDA_DST).filter(dst -> dst.length == 4).map(Ipv4::of))));
        }
        return entries;
    }
}
