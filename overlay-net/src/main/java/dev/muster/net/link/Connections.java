package dev.muster.net.link;

import dev.muster.net.plan.Ipv4;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The kernel's table of translated connections. */
public final class Connections {
    private static final int CTNETLINK = 1 << 8;
    private static final int GET = CTNETLINK | 1;
    private static final int DELETE = CTNETLINK | 2;
    private static final int NFGENMSG = 4;

    private static final int CTA_TUPLE_ORIG = 1;
    private static final int CTA_TUPLE_REPLY = 2;
    private static final int CTA_ID = 12;
    private static final int CTA_FILTER = 25;
    private static final int CTA_FILTER_ORIG_FLAGS = 1;
    private static final int CTA_FILTER_REPLY_FLAGS = 2;
    private static final int FILTER_BY_PROTOCOL = 1 << 3;
    private static final int CTA_TUPLE_IP = 1;
    private static final int CTA_TUPLE_PROTO = 2;
    private static final int CTA_IP_V4_SRC = 1;
    private static final int CTA_IP_V4_DST = 2;
    private static final int V6_AFTER_V4 = 2;
    private static final int CTA_PROTO_NUM = 1;
    private static final byte TCP = 6;
    private static final byte UDP = 17;

    private Connections() {}

    /**
     * Forgets the UDP flows in the calling thread's namespace that were translated to addresses that are no longer in
     * use. Otherwise a client that keeps sending from its port would be sent there for ever. (TCP clients notice by
     * themselves.)
     *
     * @return the number of forgotten flows
     */
    public static int forgetDatagrams(Set<Ipv4> gone) {
        return forget(NetlinkRequest.Family.INET, UDP, gone, Ipv4::octets);
    }

    /** The same for flows over IPv6. The function gives the IPv6 address that belongs to an IPv4 address. */
    public static int forgetIpv6Datagrams(Set<Ipv4> gone, Function<Ipv4, byte[]> ipv6) {
        return forget(NetlinkRequest.Family.INET6, UDP, gone, ipv6);
    }

    /**
     * Forgets the TCP connections that were translated to tasks on a lost host. Their clients give up without a last
     * packet, and a new connection from the same port would be sent to the same task for days.
     */
    public static int forgetStreams(Set<Ipv4> lost) {
        return forget(NetlinkRequest.Family.INET, TCP, lost, Ipv4::octets);
    }

    private static int forget(int family, byte transport, Set<Ipv4> gone, Function<Ipv4, byte[]> octets) {
        var servers = gone.stream().map(octets).map(ByteBuffer::wrap).collect(Collectors.toSet());
        var request = new NetlinkRequest("list flows", GET, 0)
                .netfilter()
                .family(family)
                .nested(
                        CTA_TUPLE_ORIG,
                        tuple -> tuple.nested(
                                CTA_TUPLE_PROTO, protocol -> protocol.attribute(CTA_PROTO_NUM, new byte[] {transport})))
                .nested(
                        CTA_FILTER,
                        filter -> filter.attribute(CTA_FILTER_ORIG_FLAGS, FILTER_BY_PROTOCOL)
                                .attribute(CTA_FILTER_REPLY_FLAGS, 0));
        try (var socket = NetlinkSocket.openNetfilter()) {
            var deletions = new ArrayList<NetlinkRequest>();
            for (var flow : socket.dump(request, NFGENMSG)) {
                var asked = flow.bytes(CTA_TUPLE_ORIG);
                var answered = flow.bytes(CTA_TUPLE_REPLY);
                if (asked.isEmpty() || answered.isEmpty() || protocol(asked.get()) != transport) {
                    continue;
                }
                // Untranslated flows have the address on both sides; they end with their endpoint.
                boolean translated =
                        !Arrays.equals(address(asked.get(), CTA_IP_V4_DST), address(answered.get(), CTA_IP_V4_SRC));
                var server = address(answered.get(), CTA_IP_V4_SRC);
                if (translated && servers.contains(ByteBuffer.wrap(server))) {
                    var deletion = new NetlinkRequest("forget a flow", DELETE, 0)
                            .netfilter()
                            .family(family)
                            .nested(CTA_TUPLE_ORIG, asked.get());
                    flow.bytes(CTA_ID).ifPresent(id -> deletion.attribute(CTA_ID, id));
                    deletions.add(deletion.tolerating(Errno.ENOENT));
                }
            }
            socket.execute(deletions);
            return deletions.size();
        }
    }

    private static byte protocol(byte[] tuple) {
        var protocol = NetlinkReply.attributes(tuple, 0).get(CTA_TUPLE_PROTO);
        var number =
                protocol == null ? null : NetlinkReply.attributes(protocol, 0).get(CTA_PROTO_NUM);
        return number == null ? 0 : number[0];
    }

    private static byte[] address(byte[] tuple, int which) {
        var none = new byte[0];
        var ip = NetlinkReply.attributes(NetlinkReply.attributes(tuple, 0).getOrDefault(CTA_TUPLE_IP, none), 0);
        return ip.getOrDefault(which, ip.getOrDefault(which + V6_AFTER_V4, none));
    }
}
