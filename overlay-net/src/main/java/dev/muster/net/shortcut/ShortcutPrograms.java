package dev.muster.net.shortcut;

import static dev.muster.net.shortcut.Assembler.Comparison.DIFFERENT;
import static dev.muster.net.shortcut.Assembler.Comparison.EQUAL;
import static dev.muster.net.shortcut.Assembler.Comparison.GREATER;
import static dev.muster.net.shortcut.Assembler.Register.R0;
import static dev.muster.net.shortcut.Assembler.Register.R1;
import static dev.muster.net.shortcut.Assembler.Register.R2;
import static dev.muster.net.shortcut.Assembler.Register.R3;
import static dev.muster.net.shortcut.Assembler.Register.R4;
import static dev.muster.net.shortcut.Assembler.Register.R5;
import static dev.muster.net.shortcut.Assembler.Register.R6;
import static dev.muster.net.shortcut.Assembler.Register.R7;
import static dev.muster.net.shortcut.Assembler.Register.R8;
import static dev.muster.net.shortcut.Assembler.Register.R9;
import static dev.muster.net.shortcut.Assembler.Register.STACK;
import static dev.muster.net.shortcut.Assembler.Size.BYTE;
import static dev.muster.net.shortcut.Assembler.Size.INT;
import static dev.muster.net.shortcut.Assembler.Size.LONG;
import static dev.muster.net.shortcut.Assembler.Size.SHORT;

import dev.muster.net.shortcut.Assembler.Field;
import java.time.Duration;

/**
 * Two programs that watch what the bridge does with one packet of a TCP connection, and then do the same with the next
 * packets themselves. They decide nothing, so a network works the same without them.
 *
 * <p>A <em>flow</em> is one direction of a connection. Its <em>route</em> is the port by which its packets leave the
 * bridge, and the addresses that they have then. {@link #entering} runs when a packet arrives at a port. If the flow's
 * route is known and fresh, it sends the packet there. If the route has expired, it leaves a note and lets the packet
 * cross the bridge. {@link #leaving} then finds the note, on the same processor, and stores the new route.
 *
 * <p>A flow has no route during its first {@link #VALIDITY}, nor for the same time after SYN, FIN or RST. So connection
 * tracking sees every start and end, and a new connection never inherits the route of an old one.
 *
 * @param vni tells the networks apart, which share the maps
 * @param tunnel the index of the VXLAN device; all other ports are ends of veth pairs
 * @param routes the descriptor of a hash map from flow to route
 * @param notes the descriptor of an array with one note per processor
 * @param tracked whether the bridge's namespace tracks connections
 * @param intoPeer whether packets go straight to the container's end of a veth pair
 */
public record ShortcutPrograms(int vni, int tunnel, int routes, int notes, boolean tracked, boolean intoPeer) {
    public static final int FLOW_BYTES = 24;
    public static final int ROUTE_BYTES = 32;
    public static final int NOTE_BYTES = 32;

    /** Below TCP's shortest retransmission timeout (200 ms), so that a repeated packet always crosses the bridge. */
    private static final Duration VALIDITY = Duration.ofMillis(100);

    // Functions of the kernel, see bpf-helpers(7).
    private static final int MAP_LOOKUP_ELEM = 1;
    private static final int MAP_UPDATE_ELEM = 2;
    private static final int SKB_STORE_BYTES = 9;
    private static final int L4_CSUM_REPLACE = 11;
    private static final int CLONE_REDIRECT = 13;
    private static final int REDIRECT = 23;
    private static final int SKB_LOAD_BYTES = 26;
    private static final int CSUM_DIFF = 28;
    private static final int SKB_CHANGE_TYPE = 32;
    private static final int REDIRECT_PEER = 155;
    private static final int KTIME_GET_COARSE_NS = 160;

    private static final int BPF_NOEXIST = 1;
    private static final int BPF_F_PSEUDO_HDR = 0x10;
    private static final int BPF_F_INGRESS = 1;
    private static final int PACKET_HOST = 0;
    private static final int TC_ACT_OK = 0;
    private static final int TC_ACT_SHOT = 2;

    // R6 points at the packet's struct __sk_buff.
    private static final Field MARK = new Field(R6, 8, INT);
    private static final Field HAS_VLAN = new Field(R6, 20, INT);
    private static final Field PORT = new Field(R6, 40, INT);

    // Positions in a frame with an IPv4 header without options.
    private static final int AT_MAC_END = 2;
    private static final int AT_ADDRESSES = 26;
    private static final int AT_TCP_PORTS = 34;
    private static final int AT_TCP_SEQUENCE = 38;
    private static final int AT_TCP_CHECKSUM = 50;
    private static final int HEADERS_BYTES = 50;
    /** From the sequence number to the window. */
    private static final int CHANGED_BYTES = 12;

    // The copy of the headers on the stack. It starts where the IP header is aligned.
    private static final int HEADERS = -62;
    private static final Field MAC_START = new Field(STACK, HEADERS, SHORT);
    private static final Field MAC_END = new Field(STACK, HEADERS + AT_MAC_END, INT);
    private static final Field IP_START = new Field(STACK, HEADERS + 14, LONG);
    private static final Field VERSION = new Field(STACK, HEADERS + 14, BYTE);
    private static final Field FRAGMENT = new Field(STACK, HEADERS + 20, SHORT);
    private static final Field PROTOCOL = new Field(STACK, HEADERS + 23, BYTE);
    private static final Field IP_CHECKSUM = new Field(STACK, HEADERS + 24, SHORT);
    private static final Field SOURCE = new Field(STACK, HEADERS + AT_ADDRESSES, INT);
    private static final Field DESTINATION = new Field(STACK, HEADERS + 30, INT);
    private static final Field TCP_PORTS = new Field(STACK, HEADERS + AT_TCP_PORTS, INT);
    private static final Field TCP_NUMBERS = new Field(STACK, HEADERS + AT_TCP_SEQUENCE, LONG);
    private static final Field TCP_SEQUENCE_START = new Field(STACK, HEADERS + AT_TCP_SEQUENCE, BYTE);
    private static final Field TCP_FLAGS_WORD = new Field(STACK, HEADERS + 46, INT);
    private static final Field TCP_FLAGS = new Field(STACK, HEADERS + 47, BYTE);

    // Three fields replace the start of the copied IP header. With the addresses and ports after them they name the
    // flow. They include port and hardware address, so that no container can set the route of another one's flow.
    private static final Field FLOW = new Field(STACK, HEADERS + 14, INT);
    private static final Field FLOW_PORT = new Field(STACK, HEADERS + 18, INT);
    private static final Field FLOW_MAC_END = new Field(STACK, HEADERS + 22, INT);

    // The start of the IP header is kept here meanwhile.
    private static final Field KEPT_START = new Field(STACK, -112, LONG);
    private static final Field KEPT_REST = new Field(STACK, -104, INT);

    private static final int NEW_ROUTE = -96;
    private static final Field NOTE_INDEX = new Field(STACK, -4, INT);

    // R8 points at a route. It is changed in place: the kernel reuses a replaced element while others may still read
    // it.
    private static final Field ROUTE_END = new Field(R8, 0, LONG);
    private static final Field ROUTE_PORT = new Field(R8, 8, INT);
    private static final Field ROUTE_MAC_END = new Field(R8, 12, INT);
    private static final Field ROUTE_SOURCE = new Field(R8, 16, INT);
    private static final Field ROUTE_DESTINATION = new Field(R8, 20, INT);
    private static final Field ROUTE_CHECKSUM_CHANGE = new Field(R8, 24, INT);

    // R9 points at the note: a flow, and the sequence numbers of the packet that is crossing the bridge.
    private static final Field NOTE_VNI = new Field(R9, 0, INT);
    private static final Field NOTE_SOURCE = new Field(R9, 12, INT);
    private static final Field NOTE_TCP_PORTS = new Field(R9, 20, INT);
    private static final Field NOTE_TCP_NUMBERS = new Field(R9, 24, LONG);

    // Values of the headers, as a little-endian machine reads them.
    private static final int OUR_MAC_START = 0x4202;
    private static final int IPV4_WITHOUT_OPTIONS = 0x45;
    private static final int FRAGMENTED = 0xff3f;
    private static final int SUM_MASK = 0xffff;
    private static final int TCP = 6;
    private static final int FIN_SYN_RST = 0x07;
    private static final int RST = 0x04;
    private static final int FIN_ACK = 0x11;

    /** Marks a packet that only connection tracking may see. */
    private static final int FOR_TRACKING = 0x4d;

    /** In place of a suspended route's hardware address: the flow's reset has been announced. */
    private static final int ANNOUNCED = 1;

    private static final String PASS = "pass";
    private static final String DROP = "drop";

    /** The program for IPv4 packets that arrive at a port. R7 holds the time. */
    public byte[] entering() {
        var code = new Assembler().set(R6, R1);
        readHeaders(code);
        code.set(KEPT_START, IP_START).set(KEPT_REST, FLOW_MAC_END);
        code.set(FLOW, vni).set(FLOW_PORT, PORT).set(FLOW_MAC_END, MAC_END);
        code.call(KTIME_GET_COARSE_NS).set(R7, R0);
        findRoute(code, FLOW, "unknown");
        code.set(R1, TCP_FLAGS).and(R1, FIN_SYN_RST).jumpIf(R1, DIFFERENT, 0, "suspend");
        code.set(R1, ROUTE_END).jumpIf(R7, GREATER, R1, "expired");
        code.set(R7, ROUTE_PORT).jumpIf(R7, EQUAL, 0, PASS);
        translate(code);
        send(code);

        addFlow(code.label("unknown"));
        code.set(R1, TCP_FLAGS).and(R1, RST).jumpIf(R1, EQUAL, 0, PASS);
        findRoute(code, FLOW, PASS);

        code.label("suspend").set(ROUTE_PORT, 0).add(R7, validity()).set(ROUTE_END, R7);
        code.set(R9, ROUTE_MAC_END).set(ROUTE_MAC_END, 0);
        if (tracked) {
            announceReset(code);
        }
        code.set(R0, TC_ACT_OK).exit();

        findNote(code.label("expired"));
        for (int at = 0; at < NOTE_BYTES; at += Long.BYTES) {
            code.set(new Field(R9, at, LONG), new Field(STACK, FLOW.offset() + at, LONG));
        }
        code.label(PASS).set(R0, TC_ACT_OK).exit();
        return code.label(DROP).set(R0, TC_ACT_SHOT).exit().bytes();
    }

    /** The program for IPv4 packets that leave by a port. A flow whose TCP ports were changed gets no route. */
    public byte[] leaving() {
        var code = new Assembler().set(R6, R1);
        code.jumpIf(MARK, EQUAL, FOR_TRACKING, DROP);
        findNote(code);
        code.jumpIf(NOTE_VNI, DIFFERENT, vni, PASS);
        readHeaders(code);
        code.jumpIf(TCP_PORTS, DIFFERENT, NOTE_TCP_PORTS, "done");
        code.jumpIf(TCP_NUMBERS, DIFFERENT, NOTE_TCP_NUMBERS, "done");
        findRoute(code, NOTE_VNI, "done");
        code.set(ROUTE_MAC_END, MAC_END).set(ROUTE_SOURCE, SOURCE).set(ROUTE_DESTINATION, DESTINATION);
        code.pointAt(R1, NOTE_SOURCE)
                .set(R2, Long.BYTES)
                .pointAt(R3, SOURCE)
                .set(R4, Long.BYTES)
                .set(R5, 0);
        code.call(CSUM_DIFF).set(ROUTE_CHECKSUM_CHANGE, R0);
        code.set(ROUTE_PORT, PORT).call(KTIME_GET_COARSE_NS).add(R0, validity()).set(ROUTE_END, R0);
        code.label("done").set(NOTE_VNI, 0);
        code.label(PASS).set(R0, TC_ACT_OK).exit();
        return code.label(DROP).set(R0, TC_ACT_SHOT).exit().bytes();
    }

    /** Copies the headers to the stack, and lets everything pass that is not plain TCP for one of our addresses. */
    private static void readHeaders(Assembler code) {
        code.jumpIf(HAS_VLAN, DIFFERENT, 0, PASS);
        code.set(R1, R6).set(R2, 0).pointAt(R3, MAC_START).set(R4, HEADERS_BYTES);
        code.call(SKB_LOAD_BYTES).jumpIf(R0, DIFFERENT, 0, PASS);
        code.jumpIf(PROTOCOL, DIFFERENT, TCP, PASS);
        code.jumpIf(VERSION, DIFFERENT, IPV4_WITHOUT_OPTIONS, PASS);
        code.jumpIf(MAC_START, DIFFERENT, OUR_MAC_START, PASS);
        code.set(R1, FRAGMENT).and(R1, FRAGMENTED).jumpIf(R1, DIFFERENT, 0, PASS);
    }

    private void findRoute(Assembler code, Field flow, String otherwise) {
        code.pointAtMap(R1, routes).pointAt(R2, flow).call(MAP_LOOKUP_ELEM);
        code.jumpIf(R0, EQUAL, 0, otherwise).set(R8, R0);
    }

    /** Adds the flow, without a route for now. */
    private void addFlow(Assembler code) {
        code.set(R1, R7).add(R1, validity()).set(new Field(STACK, NEW_ROUTE, LONG), R1);
        for (int at = Long.BYTES; at < ROUTE_BYTES; at += Long.BYTES) {
            code.set(new Field(STACK, NEW_ROUTE + at, LONG), 0);
        }
        code.pointAtMap(R1, routes).pointAt(R2, FLOW).pointAt(R3, new Field(STACK, NEW_ROUTE, LONG));
        code.set(R4, BPF_NOEXIST).call(MAP_UPDATE_ELEM);
    }

    /**
     * Connection tracking believes a reset only if it knows the sequence number, or if the connection is closing. It
     * has missed packets, so it would keep the connection for days. Therefore a copy of the reset arrives at the port
     * again, and the packet itself goes ahead as a FIN, which {@link #leaving} drops. The FIN's sequence number is far
     * off, so that no container would accept it. R9 tells whether this packet is the copy.
     */
    private static void announceReset(Assembler code) {
        code.set(R1, TCP_FLAGS).and(R1, RST).jumpIf(R1, EQUAL, 0, PASS).jumpIf(R9, EQUAL, ANNOUNCED, PASS);
        code.set(ROUTE_MAC_END, ANNOUNCED).set(R1, R6).set(R2, PORT).set(R3, BPF_F_INGRESS);
        code.call(CLONE_REDIRECT).jumpIf(R0, DIFFERENT, 0, PASS);
        var before = new Field(STACK, NEW_ROUTE, LONG);
        code.set(before, TCP_NUMBERS).set(new Field(STACK, NEW_ROUTE + Long.BYTES, INT), TCP_FLAGS_WORD);
        code.set(R1, TCP_SEQUENCE_START)
                .flip(R1, 0x80)
                .set(TCP_SEQUENCE_START, R1)
                .set(TCP_FLAGS, FIN_ACK);
        code.pointAt(R1, before)
                .set(R2, CHANGED_BYTES)
                .pointAt(R3, TCP_NUMBERS)
                .set(R4, CHANGED_BYTES)
                .set(R5, 0);
        code.call(CSUM_DIFF).set(R9, R0);
        correctTcpChecksum(code, 0);
        write(code, AT_TCP_SEQUENCE, TCP_NUMBERS, CHANGED_BYTES);
        code.set(R1, FOR_TRACKING).set(MARK, R1);
    }

    private void findNote(Assembler code) {
        code.set(NOTE_INDEX, 0).pointAtMap(R1, notes).pointAt(R2, NOTE_INDEX).call(MAP_LOOKUP_ELEM);
        code.jumpIf(R0, EQUAL, 0, PASS).set(R9, R0);
    }

    /** Gives the packet the addresses of its route. Calls of the kernel are costly, so all headers are written at once. */
    private static void translate(Assembler code) {
        code.jumpIf(MAC_END, DIFFERENT, ROUTE_MAC_END, "changed").jumpIf(SOURCE, DIFFERENT, ROUTE_SOURCE, "changed");
        code.jumpIf(DESTINATION, EQUAL, ROUTE_DESTINATION, "translated");
        code.label("changed").set(IP_START, KEPT_START).set(FLOW_MAC_END, KEPT_REST);
        code.set(MAC_END, ROUTE_MAC_END).set(SOURCE, ROUTE_SOURCE).set(DESTINATION, ROUTE_DESTINATION);
        code.set(R9, ROUTE_CHECKSUM_CHANGE);
        correctIpChecksum(code);
        correctTcpChecksum(code, BPF_F_PSEUDO_HDR);
        write(code, AT_MAC_END, MAC_END, AT_TCP_PORTS - AT_MAC_END);
        code.label("translated");
    }

    /** Adds the change in R9 to the checksum in the copy (RFC 1624). Three rounds bring all carries back. */
    private static void correctIpChecksum(Assembler code) {
        code.set(R1, IP_CHECKSUM).flip(R1, SUM_MASK).add(R1, R9);
        for (int round = 0; round < 3; round++) {
            code.set(R2, R1).shiftRight(R2, Short.SIZE).and(R1, SUM_MASK).add(R1, R2);
        }
        code.flip(R1, SUM_MASK).set(IP_CHECKSUM, R1);
    }

    /** Adds the change in R9 to the checksum in the packet. */
    private static void correctTcpChecksum(Assembler code, int flags) {
        code.set(R1, R6).set(R2, AT_TCP_CHECKSUM).set(R3, 0).set(R4, R9).set(R5, flags);
        code.call(L4_CSUM_REPLACE).jumpIf(R0, DIFFERENT, 0, DROP);
    }

    private static void write(Assembler code, int position, Field from, int bytes) {
        code.set(R1, R6).set(R2, position).pointAt(R3, from).set(R4, bytes).set(R5, 0);
        code.call(SKB_STORE_BYTES).jumpIf(R0, DIFFERENT, 0, DROP);
    }

    /** Sends the packet to the port in R7. A packet that skips a veth pair must be marked as meant for the receiver. */
    private void send(Assembler code) {
        if (intoPeer) {
            code.jumpIf(R7, EQUAL, tunnel, "port");
            code.set(R1, R6).set(R2, PACKET_HOST).call(SKB_CHANGE_TYPE);
            code.set(R1, R7).set(R2, 0).call(REDIRECT_PEER).exit();
        }
        code.label("port").set(R1, R7).set(R2, 0).call(REDIRECT).exit();
    }

    private static int validity() {
        return Math.toIntExact(VALIDITY.toNanos());
    }
}
