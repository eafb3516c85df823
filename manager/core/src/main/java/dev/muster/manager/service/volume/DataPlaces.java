package dev.muster.manager.service.volume;

import dev.muster.api.Availability;
import dev.muster.api.DataPlace;
import dev.muster.api.Explained;
import dev.muster.api.FoundMount;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.Slot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where the data of a slot is, as far as only its node can tell: in a host directory, or in a volume that is mounted from
 * elsewhere. The slot's last task has the newest word. A {@link DataPlace} keeps it for when that task is gone. Pure.
 */
public final class DataPlaces {
    /** Bounds the work for one task, also if thousands of services name the same directory. */
    private static final int MAX_OF_ONE_NAME = 64;

    private DataPlaces() {}

    public static Stream<DataPlace> all(ClusterState state) {
        return state.objects(Kind.KIND_DATA_PLACE).values().stream().map(DataPlace.class::cast);
    }

    public static Optional<DataPlace> stored(ClusterState state, String id) {
        return state.object(new ObjectKey(Kind.KIND_DATA_PLACE, id)).map(DataPlace.class::cast);
    }

    /** The records of all slots that have run on data of this name. */
    public static Stream<DataPlace> named(ClusterState state, String name) {
        // '!' follows the space directly.
        return state.objects(Kind.KIND_DATA_PLACE).subMap(name + " ", name + "!").values().stream()
                .map(DataPlace.class::cast)
                .filter(place -> place.getName().equals(name));
    }

    /** The first few of them that other services have. */
    static Stream<DataPlace> ofOthers(ClusterState state, DataMount data) {
        return named(state, data.name())
                .limit(MAX_OF_ONE_NAME)
                .filter(place -> !place.getServiceId().equals(data.revision().getServiceId()));
    }

    /** The id that the record of the mount has. Empty if no slot owns its data. */
    private static Optional<String> id(Service service, DataMount data) {
        return data.owner(service).map(owner -> data.name() + " " + owner.text());
    }

    /** The record as it should be. Empty if the slot has not run on the data, or a user has given it up and its task has left. */
    public static Optional<DataPlace> of(ClusterState state, Service service, DataMount data) {
        var id = id(service, data).filter(_ -> !ServiceMounts.isKept(data.mount()));
        if (id.isEmpty()) {
            return Optional.empty();
        }
        var stored = stored(state, id.get());
        var known = stored.orElse(DataPlace.getDefaultInstance());
        return started(state, service, data.slot())
                .filter(task -> TaskTimes.created(task).isAfter(Timestamps.instant(known.getForgottenAt()))
                        || SlotVolumes.stays(state, task))
                .flatMap(task -> found(state, task, data.name())
                        .map(found -> known.toBuilder()
                                .setId(id.get())
                                .setName(data.name())
                                .setOwner(data.owner(service).orElseThrow().text())
                                .setServiceId(service.getId())
                                .setNodeId(task.getNodeId())
                                .setNodeName(
                                        state.node(task.getNodeId()).isEmpty()
                                                        && known.getNodeId().equals(task.getNodeId())
                                                ? known.getNodeName()
                                                : NodeName.of(state, task.getNodeId()))
                                .setFound(found.toBuilder().clearTarget())
                                .build())
                        .stream())
                .findFirst()
                .or(() -> stored.filter(DataPlace::hasFound));
    }

    private static Optional<FoundMount> found(ClusterState state, Task task, String name) {
        return DataMount.of(state, task).stream()
                .filter(data -> data.name().equals(name))
                .flatMap(data -> data.found(task).stream())
                .findFirst();
    }

    /** The tasks that have run in the slot, newest first. Empty while it is open which slot stays after scaling down. */
    public static Stream<Task> started(ClusterState state, Service service, long slot) {
        var spec = service.getSpec();
        boolean onlySlot =
                Replicas.isGlobal(spec) || (HomeVolumes.hasOneTaskOnNode(spec) && !ReplicaIdentity.has(spec.getTask()));
        var tasks = onlySlot ? state.tasksByService(service.getId()) : state.tasksBySlot(service.getId(), slot);
        var staying = tasks.stream()
                .filter(task -> SlotVolumes.hasStarted(task) && task.getDesiredState() != TaskState.TASK_REMOVE)
                .sorted(Comparator.comparing(TaskTimes::created).reversed())
                .toList();
        return staying.stream()
                                .filter(TaskStates::active)
                                .map(Task::getSlot)
                                .distinct()
                                .count()
                        > 1
                ? Stream.empty()
                : staying.stream();
    }

    /** The kept volumes that the service should have: the known ones, and those that its last task has reported. */
    public static List<FoundMount> keptVolumes(ClusterState state, Service service) {
        if (!ServiceMounts.keepsVolumes(service.getSpec())) {
            return List.of();
        }
        var kept = new TreeMap<String, FoundMount>();
        service.getKeptVolumesList().forEach(volume -> kept.put(volume.getTarget(), volume));
        started(state, service, 1)
                .limit(1)
                .flatMap(task -> task.getStatus().getContainer().getFoundMountsList().stream())
                .filter(found -> !found.getKeptVolume().isEmpty())
                .forEach(volume -> kept.put(volume.getTarget(), volume));
        return List.copyOf(kept.values());
    }

    /** The data that keeps the slot on one host. */
    public static Optional<DataPlace> local(ClusterState state, Service service, long slot) {
        return allLocal(state, service, slot).findFirst().or(() -> unrecorded(state, service));
    }

    /** Whether a slot of an existing service would wait for the node of this record. */
    public static boolean binds(ClusterState state, DataPlace place) {
        var owner = VolumeOwner.parse(place.getOwner());
        return state.serviceNamed(owner.service()).stream()
                .flatMap(service -> allLocal(state, service, owner.isSole() ? 1 : Long.parseLong(owner.slot())))
                .anyMatch(one -> one.getId().equals(place.getId()));
    }

    /** With the label for failovers, a user has said that all hosts share the data. */
    private static Stream<DataPlace> allLocal(ClusterState state, Service service, long slot) {
        return DataMount.of(state, service, slot).stream()
                .filter(_ -> !FailoverLabel.LABEL.isIn(service.getSpec()))
                .flatMap(data -> of(state, service, data).stream())
                .filter(place -> !place.getFound().getShared());
    }

    /** A kept volume that the service does not name yet. Once it does, the rules for local volumes apply. */
    private static Optional<DataPlace> unrecorded(ClusterState state, Service service) {
        return keptVolumes(state, service).stream()
                .filter(volume -> !service.getSpec().hasGlobal()
                        && !service.getKeptVolumesList().contains(volume))
                .flatMap(volume -> started(state, service, 1)
                        .limit(1)
                        .filter(task ->
                                state.nodesWithVolume(volume.getKeptVolume()).contains(task.getNodeId()))
                        .map(task -> DataPlace.newBuilder()
                                .setName(volume.getKeptVolume())
                                .setOwner(new VolumeOwner(Names.of(service), "").text())
                                .setNodeId(task.getNodeId())
                                .setNodeName(NodeName.of(state, task.getNodeId()))
                                .build()))
                .findFirst();
    }

    /** The node that a task without a home should try first: where its slot was, or where another service has that data. */
    public static Optional<String> preferredNode(ClusterState state, Service service, long slot) {
        if (ServiceMounts.keepsVolumes(service.getSpec())) {
            var last = started(state, service, slot)
                    .findFirst()
                    .filter(task -> hasAnonymousVolumes(task)
                            || (!TaskStates.failed(task)
                                    && task.getStatus().getContainer().getFoundMountsCount() > 0));
            if (last.isPresent()) {
                return last.map(Task::getNodeId);
            }
        }
        return DataMount.of(state, service, slot).stream()
                .filter(data -> data.hasSingleWriter(service.getSpec()))
                .flatMap(data -> ofOthers(state, data))
                .filter(place -> place.hasFound() && !place.getFound().getShared())
                .map(DataPlace::getNodeId)
                .findFirst();
    }

    /** The slot's last task, if it has left anonymous volumes on the task's node. A global service has a slot on each node. */
    private static Optional<Task> predecessor(ClusterState state, Service service, Task task) {
        var earlier = service.getSpec().hasGlobal()
                ? state.tasksBySlot(Slot.filed(task)).stream().filter(SlotVolumes::hasStarted)
                : started(state, service, task.getSlot());
        return earlier.max(Comparator.comparing(TaskTimes::created))
                .filter(last -> last.getNodeId().equals(task.getNodeId()) && hasAnonymousVolumes(last));
    }

    private static boolean hasAnonymousVolumes(Task task) {
        return task.getStatus().getContainer().getAnonymousVolumesCount() > 0;
    }

    /** What a node has to know of the data of a task that has not ended. */
    public static Task assigned(ClusterState state, Task task) {
        var service = state.service(task.getServiceId()).orElse(null);
        if (service == null || TaskStates.extra(task)) {
            return task;
        }
        boolean starts = task.getStatus().getState() != TaskState.TASK_RUNNING;
        var mounts = starts ? DataMount.of(state, task) : List.<DataMount>of();
        if (mounts.isEmpty() && !ServiceMounts.keepsVolumes(service.getSpec())) {
            return task;
        }
        var told = task.toBuilder();
        if (ServiceMounts.keepsVolumes(service.getSpec())) {
            told.setKeepsVolumesOf((starts ? predecessor(state, service, task) : Optional.<Task>empty())
                    .orElse(task)
                    .getId());
        }
        for (var data : mounts) {
            // Whoever removes a service and its directory wants a new one.
            of(state, service, data)
                    .filter(place -> place.getFound().getShared()
                            || (place.getNodeId().equals(task.getNodeId())
                                    && place.getServiceId().equals(service.getId())))
                    .ifPresent(place -> told.addExpectedMounts(
                            place.getFound().toBuilder().setTarget(data.mount().getTarget())));
        }
        return told.build();
    }

    /** Why a task waits for the node of its data, and what a user can do. Empty if that node can take it. */
    public static Optional<Explained> obstacle(ClusterState state, DataPlace place, ServiceRevision revision) {
        var node = state.node(place.getNodeId());
        var constraints = Constraints.of(revision.getTask().getPlacement().getConstraintsList());
        String why;
        if (node.isEmpty()) {
            why =
                    "was removed; if its host has joined again, add a constraint for the new node before you forget the old one";
        } else if (NodeEligibility.isDown(node)) {
            why = "is down; start it to go on without loss";
        } else if (node.get().getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN) {
            why = "is drained; make it active again";
        } else if (!constraints.matches(node.get())) {
            why = "does not meet the constraints";
        } else {
            return Optional.empty();
        }
        return Optional.of(Explained.of(
                Code.VOLUME_ELSEWHERE,
                place.getName(),
                "its data in " + place.getName() + " is on " + place.getNodeName() + ", which " + why + "; "
                        + wayOut(place) + "; if the task only reads there, mount it read-only"));
    }

    public static String wayOut(DataPlace place) {
        return "to start on another node, copy the files there, and run: muster volume forget " + reference(place);
    }

    /** What {@code volume forget} calls it. */
    public static String reference(DataPlace place) {
        return place.getName() + "@"
                + VolumeOwner.parse(place.getOwner()).text().replaceFirst("[.]$", "");
    }
}
