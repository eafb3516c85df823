package dev.muster.net.host;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.PublishedPort;
import dev.muster.net.repair.OverlayException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks and chooses the host-mode ports of a new container.
 *
 * @param reserved ports of the daemon itself
 * @param hostPorts ports of other containers
 * @param mesh ports of the routing mesh
 */
public record PortChoice(
        NetworkNamespace host,
        HostLinks links,
        Set<PublishedPort> reserved,
        Set<PublishedPort> hostPorts,
        Set<PublishedPort> mesh) {
    /**
     * Returns the ports, with a published port chosen wherever none or a range was given.
     *
     * @throws OverlayException if a port is taken
     */
    List<PortConfig> bind(List<PortConfig> wanted) {
        var bound = new ArrayList<PortConfig>();
        var taken = new HashSet<>(hostPorts);
        taken.addAll(reserved);
        for (var port : wanted) {
            if (port.getPublishMode() != PublishMode.PUBLISH_HOST) {
                throw OverlayException.fatal("port " + port.getTargetPort() + " is not published in host mode");
            }
            if (port.getTargetPort() < 1 || port.getTargetPort() > 65535 || port.getPublishedPort() > 65535) {
                throw OverlayException.fatal("ports of " + port + " are not within 1-65535");
            }
            if (!port.getHostIp().isEmpty()
                    && !port.getHostIp().contains(":")
                    && !port.getHostIp().startsWith("127.")
                    && links.mtuOf(Ipv4.parse(port.getHostIp())).isEmpty()) {
                throw OverlayException.fatal(
                        "cannot publish a port on " + port.getHostIp() + ": this host has no such address");
            }
            int number = port.getLastPublishedPort() == 0 ? probe(port, taken) : firstFree(port, taken, wanted);
            taken.add(new PublishedPort(port.getProtocol(), number));
            bound.add(port.toBuilder()
                    .setPublishedPort(number)
                    .clearLastPublishedPort()
                    .build());
        }
        return bound;
    }

    /** The lowest port of a range that is free, and that the container does not ask for by its number. */
    private int firstFree(PortConfig range, Set<PublishedPort> taken, List<PortConfig> wanted) {
        var fixed = wanted.stream()
                .filter(port -> port.getLastPublishedPort() == 0)
                .map(port -> new PublishedPort(port.getProtocol(), port.getPublishedPort()))
                .collect(Collectors.toSet());
        var candidates = IntStream.rangeClosed(range.getPublishedPort(), range.getLastPublishedPort())
                .filter(number -> {
                    var port = new PublishedPort(range.getProtocol(), number);
                    return !taken.contains(port) && !mesh.contains(port) && !fixed.contains(port);
                });
        return host.call(() -> candidates
                        .filter(number -> free(range, number).isPresent())
                        .findFirst())
                .orElseThrow(() -> OverlayException.temporary("all host ports " + range.getPublishedPort() + "-"
                        + range.getLastPublishedPort() + "/" + name(range) + " are in use: publish a larger range"));
    }

    /** How often the kernel may offer a port that we have already assigned before the search gives up. */
    private static final int PROBES = 64;

    private int probe(PortConfig port, Set<PublishedPort> taken) {
        int wanted = port.getPublishedPort();
        for (int attempt = 0; attempt < PROBES; attempt++) {
            var free = host.call(() -> free(port, wanted));
            if (free.isEmpty()) {
                throw OverlayException.portInUse("host port " + wanted + "/" + name(port)
                        + " is in use by a process of this host: stop it, or publish another port");
            }
            var candidate = new PublishedPort(port.getProtocol(), free.get());
            boolean ours = taken.contains(candidate) || mesh.contains(candidate);
            if (!ours) {
                return free.get();
            }
            if (wanted != 0) {
                throw OverlayException.temporary("host port " + candidate + " is already " + holder(candidate));
            }
        }
        throw OverlayException.temporary("no free host port for target port " + port.getTargetPort());
    }

    private String holder(PublishedPort port) {
        if (reserved.contains(port)) {
            return "in use by Muster itself: publish another port";
        }
        return "published on this node by " + (hostPorts.contains(port) ? "another container" : "the routing mesh");
    }

    private static String name(PortConfig port) {
        return new PublishedPort(port.getProtocol(), port.getPublishedPort()).protocolName();
    }

    /** A port on one IPv4 address leaves the listeners on other addresses alone. */
    private static Optional<Integer> free(PortConfig port, int number) {
        var address = port.getHostIp();
        return address.isEmpty() || address.contains(":")
                ? free(port.getProtocol(), number)
                : free(port.getProtocol(), new InetSocketAddress(InetAddress.ofLiteral(address), number));
    }

    /** A port that no process of the host uses. SCTP cannot be probed from Java. */
    public static Optional<Integer> free(PortProtocol protocol, int port) {
        return free(protocol, new InetSocketAddress((InetAddress) null, port));
    }

    private static Optional<Integer> free(PortProtocol protocol, InetSocketAddress address) {
        try {
            if (protocol == PortProtocol.PROTOCOL_UDP) {
                try (var channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
                    return Optional.of(channel.bind(address).socket().getLocalPort());
                }
            }
            try (var channel = SocketChannel.open(StandardProtocolFamily.INET)) {
                return Optional.of(channel.bind(address).socket().getLocalPort());
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
