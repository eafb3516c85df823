package dev.muster.manager.storage.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.DataPlace;
import dev.muster.api.FoundMount;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskLease;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.volume.DataMount;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.service.volume.SingleWriters;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeOwner;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Stores what nodes have found behind the mounts of tasks: a service's kept volumes, and the {@link DataPlaces} of its slots.
 * A task that has turned out to be on shared storage gets its lease here.
 */
final class PlaceReconciler implements ControlLoop {
    /** The places of removed services stay for a stack that is deployed anew. Beyond this number, the oldest are dropped. */
    private static final int MAX_OF_REMOVED_SERVICES = 2000;

    @Override
    public String name() {
        return "data-places";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        boolean removals = touched.everything();
        for (var id : touched.everything() ? state.services().keySet() : touched.services()) {
            var service = state.service(id).orElse(null);
            removals |= service == null;
            if (service != null && !service.getPendingDelete()) {
                changeSets.add(keepVolumes(state, service, new ChangeSetBuilder(now, name())));
                if (ServiceMounts.of(service).stream().anyMatch(ServiceMounts::holdsData)) {
                    changeSets.add(record(state, service, new ChangeSetBuilder(now, name())));
                    leased(state, service)
                            .forEach(task -> changeSets.add(new ChangeSetBuilder(now, name())
                                    .update(task)
                                    .build()));
                }
            }
        }
        if (removals && state.objects(Kind.KIND_DATA_PLACE).size() > MAX_OF_REMOVED_SERVICES) {
            DataPlaces.all(state)
                    .filter(place -> state.service(place.getServiceId()).isEmpty())
                    .sorted(Comparator.comparingLong(
                                    (DataPlace place) -> place.getMeta().getVersion())
                            .reversed())
                    .skip(MAX_OF_REMOVED_SERVICES)
                    .forEach(place -> changeSets.add(
                            new ChangeSetBuilder(now, name()).delete(place).build()));
        }
        return Decision.propose(changeSets);
    }

    private static ChangeSet keepVolumes(ClusterState state, Service service, ChangeSetBuilder changes) {
        var kept = DataPlaces.keptVolumes(state, service);
        if (!kept.equals(service.getKeptVolumesList())) {
            changes.update(service.toBuilder()
                    .clearKeptVolumes()
                    .addAllKeptVolumes(kept)
                    .build());
            state.revisions(service.getId()).values().stream()
                    .filter(revision -> !revision.getKeptVolumesList().equals(kept))
                    .forEach(revision -> changes.update(revision.toBuilder()
                            .clearKeptVolumes()
                            .addAllKeptVolumes(kept)
                            .build()));
        }
        return changes.build();
    }

    private static ChangeSet record(ClusterState state, Service service, ChangeSetBuilder changes) {
        var places = new TreeMap<String, DataPlace>();
        var slots = ReplicaIdentity.has(service.getSpec().getTask()) && Replicas.isReplicated(service.getSpec())
                ? state.slots(service.getId()).keySet().stream()
                        .map(Slot::number)
                        .toList()
                : List.of(1L);
        for (long slot : slots) {
            for (var data : DataMount.of(state, service, slot)) {
                DataPlaces.of(state, service, data).ifPresent(place -> places.put(place.getId(), place));
            }
        }
        places.values().stream()
                .filter(place -> !DataPlaces.stored(state, place.getId()).equals(Optional.of(place)))
                .forEach(changes::createOrUpdate);
        DataMount.of(state, service, 1).stream()
                .filter(data -> data.owner(service).isEmpty())
                .map(DataMount::name)
                .distinct()
                .flatMap(name -> DataPlaces.named(state, name))
                .filter(place -> VolumeOwner.parse(place.getOwner()).service().equals(Names.of(service)))
                .forEach(changes::delete);
        return changes.build();
    }

    /** A node that has said so has also prepared the container for a guard. */
    private static Stream<Task> leased(ClusterState state, Service service) {
        if (DataMount.of(state, service, 1).stream().noneMatch(data -> data.hasSingleWriter(service.getSpec()))) {
            return Stream.empty();
        }
        return state.tasksByService(service.getId()).stream()
                .filter(task -> !task.hasLease()
                        && TaskStates.active(task)
                        && TaskStates.holds(task)
                        && SlotVolumes.hasStarted(task))
                .filter(task -> task.getStatus().getContainer().getFoundMountsList().stream()
                        .anyMatch(FoundMount::getShared))
                .filter(task -> SingleWriters.movesByItself(state, task))
                .map(task -> task.toBuilder()
                        .setLease(TaskLease.getDefaultInstance())
                        .build());
    }
}
