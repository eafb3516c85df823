package dev.muster.net.link;

import dev.muster.net.plan.Ipv4;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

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
    private static final int FILTER_BY_SOURCE = 1;
    private static final int FILTER_BY_PROTOCOL = 1 << 3;
    private static final int CTA_TUPLE_IP = 1;
    private static final int CTA_TUPLE_PROTO = 2;
    private static final int CTA_IP_V4_SRC = 1;
    private static final int CTA_IP_V4_DST = 2;
    private static final int V6_AFTER_V4 = 2;
    private static final int CTA_PROTO_NUM = 1;
    private static final int CTA_PROTO_SRC_PORT = 2;
    private static final int CTA_PROTO_DST_PORT = 3;
    private static final byte TCP = 6;
    private static final byte UDP = 17;

    /** A busy host has far more connections than one task, but each list costs a walk of the kernel's table. */
    private static final int MAX_FILTERED_LISTS = 4;

    private Connections() {}

    /**
     * A tracked flow.
     *
     * @param source with {@code destination}: as its first packet had them
     * @param translatedSource with {@code server}: the same after translation
     */
    public record Flow(
            InetSocketAddress source,
            InetSocketAddress destination,
            InetSocketAddress translatedSource,
            InetSocketAddress server) {
        public boolean redirected() {
            return !destination.equals(server);
        }

        public boolean masqueraded() {
            return !source.equals(translatedSource);
        }
    }

    /**
     * Forgets UDP flows in the calling thread's namespace, so that their next packets are translated by the current
     * rules. Otherwise a client that keeps sending from its port keeps its first translation, or the lack of one, for
     * ever. (TCP clients notice by themselves.)
     */
    public static void forgetDatagrams(boolean ipv6, Predicate<Flow> stale) {
        forget(ipv6 ? NetlinkRequest.Family.INET6 : NetlinkRequest.Family.INET, UDP, Optional.empty(), stale);
    }

    /**
     * Forgets the TCP connections that were translated to these tasks. A client's next packet is then answered with a
     * reset. Otherwise it would get no answer, and a new connection from the same port would go to the same task for days.
     */
    public static void forgetStreams(Set<Ipv4> lost) {
        Predicate<Flow> stale = flow -> flow.redirected()
                && lost.contains(Ipv4.of(flow.server.getAddress().getAddress()));
        if (lost.size() > MAX_FILTERED_LISTS) {
            forget(NetlinkRequest.Family.INET, TCP, Optional.empty(), stale);
        } else {
            lost.forEach(task -> forget(NetlinkRequest.Family.INET, TCP, Optional.of(task), stale));
        }
    }

    /** The same over IPv6, where some kernels filter addresses wrongly. */
    public static void forgetIpv6Streams(Predicate<byte[]> lost) {
        forget(
                NetlinkRequest.Family.INET6,
                TCP,
                Optional.empty(),
                flow -> flow.redirected() && lost.test(flow.server.getAddress().getAddress()));
    }

    private static NetlinkRequest list(int family, byte transport, Optional<Ipv4> server) {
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
                                .attribute(CTA_FILTER_REPLY_FLAGS, server.isPresent() ? FILTER_BY_SOURCE : 0));
        server.ifPresent(address -> request.nested(
                CTA_TUPLE_REPLY,
                tuple -> tuple.nested(CTA_TUPLE_IP, ip -> ip.attribute(CTA_IP_V4_SRC, address.octets()))));
        return request;
    }

    private static void forget(int family, byte transport, Optional<Ipv4> server, Predicate<Flow> stale) {
        // A list takes about 10 ms even if it is empty: the kernel walks the table of all namespaces.
        if (Sysctl.read("netfilter/nf_conntrack_count").equals(Optional.of("0"))) {
            return;
        }
        try (var socket = NetlinkSocket.openNetfilter()) {
            var deletions = new ArrayList<NetlinkRequest>();
            for (var flow : socket.dump(list(family, transport, server), NFGENMSG)) {
                var asked = flow.bytes(CTA_TUPLE_ORIG);
                var answered = flow.bytes(CTA_TUPLE_REPLY);
                if (asked.isEmpty() || answered.isEmpty() || protocol(asked.get()) != transport) {
                    continue;
                }
                if (stale.test(new Flow(
                        end(asked.get(), CTA_IP_V4_SRC, CTA_PROTO_SRC_PORT),
                        end(asked.get(), CTA_IP_V4_DST, CTA_PROTO_DST_PORT),
                        end(answered.get(), CTA_IP_V4_DST, CTA_PROTO_DST_PORT),
                        end(answered.get(), CTA_IP_V4_SRC, CTA_PROTO_SRC_PORT)))) {
                    var deletion = new NetlinkRequest("forget a flow", DELETE, 0)
                            .netfilter()
                            .family(family)
                            .nested(CTA_TUPLE_ORIG, asked.get());
                    flow.bytes(CTA_ID).ifPresent(id -> deletion.attribute(CTA_ID, id));
                    deletions.add(deletion.tolerating(Errno.ENOENT));
                }
            }
            socket.execute(deletions);
        }
    }

    private static byte protocol(byte[] tuple) {
        var protocol = NetlinkReply.attributes(tuple, 0).get(CTA_TUPLE_PROTO);
        var number =
                protocol == null ? null : NetlinkReply.attributes(protocol, 0).get(CTA_PROTO_NUM);
        return number == null ? 0 : number[0];
    }

    private static InetSocketAddress end(byte[] tuple, int address, int port) {
        var parts = NetlinkReply.attributes(tuple, 0);
        var ip = NetlinkReply.attributes(parts.getOrDefault(CTA_TUPLE_IP, new byte[0]), 0);
        var ports = NetlinkReply.attributes(parts.getOrDefault(CTA_TUPLE_PROTO, new byte[0]), 0);
        return new InetSocketAddress(
                address(ip.getOrDefault(address, ip.getOrDefault(address + V6_AFTER_V4, new byte[4]))),
                ByteBuffer.wrap(ports.getOrDefault(port, new byte[2])).getChar());
    }

    static InetAddress address(byte[] octets) {
        try {
            return InetAddress.getByAddress(octets);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the kernel returned an address of " + octets.length + " bytes", e);
        }
    }
}
