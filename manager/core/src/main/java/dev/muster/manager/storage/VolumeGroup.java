package dev.muster.manager.storage;

import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.volume.AddedReplicas;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Volumes that have to be on the same node, because tasks use several of them or share them. Finding them reads all
 * services. Pure.
 */
public record VolumeGroup(Set<String> names, List<Use> uses) {
    /**
     * The local volumes of one slot.
     *
     * @param single those that no other task of the service uses, or that all its tasks follow
     * @param nodeId where its newest task is or was; empty if none had a node
     */
    public record Use(
            Service service,
            ServiceRevision revision,
            long slot,
            List<Task> tasks,
            List<String> names,
            List<String> single,
            String nodeId) {
        public String serviceName() {
            return revision.getServiceName();
        }
    }

    /** What speaks against giving these volumes earlier data, for each service whose other members are running. */
    public List<String> memberWarnings(ClusterState state) {
        return uses.stream()
                .filter(use -> Members.areIn(use.service())
                        && state.taskQueries()
                                .inSlots(use.service().getId())
                                .anyMatch(task -> task.getSlot() != use.slot() && TaskStates.runs(task)))
                .map(use -> "other members of " + use.serviceName()
                        + " are running. If they replicate, they may undo this, or refuse the earlier data."
                        + " To go back with all of them, run `muster service stop " + use.serviceName()
                        + "` first, and restore each volume")
                .toList();
    }

    /** The uses by the name of each of their volumes. */
    public static Map<String, List<Use>> uses(ClusterState state) {
        var uses = new TreeMap<String, List<Use>>();
        for (var service : state.services().values()) {
            if (service.getPendingDelete() || !HomeVolumes.hasLocal(service)) {
                continue;
            }
            var revision =
                    state.revision(service.getId(), service.getRevision()).orElseThrow();
            var slots = state.slots(service.getId()).values().stream()
                    .map(Map::values)
                    .filter(tasks -> tasks.stream()
                            .anyMatch(task -> task.getDesiredState() != TaskState.TASK_REMOVE
                                    && !JobRuns.isEarlier(service, task)))
                    .toList();
            var followed = AddedReplicas.followed(state, service, revision);
            for (var tasks : slots.isEmpty() ? List.<Collection<Task>>of(List.of()) : slots) {
                long slot = tasks.stream().findFirst().map(Task::getSlot).orElse(1L);
                var use = new Use(
                        service,
                        revision,
                        slot,
                        List.copyOf(tasks),
                        VolumeRecords.names(revision, slot).distinct().toList(),
                        Stream.concat(
                                        HomeVolumes.exclusive(service.getSpec(), revision, slot).stream(),
                                        followed.stream())
                                .distinct()
                                .toList(),
                        tasks.stream()
                                .filter(task -> !task.getNodeId().isEmpty())
                                .max(Comparator.comparing(TaskTimes::created))
                                .map(Task::getNodeId)
                                .orElse(""));
                use.names()
                        .forEach(name -> uses.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(use));
            }
        }
        return uses;
    }

    /** The group of a volume. Tasks that have their own volume of that name on another node are not in it. */
    public static VolumeGroup of(ClusterState state, Map<String, List<Use>> all, String name, String nodeId) {
        var names = new TreeSet<>(Set.of(name));
        var uses = new LinkedHashSet<Use>();
        for (var open = new ArrayDeque<>(names); !open.isEmpty(); ) {
            var next = open.removeFirst();
            for (var use : all.getOrDefault(next, List.of())) {
                boolean here = use.nodeId().isEmpty()
                        || use.nodeId().equals(nodeId)
                        || (use.single().contains(next)
                                && state.volumes().containsKey(next)
                                && !VolumeRecords.hasOwn(state, next, use.nodeId()));
                if (here && uses.add(use)) {
                    use.single().stream().filter(names::add).forEach(open::add);
                }
            }
        }
        return new VolumeGroup(names, List.copyOf(uses));
    }

    /** The uses whose tasks an operation stops, if its volumes are on this node. */
    static List<Use> stoppedBy(ClusterState state, StorageOperation operation, String nodeId) {
        var all = uses(state);
        return StorageOperations.names(operation).stream()
                .flatMap(name -> of(state, all, name, nodeId).uses().stream()
                        .filter(use -> use.single().contains(name)
                                || (use.names().contains(name) && use.nodeId().equals(nodeId))))
                .distinct()
                .toList();
    }

    /** The tasks that use the volumes of this home. Without one, a task may have started empty on any node. */
    public static List<Task> users(ClusterState state, List<String> names, String home) {
        if (!home.isEmpty()) {
            return VolumeRecords.users(state, names, home);
        }
        var all = uses(state);
        return names.stream()
                .flatMap(name -> all.getOrDefault(name, List.of()).stream()
                        .filter(use -> use.single().contains(name))
                        .flatMap(use -> use.tasks().stream())
                        .filter(task -> TaskStates.holds(task) && !VolumeRecords.hasOwn(state, name, task.getNodeId())))
                .distinct()
                .toList();
    }

    /** The records of those volumes that have one home, and may have copies. */
    public List<Volume> records(ClusterState state) {
        return names.stream()
                .flatMap(
                        name -> Stream.ofNullable(state.volumeIndex().explicit().get(name)))
                .toList();
    }
}
