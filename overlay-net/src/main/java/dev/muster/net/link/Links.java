package dev.muster.net.link;

import static dev.muster.net.link.NetlinkRequest.Family.UNSPEC;
import static dev.muster.net.link.NetlinkRequest.NLM_F_CREATE;
import static dev.muster.net.link.NetlinkRequest.NLM_F_EXCL;

import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Requests about links: what {@code ip link} does. */
public final class Links {
    private static final int RTM_NEWLINK = 16;
    private static final int RTM_DELLINK = 17;
    static final int RTM_GETLINK = 18;
    private static final int IFF_UP = 1;
    static final int IFINFOMSG = 16;

    static final int IFLA_ADDRESS = 1;
    static final int IFLA_IFNAME = 3;
    private static final int IFLA_MTU = 4;
    private static final int IFLA_LINK = 5;
    private static final int IFLA_MASTER = 10;
    private static final int IFLA_LINKINFO = 18;
    private static final int IFLA_GROUP = 27;
    private static final int IFLA_NET_NS_FD = 28;
    private static final int IFLA_INFO_KIND = 1;
    private static final int IFLA_INFO_DATA = 2;
    private static final int IFLA_INFO_SLAVE_KIND = 4;
    private static final int IFLA_INFO_SLAVE_DATA = 5;

    private static final int IFLA_BR_FORWARD_DELAY = 1;
    private static final int IFLA_BR_STP_STATE = 5;
    private static final int IFLA_BR_MCAST_SNOOPING = 23;

    private static final int IFLA_VXLAN_ID = 1;
    private static final int IFLA_VXLAN_LOCAL = 4;
    private static final int IFLA_VXLAN_LEARNING = 7;
    private static final int IFLA_VXLAN_PORT = 15;

    private static final int VETH_INFO_PEER = 1;

    private static final int IFLA_MACVLAN_MODE = 1;
    private static final int MACVLAN_MODE_PRIVATE = 1;
    private static final int MACVLAN_MODE_VEPA = 2;
    private static final int MACVLAN_MODE_BRIDGE = 4;
    private static final int MACVLAN_MODE_PASSTHRU = 8;

    private Links() {}

    /** The current state of one link. */
    public record Link(
            int index,
            String name,
            int mtu,
            boolean up,
            int master,
            int group,
            Optional<Mac> mac,
            Optional<String> kind,
            Optional<Tunnel> tunnel) {}

    /** A VXLAN device's network identifier, where its packets come from, and the port that they go to. */
    record Tunnel(int vni, Ipv4 local, int port) {}

    static NetlinkRequest bridge(String name, int index, Mac mac, int mtu) {
        return created("create bridge " + name, name, index, mtu)
                .attribute(IFLA_ADDRESS, mac.octets())
                .nested(
                        IFLA_LINKINFO,
                        ofKind(
                                "bridge",
                                data -> data.attribute(IFLA_BR_FORWARD_DELAY, 0)
                                        .attribute(IFLA_BR_STP_STATE, 0)
                                        .attribute(IFLA_BR_MCAST_SNOOPING, false)));
    }

    /** Creates a bridge in a group of links, by which its creator finds it again. */
    public static NetlinkRequest bridgeInGroup(String name, int index, Mac mac, int mtu, int group) {
        return bridge(name, index, mac, mtu).attribute(IFLA_GROUP, group);
    }

    /** Creates a container's link directly on a link of the host. */
    public static NetlinkRequest macvlan(Link parent, String mode, int mtu, PeerEnd container) {
        int number = switch (mode) {
            case "private" -> MACVLAN_MODE_PRIVATE;
            case "vepa" -> MACVLAN_MODE_VEPA;
            case "passthru" -> MACVLAN_MODE_PASSTHRU;
            default -> MACVLAN_MODE_BRIDGE;
        };
        return created("create a macvlan link on " + parent.name(), container.name(), container.index(), mtu)
                .attribute(IFLA_LINK, parent.index())
                .attribute(IFLA_ADDRESS, container.mac().octets())
                .attribute(IFLA_NET_NS_FD, container.namespace().fd())
                .nested(IFLA_LINKINFO, ofKind("macvlan", data -> data.attribute(IFLA_MACVLAN_MODE, number)));
    }

    /** Creates a VXLAN device in another namespace. Its socket stays in the namespace that receives the request. */
    static NetlinkRequest vxlan(
            String name, int index, int vni, int port, Ipv4 local, int mtu, NetworkNamespace target) {
        return created("create vxlan " + vni + " on port " + port + " at " + local, name, index, mtu)
                .attribute(IFLA_NET_NS_FD, target.fd())
                .nested(
                        IFLA_LINKINFO,
                        ofKind(
                                "vxlan",
                                data -> data.attribute(IFLA_VXLAN_ID, vni)
                                        .attribute(IFLA_VXLAN_LOCAL, local.octets())
                                        .attribute(IFLA_VXLAN_LEARNING, false)
                                        .portAttribute(IFLA_VXLAN_PORT, port)));
    }

    static NetlinkRequest withMac(NetlinkRequest link, Mac mac) {
        return link.attribute(IFLA_ADDRESS, mac.octets());
    }

    /** Creates a WireGuard link. Its socket stays in the namespace that receives the request. */
    static NetlinkRequest wireguard(String name) {
        return new NetlinkRequest("create WireGuard link " + name, RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL)
                .link(UNSPEC, 0, 0, 0)
                .attribute(IFLA_IFNAME, name)
                .nested(IFLA_LINKINFO, info -> info.attribute(IFLA_INFO_KIND, "wireguard"));
    }

    static NetlinkRequest resize(String name, int mtu) {
        return named("set the MTU of link ", name).attribute(IFLA_MTU, mtu);
    }

    static NetlinkRequest move(String name, NetworkNamespace target) {
        return named("move link ", name).attribute(IFLA_NET_NS_FD, target.fd());
    }

    private static Consumer<NetlinkRequest> ofKind(String kind, Consumer<NetlinkRequest> settings) {
        return info -> info.attribute(IFLA_INFO_KIND, kind).nested(IFLA_INFO_DATA, settings);
    }

    private static NetlinkRequest named(String what, String name) {
        return new NetlinkRequest(what + name, RTM_NEWLINK, 0)
                .link(UNSPEC, 0, 0, 0)
                .attribute(IFLA_IFNAME, name);
    }

    /**
     * Creates a veth pair. Our end is up and on a bridge. The other end is in another namespace and still down, because
     * the kernel needs the pair to exist first.
     */
    static NetlinkRequest veth(String name, int index, int master, int mtu, PeerEnd peer) {
        var request =
                created("create veth " + name + " to " + peer.name() + " in " + peer.namespace(), name, index, mtu);
        if (master != 0) {
            request.attribute(IFLA_MASTER, master);
        }
        Consumer<NetlinkRequest> otherEnd = end -> end.link(UNSPEC, peer.index(), 0, 0)
                .attribute(IFLA_IFNAME, peer.name())
                .attribute(IFLA_ADDRESS, peer.mac().octets())
                .attribute(IFLA_MTU, mtu)
                .attribute(IFLA_NET_NS_FD, peer.namespace().fd());
        return request.nested(IFLA_LINKINFO, ofKind("veth", data -> data.nested(VETH_INFO_PEER, otherEnd)));
    }

    public static NetlinkRequest up(int index) {
        return new NetlinkRequest("set link " + index + " up", RTM_NEWLINK, 0).link(UNSPEC, index, IFF_UP, IFF_UP);
    }

    public static NetlinkRequest master(int index, int master) {
        return new NetlinkRequest("put link " + index + " on bridge " + master, RTM_NEWLINK, 0)
                .link(UNSPEC, index, 0, 0)
                .attribute(IFLA_MASTER, master);
    }

    public static NetlinkRequest port(String name, PortOptions options) {
        return named("set up bridge port ", name)
                .nested(
                        IFLA_LINKINFO,
                        info -> info.attribute(IFLA_INFO_SLAVE_KIND, "bridge")
                                .nested(IFLA_INFO_SLAVE_DATA, options::write));
    }

    /** Creates a container's port on a bridge. */
    public static void createPort(
            NetlinkSocket socket, String name, int index, int bridge, int mtu, PeerEnd container) {
        try {
            socket.execute(veth(name, index, bridge, mtu, container));
        } catch (KernelException e) {
            if (e.errno() != Errno.EEXIST && e.errno() != Errno.EBUSY) {
                throw e;
            }
            // The namespace of a container that had this address before is still ending.
            socket.execute(delete(name));
            socket.execute(veth(name, index, bridge, mtu, container));
        }
    }

    public static NetlinkRequest delete(String name) {
        return new NetlinkRequest("delete link " + name, RTM_DELLINK, 0)
                .link(UNSPEC, 0, 0, 0)
                .attribute(IFLA_IFNAME, name)
                .tolerating(Errno.ENODEV);
    }

    /** Empty if the link is gone: it can be removed at any time. */
    static Optional<NetlinkReply> read(NetlinkSocket socket, int index) {
        var request = new NetlinkRequest("read link " + index, RTM_GETLINK, 0).link(UNSPEC, index, 0, 0);
        try {
            return Optional.of(socket.ask(request, IFINFOMSG));
        } catch (KernelException e) {
            if (e.errno() != Errno.ENODEV) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public static List<Link> list(NetlinkSocket socket) {
        var links = new ArrayList<Link>();
        var request = new NetlinkRequest("list links", RTM_GETLINK, 0).link(UNSPEC, 0, 0, 0);
        for (var reply : socket.dump(request, IFINFOMSG)) {
            links.add(new Link(
                    reply.intAt(4),
                    reply.text(IFLA_IFNAME).orElse(""),
                    reply.number(IFLA_MTU).orElse(0),
                    (reply.intAt(8) & IFF_UP) != 0,
                    reply.number(IFLA_MASTER).orElse(0),
                    reply.number(IFLA_GROUP).orElse(0),
                    reply.bytes(IFLA_ADDRESS).filter(Mac::isOurs).map(Mac::of),
                    reply.bytes(IFLA_LINKINFO).map(Links::kind),
                    reply.bytes(IFLA_LINKINFO).flatMap(Links::tunnel)));
        }
        return links;
    }

    public static Map<String, Link> byName(NetlinkSocket socket) {
        var links = new HashMap<String, Link>();
        list(socket).forEach(link -> links.put(link.name(), link));
        return links;
    }

    static Optional<Link> find(NetlinkSocket socket, String name) {
        return Optional.ofNullable(byName(socket).get(name));
    }

    private static String kind(byte[] info) {
        Map<Integer, byte[]> attributes = NetlinkReply.attributes(info, 0);
        var kind = attributes.get(IFLA_INFO_KIND);
        return kind == null ? "" : NetlinkReply.text(kind);
    }

    private static Optional<Tunnel> tunnel(byte[] info) {
        var details = NetlinkReply.attributes(info, 0).get(IFLA_INFO_DATA);
        if (details == null || !kind(info).equals("vxlan")) {
            return Optional.empty();
        }
        var attributes = NetlinkReply.attributes(details, 0);
        var local = attributes.get(IFLA_VXLAN_LOCAL);
        var port = attributes.get(IFLA_VXLAN_PORT);
        var vni = attributes.get(IFLA_VXLAN_ID);
        return vni == null || local == null || port == null
                ? Optional.empty()
                : Optional.of(new Tunnel(
                        NetlinkReply.number(vni),
                        Ipv4.of(local),
                        ByteBuffer.wrap(port).getShort() & 0xffff));
    }

    private static NetlinkRequest created(String what, String name, int index, int mtu) {
        return new NetlinkRequest(what, RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL)
                .link(UNSPEC, index, IFF_UP, IFF_UP)
                .attribute(IFLA_IFNAME, name)
                .attribute(IFLA_MTU, mtu);
    }
}
