package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.FoundMount;
import dev.muster.api.Mount;
import dev.muster.api.ServiceRevision;
import dev.muster.api.TaskState;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.worker.runtime.ImageHandle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Turns the anonymous volumes of a service's only task into volumes that are kept for the service. Any thread. */
record KeptMounts(NodeServices node, AssignedTask assigned) {
    /** For a container that is yet to be created. */
    ContainerSpec forNew(ContainerSpec spec) {
        var known = assigned.revision().map(ServiceRevision::getKeptVolumesList).orElse(List.of());
        return takeOver(with(spec, known), assigned.task().getKeepsVolumesOf());
    }

    /** For a container that was created before its task was the only one, or by an earlier version. */
    ContainerSpec forExisting(ContainerSpec spec) {
        var kept = takeOver(spec, assigned.id());
        if (!kept.equals(spec)) {
            node.directories().keepSpec(assigned.id(), kept);
            of(kept).forEach(mount -> node.volumes().adopt(assigned.id(), mount.getSource()));
        }
        return kept;
    }

    private ContainerSpec takeOver(ContainerSpec spec, String taskId) {
        var task = assigned.task();
        if (!assigned.keepsVolumes()) {
            return spec;
        }
        var kept = new ArrayList<FoundMount>();
        for (var mount : spec.getMountsList()) {
            if (ServiceMounts.canBeKept(mount)) {
                var target = TaskMounts.clean(mount.getTarget());
                // A new service of the same name has another id, and so starts empty.
                var name = SwarmMarks.keptVolume(
                        task.getServiceName(), target, TaskNames.anonymousVolume(task.getServiceId(), target));
                var filledAt = node.directories().madeAt(taskId).orElse(Instant.MIN);
                kept.add(FoundMount.newBuilder()
                        .setTarget(target)
                        .setKeptVolume(node.volumes()
                                .kept()
                                .takeOver(TaskNames.anonymousVolume(taskId, mount.getTarget()), name, filledAt))
                        .build());
            }
        }
        return with(spec, kept);
    }

    private ContainerSpec with(ContainerSpec spec, List<FoundMount> kept) {
        if (kept.isEmpty() || !assigned.keepsVolumes()) {
            return spec;
        }
        return spec.toBuilder()
                .clearMounts()
                .addAllMounts(ServiceMounts.of(
                        spec.getMountsList(), kept, assigned.task().getServiceName()))
                .build();
    }

    static List<Mount> of(ContainerSpec spec) {
        return spec.getMountsList().stream().filter(ServiceMounts::isKept).toList();
    }

    /** Those without data that lack the image's files. */
    List<Mount> unfilled(ContainerSpec spec, ImageHandle image) {
        return of(spec).stream()
                .filter(mount -> node.volumes().kept().needsFiles(mount.getSource(), image.digest()))
                .toList();
    }

    /** Whether the task that this one replaces may still write to one of them. */
    boolean areInUse(List<Mount> mounts) {
        return assigned.task().getDesiredState() == TaskState.TASK_READY
                && mounts.stream()
                        .anyMatch(
                                mount -> node.volumes().users(mount.getSource()).size() > 1);
    }

    void fill(Mount mount, ImageHandle image) {
        node.volumes()
                .kept()
                .fill(
                        mount.getSource(),
                        directory -> !mount.getVolume().getNoCopy()
                                && node.images().copyDirectory(image, mount.getTarget(), directory));
    }
}
