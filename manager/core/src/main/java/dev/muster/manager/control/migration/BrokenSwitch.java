package dev.muster.manager.control.migration;

import dev.muster.api.DockerHostRequest;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.Replicas;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.container.SwarmMarks;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import dev.muster.rpc.RpcFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Says how to start a group by hand that is forgotten in the middle of its switch. The hosts know where its data is. */
record BrokenSwitch(SwarmHosts hosts, Migration group) {
    List<String> advice() {
        var lines = new ArrayList<String>();
        lines.add("group " + group.getId() + " is left in the middle of its switch, and may run in neither cluster."
                + " If its hosts work, `muster migrate back " + group.getId() + "` is safer. The swarm had "
                + Words.list(Migrations.live(group).stream()
                        .map(service -> Names.of(service.getSpec())
                                + (Replicas.isGlobal(service.getSpec())
                                        ? " (global)"
                                        : "=" + Replicas.of(service.getSpec())))
                        .toList()));
        var volumes = new MigratedVolumes(hosts, group);
        hosts.only(id -> !volumes.on(id).isEmpty())
                .each(host -> places(host, volumes.on(host.getNodeId())))
                .values()
                .forEach(lines::addAll);
        lines.add(
                "Start each service only in the cluster that has its volumes, because the other one starts it empty or"
                        + " fails. In Muster, use `muster service start`. If it is stopped in Docker, use `docker service rollback` there, unless another command follows");
        group.getServicesList().stream()
                .filter(service -> service.getKeptVolumesCount() > 0)
                .forEach(service -> lines.add(startWithVolumes(service)));
        return lines;
    }

    /** A rollback would start it without them. */
    private static String startWithVolumes(MigratedService service) {
        var name = Names.of(service.getSpec());
        var stack = service.getSpec().getAnnotations().getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, "");
        var command = new StringBuilder("docker service update --replicas 1 --constraint-rm " + SwarmMarks.NOWHERE
                + " --label-rm " + SwarmMarks.MOVED
                + (stack.isEmpty() ? "" : " --label-add " + StackCheck.NAMESPACE_LABEL + "=" + stack));
        new TreeMap<>(service.getKeptVolumesMap())
                .forEach((target, volume) -> command.append(" --mount-add src=" + volume + ",dst=" + target));
        return "If " + name + " is stopped in Docker, and its files are there, start it on their host: `" + command
                + " --constraint-add node.hostname==HOST " + name + "`";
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
