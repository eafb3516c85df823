package dev.muster.stack.grammar;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.SyntaxFailure;
import java.net.InetAddress;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;

/**
 * A port in the short form, {@code [[IP:][PUBLISHED]:]TARGET[/PROTOCOL]}, where published and target may be ranges.
 *
 * @param hostIp empty if none was given
 * @param ports one for each published port, ingress mode; see {@link #range}
 */
public record PortSpec(String hostIp, List<PortConfig> ports) {

    /** The number of all ports of the three protocols. A short text can name them many times. */
    public static final int MAX_PORTS = 3 * 65_535;

    public static PortSpec parse(String text) {
        String rest = text;
        PortProtocol protocol = PortProtocol.PROTOCOL_TCP;
        int slash = rest.indexOf('/');
        if (slash >= 0) {
            protocol = protocol(rest.substring(slash + 1));
            rest = rest.substring(0, slash);
        }
        int lastColon = rest.lastIndexOf(':');
        String target = rest.substring(lastColon + 1);
        String published = "";
        String hostIp = "";
        if (lastColon >= 0) {
            String before = rest.substring(0, lastColon);
            int colon = before.lastIndexOf(':');
            published = before.substring(colon + 1);
            hostIp = colon >= 0 ? address(before.substring(0, colon), text) : "";
        }
        if (target.isEmpty()) {
            throw new SyntaxFailure("no port specified: " + text);
        }
        Range targets = Range.parse(target, "containerPort");
        if (published.isEmpty()) {
            return new PortSpec(hostIp, expand(hostIp, targets, new Range(0, 0), protocol));
        }
        Range publishes = Range.parse(published, "hostPort");
        if (publishes.size() != targets.size() && targets.size() != 1) {
            throw new SyntaxFailure(
                    "invalid ranges specified for container and host Ports: " + target + " and " + published);
        }
        return new PortSpec(hostIp, expand(hostIp, targets, publishes, protocol));
    }

    private static List<PortConfig> expand(String hostIp, Range targets, Range publishes, PortProtocol protocol) {
        PortConfig first = PortConfig.newBuilder()
                .setHostIp(PortAddresses.normal(hostIp))
                .setProtocol(protocol)
                .setTargetPort(targets.first)
                .setPublishedPort(publishes.first)
                .setPublishMode(PublishMode.PUBLISH_INGRESS)
                .build();
        return range(first, Math.max(targets.size(), publishes.size()), targets.size() == 1);
    }

    /** The ports of one value for a stand-alone container, where a range for a single target means any one of its ports. */
    public static List<PortConfig> standalone(List<PortConfig> ports) {
        var first = ports.getFirst();
        var last = ports.getLast();
        if (ports.size() == 1 || first.getTargetPort() != last.getTargetPort()) {
            return ports;
        }
        return List.of(
                first.toBuilder().setLastPublishedPort(last.getPublishedPort()).build());
    }

    /** The published port as it was written: empty, a number or a range. */
    public static String published(PortConfig port) {
        return port.getPublishedPort() == 0
                ? ""
                : port.getPublishedPort() + (port.getLastPublishedPort() == 0 ? "" : "-" + port.getLastPublishedPort());
    }

    /** Consecutive ports. Each is built when it is read, so a caller can check the size before it pays for them. */
    public static List<PortConfig> range(PortConfig first, int size, boolean sameTarget) {
        return new AbstractList<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public PortConfig get(int index) {
                Objects.checkIndex(index, size);
                return first.toBuilder()
                        .setTargetPort(first.getTargetPort() + (sameTarget ? 0 : index))
                        .setPublishedPort(first.getPublishedPort() == 0 ? 0 : first.getPublishedPort() + index)
                        .build();
            }
        };
    }

    private static String address(String text, String whole) {
        String bare = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
        try {
            if (!bare.isEmpty()) {
                InetAddress.ofLiteral(bare);
            }
        } catch (IllegalArgumentException _) {
            throw new SyntaxFailure("invalid IP address: " + text + " in " + whole);
        }
        return bare;
    }

    public static PortProtocol protocol(String text) {
        return Vocabulary.PORT_PROTOCOL
                .find(text)
                .orElseThrow(() ->
                        new SyntaxFailure("invalid proto: " + text + " (" + Vocabulary.PORT_PROTOCOL.choice() + ")"));
    }

    private record Range(int first, int last) {
        int size() {
            return last - first + 1;
        }

        static Range parse(String text, String what) {
            int dash = text.indexOf('-');
            int first = port(dash < 0 ? text : text.substring(0, dash), text, what);
            int last = dash < 0 ? first : port(text.substring(dash + 1), text, what);
            if (last < first) {
                throw new SyntaxFailure("invalid " + what + ": " + text + " ends before it begins");
            }
            return new Range(first, last);
        }

        private static int port(String number, String text, String what) {
            if (!number.matches("[0-9]{1,5}") || Integer.parseInt(number) > 65_535) {
                throw new SyntaxFailure("invalid " + what + ": " + text + " (a port is a number from 1 to 65535)");
            }
            return Integer.parseInt(number);
        }
    }

    /** Parses the {@code prefer} option of a port: whether it prefers local tasks. */
    public static boolean prefersLocal(String word) {
        return switch (word) {
            case "local" -> true;
            case "any" -> false;
            default -> throw new SyntaxFailure("invalid prefer value (" + word + "): must be either 'local' or 'any'");
        };
    }
}
