package dev.muster.node.api;

import dev.muster.api.NodeInfoResponse;
import dev.muster.api.label.VolumeLabels;
import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import dev.muster.manager.control.git.Remote;
import dev.muster.manager.monitoring.health.ManagerPrograms;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.node.host.Host;
import dev.muster.node.member.ClusterPart;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs of this host for {@code info}, with a warning for each that a feature in use cannot work with. */
final class LocalPrograms {
    private LocalPrograms() {}

    static void add(NodeInfoResponse.Builder answer, Host host, ClusterPart part) {
        var state = part.manager().map(manager -> manager.states().current());
        var labels = host.worker().volumes().list().stream()
                .flatMap(volume -> volume.labels().keySet().stream())
                .collect(Collectors.toSet());
        add(
                answer,
                SearchPath.ofProcess(),
                inUse(state, host.worker().inventory().servesRoutes(), labels));
    }

    static void add(NodeInfoResponse.Builder answer, SearchPath path, Set<Tool> inUse) {
        for (var tool : Tool.values()) {
            var found = tool.find(path);
            var failure = found.flatMap(Tool.Installed::failure);
            answer.addProgramsBuilder()
                    .setName(tool.program())
                    .setVersion(found.map(Tool.Installed::version).orElse(""))
                    .setProblem(tool.fault(found)
                            .or(() -> failure.map(_ -> "does not run"))
                            .orElse(""))
                    .setPurpose(tool.purpose());
            var problem = tool.problem(found).or(() -> failure);
            if (problem.isPresent() && inUse.contains(tool)) {
                // An old process may go on serving.
                String may = tool == Tool.HAPROXY ? " may" : "";
                answer.addWarnings(tool.purpose() + may + " fail on this node, because " + problem.get());
            }
        }
    }

    /**
     * @param state of the cluster, which only a manager has
     * @param volumeLabels the names of the labels of this node's volumes
     */
    static Set<Tool> inUse(Optional<ClusterState> state, boolean servesRoutes, Set<String> volumeLabels) {
        var addresses = state.stream()
                .flatMap(cluster -> FollowedStacks.all(cluster).stream())
                .map(stack -> stack.getSource().getUrl())
                .toList();
        Predicate<Tool> forCluster = tool -> state.isPresent() && ManagerPrograms.isNeeded(state.get(), tool);
        return Stream.of(Tool.values())
                .filter(tool -> switch (tool) {
                    case HAPROXY -> servesRoutes;
                    case RESTIC -> forCluster.test(tool) || volumeLabels.contains(VolumeLabels.BACKUP.key());
                    case RSYNC -> volumeLabels.contains(VolumeLabels.STANDBY.key());
                    case GIT, SOPS, LEGO -> forCluster.test(tool);
                    case SSH -> addresses.stream().anyMatch(Remote::isSsh);
                    // A build says so itself, and so does the status of a floating address.
                    case BUILDAH, KEEPALIVED -> false;
                })
                .collect(Collectors.toSet());
    }
}
