package dev.muster.manager.scheduler;

import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.ReportedVolume;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.fit.NodeFilter;
import dev.muster.manager.service.fit.TaskGroup;
import dev.muster.manager.service.volume.AddedReplicas;
import dev.muster.manager.service.volume.DataMount;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The volumes that no node may create for a task: external ones, and those that were created by hand with options which the
 * mount does not repeat. The task runs only where they exist. Pure.
 */
final class ExistingVolumes {
    private ExistingVolumes() {}

    /** Empty if the group has no such volume. */
    static Optional<NodeFilter> filter(ClusterState state, TaskGroup group) {
        var revision = group.revision();
        long slot = group.tasks().getFirst().getSlot();
        var names = revision.getTask().getContainer().getMountsList().stream()
                .filter(HomeVolumes::isLocal)
                .flatMap(mount -> HomeVolumes.name(revision, mount.getSource(), slot)
                        .filter(name ->
                                ServiceMounts.isExternal(revision, mount) || isMounted(state, group, mount, name, slot))
                        .stream())
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new NodeFilter(
                Code.NODES_UNSUITABLE,
                (candidate, _) -> names.stream().allMatch(name -> mayHave(state, candidate.node(), name)),
                true,
                "missing volume on 1 node",
                "missing volume on %d nodes",
                (excluded, _) -> advice(state, names, excluded.iterator().next().node())));
    }

    /** Keeps {@link AddedReplicas} with the files that they write. */
    static Optional<NodeFilter> withFiles(ClusterState state, TaskGroup group) {
        return state.service(group.serviceId())
                .flatMap(service ->
                        AddedReplicas.written(state, service, group.revision()).findFirst())
                .map(name -> onlyOn(state, state.nodesWithVolume(name), "all replicas write to volume " + name));
    }

    /** Keeps them with the files of another service that they read. */
    static Optional<NodeFilter> withFilesToRead(ClusterState state, TaskGroup group) {
        return state.service(group.serviceId())
                .flatMap(service ->
                        AddedReplicas.read(state, service, group.revision()).findFirst())
                .map(volume -> onlyOn(state, Set.of(volume.getHome()), "all replicas read volume " + volume.getName()));
    }

    private static NodeFilter onlyOn(ClusterState state, Set<String> nodeIds, String why) {
        return new NodeFilter(
                Code.VOLUME_ELSEWHERE,
                (candidate, _) -> nodeIds.contains(candidate.node().getId()),
                true,
                "its data is not on 1 node",
                "its data is not on %d nodes",
                (_, _) -> why + " on "
                        + Words.few(nodeIds.stream()
                                .map(id -> NodeName.of(state, id))
                                .toList()));
    }

    /** Whether each task needs a filter of its own. */
    static boolean dependOnSlot(TaskGroup group) {
        return group.revision().getTask().getContainer().getMountsList().stream()
                .anyMatch(mount -> ServiceMounts.isExternal(group.revision(), mount)
                        && mount.getSource().contains("{{"));
    }

    private static boolean isMounted(ClusterState state, TaskGroup group, Mount mount, String name, long slot) {
        return state.service(group.serviceId())
                .flatMap(service -> DataPlaces.of(state, service, new DataMount(name, mount, group.revision(), slot)))
                .isPresent();
    }

    /** A node whose list is not complete decides for itself. */
    private static boolean mayHave(ClusterState state, Node node, String name) {
        var list = node.getVolumeList();
        return state.volumeIndex().reported(name, node.getId()).getContent() != ReportedVolume.Content.ABSENT
                || list.getMountedList().contains(name)
                || list.getMountedCount() >= DataCheck.MAX_MOUNTED
                || list.getCut();
    }

    private static String advice(ClusterState state, List<String> names, Node node) {
        var name = names.stream()
                .filter(one -> !mayHave(state, node, one))
                .findFirst()
                .orElseThrow();
        return "volume " + name + " is not created for a task: run `muster volume create " + name
                + "`, with its options if it has any, on a node that is to run it";
    }
}
