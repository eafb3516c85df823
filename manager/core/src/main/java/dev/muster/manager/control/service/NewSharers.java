package dev.muster.manager.control.service;

import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageReference;
import dev.muster.api.volume.NestedMounts;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the services with which a spec begins to share a volume, if one of them writes to it. Pure. */
public final class NewSharers {
    private NewSharers() {}

    /** Two services, each with its mount of the volume. */
    public record Sharer(ServiceSpec spec, Mount own, ServiceSpec other, Mount theirs) {
        /** Whether the two look like the same service under two names. */
        public boolean isTwin() {
            return !own.getReadOnly()
                    && !theirs.getReadOnly()
                    && NestedMounts.same(own.getTarget(), theirs.getTarget())
                    && imageName(spec).equals(imageName(other));
        }

        /** The advice says how to remove the other service. */
        public ControlFailure refusal(String advice) {
            return ControlFailure.precondition("service " + Names.of(spec) + " looks like " + Names.of(other)
                    + " under a new name: both would write to volume " + own.getSource() + " at " + own.getTarget()
                    + ", which destroys a database. " + advice);
        }

        public String warning() {
            return "service " + Names.of(spec) + " now shares volume " + own.getSource() + " with " + Names.of(other)
                    + (own.getReadOnly() || theirs.getReadOnly() ? "" : ", and both can write to it");
        }
    }

    /** {@code after} gives the spec of an existing service after the change; empty if it is removed. */
    public static List<Sharer> of(
            ClusterState state, ServiceSpec spec, Function<Service, Optional<ServiceSpec>> after) {
        var had = state.serviceNamed(Names.of(spec)).map(Service::getSpec).orElse(ServiceSpec.getDefaultInstance());
        var sharers = new ArrayList<Sharer>();
        for (var own : spec.getTask().getContainer().getMountsList()) {
            if (own.getType() != Mount.Type.VOLUME
                    || own.getSource().isEmpty()
                    || mounts(had, own).anyMatch(old -> own.getReadOnly() || !old.getReadOnly())) {
                continue;
            }
            state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, own.getSource())).values().stream()
                    .filter(service -> !service.getPendingDelete()
                            && !Names.of(service.getSpec()).equalsIgnoreCase(Names.of(spec)))
                    .flatMap(service -> after.apply(service).stream())
                    .filter(other ->
                            volume(spec, own).isPresent() && volume(spec, own).equals(volume(other, own)))
                    .forEach(other -> mounts(other, own)
                            .filter(theirs -> !own.getReadOnly() || !theirs.getReadOnly())
                            .forEach(theirs -> sharers.add(new Sharer(spec, own, other, theirs))));
        }
        return sharers;
    }

    /** For a change of one service. */
    static List<String> warnings(ClusterState state, ServiceSpec spec) {
        return of(state, spec, other -> Optional.of(other.getSpec())).stream()
                .map(Sharer::warning)
                .distinct()
                .toList();
    }

    private static Stream<Mount> mounts(ServiceSpec spec, Mount like) {
        return spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME
                        && mount.getSource().equals(like.getSource()));
    }

    /** The name in the first slot. */
    private static Optional<String> volume(ServiceSpec spec, Mount mount) {
        return HomeVolumes.name(revision(spec), mount.getSource(), 1);
    }

    private static ServiceRevision revision(ServiceSpec spec) {
        return SpecChange.revision(
                Service.newBuilder().setId(Names.of(spec)).setSpec(spec).build());
    }

    static String imageName(ServiceSpec spec) {
        return ImageReference.nameOf(spec.getTask().getContainer().getImage());
    }
}
