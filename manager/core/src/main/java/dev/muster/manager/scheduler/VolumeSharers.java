package dev.muster.manager.scheduler;

import dev.muster.api.Explained;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.fit.FilterDetails;
import dev.muster.manager.service.volume.DataMount;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the tasks of other services that share a task's volumes or host directories. They see each other's files only on one node, and no
 * node reports a volume before it has content. Mutable, one thread, one pass.
 */
final class VolumeSharers {
    /** Bounds the work for one task, also if thousands of services name the same volume. */
    private static final int MAX_SERVICES = 32;

    /**
     * A task of another service, which need not exist yet.
     *
     * @param volumes those that no other task of its service uses
     * @param nodeId where it is, or was last; empty if it has not been placed
     */
    record Sharer(ServiceRevision revision, List<String> volumes, Optional<String> nodeId) {}

    private record Key(String serviceId, List<String> volumes) {}

    private final ClusterState state;
    private final Map<Key, String> placed = new HashMap<>();

    VolumeSharers(ClusterState state) {
        this.state = state;
    }

    /** The volumes and directories that only this slot of the service uses. A directory that hosts share needs no company. */
    List<String> names(ServiceRevision revision, long slot) {
        var service = state.service(revision.getServiceId()).orElseThrow();
        var directories = DataMount.of(revision, slot).stream()
                .filter(data -> data.mount().getType() == Mount.Type.BIND
                        && data.owner(service).isPresent()
                        && data.hasSingleWriter(service.getSpec()))
                .map(DataMount::name)
                .filter(name -> DataPlaces.named(state, name)
                        .limit(MAX_SERVICES)
                        .noneMatch(place -> place.getFound().getShared()));
        return Stream.concat(HomeVolumes.exclusive(service.getSpec(), revision, slot).stream(), directories)
                .toList();
    }

    /** Where a task sees the files of these services, best first: where they are, or where their volumes will take them. */
    Stream<String> nodes(List<Sharer> others) {
        return Stream.concat(
                others.stream().flatMap(other -> other.nodeId().stream()),
                others.stream()
                        .flatMap(other -> other.volumes().stream())
                        .flatMap(volume -> state.nodesWithVolume(volume).stream()));
    }

    /** Remembers a placement of this pass, which the state does not show yet. */
    void placed(String serviceId, List<String> volumes, String nodeId) {
        if (!volumes.isEmpty()) {
            placed.put(new Key(serviceId, volumes), nodeId);
        }
    }

    /**
     * Why a task waits for its last node, although it has no data of its own: it shares a volume with a task that waits there.
     * On another node, it would no longer see that task's files.
     */
    Optional<Explained> obstacle(ServiceRevision revision, long slot) {
        var volumes = names(revision, slot);
        if (volumes.isEmpty()) {
            return Optional.empty();
        }
        var last = node(state.service(revision.getServiceId()).orElseThrow(), slot, volumes)
                .flatMap(state::node);
        return last.flatMap(node -> FilterDetails.unavailability(node)
                .flatMap(why -> of(revision, slot, volumes).stream()
                        .filter(other -> other.nodeId().equals(Optional.of(node.getId())))
                        .flatMap(other -> other.volumes().stream())
                        .filter(name -> VolumeRecords.on(state, name, node.getId())
                                .filter(volume -> volume.getOwnersCount() > 0)
                                .isPresent())
                        .findFirst()
                        .map(name -> Explained.of(
                                Code.VOLUME_ELSEWHERE,
                                name,
                                "it shares a volume with a service that waits for volume " + name + " on "
                                        + FilterDetails.name(node) + ", " + why))));
    }

    /** First those that share these volumes, then those that share other volumes with them, and so on. */
    List<Sharer> of(ServiceRevision revision, long slot, List<String> volumes) {
        var found = new ArrayList<Sharer>();
        if (!volumes.isEmpty()) {
            var seen = new HashSet<>(Set.of(revision.getServiceId()));
            add(new Sharer(revision, volumes, Optional.empty()), slot, seen, found);
            for (int i = 0; i < found.size() && found.size() < MAX_SERVICES; i++) {
                add(found.get(i), slot, seen, found);
            }
        }
        return found;
    }

    private void add(Sharer from, long slot, Set<String> seen, List<Sharer> found) {
        var services = ServiceMounts.of(from.revision()).stream()
                .filter(mount -> HomeVolumes.staysWhereItIs(mount) || ServiceMounts.holdsData(mount))
                .map(ServiceMounts::source)
                .flatMap(source -> state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, source)).values().stream()
                        .limit(MAX_SERVICES))
                .toList();
        for (var service : services) {
            if (!seen.contains(service.getId())) {
                var revision =
                        state.revision(service.getId(), service.getRevision()).orElseThrow();
                var volumes = names(revision, slot);
                var node = node(service, slot, volumes);
                // A service that is being removed may have written what its node has not reported yet.
                if (volumes.stream().anyMatch(from.volumes()::contains)
                        && (node.isPresent() || !service.getPendingDelete())) {
                    seen.add(service.getId());
                    found.add(new Sharer(revision, volumes, node));
                }
            }
        }
    }

    private Optional<String> node(Service service, long slot, List<String> volumes) {
        var slots = state.slots(service.getId());
        // The only task of a service may be in any slot.
        var tasks =
                slots.size() == 1 ? slots.firstEntry().getValue().values() : state.tasksBySlot(service.getId(), slot);
        return Optional.ofNullable(placed.get(new Key(service.getId(), volumes)))
                .or(() -> tasks.stream()
                        .filter(task -> !task.getNodeId().isEmpty())
                        .max(Comparator.comparing(TaskTimes::created))
                        .map(Task::getNodeId));
    }
}
