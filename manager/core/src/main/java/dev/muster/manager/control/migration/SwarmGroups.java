package dev.muster.manager.control.migration;

import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.Replicas;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.SwarmMounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the services of a swarm that have to move together. Pure. */
final class SwarmGroups {
    private SwarmGroups() {}

    /** The groups, each named after its largest stack. Services are connected by stacks, networks and volumes. */
    static SortedMap<String, List<Service>> of(List<Service> services) {
        var users = new HashMap<String, List<Service>>();
        services.forEach(service -> links(service.getSpec())
                .forEach(link ->
                        users.computeIfAbsent(link, _ -> new ArrayList<>()).add(service)));
        var groups = new TreeMap<String, List<Service>>();
        var seen = new HashSet<String>();
        for (var first : services) {
            if (!seen.add(first.getId())) {
                continue;
            }
            var group = new ArrayList<>(List.of(first));
            for (int i = 0; i < group.size(); i++) {
                links(group.get(i).getSpec())
                        .flatMap(link -> Stream.ofNullable(users.remove(link)).flatMap(List::stream))
                        .filter(other -> seen.add(other.getId()))
                        .forEachOrdered(group::add);
            }
            group.sort(Comparator.comparing(Names::of));
            groups.put(name(group), group);
        }
        return groups;
    }

    private static Stream<String> links(ServiceSpec spec) {
        var networks = spec.getTask().getNetworksList().stream()
                .map(NetworkAttachmentConfig::getTarget)
                .filter(target -> PredefinedNetwork.of(target).isEmpty())
                .map(target -> "network " + target);
        return Stream.of(
                        Stream.of("stack " + stack(spec)),
                        networks,
                        volumes(spec).map(name -> "volume " + name))
                .flatMap(links -> links);
    }

    /** A service outside of stacks counts as a stack of its own name. */
    static String stack(ServiceSpec spec) {
        var labels = spec.getAnnotations().getLabelsMap();
        return labels.getOrDefault(StackCheck.NAMESPACE_LABEL, labels.getOrDefault(SwarmMarks.MOVED, Names.of(spec)));
    }

    /** Whether a migration keeps this service of the swarm stopped. */
    static boolean hasMoved(ServiceSpec spec) {
        return spec.getAnnotations().containsLabels(SwarmMarks.MOVED)
                && spec.getTask().getPlacement().getConstraintsList().contains(SwarmMarks.NOWHERE);
    }

    /** The names of the volumes that outlive a task. */
    static Stream<String> volumes(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream()
                .flatMap(mount -> SwarmMounts.volume(mount).stream());
    }

    /** Whether its tasks may keep data on their hosts. */
    static boolean hasData(ServiceSpec spec) {
        return volumes(spec).findAny().isPresent()
                || spec.getTask().getContainer().getMountsList().stream()
                        .anyMatch(mount -> mount.getType() == Mount.Type.BIND);
    }

    /** Whether it has one task, whose host has the only current data. */
    static boolean isSingle(ServiceSpec spec) {
        return !Replicas.isGlobal(spec) && Replicas.slots(spec) == 1;
    }

    private static String name(List<Service> group) {
        var sizes = new TreeMap<String, Integer>();
        group.forEach(service -> sizes.merge(stack(service.getSpec()), 1, Integer::sum));
        return Collections.max(sizes.entrySet(), Map.Entry.comparingByValue()).getKey();
    }
}
