package dev.muster.manager.control.migration;

import dev.muster.api.DockerHostRequest;
import dev.muster.api.HandOverRequest;
import dev.muster.api.MigratedVolume;
import dev.muster.api.Migration;
import dev.muster.api.channel.NodeCall;
import dev.muster.manager.control.request.ControlFailure;
import java.util.List;

/** Has the hosts move a group's volumes. Failures are {@link RpcFailure}s. */
record MigratedVolumes(SwarmHosts hosts, Migration migration) {
    private List<String> on(String nodeId) {
        return migration.getVolumesList().stream()
                .filter(volume -> volume.getNodeIdsList().contains(nodeId))
                .map(MigratedVolume::getName)
                .toList();
    }

    /** @param ahead the volumes are in use, so only copies are prepared */
    void move(HandOverRequest.Direction direction, boolean ahead) {
        var request = HandOverRequest.newBuilder()
                .setDirection(direction)
                .setAhead(ahead)
                .build();
        hosts.only(id -> !on(id).isEmpty())
                .each(host -> hosts.ask(
                        host,
                        NodeCall.HAND_OVER_VOLUMES,
                        request.toBuilder().addAllVolumes(on(host.getNodeId())).build(),
                        SwarmHosts.LONG));
    }

    /** Refuses if Docker has other data in the place of a volume that has to return. */
    void requireRoomInDocker() {
        hosts.only(id -> !on(id).isEmpty())
                .each(host -> hosts.ask(
                        host,
                        NodeCall.INSPECT_DOCKER,
                        DockerHostRequest.newBuilder()
                                .addAllVolumes(on(host.getNodeId()))
                                .build(),
                        SwarmHosts.QUICK))
                .forEach((host, docker) -> docker.getVolumesList().stream()
                        .filter(volume -> volume.getHasFiles() && volume.getMusterHasFiles() && !volume.getMounted())
                        .findFirst()
                        .ifPresent(volume -> {
                            throw ControlFailure.precondition("Docker has other files in its volume " + volume.getName()
                                    + " on " + host.getHostname() + ". If you do not need them, run `docker volume rm "
                                    + volume.getName() + "` there");
                        }));
    }
}
