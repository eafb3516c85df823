package dev.muster.worker;

import dev.muster.api.HostListener;
import dev.muster.api.NodeDescription;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.network.PortAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports on which this host's processes listen. A service that published such a port would take over its traffic.
 */
final class HostPorts {
    /** Ephemeral ports start here. They change with each connection, and services are not published on them. */
    private static final int FIRST_EPHEMERAL = 32768;

    /** Keeps the node description small. A typical host listens on a few dozen ports. */
    private static final int MAX = 500;

    private static final String TCP_LISTENS = "0A";
    private static final String UDP_OPEN = "07";
    private static final int ADDRESS = 1;
    private static final int PEER = 2;
    private static final int STATE = 3;
    private static final int INODE = 9;

    private final Path directory;
    private final SocketOwners owners;

    /** The UDP sockets of the previous scan. A DNS query briefly opens a socket that looks like a listener. */
    private Set<Socket> udpBefore = Set.of();

    private record Socket(PortProtocol protocol, InetAddress address, int port, String inode) {}

    /** @param proc where the processes of the host are listed */
    HostPorts(Path proc) {
        this.directory = proc.resolve("self/net");
        this.owners = new SocketOwners(proc);
    }

    /**
     * Adds the current ports to the description. A UDP port counts only if two scans in a row find it.
     *
     * @param published those of stand-alone containers, which have no socket on the host
     */
    synchronized NodeDescription addTo(NodeDescription description, List<PortConfig> published) {
        var sockets = read(PortProtocol.PROTOCOL_TCP, "tcp", TCP_LISTENS);
        var udp = read(PortProtocol.PROTOCOL_UDP, "udp", UDP_OPEN);
        udp.stream().filter(udpBefore::contains).forEachOrdered(sockets::add);
        udpBefore = Set.copyOf(udp);
        var processes = owners.of(sockets.stream().map(Socket::inode).collect(Collectors.toSet()));
        var listeners = Stream.concat(
                        sockets.stream()
                                .map(socket -> listener(
                                        socket.protocol,
                                        socket.address,
                                        socket.port,
                                        processes.getOrDefault(socket.inode, ""))),
                        published.stream()
                                .filter(port -> port.getPublishedPort() < FIRST_EPHEMERAL)
                                .map(port -> listener(
                                        port.getProtocol(),
                                        InetAddress.ofLiteral(PortAddresses.shown(port, "0.0.0.0")),
                                        port.getPublishedPort(),
                                        "a container")))
                .distinct()
                .sorted(Comparator.comparingInt(HostListener::getPort)
                        .thenComparing(HostListener::getProtocol)
                        .thenComparing(HostListener::getAddress)
                        .thenComparing(HostListener::getProcess))
                .toList();
        return description.toBuilder()
                .clearTcpPorts()
                .addAllTcpPorts(ports(listeners, PortProtocol.PROTOCOL_TCP))
                .clearUdpPorts()
                .addAllUdpPorts(ports(listeners, PortProtocol.PROTOCOL_UDP))
                .clearListeners()
                .addAllListeners(listeners.size() > MAX ? List.of() : listeners)
                .build();
    }

    private static HostListener listener(PortProtocol protocol, InetAddress address, int port, String process) {
        return HostListener.newBuilder()
                .setProtocol(protocol)
                .setPort(port)
                .setAddress(address.isAnyLocalAddress() ? "" : address.getHostAddress())
                .setProcess(process)
                .build();
    }

    private static List<Integer> ports(List<HostListener> listeners, PortProtocol protocol) {
        return listeners.stream()
                .filter(one -> one.getProtocol() == protocol)
                .map(HostListener::getPort)
                .distinct()
                .limit(MAX)
                .toList();
    }

    private List<Socket> read(PortProtocol protocol, String ipv4Table, String state) {
        var sockets = new ArrayList<Socket>();
        for (var table : List.of(ipv4Table, ipv4Table + "6")) {
            try (var lines = Files.newBufferedReader(directory.resolve(table), StandardCharsets.US_ASCII)) {
                lines.lines()
                        .skip(1)
                        .map(line -> line.strip().split("\\s+", INODE + 2))
                        .filter(fields -> fields.length > INODE)
                        // TCP tables list listeners before the many connections. Most UDP sockets have no peer.
                        .takeWhile(fields -> protocol == PortProtocol.PROTOCOL_UDP || port(fields[PEER]) == 0)
                        .filter(fields -> fields[STATE].equals(state)
                                && port(fields[PEER]) == 0
                                && port(fields[ADDRESS]) < FIRST_EPHEMERAL)
                        .forEach(fields -> sockets.add(
                                new Socket(protocol, address(fields[ADDRESS]), port(fields[ADDRESS]), fields[INODE])));
            } catch (IOException | UncheckedIOException _) {
                // A kernel without IPv6 lacks the IPv6 tables.
            }
        }
        return sockets;
    }

    /** The kernel prints an address as words of 32 bits in the processor's byte order. */
    private static InetAddress address(String text) {
        var octets = ByteBuffer.allocate(text.indexOf(':') / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; octets.hasRemaining(); at += 8) {
            octets.putInt(HexFormat.fromHexDigits(text, at, at + 8));
        }
        try {
            return InetAddress.getByAddress(octets.array());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the kernel lists a socket at " + text, e);
        }
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
    }
}
