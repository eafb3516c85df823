package dev.muster.manager.control.service;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.NestedMounts;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.SwarmMarks;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/**
 * A migration turns an anonymous volume into a named one, of which the stack file knows nothing. A stack's service keeps
 * that mount until a request mounts something else there. Pure.
 */
public final class KeptMounts {
    private KeptMounts() {}

    /** The requested spec with the mounts that are to be stored. */
    public static ServiceSpec kept(ClusterState state, ServiceSpec requested) {
        var spec = requested.toBuilder();
        missing(state, requested)
                .forEach(one -> mount(spec.getTaskBuilder().getContainerBuilder(), one.getTarget(), one.getSource()));
        return spec.build();
    }

    public static List<String> warnings(ClusterState state, ServiceSpec requested) {
        return missing(state, requested).stream()
                .map(one -> "service " + Names.of(requested) + " keeps the volume " + one.getSource() + " at "
                        + one.getTarget() + ", which has its data from Docker Swarm. Add it to the stack file."
                        + " To do without it, mount something else there")
                .toList();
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

    private static List<Mount> missing(ClusterState state, ServiceSpec requested) {
        var name = Names.of(requested);
        return state.serviceNamed(name).stream()
                .filter(stored ->
                        stored.getFromSwarm() && requested.getAnnotations().containsLabels(StackCheck.NAMESPACE_LABEL))
                .flatMap(stored -> stored.getSpec().getTask().getContainer().getMountsList().stream())
                .filter(kept -> SwarmMarks.isKeptVolume(name, kept.getTarget(), kept.getSource()))
                .filter(kept -> requested.getTask().getContainer().getMountsList().stream()
                        .filter(mount -> NestedMounts.same(mount.getTarget(), kept.getTarget()))
                        .allMatch(mount -> mount.getType() == Mount.Type.VOLUME
                                && mount.getSource().isEmpty()))
                .toList();
    }
}
