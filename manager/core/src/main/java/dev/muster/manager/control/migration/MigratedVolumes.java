package dev.muster.manager.control.migration;

import dev.muster.api.HandOverRequest;
import dev.muster.api.MigratedVolume;
import dev.muster.api.Migration;
import dev.muster.api.channel.NodeCall;
import java.util.List;

/** Has the hosts move a group's volumes. Failures are {@link RpcFailure}s. */
record MigratedVolumes(SwarmHosts hosts, Migration migration) {
    List<String> on(String nodeId) {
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
}
