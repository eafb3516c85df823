package dev.muster.manager.control.storage;

import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.container.MountRules;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeOwner;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.rpc.RpcCode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the volume that a user names. A volume without a record is given one, which is not stored yet. One thread. */
final class VolumeFinder {
    private final ClusterState state;
    private final Instant now;
    private final Map<String, List<VolumeGroup.Use>> uses;

    VolumeFinder(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
        this.uses = VolumeGroup.uses(state);
    }

    VolumeGroup group(Volume volume) {
        return VolumeGroup.of(state, uses, volume.getName(), volume.getHome());
    }

    Volume recorded(String id) {
        return Optional.ofNullable(state.volumes().get(id))
                .orElseThrow(() -> new ControlFailure(
                        RpcCode.NOT_FOUND,
                        "volume " + id + " is not known: `muster volume status` lists the known volumes"));
    }

    /** The record of the volume. One without a record is found too if its node is named, or its host has joined again. */
    Volume toForget(String id) {
        return usesOf(id)
                .flatMap(use -> on(id, use.nodeId()).stream())
                .filter(volume -> VolumeAdvice.rejoined(state, volume).isPresent())
                .findFirst()
                .or(() -> Optional.ofNullable(state.volumes().get(id)).filter(VolumeRecords::hasHome))
                .or(() -> onNamedNode(id))
                .orElseGet(() -> recorded(id));
    }

    private Optional<Volume> onNamedNode(String id) {
        var parts = id.split("@", 2);
        if (parts.length < 2 || state.node(parts[1]).isEmpty() || !uses.containsKey(parts[0])) {
            return Optional.empty();
        }
        var found = on(parts[0], parts[1]);
        return found.isEmpty() && VolumeReports.isAwaited(state, parts[1])
                ? Optional.of(VolumeRecords.homed(state, blank(id, parts[0]).toBuilder(), parts[1], now)
                        .build())
                : found;
    }

    /** The node's own volume if that has the wrong data, or else the one that tasks follow. */
    Volume toAdopt(String name, String nodeId) {
        var here = VolumeRecords.on(state, name, nodeId);
        if (here.isPresent() && VolumeState.of(state, here.get()).isUnusable()) {
            return here.get();
        }
        if (state.volumes().containsKey(name)) {
            return recorded(name);
        }
        // Without a record, the node of its tasks counts as its home.
        var used = usesOf(name).flatMap(use -> on(name, use.nodeId()).stream());
        return used.filter(VolumeRecords::isSingle).findFirst().orElseGet(() -> existing(name, nodeId));
    }

    /** @param nodeId empty if the user names none */
    Volume existing(String name, String nodeId) {
        return find(name, nodeId)
                .orElseThrow(() -> new ControlFailure(
                        RpcCode.NOT_FOUND,
                        (nodeId.isEmpty() ? "no node has" : NodeName.of(state, nodeId) + " has no")
                                + " data in a local volume " + name));
    }

    private Optional<Volume> find(String name, String nodeId) {
        if (!nodeId.isEmpty()) {
            return on(name, nodeId);
        }
        var recorded = Optional.ofNullable(state.volumes().get(name)).filter(VolumeRecords::hasHome);
        if (recorded.isPresent() && !(recorded.get().getImplicit() && isUsedOnOtherNode(recorded.get()))) {
            return recorded;
        }
        // Data beside that of its tasks is older.
        var used = usesOf(name)
                .map(VolumeGroup.Use::nodeId)
                .filter(id -> has(name, id))
                .distinct()
                .toList();
        var nodes = used.isEmpty() ? List.copyOf(state.nodesWithVolume(name)) : used;
        if (nodes.size() > 1) {
            throw ControlFailure.precondition("several nodes have their own volume " + name + " ("
                    + nodes.stream()
                            .map(id -> NodeName.of(state, id))
                            .sorted()
                            .limit(5)
                            .collect(Collectors.joining(", "))
                    + "). It cannot be moved; to back up or restore one, use --node");
        }
        return nodes.stream().findFirst().flatMap(id -> on(name, id));
    }

    private boolean isUsedOnOtherNode(Volume volume) {
        var name = volume.getName();
        return usesOf(name).anyMatch(use -> !use.nodeId().equals(volume.getHome()) && has(name, use.nodeId()));
    }

    /** The volume on this node, if there is one. */
    Optional<Volume> on(String name, String nodeId) {
        var recorded = VolumeRecords.on(state, name, nodeId).filter(VolumeRecords::hasHome);
        if (recorded.isPresent() || !has(name, nodeId)) {
            return recorded;
        }
        var named = state.volumes().getOrDefault(name, blank(name, name));
        boolean single = !VolumeRecords.hasHome(named) && isUsedOnlyOn(name, nodeId);
        var ownId = VolumeRecords.ownId(name, nodeId);
        var volume = state.volumes().getOrDefault(ownId, single ? named : blank(ownId, name));
        return Optional.of(
                VolumeRecords.homed(state, volume.toBuilder(), nodeId, now).build());
    }

    /** Whether all its users need a single volume, and none of them has data on another node. */
    private boolean isUsedOnlyOn(String name, String nodeId) {
        return usesOf(name)
                .allMatch(use ->
                        use.single().contains(name) && (use.nodeId().equals(nodeId) || !has(name, use.nodeId())));
    }

    private Stream<VolumeGroup.Use> usesOf(String name) {
        return uses.getOrDefault(name, List.of()).stream();
    }

    private boolean has(String name, String nodeId) {
        return state.nodesWithVolume(name).contains(nodeId)
                || VolumeRecords.users(state, List.of(name), nodeId).stream()
                        .anyMatch(task -> task.getStatus().getState() == TaskState.TASK_RUNNING);
    }

    /** The repository may have backups of a volume that has neither data nor a record. */
    Volume toRestore(String name, String nodeId) {
        var own = state.volumes().get(VolumeRecords.ownId(name, nodeId));
        if (own != null && !SlotVolumes.isSpare(state, own)) {
            return own;
        }
        var found = find(name, "");
        if (found.isPresent()) {
            return found.get();
        }
        var named = state.volumes().get(name);
        return named != null ? named : valid(name);
    }

    /** For a volume that does not exist yet. */
    Volume fresh(String name) {
        if (!state.nodesWithVolume(name).isEmpty()
                || Stream.ofNullable(state.volumes().get(name)).anyMatch(VolumeRecords::hasHome)) {
            throw ControlFailure.exists("volume " + name + " exists: choose another name");
        }
        return state.volumes().getOrDefault(name, valid(name));
    }

    /** The volumes for which tasks would wait if the node were drained. */
    List<Volume> boundTo(String nodeId) {
        return uses.keySet().stream()
                .filter(name -> isBoundTo(name, nodeId))
                .flatMap(name -> on(name, nodeId).stream())
                .toList();
    }

    private boolean isBoundTo(String name, String nodeId) {
        if (usesOf(name).noneMatch(use -> use.single().contains(name))
                || VolumeRecords.isForgotten(state, name, nodeId)) {
            return false;
        }
        var volume = state.volumes().get(name);
        if (volume != null && VolumeRecords.hasHome(volume)) {
            return volume.getHome().equals(nodeId)
                    || (volume.getImplicit() && VolumeRecords.hasOwn(state, name, nodeId));
        }
        boolean onlyThere = state.nodesWithVolume(name).equals(Set.of(nodeId));
        return usesOf(name)
                .anyMatch(use -> use.nodeId().equals(nodeId) || (use.nodeId().isEmpty() && onlyThere));
    }

    /** Says which data the numbered replicas of the group leave on the node if their other volumes go elsewhere. */
    Stream<String> staying(VolumeGroup group, String nodeId) {
        return group.uses().stream()
                .flatMap(use -> use.names().stream()
                        .filter(name -> !use.single().contains(name))
                        .filter(name -> state.volumeIndex()
                                .owned(name, new VolumeOwner(use.serviceName(), Long.toString(use.slot())).text())
                                .filter(volume -> volume.getHome().equals(nodeId))
                                .isPresent())
                        .map(name -> "the data of " + use.serviceName() + "." + use.slot() + " in volume " + name
                                + " cannot follow, because that name lacks {{.Task.Slot}}"));
    }

    private static Volume valid(String name) {
        ControlFailure.check(MountRules.problemOfVolume(name, "", Map.of()));
        return blank(name, name);
    }

    private static Volume blank(String id, String name) {
        return Volume.newBuilder().setId(id).setName(name).build();
    }
}
