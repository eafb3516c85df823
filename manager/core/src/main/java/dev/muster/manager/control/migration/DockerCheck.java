package dev.muster.manager.control.migration;

import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.DockerVolume;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.channel.NodeCall;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.text.Words;
import java.util.Map;

/**
 * Asks the hosts whether their Docker can take a group back, before anything stops.
 *
 * @param migration with the nodes to which it returns
 */
record DockerCheck(SwarmHosts hosts, Migration migration) {
    /** Throws {@link ControlFailure}. */
    void require() {
        var volumes = new MigratedVolumes(hosts, migration);
        // The swarm can pull all others.
        var unpullable = Migrations.live(migration).stream()
                .filter(service -> !SharedImages.usedBy(
                                hosts.state(), service.getSpec().getTask().getContainer())
                        .isEmpty())
                .toList();
        var dockers = hosts.each(host -> hosts.ask(
                host,
                NodeCall.INSPECT_DOCKER,
                DockerHostRequest.newBuilder()
                        .addAllVolumes(volumes.on(host.getNodeId()))
                        .addAllImages(unpullable.stream()
                                .map(DockerCheck::tag)
                                .distinct()
                                .toList())
                        .build(),
                SwarmHosts.QUICK));
        dockers.forEach((host, docker) -> docker.getVolumesList().forEach(volume -> requireRoom(host, volume)));
        unpullable.forEach(service -> requireImage(service, dockers));
    }

    private static void requireRoom(MigrationHost host, DockerVolume volume) {
        var name = volume.getName();
        if (volume.getHasFiles() && volume.getMusterHasFiles() && !volume.getMounted()) {
            throw ControlFailure.precondition("Docker has other files in its volume " + name + " on "
                    + host.getHostname() + ". If you do not need them, run there: `docker ps -aq -f volume=" + name
                    + " | xargs -r docker rm; docker volume rm " + name + "`");
        }
    }

    /** On each host with the service's data, or else on one that it came from. */
    private static void requireImage(MigratedService service, Map<MigrationHost, DockerHost> dockers) {
        var nodes = service.getReturnToCount() > 0
                ? service.getReturnToList()
                : Migrations.nodeIds(service.getTasksList().stream());
        var lacking = dockers.entrySet().stream()
                .filter(host -> nodes.contains(host.getKey().getNodeId())
                        && host.getValue().getMissingImagesList().contains(tag(service)))
                .map(host -> host.getKey().getHostname())
                .toList();
        if (!lacking.isEmpty() && (service.getReturnToCount() > 0 || lacking.size() == nodes.size())) {
            throw ControlFailure.precondition(
                    "Docker on " + Words.list(lacking) + " lacks the image " + tag(service)
                            + ", which is in no registry. Save it with `muster save` on a node that has it, and load it there with `docker load`");
        }
    }

    private static String tag(MigratedService service) {
        return service.getSpec().getTask().getContainer().getImage().replaceFirst("@.*", "");
    }
}
