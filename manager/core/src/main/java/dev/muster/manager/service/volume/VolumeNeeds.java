package dev.muster.manager.service.volume;

import dev.muster.api.FindVolumeNeedsRequest;
import dev.muster.api.FindVolumeNeedsResponse;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.VolumeNeed;
import dev.muster.api.VolumeReport;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.ObjectKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one rule for all that removes volumes from a node: a volume stays while a service refers to it, with or without
 * tasks, now or in a revision that a rollback can restore, and while an operation works on it. Pure.
 */
public final class VolumeNeeds {
    private static final int MAX_NAMES = 5;

    /** Stands for every slot in a volume's name. No service has so many. */
    private static final long ANY_SLOT = 918_273_645_546_372_819L;

    private final ClusterState state;
    private final Node node;
    private final Map<String, List<Use>> byName = new HashMap<>();
    private final IdentityHashMap<Pattern, Use> bySlot = new IdentityHashMap<>();

    /** @param current false if only a rollback would bring the mount back */
    private record Use(String service, boolean current) {}

    public VolumeNeeds(ClusterState state, String nodeId) {
        this.state = state;
        this.node = state.node(nodeId).orElse(Node.getDefaultInstance());
        // During an update, the node's tasks may still need an earlier revision.
        var running = state.tasksByNode(nodeId).values().stream()
                .filter(task -> !TaskStates.ended(task))
                .map(task -> state.revision(task).getId())
                .collect(Collectors.toSet());
        for (var revision : state.revisions().values()) {
            state.service(revision.getServiceId())
                    .filter(service -> !service.getPendingDelete())
                    .ifPresent(service -> add(
                            revision,
                            service.getRevision() == revision.getRevision() || running.contains(revision.getId())));
        }
    }

    /** A name that depends on the task's id is left out: no later task gets it. */
    private void add(ServiceRevision revision, boolean current) {
        var use = new Use(revision.getServiceName(), current);
        revision.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME)
                .flatMap(mount -> HomeVolumes.name(revision, mount.getSource(), ANY_SLOT, node).stream())
                .forEach(name -> add(name, use));
    }

    private void add(String name, Use use) {
        var slot = Long.toString(ANY_SLOT);
        if (name.contains(slot)) {
            // A global task has the id of its node as its slot.
            var slots = "\\E([0-9]+|" + Pattern.quote(node.getId()) + ")\\Q";
            bySlot.put(Pattern.compile(Pattern.quote(name).replace(slot, slots)), use);
        } else {
            byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(use);
        }
    }

    /** Which of the copies and volumes that the node would like to delete are needed. */
    public static ReportVolumesResponse.Builder answer(ClusterState state, String nodeId, VolumeReport report) {
        return ReportVolumesResponse.newBuilder()
                .addAllUnneeded(unneeded(state, nodeId, report.getUnusedList()))
                .addAllNeeded(report.getExpiredList().stream()
                        .filter(name -> CopyList.areNeeded(state, name, nodeId))
                        .toList());
    }

    /** Those of the node's volumes that nothing needs. */
    public static List<String> unneeded(ClusterState state, String nodeId, List<String> names) {
        if (names.isEmpty()) {
            return names;
        }
        var needs = new VolumeNeeds(state, nodeId);
        return names.stream().filter(name -> needs.of(name).isEmpty()).toList();
    }

    public FindVolumeNeedsResponse of(FindVolumeNeedsRequest request) {
        var answer = FindVolumeNeedsResponse.newBuilder();
        request.getNamesList().forEach(name -> of(name).ifPresent(need -> answer.putNeeds(name, need)));
        return answer.build();
    }

    /** Empty if nothing needs the node's volume of that name. */
    public Optional<VolumeNeed> of(String name) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        var uses = new ArrayList<>(byName.getOrDefault(name, List.of()));
        bySlot.entrySet().stream()
                .filter(entry -> entry.getKey().matcher(name).matches())
                .forEach(entry -> uses.add(entry.getValue()));
        // The index also has the volumes that no mount names.
        state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, name)).values().stream()
                .filter(service -> !service.getPendingDelete())
                .forEach(service ->
                        uses.add(new Use(service.getSpec().getAnnotations().getName(), true)));
        var operation = operation(name);
        if (uses.isEmpty() && operation.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(VolumeNeed.newBuilder()
                .addAllServices(names(uses.stream().filter(Use::current)))
                .addAllRollbacks(names(uses.stream().filter(use -> !uses.contains(new Use(use.service(), true)))))
                .setOperation(operation.orElse(""))
                .setLeftBehind(isLeftBehind(name))
                .build());
    }

    private static List<String> names(Stream<Use> uses) {
        return uses.map(Use::service).distinct().sorted().limit(MAX_NAMES).toList();
    }

    private Optional<String> operation(String name) {
        return state.operations().values().stream()
                .filter(operation -> !StorageOperations.ended(operation)
                        && operation.getType() != StorageOperation.Type.PRUNE
                        && (operation.getFrom().equals(node.getId())
                                || operation.getTo().equals(node.getId()))
                        && StorageOperations.names(operation).contains(name))
                .findFirst()
                .map(operation -> StorageOperations.title(operation, id -> NodeName.of(state, id)));
    }

    /** Whether no slot owns this copy, and one has gone on without it or has its data on another node. */
    private boolean isLeftBehind(String name) {
        var here = VolumeRecords.on(state, name, node.getId()).orElse(Volume.getDefaultInstance());
        return here.getOwnersCount() == 0
                && (!here.getLeftBy().isEmpty()
                        || VolumeRecords.named(state, name)
                                .anyMatch(other -> VolumeRecords.hasHome(other)
                                        && !other.getHome().equals(node.getId())
                                        && (other.getOwnersCount() > 0 || VolumeRecords.isSingle(other))));
    }
}
