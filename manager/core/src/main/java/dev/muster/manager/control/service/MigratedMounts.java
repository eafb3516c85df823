package dev.muster.manager.control.service;

import dev.muster.api.Cluster;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.volume.NestedMounts;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A migration turns an anonymous volume into a named one, of which the stack file knows nothing. While that volume
 * exists, a stack's service of that name mounts it, unless the request mounts something else there. Pure.
 */
public final class MigratedMounts {
    private MigratedMounts() {}

    /** The requested spec with the mounts that are to be stored. */
    public static ServiceSpec kept(ClusterState state, ServiceSpec requested) {
        var stack = requested.getAnnotations().getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, "");
        all(state, requested).forEach((target, volume) -> {
            if (at(requested, target).anyMatch(mount -> mount.getSource().equals(stack + "_" + volume))) {
                throw ControlFailure.invalid("the data is in the volume " + volume + ", and " + stack + "_" + volume
                        + " would be a new one. The stack file needs " + SwarmMarks.stackFileLines(volume, target));
            }
        });
        var spec = requested.toBuilder();
        missing(state, requested)
                .forEach((target, volume) -> mount(spec.getTaskBuilder().getContainerBuilder(), target, volume));
        return spec.build();
    }

    public static List<String> warnings(ClusterState state, ServiceSpec requested) {
        return missing(state, requested).entrySet().stream()
                .map(one -> "service " + Names.of(requested) + " keeps the volume " + one.getValue()
                        + ", which has its data from Docker Swarm. Add this to the stack file: "
                        + SwarmMarks.stackFileLines(one.getValue(), one.getKey()))
                .toList();
    }

    /** As in {@code Cluster.kept_volumes}. */
    public static String key(String service, String target) {
        return service + ":" + target;
    }

    /** Mounts the volume, instead of an anonymous one. */
    public static void mount(ContainerSpec.Builder container, String target, String volume) {
        var others = container.getMountsList().stream()
                .filter(mount -> !NestedMounts.same(mount.getTarget(), target))
                .toList();
        container
                .clearMounts()
                .addAllMounts(others)
                .addMountsBuilder()
                .setType(Mount.Type.VOLUME)
                .setSource(volume)
                .setTarget(target);
    }

    private static Map<String, String> missing(ClusterState state, ServiceSpec requested) {
        var kept = all(state, requested);
        kept.keySet()
                .removeIf(target -> at(requested, target)
                        .anyMatch(mount -> mount.getType() != Mount.Type.VOLUME
                                || !mount.getSource().isEmpty()));
        return kept;
    }

    /** By target. Nodes report only volumes with files. */
    private static Map<String, String> all(ClusterState state, ServiceSpec requested) {
        var prefix = key(Names.of(requested), "");
        var kept = new TreeMap<String, String>();
        state.cluster().orElse(Cluster.getDefaultInstance()).getKeptVolumesMap().forEach((key, volume) -> {
            if (key.startsWith(prefix)
                    && requested.getAnnotations().containsLabels(StackCheck.NAMESPACE_LABEL)
                    && (!state.nodesWithVolume(volume).isEmpty()
                            || !state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, volume))
                                    .isEmpty()
                            || MigrationGuards.isLeft(state, requested))) {
                kept.put(key.substring(prefix.length()), volume);
            }
        });
        return kept;
    }

    private static Stream<Mount> at(ServiceSpec spec, String target) {
        return spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> NestedMounts.same(mount.getTarget(), target));
    }
}
