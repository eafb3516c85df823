package dev.muster.manager.consequence;

import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.service.Replicas;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.DataMount;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;
import java.util.stream.Stream;

/** The facts on which a change is refused: whether a task that has its data to itself has run on a mount. Pure. */
final class Ownership {
    private Ownership() {}

    /** A service that was created with several replicas owns only what is named after its slots. */
    static boolean holds(ClusterState state, Service service, Mounted mounted) {
        var spec = service.getSpec();
        var data = new DataMount(mounted.name(), mounted.mount(), SpecChange.revision(service), mounted.slot());
        boolean owned = ReplicaIdentity.has(spec.getTask())
                || (HomeVolumes.hasOneTaskOnNode(spec) && !service.getCreatedWithSeveral());
        if (mounted.mount().getType() == Mount.Type.CLUSTER) {
            return owned
                    && mounted.holdsData()
                    && ranOn(state, service, mounted).findAny().isPresent();
        }
        return owned
                && !data.isScratch()
                && ServiceMounts.holdsData(mounted.mount())
                && where(state, service, data).isPresent();
    }

    /** The id of the node with the data, or an empty text if hosts share it. Empty if the service has left no data there. */
    static Optional<String> where(ClusterState state, Service service, DataMount data) {
        var place = DataPlaces.of(state, service, data);
        if (place.isPresent()) {
            return place.map(one -> one.getFound().getShared() ? "" : one.getNodeId());
        }
        var recorded = VolumeRecords.named(state, data.name())
                .filter(volume -> VolumeRecords.hasHome(volume)
                        && SlotVolumes.services(state, volume).contains(Names.of(service)))
                .map(Volume::getHome);
        var reported = ranOn(state, service, new Mounted(data.name(), data.slot(), data.mount()))
                .filter(task -> data.isShared(task)
                        || state.nodesWithVolume(data.name()).contains(task.getNodeId())
                        || (Replicas.isGlobal(service.getSpec())
                                && data.found(task).isPresent()))
                .map(task -> data.isShared(task) ? "" : task.getNodeId());
        return Stream.concat(recorded, reported).findFirst();
    }

    private static Stream<Task> ranOn(ClusterState state, Service service, Mounted mounted) {
        var tasks = ReplicaIdentity.has(service.getSpec().getTask()) && Replicas.isReplicated(service.getSpec())
                ? state.tasksBySlot(service.getId(), mounted.slot())
                : state.tasksByService(service.getId());
        return tasks.stream()
                .filter(task -> SlotVolumes.hasStarted(task) && task.getDesiredState() != TaskState.TASK_REMOVE)
                .filter(task -> ServiceMounts.of(state.revision(task)).stream()
                        .anyMatch(mount ->
                                mount.getSource().equals(mounted.mount().getSource())));
    }
}
