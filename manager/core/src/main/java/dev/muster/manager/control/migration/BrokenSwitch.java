package dev.muster.manager.control.migration;

import dev.muster.api.DockerHostRequest;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.Task;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.service.Replicas;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.SwarmMounts;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import dev.muster.rpc.RpcFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Says how to start a group by hand that is forgotten in the middle of its switch. The hosts know where its data is. */
record BrokenSwitch(SwarmHosts hosts, Migration group) {
    private static final Set<Step> BEFORE_THE_STOP = Set.of(Step.QUEUED, Step.COPYING, Step.PREPARING);

    List<String> advice() {
        var lines = new ArrayList<String>();
        lines.add("group " + group.getId() + " is left in the middle of its switch, and may run in neither cluster."
                + " If its hosts work, `muster migrate back " + group.getId() + "` is safer");
        var volumes = new MigratedVolumes(hosts, group);
        hosts.only(id -> !volumes.on(id).isEmpty())
                .each(host -> places(host, volumes.on(host.getNodeId())))
                .values()
                .forEach(lines::addAll);
        SwarmWatch.writers(group)
                .forEach(service -> lines.add("both clusters can reach the data of " + Names.of(service.getSpec())
                        + " in " + Words.list(SwarmMounts.unprotected(group, service))));
        lines.add("Start each service in one cluster only: the one that has its volumes. In Muster, "
                + (StepOrder.isReturning(group) ? "deploy it again" : "use `muster service start`"));
        for (var service : Migrations.live(group)) {
            if (Migrations.service(hosts.state(), service)
                    .filter(own -> !own.hasStopped())
                    .isPresent()) {
                lines.add("Muster has started " + Names.of(service.getSpec())
                        + ", and keeps it running. Do not start it in Docker");
            } else if (!BEFORE_THE_STOP.contains(group.getStep())) {
                lines.add(startInDocker(service));
            }
        }
        return lines;
    }

    private String startInDocker(MigratedService service) {
        var spec = service.getSpec();
        var stack = spec.getAnnotations().getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, "");
        var command = new StringBuilder("docker service update"
                + (Replicas.isReplicated(spec) ? " --replicas " + Replicas.of(spec) : "")
                + " --constraint-rm " + SwarmMarks.NOWHERE + " --label-rm " + SwarmMarks.MOVED
                + (stack.isEmpty() ? "" : " --label-add " + StackCheck.NAMESPACE_LABEL + "=" + stack));
        new TreeMap<>(service.getKeptVolumesMap())
                .forEach((target, volume) -> command.append(" --mount-add src=" + volume + ",dst=" + target));
        if (SwarmGroups.isSingle(spec) && SwarmGroups.hasData(spec)) {
            home(service)
                    .map(host -> "node.hostname==" + host.getHostname())
                    .filter(constraint ->
                            !spec.getTask().getPlacement().getConstraintsList().contains(constraint))
                    .ifPresent(constraint -> command.append(" --constraint-add " + constraint));
        }
        return "To start " + Names.of(spec) + " in Docker: `" + command + " " + Names.of(spec) + "`";
    }

    /** The host with the data of a single task. */
    private Optional<MigrationHost> home(MigratedService service) {
        var volumes = SwarmGroups.volumes(service.getSpec()).toList();
        return Stream.concat(
                        group.getVolumesList().stream()
                                .filter(volume -> volume.getSingle() && volumes.contains(volume.getName()))
                                .flatMap(volume -> volume.getNodeIdsList().stream()),
                        service.getTasksList().stream().map(Task::getNodeId))
                .flatMap(id -> group.getHostsList().stream()
                        .filter(host -> host.getNodeId().equals(id)))
                .findFirst();
    }

    private List<String> places(MigrationHost host, List<String> names) {
        var request = DockerHostRequest.newBuilder().addAllVolumes(names).build();
        var where = " on " + host.getHostname();
        try {
            return hosts.ask(host, NodeCall.INSPECT_DOCKER, request, SwarmHosts.QUICK).getVolumesList().stream()
                    .filter(volume -> !volume.getMounted())
                    .map(volume -> "volume " + volume.getName() + where
                            + (group.getStep() == Step.MOVING_VOLUMES || group.getStep() == Step.RETURNING_VOLUMES
                                    ? " may still be moving. Just now, it"
                                    : "")
                            + (volume.getHasFiles()
                                    ? " has its files in Docker" + (volume.getMusterHasFiles() ? " and in Muster" : "")
                                    : volume.getMusterHasFiles()
                                            ? " has its files in Muster"
                                            : " has files in neither cluster"))
                    .toList();
        } catch (RpcFailure e) {
            return List.of("look for the files of " + Words.list(names) + where
                    + " in /var/lib/docker/volumes and /var/lib/muster/volumes, because " + e.text());
        }
    }
}
