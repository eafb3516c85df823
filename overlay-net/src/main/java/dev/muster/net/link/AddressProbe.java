package dev.muster.net.link;

import static dev.muster.net.link.NetlinkRequest.Family.UNSPEC;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.muster.host.Sleep;
import dev.muster.net.plan.Ipv4;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Asks whether other hosts on a link have an address of this host (RFC 5227). This changes nobody's ARP cache. Any thread;
 * throws {@link KernelException}.
 *
 * @param mac the link's hardware address
 */
public record AddressProbe(Ipv4 address, int link, String mac) {
    private static final int ARPHRD_ETHER = 1;
    private static final int IFF_RUNNING = 0x40;
    private static final int IFF_NOARP = 0x80;
    private static final int SKF_AD_OFF = -0x1000;
    private static final int SKF_AD_IFINDEX = 8;
    private static final int SENDER_MAC_OFFSET = 8;
    private static final HexFormat MAC = HexFormat.ofDelimiter(":");
    private static final int PROBES = 3;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int MAX_ANSWERS = 100;

    /** Empty unless the address is on a link that has ARP and a carrier. Does not wait. */
    public static Optional<AddressProbe> of(Ipv4 address) {
        try (var socket = NetlinkSocket.open()) {
            for (var assigned : Addresses.list(socket)) {
                if (assigned.address().address().equals(address)) {
                    var link = Links.read(socket, assigned.index()).filter(AddressProbe::canAsk);
                    if (link.isPresent()) {
                        return link.get()
                                .bytes(Links.IFLA_ADDRESS)
                                .map(mac -> new AddressProbe(address, assigned.index(), MAC.formatHex(mac)));
                    }
                }
            }
            return Optional.empty();
        }
    }

    private static boolean canAsk(NetlinkReply link) {
        return link.shortAt(2) == ARPHRD_ETHER && (link.intAt(8) & (IFF_RUNNING | IFF_NOARP)) == IFF_RUNNING;
    }

    /** The hardware addresses of the other hosts that answer. Takes 0.6 s, also if the caller is interrupted. */
    public Set<String> others() {
        var found = NetworkNamespace.onFreshThread("probe", this::ask);
        if (!found.isEmpty()) {
            // Any other link of this host in the same network may answer.
            try (var socket = NetlinkSocket.open()) {
                var request = new NetlinkRequest("list links", Links.RTM_GETLINK, 0).link(UNSPEC, 0, 0, 0);
                for (var own : socket.dump(request, Links.IFINFOMSG)) {
                    own.bytes(Links.IFLA_ADDRESS).map(MAC::formatHex).ifPresent(found::remove);
                }
            }
        }
        return found;
    }

    private Set<String> ask() {
        int socket = ArpProbes.openReceiver();
        try (var arena = Arena.ofConfined()) {
            ArpProbes.receiveOnlyAnswers(
                    socket, arena, Map.of(SKF_AD_OFF + SKF_AD_IFINDEX, link, ArpProbes.SENDER_OFFSET, address.bits()));
            var packet = arena.allocate(ArpProbes.ARP_BYTES);
            for (int i = 0; i < MAX_ANSWERS && Libc.poll(socket, packet) > 0; i++) {
                // These arrived before the filter.
            }
            for (int i = 0; i < PROBES; i++) {
                var _ = ArpProbes.send(socket, link, MAC.parseHex(mac), MAC.parseHex("ff:ff:ff:ff:ff:ff"), address);
                Sleep.sleep(PAUSE);
            }
            var found = new TreeSet<String>();
            for (int i = 0; i < MAX_ANSWERS && Libc.poll(socket, packet) > 0; i++) {
                found.add(MAC.formatHex(packet.asSlice(SENDER_MAC_OFFSET, 6).toArray(JAVA_BYTE)));
            }
            return found;
        } finally {
            Libc.close(socket);
        }
    }
}
