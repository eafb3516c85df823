package dev.muster.net.link;

import static dev.muster.net.link.NetlinkRequest.Family.INET;
import static dev.muster.net.link.NetlinkRequest.Family.INET6;
import static dev.muster.net.link.NetlinkRequest.Family.UNSPEC;
import static dev.muster.net.link.NetlinkRequest.NLM_F_CREATE;
import static dev.muster.net.link.NetlinkRequest.NLM_F_EXCL;

import dev.muster.host.Sleep;
import dev.muster.net.plan.Ipv4;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigInteger;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The host's links and addresses of both IP versions, as floating addresses need them. One thread, in the host's namespace. */
public final class HostInterfaces implements AutoCloseable {
    /** The label of the floating IPv4 addresses on the loopback link. Java lists it as an interface. */
    public static final String FLOATING_LABEL = "lo:floating";

    private static final int LOOPBACK_INDEX = 1;
    private static final int IFF_RUNNING = 0x40;
    private static final int IFA_LABEL = 3;
    private static final int IFA_CACHEINFO = 6;
    private static final int RT_SCOPE_HOST = 254;
    private static final int NUD_FAILED = 0x20;
    private static final int DISCARD_PORT = 9;

    /** Long enough for the kernel to ask twice. */
    private static final Duration NEIGHBOUR_WAIT = Duration.ofMillis(1300);

    private final NetlinkSocket socket = NetlinkSocket.open();

    /** An address on the link with that index. */
    public record Assigned(int link, InetAddress address, int prefixBits) {
        public boolean isOnLoopback() {
            return link == LOOPBACK_INDEX;
        }

        /** Whether it is the only one of its subnet, as a floating address is. */
        public boolean isSingle() {
            return prefixBits == bits(address);
        }

        public boolean hasInSubnet(InetAddress other) {
            int hostBits = bits(address) - prefixBits;
            return bits(other) == bits(address)
                    && number(other).shiftRight(hostBits).equals(number(address).shiftRight(hostBits));
        }

        /** Whether that address of its subnet names the subnet itself, or is for broadcasts. */
        public boolean reserves(InetAddress other) {
            var mask = BigInteger.ONE.shiftLeft(bits(address) - prefixBits).subtract(BigInteger.ONE);
            var host = number(other).and(mask);
            return mask.bitLength() > 1 && (host.signum() == 0 || (other instanceof Inet4Address && host.equals(mask)));
        }

        private static BigInteger number(InetAddress address) {
            return new BigInteger(1, address.getAddress());
        }
    }

    /** A link. It is running if it is up and has a carrier. */
    public record Interface(int index, String name, boolean running) {}

    private static int bits(InetAddress address) {
        return address.getAddress().length * Byte.SIZE;
    }

    private static int family(InetAddress address) {
        return address instanceof Inet4Address ? INET : INET6;
    }

    public List<Assigned> addresses() {
        var request = new NetlinkRequest("list addresses", Addresses.RTM_GETADDR, 0)
                .address(0, 0)
                .family(UNSPEC);
        return socket.dump(request, Addresses.IFADDRMSG).stream()
                .filter(reply -> reply.byteAt(0) == INET || reply.byteAt(0) == INET6)
                .flatMap(reply -> reply.bytes(Addresses.IFA_LOCAL).or(() -> reply.bytes(Addresses.IFA_ADDRESS)).stream()
                        .map(octets -> new Assigned(reply.intAt(4), Connections.address(octets), reply.byteAt(1))))
                .toList();
    }

    public Optional<Interface> link(int index) {
        return Links.read(socket, index)
                .map(reply -> new Interface(
                        index, reply.text(Links.IFLA_IFNAME).orElse(""), (reply.intAt(8) & IFF_RUNNING) != 0));
    }

    /** The link of the default route for addresses of this one's version. */
    public Optional<Integer> defaultLink(InetAddress like) {
        var request = new NetlinkRequest("list routes", Routes.RTM_GETROUTE, 0)
                .route(0, 0, 0, 0, 0)
                .family(family(like));
        return socket.dump(request, Routes.RTMSG).stream()
                .filter(route -> route.byteAt(0) == family(like)
                        && route.byteAt(1) == 0
                        && route.byteAt(4) == Routes.RT_TABLE_MAIN)
                .flatMap(route -> route.number(Routes.RTA_OIF).stream())
                .findFirst();
    }

    /**
     * Lets the host accept packets for an address, without answering or asking for it on the link: that would draw
     * the packets away from the address's holder. The host's own connections do not start from it either.
     */
    public void acceptQuietly(InetAddress address, Interface link, boolean present) {
        var request = new NetlinkRequest(
                        "assign a floating address to the loopback link",
                        Addresses.RTM_NEWADDR,
                        NLM_F_CREATE | NLM_F_EXCL)
                .address(bits(address), LOOPBACK_INDEX, RT_SCOPE_HOST)
                .family(family(address))
                .attribute(Addresses.IFA_LOCAL, address.getAddress())
                .tolerating(Errno.EEXIST);
        if (address instanceof Inet4Address) {
            var settings = "ipv4/conf/" + link.name();
            // 3 leaves out only the addresses of the scope "host". 1 and 2 leave out more.
            if (Stream.of(settings, "ipv4/conf/all")
                    .allMatch(one -> Sysctl.read(one + "/arp_ignore").equals(Optional.of("0")))) {
                Sysctl.write(settings + "/arp_ignore", 3);
            }
            Sysctl.write(settings + "/arp_announce", 2);
            request.attribute(IFA_LABEL, FLOATING_LABEL);
        } else {
            // Preferred for no time, and valid for ever.
            request.attribute(
                    IFA_CACHEINFO, ByteBuffer.allocate(16).putInt(0).putInt(-1).array());
        }
        if (!present) {
            socket.execute(request);
        }
    }

    public void remove(Assigned one) {
        socket.execute(new NetlinkRequest("remove a floating address", Addresses.RTM_DELADDR, 0)
                .address(one.prefixBits, one.link)
                .family(family(one.address))
                .attribute(Addresses.IFA_LOCAL, one.address.getAddress())
                .tolerating(Errno.EADDRNOTAVAIL, Errno.ENODEV));
    }

    /** Asks the link who has the address, and returns that host's hardware address. Takes more than a second. */
    public Optional<String> owner(InetAddress address, Interface link) throws IOException {
        socket.execute(
                address instanceof Inet4Address
                        ? Neighbours.removeNeighbour(link.index, Ipv4.of(address.getAddress()))
                        : Neighbours.removeNeighbour6(link.index, address.getAddress()));
        try (var sender = new DatagramSocket()) {
            sender.send(new DatagramPacket(new byte[0], 0, address, DISCARD_PORT));
        }
        if (!Sleep.trySleep(NEIGHBOUR_WAIT)) {
            throw new InterruptedIOException("the search for another machine with this address was interrupted");
        }
        var request =
                new NetlinkRequest("list neighbours", Neighbours.RTM_GETNEIGH, 0).neighbour(family(address), 0, 0, 0);
        return socket.dump(request, Neighbours.NDMSG).stream()
                .filter(entry -> entry.intAt(4) == link.index)
                .filter(entry -> entry.bytes(Neighbours.NDA_DST)
                        .filter(octets -> Arrays.equals(octets, address.getAddress()))
                        .isPresent())
                .flatMap(entry -> entry.bytes(Neighbours.NDA_LLADDR).stream())
                .filter(octets -> octets.length > 0)
                .map(HexFormat.ofDelimiter(":")::formatHex)
                .findFirst();
    }

    /** The neighbours that did not answer when the kernel last asked for them. */
    public Set<InetAddress> failedNeighbours() {
        var request = new NetlinkRequest("list neighbours", Neighbours.RTM_GETNEIGH, 0).neighbour(UNSPEC, 0, 0, 0);
        return socket.dump(request, Neighbours.NDMSG).stream()
                .filter(entry ->
                        (entry.byteAt(0) == INET || entry.byteAt(0) == INET6) && (entry.shortAt(8) & NUD_FAILED) != 0)
                .flatMap(entry -> entry.bytes(Neighbours.NDA_DST).stream())
                .map(Connections::address)
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        socket.close();
    }
}
