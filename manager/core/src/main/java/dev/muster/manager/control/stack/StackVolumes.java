package dev.muster.manager.control.stack;

import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.NewSharers;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the volumes that a deploy would share: with other services, or because their name STACK_KEY is also that of
 * another stack's volume. Volumes exist only on nodes, so their
 * stacks are read from the mounts of services. An external volume has no stack there, and a name of another form was
 * chosen on purpose. Pure.
 */
final class StackVolumes {
    private StackVolumes() {}

    private record Volume(String name, String stack) {}

    /** The notes about such volumes that the stack uses already. Fails if it would begin to use one. */
    static List<String> check(ClusterState state, String stack, Collection<ServiceSpec> services) {
        var deployed = state.services().values().stream()
                .flatMap(service -> volumes(service.getSpec()))
                .collect(Collectors.groupingBy(Volume::name, Collectors.mapping(Volume::stack, Collectors.toSet())));
        var notes = new ArrayList<String>();
        for (var volume :
                services.stream().flatMap(StackVolumes::volumes).distinct().toList()) {
            var owners = deployed.getOrDefault(volume.name(), Set.of());
            var other = owners.stream()
                    .filter(owner -> !owner.equals(stack))
                    .sorted()
                    .findFirst();
            if (other.isEmpty()) {
                continue;
            }
            var advice = "mark it external, or give it another name";
            if (!owners.contains(stack)) {
                throw ControlFailure.exists("volume " + volume.name() + " exists and is not part of stack " + stack
                        + ", but of stack " + other.get() + "; " + advice);
            }
            notes.add("volume " + volume.name() + " is also a volume of stack " + other.get()
                    + ", so both stacks have the same data on a node: " + advice);
        }
        return notes;
    }

    /** The notes about volumes that services begin to share. Fails if a left-over service would run beside its new name. */
    static List<String> sharers(ClusterState state, String stack, Collection<ServiceSpec> services, boolean prune) {
        var deployed = services.stream().collect(Collectors.toMap(StackVolumes::key, spec -> spec));
        Predicate<ServiceSpec> leftOver =
                spec -> StackCheck.in(stack, spec.getAnnotations()) && !deployed.containsKey(key(spec));
        Function<Service, Optional<ServiceSpec>> after =
                other -> Optional.of(deployed.getOrDefault(key(other.getSpec()), other.getSpec()))
                        .filter(spec -> !prune || !leftOver.test(spec));
        var notes = new LinkedHashSet<String>();
        for (var spec : services) {
            for (var sharer : NewSharers.of(state, spec, after)) {
                if (sharer.isTwin() && leftOver.test(sharer.other())) {
                    throw sharer.refusal(
                            "With --prune, the old service is removed, and the new one starts when it has stopped");
                }
                notes.add(sharer.warning());
            }
        }
        return List.copyOf(notes);
    }

    private static String key(ServiceSpec spec) {
        return Names.key(Names.of(spec));
    }

    /** The same for a cluster volume, which also has settings that cannot change. */
    static List<String> check(String stack, ClusterVolumeSpec stored, ClusterVolumeSpec wanted) {
        var name = stored.getAnnotations().getName();
        var owner = stored.getAnnotations().getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, stack);
        if (!owner.equals(stack) && name.startsWith(stack + "_")) {
            throw ControlFailure.exists("volume " + name + " exists and is not part of stack " + stack
                    + ", but of stack " + owner + "; mark it external, or give it another name");
        }
        var same = wanted.toBuilder().setAnnotations(stored.getAnnotations()).setAvailability(stored.getAvailability());
        return same.build().equals(stored)
                ? List.of()
                : List.of("cluster volume " + name
                        + " is not updated, although the stack files have different settings: give it another"
                        + " name, or remove it first");
    }

    private static Stream<Volume> volumes(ServiceSpec service) {
        return service.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME)
                .map(mount -> new Volume(
                        mount.getSource(), mount.getVolume().getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, "")))
                .filter(volume -> !volume.stack().isEmpty() && volume.name().startsWith(volume.stack() + "_"))
                // Only a chosen name can have placeholders.
                .filter(volume -> !volume.name().contains("{{"));
    }
}
