package dev.muster.cli.service;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.value.PublishOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * {@code --publish-rm}, then {@code --publish-add}. A port is removed by its target port and protocol, and by its mode
 * too if the long form names one; an added port replaces the one with the same target, protocol and mode.
 */
final class PortUpdate {

    private PortUpdate() {}

    /** Identifies ports. Parts that are not compared are 0 or null. */
    private record Key(
            int target,
            int published,
            PortProtocol protocol,
            @Nullable PublishMode mode) {
        static Key of(PortConfig port, boolean withPublished, boolean withMode) {
            return new Key(
                    port.getTargetPort(),
                    withPublished ? port.getPublishedPort() : 0,
                    port.getProtocol(),
                    withMode ? port.getPublishMode() : null);
        }
    }

    static List<PortConfig> apply(Arguments flags, List<PortConfig> current, Consumer<String> warnings) {
        Map<Key, PortConfig> added = new LinkedHashMap<>();
        for (PortConfig port : PublishOption.parseAll(flags.list("publish-add"))) {
            added.remove(Key.of(port, true, true));
            added.put(Key.of(port, true, true), port);
        }
        List<PortConfig> ports = remaining(current, flags.list("publish-rm"), warnings);
        ports.removeIf(port -> added.containsKey(Key.of(port, true, true)));
        ports.addAll(added.values());
        ports.sort(Comparator.comparing((PortConfig port) -> port.getPublishMode() == PublishMode.PUBLISH_HOST)
                .thenComparingInt(PortConfig::getPublishedPort));
        return ports;
    }

    /** Both the service and a flag can have 65,535 ports, so each value of the flag takes one pass over them. */
    private static List<PortConfig> remaining(List<PortConfig> current, List<String> texts, Consumer<String> warnings) {
        PublishOption.checkCount(texts);
        List<PortConfig> ports = new ArrayList<>(current);
        for (String text : texts) {
            List<PortConfig> asked = PublishOption.parse(text);
            boolean withPublished = asked.getFirst().getPublishedPort() != 0;
            boolean withMode = text.contains("mode=");
            Function<PortConfig, Key> key = port -> Key.of(port, withPublished, withMode);
            Set<Key> removed = asked.stream().map(key).collect(Collectors.toSet());
            if (!ports.removeIf(port -> removed.contains(key.apply(port)))) {
                warnings.accept("warning: --publish-rm " + text + " has no effect" + hint(ports, asked));
            }
        }
        return ports;
    }

    /**
     * A hint for a port that was not found. Ports are removed by their container port, but users often give the
     * published port.
     */
    private static String hint(List<PortConfig> ports, List<PortConfig> asked) {
        Set<Integer> numbers = asked.stream().map(PortConfig::getTargetPort).collect(Collectors.toSet());
        return ports.stream()
                .filter(port -> numbers.contains(port.getPublishedPort()))
                .findFirst()
                .map(port -> ": port " + port.getPublishedPort() + " is published for the container's port "
                        + port.getTargetPort() + ", so use --publish-rm " + port.getTargetPort())
                .orElse(": the service does not publish this port");
    }
}
