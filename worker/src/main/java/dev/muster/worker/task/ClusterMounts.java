package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.api.Reason.Code;
import dev.muster.api.label.CsiLabel;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.worker.csi.CsiNode;
import dev.muster.worker.runtime.ContainerMount;
import java.util.ArrayList;
import java.util.List;

/** The mounts of a task that come from CSI: its cluster volumes, and what it needs as a driver. */
final class ClusterMounts {
    private ClusterMounts() {}

    /** The spec without its cluster volumes. */
    static ContainerSpec others(ContainerSpec spec) {
        return spec.toBuilder()
                .clearMounts()
                .addAllMounts(spec.getMountsList().stream()
                        .filter(mount -> mount.getType() != Mount.Type.CLUSTER)
                        .toList())
                .build();
    }

    static List<ContainerMount> resolve(CsiNode csi, AssignedTask assigned, ContainerSpec spec)
            throws InterruptedException {
        var mounts = new ArrayList<ContainerMount>();
        for (var mount : spec.getMountsList()) {
            if (mount.getType() == Mount.Type.CLUSTER) {
                var name = ClusterVolumes.of(assigned.task()).get(mount.getSource());
                if (name == null) {
                    throw TaskFailure.fatal(
                            Code.MOUNT_FAILED, "no cluster volume is assigned to the mount of " + mount.getSource());
                }
                mounts.add(
                        ContainerMount.Bind.own(csi.use(assigned.id(), name), mount.getTarget(), mount.getReadOnly()));
            }
        }
        var label = assigned.revision()
                .flatMap(revision -> CsiLabel.of(revision.getServiceLabelsMap(), revision.getTask()));
        if (label.isPresent()) {
            var paths = csi.addDriver(assigned.id(), label.get());
            var socket = CsiLabel.parse(label.get()).orElseThrow().socket();
            mounts.add(ContainerMount.Bind.of(paths.sockets(), String.valueOf(socket.getParent()), false));
            mounts.add(new ContainerMount.Bind(
                    paths.shared(), paths.shared().toString(), false, true, false, ContainerMount.Propagation.RSHARED));
        }
        return mounts;
    }
}
