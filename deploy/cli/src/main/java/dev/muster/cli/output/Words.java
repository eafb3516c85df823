package dev.muster.cli.output;

import dev.muster.api.Availability;
import dev.muster.api.NodeState;
import dev.muster.api.Plugin;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.Reachability;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.LetterCase;
import dev.muster.stack.grammar.Vocabulary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The texts that users read for the model's enums and ports. */
public final class Words {

    /** The length of ids in tables: enough to tell them apart. */
    private static final int SHORT = 12;

    private Words() {}

    public static String shortId(String id) {
        return id.substring(0, Math.min(SHORT, id.length()));
    }

    /** An image without its digest, if it also has a tag. */
    public static String image(String image) {
        int at = image.indexOf('@');
        boolean tagged = at > 0 && image.lastIndexOf(':', at) > image.lastIndexOf('/', at);
        return tagged ? image.substring(0, at) : image;
    }

    /** First letter upper case, the rest lower. */
    public static String pretty(String word) {
        return word.isEmpty() ? word : LetterCase.upper(word.substring(0, 1)) + LetterCase.lower(word.substring(1));
    }

    public static String state(NodeState state) {
        return switch (state) {
            case NODE_DOWN -> "Down";
            case NODE_READY -> "Ready";
            case NODE_DISCONNECTED -> "Disconnected";
            case NODE_UNKNOWN, UNRECOGNIZED -> "Unknown";
        };
    }

    public static String availability(Availability availability) {
        return switch (availability) {
            case AVAILABILITY_ACTIVE -> "Active";
            case AVAILABILITY_PAUSE -> "Pause";
            case AVAILABILITY_DRAIN -> "Drain";
            case UNRECOGNIZED -> "Unknown";
        };
    }

    public static String reachability(Reachability reachability) {
        return switch (reachability) {
            case REACHABILITY_REACHABLE -> "Reachable";
            case REACHABILITY_UNREACHABLE -> "Unreachable";
            case REACHABILITY_UNKNOWN, UNRECOGNIZED -> "Unknown";
        };
    }

    /** {@code KEY=VALUE,KEY=VALUE}, sorted by key. */
    public static String pairs(Map<String, String> values) {
        return new TreeMap<>(values)
                .entrySet().stream()
                        .map(pair -> pair.getKey() + "=" + pair.getValue())
                        .collect(Collectors.joining(","));
    }

    /** The names of the plugins by type, both sorted. */
    public static Map<String, SortedSet<String>> plugins(List<Plugin> plugins) {
        Map<String, SortedSet<String>> byType = new TreeMap<>();
        plugins.forEach(plugin ->
                byType.computeIfAbsent(plugin.getType(), _ -> new TreeSet<>()).add(plugin.getName()));
        return byType;
    }

    /** {@code *:80->80/tcp}, neighbours merged to {@code *:80-82->80-82/tcp}. */
    public static String ports(List<PortConfig> ports) {
        List<PortConfig> sorted = ports.stream()
                .filter(port -> port.getPublishMode() == PublishMode.PUBLISH_INGRESS)
                .sorted(Comparator.comparing((PortConfig port) -> Vocabulary.PORT_PROTOCOL.word(port.getProtocol()))
                        .thenComparingInt(PortConfig::getPublishedPort))
                .toList();
        List<String> texts = new ArrayList<>();
        for (int first = 0; first < sorted.size(); ) {
            int last = first;
            while (last + 1 < sorted.size() && follows(sorted.get(last), sorted.get(last + 1))) {
                last++;
            }
            texts.add(range(sorted.get(first), sorted.get(last)));
            first = last + 1;
        }
        return String.join(", ", texts);
    }

    private static boolean follows(PortConfig one, PortConfig next) {
        return one.getProtocol() == next.getProtocol()
                && one.getHostIp().equals(next.getHostIp())
                && next.getPublishedPort() == one.getPublishedPort() + 1
                && next.getTargetPort() == one.getTargetPort() + 1;
    }

    private static String range(PortConfig first, PortConfig last) {
        boolean one = first.equals(last);
        return where(first) + first.getPublishedPort()
                + (one ? "" : "-" + last.getPublishedPort()) + "->"
                + first.getTargetPort() + (one ? "" : "-" + last.getTargetPort()) + "/"
                + Vocabulary.PORT_PROTOCOL.word(first.getProtocol());
    }

    /** Describes the ports that a task has on its own host. */
    public static String hostPorts(List<PortConfig> ports) {
        return ports.stream().map(port -> range(port, port)).collect(Collectors.joining(","));
    }

    private static String where(PortConfig port) {
        return port.getHostIp().isEmpty() ? "*:" : PortAddresses.prefix(port);
    }
}
