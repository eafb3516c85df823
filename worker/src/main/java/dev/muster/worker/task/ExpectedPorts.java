package dev.muster.worker.task;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.net.plan.PublishedPort;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The ports that show that a task is ready for clients. Pure.
 *
 * @param published true: the service publishes them or has routes to them, and all must be open.
 *     False: the image exposes them, and one is enough
 */
record ExpectedPorts(SortedSet<PublishedPort> ports, boolean published) {
    private static final Pattern EXPOSED = Pattern.compile("([1-9][0-9]{0,4})(/tcp|/udp)?");

    /** More ports than this count as a range, of which programs open only some, on demand. */
    private static final int MAX_REQUIRED = 16;

    /** @param exposed as images write them: "80/tcp" */
    static ExpectedPorts of(List<PortConfig> published, Collection<String> exposed) {
        var ports = new TreeSet<PublishedPort>();
        for (var port : published) {
            if (port.getProtocol() != PortProtocol.PROTOCOL_SCTP) {
                ports.add(new PublishedPort(port.getProtocol(), port.getTargetPort()));
            }
        }
        if (!published.isEmpty()) {
            return new ExpectedPorts(ports, true);
        }
        for (var text : exposed) {
            var parts = EXPOSED.matcher(text);
            if (parts.matches() && Integer.parseInt(parts.group(1)) <= 65_535) {
                ports.add(new PublishedPort(
                        text.endsWith("udp") ? PortProtocol.PROTOCOL_UDP : PortProtocol.PROTOCOL_TCP,
                        Integer.parseInt(parts.group(1))));
            }
        }
        return new ExpectedPorts(ports, false);
    }

    /** With the TCP ports of routes, which count as published ones. */
    ExpectedPorts withRouted(List<Integer> routed) {
        if (routed.isEmpty()) {
            return this;
        }
        var all = new TreeSet<PublishedPort>(published ? ports : Set.of());
        routed.forEach(port -> all.add(new PublishedPort(PortProtocol.PROTOCOL_TCP, port)));
        return new ExpectedPorts(all, true);
    }

    /** A port that keeps the task from being ready. Ports count as open if the kernel gives no information. */
    Optional<PublishedPort> missing(Function<PortProtocol, Optional<Set<Integer>>> open) {
        var known = new EnumMap<PortProtocol, Optional<Set<Integer>>>(PortProtocol.class);
        var closed = ports.stream()
                .filter(port -> known.computeIfAbsent(port.protocol(), open)
                        .filter(numbers -> !numbers.contains(port.port()))
                        .isPresent())
                .toList();
        boolean needsAll = published && ports.size() <= MAX_REQUIRED;
        return needsAll || closed.size() == ports.size() ? closed.stream().findFirst() : Optional.empty();
    }
}
