package dev.muster.worker;

import dev.muster.api.NodeDescription;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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

    private final Path directory;

    /** The UDP ports of the previous scan. A DNS query briefly opens a socket that looks like a listener. */
    private Set<Integer> udpBefore = Set.of();

    /** @param directory /proc/net of a process of the host */
    HostPorts(Path directory) {
        this.directory = directory;
    }

    /**
     * Adds the current ports to the description. A UDP port counts only if two scans in a row find it.
     *
     * @param published those of stand-alone containers, which have no socket on the host
     */
    synchronized NodeDescription addTo(NodeDescription description, List<PortConfig> published) {
        // TCP tables list listeners before the many connections. Most UDP sockets have no peer.
        var tcp = read(List.of("tcp", "tcp6"), TCP_LISTENS, true);
        var udp = read(List.of("udp", "udp6"), UDP_OPEN, false);
        var remaining = udp.stream().filter(udpBefore::contains).toList();
        udpBefore = Set.copyOf(udp);
        return description.toBuilder()
                .clearTcpPorts()
                .addAllTcpPorts(with(tcp, published, PortProtocol.PROTOCOL_TCP))
                .clearUdpPorts()
                .addAllUdpPorts(with(remaining, published, PortProtocol.PROTOCOL_UDP))
                .build();
    }

    private static List<Integer> with(Collection<Integer> open, List<PortConfig> published, PortProtocol protocol) {
        var more = published.stream()
                .filter(port -> port.getProtocol() == protocol && port.getPublishedPort() < FIRST_EPHEMERAL)
                .map(PortConfig::getPublishedPort);
        return Stream.concat(open.stream(), more).distinct().limit(MAX).sorted().toList();
    }

    /** @param toFirstPeer whether to stop reading at the first connected socket */
    private Collection<Integer> read(List<String> tables, String state, boolean toFirstPeer) {
        var ports = new TreeSet<Integer>();
        for (var table : tables) {
            try (var lines = Files.newBufferedReader(directory.resolve(table), StandardCharsets.US_ASCII)) {
                lines.lines()
                        .skip(1)
                        .map(line -> line.strip().split("\\s+", STATE + 2))
                        .filter(fields -> fields.length > STATE)
                        .takeWhile(fields -> !toFirstPeer || port(fields[PEER]) == 0)
                        .filter(fields -> fields[STATE].equals(state)
                                && port(fields[PEER]) == 0
                                && port(fields[ADDRESS]) < FIRST_EPHEMERAL)
                        .forEach(fields -> ports.add(port(fields[ADDRESS])));
            } catch (IOException | UncheckedIOException _) {
                // A kernel without IPv6 lacks the IPv6 tables.
            }
        }
        return ports.stream().limit(MAX).toList();
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
    }
}
