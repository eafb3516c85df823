package dev.muster.manager.service.fit;

import dev.muster.api.GenericResource;
import dev.muster.api.Node;
import dev.muster.api.Platform;
import dev.muster.api.PortConfig;
import dev.muster.api.Resources;
import dev.muster.api.TaskSpec;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.ShownText;
import dev.muster.host.SizeText;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.FreeResources;
import dev.muster.manager.service.placement.HostAccess;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The exact reasons why nodes cannot take a task, in words: the constraint, the resource, the port, and what the nodes
 * have instead. Every list in it is cut short: the text is stored with each task that waits. Pure.
 */
public final class FilterDetails {
    /** How many items of each kind are named. */
    private static final int MAX = 3;

    /** The maximum length of a name that users chose. */
    private static final int MAX_LENGTH = 64;

    private static final String NO_DEVICE = " no CDI file there describes such a device that can be used";

    private FilterDetails() {}

    static String failedChecks(Collection<Candidate> leftOut) {
        return list(
                leftOut.stream()
                        .map(one -> "on " + name(one.node()) + ", "
                                + ShownText.line(NodeProblems.failedChecks(one.node())
                                        .getFirst()
                                        .getMessage()))
                        .sorted()
                        .toList(),
                "; ");
    }

    static String constraints(Constraints constraints, Collection<Candidate> leftOut, Collection<Candidate> all) {
        var parts = new ArrayList<String>();
        for (var constraint : constraints.all()) {
            long missed = leftOut.stream()
                    .filter(candidate -> !constraint.matches(candidate.node()))
                    .count();
            if (missed == 0) {
                continue;
            }
            var text = cut(constraint.toString());
            if (all.stream().anyMatch(candidate -> constraint.matches(candidate.node()))) {
                parts.add(text + " leaves " + nodes(missed) + " out");
            } else {
                parts.add("no node meets " + text + instead(constraint, all));
            }
        }
        return list(parts, "; ");
    }

    /** The values that nodes have instead of the one that the constraint asks for, with one example node for each. */
    private static String instead(Constraint constraint, Collection<Candidate> all) {
        var examples = new TreeMap<String, String>();
        for (var candidate : all) {
            constraint
                    .found(candidate.node())
                    .filter(value -> !value.isEmpty())
                    .ifPresent(value -> examples.merge(
                            value, name(candidate.node()), (left, right) -> left.compareTo(right) <= 0 ? left : right));
        }
        var label = constraint.labelName().map(FilterDetails::cut);
        if (examples.isEmpty()) {
            return label.map(name -> " (no node has the label " + name + ")").orElse("");
        }
        if (constraint.key().equalsIgnoreCase("node.hostname")) {
            return " (there are " + list(examples.keySet(), ", ") + ")";
        }
        return " ("
                + list(
                        examples.entrySet().stream()
                                .map(entry -> entry.getValue() + " has "
                                        + label.map(name -> name + "=").orElse("") + cut(entry.getKey()))
                                .toList(),
                        ", ")
                + ")";
    }

    static String resources(Resources reserved, Collection<Candidate> leftOut) {
        var parts = new ArrayList<String>();
        maximum(leftOut, FreeResources::memoryBytes, reserved.getMemoryBytes())
                .ifPresent(free -> parts.add("a task reserves " + SizeText.memory(reserved.getMemoryBytes())
                        + " of memory, and at most " + SizeText.memory(free) + " is free there"));
        maximum(leftOut, FreeResources::nanoCpus, reserved.getNanoCpus())
                .ifPresent(free -> parts.add("a task reserves " + cpus(reserved.getNanoCpus()) + " CPUs, and at most "
                        + cpus(free) + " are free there"));
        for (var generic : reserved.getGenericList()) {
            var alone = Resources.newBuilder().addGeneric(generic).build();
            if (generic.hasNamed()
                    && leftOut.stream().noneMatch(candidate -> candidate.free().covers(alone))) {
                parts.add("a task reserves " + cut(generic.getKind() + "=" + generic.getNamed())
                        + ", which is not free there");
            }
            maximum(leftOut, free -> free.generic(generic.getKind()), generic.getDiscrete())
                    .ifPresent(free -> parts.add("a task reserves " + generic.getDiscrete() + " "
                            + cut(DeviceNames.kind(generic).orElse(generic.getKind()))
                            + shortage(generic, free, leftOut)));
        }
        return parts.isEmpty() && leftOut.size() > 1
                ? "the resources that a task reserves are free there, but not all on one node"
                : list(parts, "; ");
    }

    private static String shortage(GenericResource reserved, long free, Collection<Candidate> leftOut) {
        var text = ", and at most " + free + " is free there";
        if (!DeviceNames.isDevice(reserved)) {
            return text;
        }
        return leftOut.stream()
                        .anyMatch(
                                candidate -> FreeResources.of(candidate.node()).generic(reserved.getKind()) > 0)
                ? text + " (to share devices, ask for \"all\" instead of a count)"
                : ", and" + NO_DEVICE;
    }

    static String sharedDevices(TaskSpec task, Collection<Candidate> leftOut) {
        var missing = leftOut.stream()
                .flatMap(candidate -> HostAccess.missingDevices(task, candidate.node()).stream())
                .distinct()
                .map(request -> cut(DeviceRequests.text(request)))
                .toList();
        return "a task needs " + list(missing, ", ") + ", and" + NO_DEVICE;
    }

    /** The most that a node has free; empty if that is enough. */
    private static Optional<Long> maximum(
            Collection<Candidate> candidates, ToLongFunction<FreeResources> amount, long wanted) {
        long maximum =
                candidates.stream().map(Candidate::free).mapToLong(amount).max().orElse(0);
        return maximum < wanted ? Optional.of(Math.max(0, maximum)) : Optional.empty();
    }

    static String plugins(List<NodeFilter.Plugin> wanted, Collection<Candidate> leftOut) {
        return list(
                wanted.stream()
                        .filter(plugin -> leftOut.stream().anyMatch(candidate -> !plugin.isOn(candidate.node())))
                        .map(plugin -> LetterCase.lower(plugin.type()) + " driver " + cut(plugin.driver()))
                        .distinct()
                        .toList(),
                ", ");
    }

    static String platforms(List<Platform> wanted, Collection<Candidate> leftOut) {
        return "the image is for " + list(Platforms.names(wanted), ", ") + ", not for "
                + list(Platforms.namesOf(leftOut.stream().map(Candidate::node)), ", ");
    }

    static String hostPorts(List<PortConfig> ports) {
        return "port "
                + list(
                        ports.stream()
                                .filter(PortAddresses::isOnHost)
                                .map(port -> port.getPublishedPort() + "/"
                                        + LetterCase.word(port.getProtocol(), "PROTOCOL_"))
                                .toList(),
                        ", ");
    }

    static String reservedPlaces(ClusterState state, TaskGroup group, Collection<Candidate> leftOut) {
        return list(
                leftOut.stream()
                        .flatMap(candidate -> candidate.placesOfOthers(group).stream()
                                .map(place -> place.describe(state, name(candidate.node()))))
                        .limit(MAX + 1)
                        .toList(),
                "; ");
    }

    static String list(Collection<String> parts, String separator) {
        var text = parts.stream().limit(MAX).collect(Collectors.joining(separator));
        return parts.size() > MAX ? text + separator + "…" : text;
    }

    private static String nodes(long count) {
        return count == 1 ? "1 node" : count + " nodes";
    }

    /** The reason why a node cannot take any task; empty if there is none. */
    public static Optional<String> unavailability(Node node) {
        return switch (node.getStatus().getState()) {
            case NODE_DOWN -> Optional.of("which is down");
            case NODE_DISCONNECTED, NODE_UNKNOWN -> Optional.of("which is not connected");
            case NODE_READY, UNRECOGNIZED ->
                switch (node.getSpec().getAvailability()) {
                    case AVAILABILITY_DRAIN -> Optional.of("which is drained");
                    case AVAILABILITY_PAUSE -> Optional.of("which is paused");
                    case AVAILABILITY_ACTIVE, UNRECOGNIZED -> Optional.empty();
                };
        };
    }

    public static String name(Node node) {
        var hostname = node.getDescription().getHostname();
        return cut(hostname.isEmpty() ? node.getId() : hostname);
    }

    private static String cut(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH - 1) + "…";
    }

    private static String cpus(long nanoCpus) {
        return decimal(nanoCpus / 1e9);
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, "%.2f", number).replaceFirst("\\.?0+$", "");
    }
}
