package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.Names;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.Service;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The published ports that close, or that clients find elsewhere. Pure. */
final class PortConsequences {
    private PortConsequences() {}

    /** @param target 0 unless the cluster chooses the number */
    private record Port(String protocol, int number, int target) {
        static Port of(PortConfig config) {
            int number = config.getPublishedPort();
            return new Port(word(config.getProtocol()), number, number == 0 ? config.getTargetPort() : 0);
        }
    }

    /** The same outcome for the ports from {@code first} to {@code last}, whose target is that of the first. */
    private record Range(Port first, int last, Outcome outcome) {}

    /** @param text follows "is" or "are" */
    private record Outcome(Consequence.Type type, boolean loss, String text) {}

    static List<Consequence> of(List<ServiceChange> changes) {
        var owners = new HashMap<Port, String>();
        changes.forEach(change -> places(change.after()).keySet().stream()
                .filter(port -> port.number() != 0)
                .forEach(port -> owners.put(port, Names.of(change.after()))));
        var found = new ArrayList<Consequence>();
        for (var change : changes) {
            var ranges = new ArrayList<Range>();
            var now = places(change.after());
            places(change.before()).forEach((asked, old) -> {
                var port = chosen(change.before(), asked);
                var places = now.getOrDefault(asked, now.getOrDefault(port, new TreeSet<>()));
                outcome(old, places, Optional.ofNullable(owners.get(port)))
                        .ifPresent(outcome -> add(ranges, port, outcome));
            });
            ranges.forEach(range -> found.add(consequence(change, range)));
        }
        return found;
    }

    /** For each port of the spec, where it is open. */
    private static Map<Port, Set<String>> places(Service service) {
        var places = new TreeMap<Port, Set<String>>(Comparator.comparing(Port::protocol)
                .thenComparingInt(Port::number)
                .thenComparingInt(Port::target));
        for (var port : service.getSpec().getEndpoint().getPortsList()) {
            places.computeIfAbsent(Port.of(port), _ -> new TreeSet<>())
                    .add((port.getHostIp().isEmpty() ? "all addresses" : port.getHostIp())
                            + (port.getPublishMode() == PublishMode.PUBLISH_HOST ? " of its tasks' nodes" : ""));
        }
        return places;
    }

    /** The port with the number that the allocator has given it, if it asked for none. */
    private static Port chosen(Service service, Port asked) {
        if (asked.number() != 0) {
            return asked;
        }
        return service.getEndpoint().getPortsList().stream()
                .filter(port -> port.getTargetPort() == asked.target()
                        && port.getPublishedPort() != 0
                        && word(port.getProtocol()).equals(asked.protocol()))
                .filter(port -> !service.getSpec().getEndpoint().getPortsList().contains(port))
                .map(Port::of)
                .findFirst()
                .orElse(asked);
    }

    private static String word(PortProtocol protocol) {
        return LetterCase.lower(protocol.name().substring(protocol.name().lastIndexOf('_') + 1));
    }

    private static Optional<Outcome> outcome(Set<String> old, Set<String> now, Optional<String> owner) {
        if (now.isEmpty()) {
            return Optional.of(
                    owner.map(name -> new Outcome(Consequence.Type.PORT_CHANGES, false, "taken over by " + name))
                            .orElse(new Outcome(Consequence.Type.PORT_CLOSES, true, "no longer published")));
        }
        if (old.equals(now)) {
            return Optional.empty();
        }
        var text = "published on " + Words.list(List.copyOf(now)) + " instead of " + Words.list(List.copyOf(old));
        return Optional.of(new Outcome(Consequence.Type.PORT_CHANGES, true, text));
    }

    private static void add(List<Range> ranges, Port port, Outcome outcome) {
        boolean continues = !ranges.isEmpty()
                && ranges.getLast().outcome().equals(outcome)
                && ranges.getLast().first().protocol().equals(port.protocol())
                && ranges.getLast().last() != 0
                && ranges.getLast().last() + 1 == port.number();
        ranges.add(new Range(continues ? ranges.removeLast().first() : port, port.number(), outcome));
    }

    private static Consequence consequence(ServiceChange change, Range range) {
        var first = range.first();
        boolean one = first.number() == range.last();
        var numbers = first.number() + (one ? "" : "-" + range.last());
        var protocol = first.protocol().equals("tcp") ? "" : "/" + first.protocol();
        var subject = first.number() == 0
                ? "port " + first.target() + protocol + " of " + change.name() + " is "
                : (one ? "port " : "ports ") + numbers + protocol + (one ? " is " : " are ");
        var outcome = range.outcome();
        return change.note(outcome.type(), numbers + "/" + first.protocol(), subject + outcome.text()).toBuilder()
                .setLoss(outcome.loss())
                .build();
    }
}
