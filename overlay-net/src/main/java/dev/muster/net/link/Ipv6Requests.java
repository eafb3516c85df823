package dev.muster.net.link;

import static dev.muster.net.link.NetlinkRequest.Family.INET6;
import static dev.muster.net.link.NetlinkRequest.NLM_F_CREATE;
import static dev.muster.net.link.NetlinkRequest.NLM_F_EXCL;

import dev.muster.api.network.Subnet;
import dev.muster.host.Sleep;
import dev.muster.net.plan.Mac;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Requests about IPv6 addresses. Each is idempotent. */
public final class Ipv6Requests {
    static final int ADDRESS_BITS = 128;

    private static final int IFA_FLAGS = 8;
    private static final int IFA_F_NODAD = 2;
    private static final int IFA_F_NOPREFIXROUTE = 0x200;
    private static final int LOCAL_TABLE = 255;
    private static final int RTN_LOCAL = 2;

    private static final int NEW = NLM_F_CREATE | NLM_F_EXCL;
    private static final int MAX_WAIT_MILLIS = 2000;

    private Ipv6Requests() {}

    /** Switches IPv6 on for a link of the calling thread's namespace, without any address of its own; false if it cannot have IPv6. */
    public static boolean enable(String link) {
        var settings = "ipv6/conf/" + link;
        if (Sysctl.read(settings + "/disable_ipv6").isEmpty()) {
            return false;
        }
        Sysctl.write(settings + "/accept_ra", 0);
        Sysctl.write(settings + "/addr_gen_mode", 1);
        Sysctl.write(settings + "/disable_ipv6", 0);
        return true;
    }

    /** Like {@link #enable}, but throws if the link cannot have IPv6. */
    public static void require(String link) {
        if (!enable(link)) {
            throw new KernelException("enable IPv6 for " + link, Errno.EOPNOTSUPP, "this node's kernel has no IPv6");
        }
    }

    /** An address, with a route to its subnet through the link. */
    public static NetlinkRequest address(int index, byte[] address, int prefixBits) {
        return address(index, address, prefixBits, IFA_F_NODAD);
    }

    static NetlinkRequest addressWithoutRoute(int index, byte[] address, int prefixBits) {
        return address(index, address, prefixBits, IFA_F_NODAD | IFA_F_NOPREFIXROUTE);
    }

    private static NetlinkRequest address(int index, byte[] address, int prefixBits, int flags) {
        return new NetlinkRequest("assign link " + index + " an IPv6 address", Addresses.RTM_NEWADDR, NEW)
                .address(prefixBits, index)
                .family(INET6)
                .attribute(Addresses.IFA_ADDRESS, address)
                .attribute(IFA_FLAGS, flags)
                .tolerating(Errno.EEXIST);
    }

    static NetlinkRequest removeAddress(int index, byte[] address, int prefixBits) {
        return new NetlinkRequest("remove an IPv6 address from link " + index, Addresses.RTM_DELADDR, 0)
                .address(prefixBits, index)
                .family(INET6)
                .attribute(Addresses.IFA_ADDRESS, address)
                .tolerating(Errno.EADDRNOTAVAIL);
    }

    /** Whether a link of the calling thread's namespace has this address. */
    public static boolean isAssigned(byte[] address) {
        try (var socket = NetlinkSocket.open()) {
            return globalAddresses(socket, _ -> true).stream().anyMatch(each -> Arrays.equals(each, address));
        }
    }

    /** The addresses of global scope, on the links with these indexes. */
    static List<byte[]> globalAddresses(NetlinkSocket socket, IntPredicate links) {
        return addresses(socket, reply -> reply.byteAt(3) == 0 && links.test(reply.intAt(4)));
    }

    /**
     * Waits until the addresses that we gave to these links receive packets. The kernel confirms a new address at once,
     * but adds its local route in the background, and drops its packets until then.
     */
    static void awaitAddresses(NetlinkSocket socket, IntPredicate links) {
        var request = new NetlinkRequest("list local IPv6 routes", Routes.RTM_GETROUTE, 0)
                .route(0, LOCAL_TABLE, 0, 0, RTN_LOCAL)
                .family(INET6);
        var waiting =
                addresses(socket, reply -> (reply.byteAt(2) & IFA_F_NODAD) != 0 && links.test(reply.intAt(4))).stream()
                        .map(ByteBuffer::wrap)
                        .collect(Collectors.toCollection(HashSet::new));
        for (int waited = 0; !waiting.isEmpty() && waited < MAX_WAIT_MILLIS; waited++) {
            if (waited > 0 && !Sleep.trySleep(Duration.ofMillis(1))) {
                return;
            }
            socket.dump(request, Routes.RTMSG)
                    .forEach(route ->
                            route.bytes(Routes.RTA_DST).map(ByteBuffer::wrap).ifPresent(waiting::remove));
        }
    }

    private static List<byte[]> addresses(NetlinkSocket socket, Predicate<NetlinkReply> wanted) {
        var request = new NetlinkRequest("list IPv6 addresses", Addresses.RTM_GETADDR, 0)
                .address(0, 0)
                .family(INET6);
        return socket.dump(request, Addresses.IFADDRMSG).stream()
                .filter(reply -> reply.byteAt(0) == INET6 && wanted.test(reply))
                .flatMap(reply -> reply.bytes(Addresses.IFA_ADDRESS).stream())
                .toList();
    }

    /** The link-local address that belongs to a hardware address (RFC 4291). Neighbour discovery needs one. */
    public static NetlinkRequest linkLocal(int index, Mac mac) {
        var octets = mac.octets();
        var address = ByteBuffer.allocate(Subnet.IPV6_BYTES)
                .putLong(0xfe80L << 48)
                .put((byte) (octets[0] ^ 2))
                .put(octets, 1, 2)
                .putShort((short) 0xfffe)
                .put(octets, 3, 3);
        return address(index, address.array(), ADDRESS_BITS / 2);
    }
}
