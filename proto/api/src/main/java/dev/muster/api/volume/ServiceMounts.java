package dev.muster.api.volume;

import dev.muster.api.FoundMount;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.MountRules;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Replicas;
import java.util.ArrayList;
import java.util.List;

/**
 * The mounts that a service's tasks have: those of the spec, and the volumes that are kept for its only task on a node in
 * the place of anonymous ones, such as an image's VOLUME. Pure.
 */
public final class ServiceMounts {
    /** The label of a kept volume, with the name of its service. */
    public static final String KEPT_FOR = "dev.muster.kept-for";

    private static final String STACK = "com.docker.stack.namespace";

    private ServiceMounts() {}

    public static List<Mount> of(ServiceRevision revision) {
        return of(
                revision.getTask().getContainer().getMountsList(),
                revision.getKeptVolumesList(),
                revision.getServiceName());
    }

    public static List<Mount> of(Service service) {
        return of(
                service.getSpec().getTask().getContainer().getMountsList(),
                service.getKeptVolumesList(),
                Names.of(service));
    }

    /** Anything else that is mounted at the place of a kept volume wins. */
    public static List<Mount> of(List<Mount> given, List<FoundMount> kept, String service) {
        if (kept.isEmpty()) {
            return given;
        }
        var mounts = new ArrayList<>(given);
        for (var volume : kept) {
            if (mounts.stream().noneMatch(mount -> NestedMounts.same(mount.getTarget(), volume.getTarget()))) {
                mounts.add(Mount.newBuilder()
                        .setType(Mount.Type.VOLUME)
                        .setTarget(volume.getTarget())
                        .build());
            }
            mounts.replaceAll(mount -> NestedMounts.same(mount.getTarget(), volume.getTarget()) && canBeKept(mount)
                    ? kept(mount, volume.getKeptVolume(), service)
                    : mount);
        }
        return mounts;
    }

    private static Mount kept(Mount anonymous, String name, String service) {
        var mount = anonymous.toBuilder().setSource(name);
        mount.getVolumeBuilder().clearDriver().putLabels(KEPT_FOR, service);
        return mount.build();
    }

    /** Whether it is an anonymous local volume whose files a program expects to find again. */
    public static boolean canBeKept(Mount mount) {
        return mount.getType() == Mount.Type.VOLUME
                && mount.getSource().isEmpty()
                && !mount.getReadOnly()
                && MountRules.isLocal(mount.getVolume().getDriver().getName())
                && !mayStartEmpty(mount)
                && !MountRules.TEMPORARY.matcher(mount.getTarget()).matches();
    }

    /** The same for all spellings of a host directory. */
    public static String source(Mount mount) {
        return mount.getType() == Mount.Type.BIND ? NestedMounts.clean(mount.getSource()) : mount.getSource();
    }

    public static boolean isKept(Mount mount) {
        return mount.getVolume().containsLabels(KEPT_FOR);
    }

    public static boolean mayStartEmpty(Mount mount) {
        return VolumeLabels.MAY_START_EMPTY.of(mount.getVolume().getLabelsMap()).orElse(false);
    }

    /** Whether a task can leave data there that the next one needs. A cluster volume has rules of its own. */
    public static boolean holdsData(Mount mount) {
        if (mount.getReadOnly() || mount.getSource().isEmpty()) {
            return false;
        }
        if (mount.getType() == Mount.Type.BIND) {
            return !MountRules.isOfSystem(mount.getSource());
        }
        return mount.getType() == Mount.Type.VOLUME
                && !mayStartEmpty(mount)
                && !mount.getVolume()
                        .getDriver()
                        .getOptionsOrDefault("type", "")
                        .equals("tmpfs");
    }

    /** Whether the service's anonymous volumes are kept. Each run of a job, and each of several replicas, begins with new ones. */
    public static boolean keepsVolumes(ServiceSpec spec) {
        return !Replicas.isJob(spec) && !mayHaveSeveralTasks(spec);
    }

    /** Whether it has several tasks at a time, or autoscaling can start them. Those of a global service do not count. */
    public static boolean mayHaveSeveralTasks(ServiceSpec spec) {
        long tasks = spec.hasReplicatedJob() ? Replicas.maxConcurrent(spec.getReplicatedJob()) : Replicas.of(spec);
        return tasks > 1
                || AutoscaleSpec.LABEL.of(spec).filter(range -> range.max() > 1).isPresent();
    }

    /**
     * Whether a stack file calls the volume external. Docker's API has no field for that: clients send such a mount with empty
     * options, and any other volume of a stack with the stack's label.
     */
    public static boolean isExternal(ServiceRevision revision, Mount mount) {
        return revision.containsServiceLabels(STACK)
                && mount.getType() == Mount.Type.VOLUME
                && !mount.getSource().isEmpty()
                && mount.hasVolume()
                && mount.getVolume().getLabelsCount() == 0
                && !mount.getVolume().hasDriver();
    }
}
