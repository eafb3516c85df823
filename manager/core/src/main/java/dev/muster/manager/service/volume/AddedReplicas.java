package dev.muster.manager.service.volume;

import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Volume;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.stream.Stream;

/** When a single task is scaled up, the added replicas run where these volumes are, and get no empty ones of their own. Pure. */
public final class AddedReplicas {
    private AddedReplicas() {}

    /** The volumes that are labeled for several writers, and have files. */
    public static Stream<String> written(ClusterState state, Service service, ServiceRevision revision) {
        return DataMount.of(revision, 1).stream()
                .filter(data -> areIn(service) && data.isJoined(service))
                .map(DataMount::name)
                .filter(name -> !state.nodesWithVolume(name).isEmpty());
    }

    /** The volumes that the replicas only read, and that another service owns. */
    public static Stream<Volume> read(ClusterState state, Service service, ServiceRevision revision) {
        return revision.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getReadOnly() && HomeVolumes.staysWhereItIs(mount) && areIn(service))
                .flatMap(mount -> Stream.ofNullable(state.volumes().get(mount.getSource())))
                .filter(volume -> SlotVolumes.services(state, volume).stream()
                        .anyMatch(owner -> !owner.equals(revision.getServiceName())));
    }

    /** The names of those that are on one node, so that they can move with all replicas. */
    public static List<String> followed(ClusterState state, Service service, ServiceRevision revision) {
        return Stream.concat(
                        written(state, service, revision)
                                .filter(name -> state.nodesWithVolume(name).size() == 1),
                        read(state, service, revision).map(Volume::getName))
                .toList();
    }

    private static boolean areIn(Service service) {
        return !service.getCreatedWithSeveral() && ServiceMounts.mayHaveSeveralTasks(service.getSpec());
    }
}
