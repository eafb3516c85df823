package dev.muster.net.link;

import static dev.muster.net.link.EchoSocket.BUFFER_BYTES;
import static dev.muster.net.link.EchoSocket.SOL_SOCKET;
import static dev.muster.net.link.EchoSocket.SO_RCVBUFFORCE;
import static dev.muster.net.link.EchoSocket.SO_SNDBUFFORCE;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collection;
import java.util.Set;

/**
 * Asks other hosts in the ingress network for their hardware address (RFC 5227). Their kernels answer whatever their
 * firewalls and ICMP settings say. Requests enter the tunnel directly, because the bridge would answer them itself.
 * The answers arrive on the host's link. Never blocks. Not thread-safe.
 */
public final class ArpProbes implements AutoCloseable {
    private static final int AF_PACKET = 17;
    private static final int SOCK_DGRAM_NONBLOCK_CLOEXEC = 2 | 0x800 | 0x80000;
    private static final int SO_ATTACH_FILTER = 26;
    private static final short ETH_P_ARP = 0x0806;

    /** Ethernet, IPv4, the lengths of their addresses, and the operation "request". */
    private static final byte[] HEADER = {0, 1, 8, 0, 6, 4, 0, 1};

    private static final int ARP_BYTES = 28;
    private static final int SENDER_OFFSET = 14;
    private static final int TARGET_OFFSET = 24;

    private final OverlayBridge ingress;
    private final int sender;
    private final int receiver;

    public ArpProbes(NetworkNamespace host, OverlayBridge ingress) {
        this.ingress = ingress;
        this.sender = ingress.namespace().call(() -> Libc.socket(AF_PACKET, SOCK_DGRAM_NONBLOCK_CLOEXEC, 0));
        this.receiver =
                host.call(() -> Libc.socket(AF_PACKET, SOCK_DGRAM_NONBLOCK_CLOEXEC, Short.reverseBytes(ETH_P_ARP)));
        try (var arena = Arena.ofConfined()) {
            Libc.setSocketOption(sender, SOL_SOCKET, SO_SNDBUFFORCE, arena.allocateFrom(JAVA_INT, BUFFER_BYTES));
            Libc.setSocketOption(receiver, SOL_SOCKET, SO_RCVBUFFORCE, arena.allocateFrom(JAVA_INT, BUFFER_BYTES));
            receiveOnlyAnswers(arena);
        } catch (KernelException e) {
            close();
            throw e;
        }
    }

    /** A probe has no sender address, so its answer is the only packet whose target is 0.0.0.0. */
    private void receiveOnlyAnswers(Arena arena) {
        // Classic BPF: load the target; if it is 0, keep the packet; else drop it.
        int[][] program = {{0x20, 0, TARGET_OFFSET}, {0x15, 1, 0}, {0x06, 0, ARP_BYTES}, {0x06, 0, 0}};
        var code = arena.allocate(program.length * 8L, 8);
        var bytes = code.asByteBuffer().order(ByteOrder.nativeOrder());
        for (var step : program) {
            bytes.putShort((short) step[0]).put((byte) 0).put((byte) step[1]).putInt(step[2]);
        }
        var filter = arena.allocate(16, 8);
        filter.set(JAVA_SHORT, 0, (short) program.length);
        filter.set(ADDRESS, 8, code);
        Libc.setSocketOption(receiver, SOL_SOCKET, SO_ATTACH_FILTER, filter);
    }

    /** Whether the requests go through this bridge's tunnel. */
    public boolean uses(OverlayBridge bridge) {
        return ingress.equals(bridge);
    }

    public void ask(Collection<Ipv4> addresses) {
        var own = new Mac(ingress.shape().nodeAddress().address());
        try (var arena = Arena.ofConfined()) {
            for (var address : addresses) {
                var request = ByteBuffer.allocate(ARP_BYTES).put(HEADER).put(own.octets());
                request.put(TARGET_OFFSET, address.octets());
                var to = ByteBuffer.allocate(20).order(ByteOrder.nativeOrder());
                to.putShort((short) AF_PACKET)
                        .putShort(Short.reverseBytes(ETH_P_ARP))
                        .putInt(OverlayBridge.TUNNEL_INDEX);
                to.put(11, (byte) 6).put(12, new Mac(address).octets());
                var _ = Libc.sendTo(
                        sender,
                        arena.allocateFrom(JAVA_BYTE, request.array()),
                        arena.allocateFrom(JAVA_BYTE, to.array()));
            }
        }
    }

    /** The addresses that have answered since the last call. */
    public Set<Ipv4> answers() {
        return EchoSocket.senders(receiver, SENDER_OFFSET);
    }

    @Override
    public void close() {
        Libc.close(sender);
        Libc.close(receiver);
    }
}
