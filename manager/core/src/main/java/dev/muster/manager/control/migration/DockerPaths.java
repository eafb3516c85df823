package dev.muster.manager.control.migration;

import dev.muster.api.DockerHost;
import dev.muster.api.GroupPlan;
import dev.muster.api.MigratedService;
import dev.muster.api.MigrationHost;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.DockerDirectory;
import dev.muster.api.volume.NestedMounts;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what becomes of the mounts with which services reach into Docker: its socket, and its directory. Pure. */
record DockerPaths(
        TwoClusters clusters,
        Map<MigrationHost, DockerHost> dockers,
        GroupPlan.Builder plan,
        PlanDifferences differences) {
    void check(List<MigratedService> group) {
        var ids = group.stream().map(MigratedService::getSwarmId).collect(Collectors.toSet());
        var others = clusters.swarm().getServicesList().stream()
                .filter(other -> !ids.contains(other.getId()) && !SwarmGroups.hasMoved(other.getSpec()))
                .map(Service::getSpec)
                .toList();
        for (var service : group) {
            mounts(service.getSpec()).forEach(mount -> check(service, mount, others));
        }
        var moving = volumes(group.stream().map(MigratedService::getSpec));
        others.stream()
                .filter(other -> !moving.isEmpty() && mounts(other).anyMatch(this::showsAllVolumes))
                .map(Names::of)
                .forEach(name -> differences.add(
                        name + ":volumes",
                        name,
                        "it mounts Docker's directory of volumes, and would no longer find the files of "
                                + Words.few(moving) + " there while it runs in the swarm"));
    }

    private void check(MigratedService service, Mount mount, List<ServiceSpec> others) {
        var name = Names.of(service.getSpec());
        var source = mount.getSource();
        if (DockerDirectory.isSocket(mount)) {
            socket(service);
        } else if (DockerDirectory.isAllVolumes(mount)) {
            plan.addNotes(name + " mounts Docker's directory of volumes, and gets Muster's instead");
            var staying = volumes(others.stream());
            if (!staying.isEmpty()) {
                differences.add(
                        name + ":volumes",
                        name,
                        "it would no longer see the volumes of other groups until they have moved too: "
                                + Words.few(staying));
            }
        } else if (DockerDirectory.volume(mount).isPresent()) {
            plan.addNotes(name + " reaches the volume "
                    + DockerDirectory.volume(mount).orElseThrow()
                    + " by its path in Docker, and gets Muster's. Mount it by name instead, so that the task follows"
                    + " its data, and no prune removes that");
        } else if (source.matches("(/+var)?/+run/*") || roots().anyMatch(root -> DockerDirectory.isIn(source, root))) {
            differences.add(
                    name + ":" + source,
                    name,
                    "its mount of " + source + " would still show Docker, and none of Muster's containers or volumes."
                            + " Muster has /run/muster/docker.sock and /var/lib/muster"
                            + (service.getSpec()
                                            .getTask()
                                            .getContainer()
                                            .getImage()
                                            .contains("cadvisor")
                                    ? ". cAdvisor cannot name its containers, but Muster's own metrics do"
                                    : ""));
        }
    }

    private Stream<String> roots() {
        return Stream.concat(
                Stream.of(DockerDirectory.PATH),
                dockers.values().stream().map(DockerHost::getRootDirectory).filter(root -> !root.isEmpty()));
    }

    private boolean showsAllVolumes(Mount mount) {
        return !NestedMounts.same(mount.getSource(), "/")
                && roots().anyMatch(root -> DockerDirectory.isIn(root + "/volumes", mount.getSource()));
    }

    private static Stream<Mount> mounts(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.BIND);
    }

    private static List<String> volumes(Stream<ServiceSpec> specs) {
        return specs.flatMap(SwarmGroups::volumes).distinct().sorted().toList();
    }

    /** A user other than root reaches a socket through its group. The image may name that user too. */
    private void socket(MigratedService service) {
        var container = service.getSpec().getTask().getContainer();
        var text = Names.of(service.getSpec()) + " mounts Docker's socket, and gets Muster's instead";
        var nodes = Migrations.nodeIds(service.getTasksList().stream());
        var closed = dockers.entrySet().stream()
                .filter(host -> nodes.contains(host.getKey().getNodeId())
                        && host.getValue().getSocketGroup() != 0)
                .map(host -> "--group " + host.getValue().getSocketGroup() + " on "
                        + host.getKey().getHostname())
                .toList();
        if (closed.isEmpty()) {
            plan.addNotes(text);
        } else if (container.getGroupsCount() > 0 || !container.getUser().matches("((0|root)(:.*)?)?")) {
            plan.addBlockers(text + ", which only root can use. Start musterd with " + Words.list(closed));
        } else {
            plan.addNotes(text + ". If its image does not run as root, start musterd with " + Words.list(closed));
        }
    }
}
