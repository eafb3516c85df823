package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Node;
import dev.muster.api.ReportedVolume;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Before 0.3.0, a node had only the names of its volumes with content in its description. Each name becomes a reported volume,
 * so that tasks stay with their data until the node's first report replaces it.
 *
 * <p>A name does not show which data the node has. So the volume counts as unreadable: it binds tasks and is in the way of a
 * move, but is never taken for the right data or for other data. The names stay in the description until the node registers,
 * because a leader of 0.3.0 reads them there.
 */
final class VolumeNames implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return state.nodes().values().stream()
                .filter(node -> !node.hasVolumeList())
                .flatMap(node -> node.getDescription().getVolumesList().stream()
                        .distinct()
                        .filter(name ->
                                !state.volumeIndex().reportedBy(node.getId()).containsKey(name))
                        .map(name -> reported(node, name, now)));
    }

    private static ChangeSet reported(Node node, String name, Instant now) {
        return new ChangeSetBuilder(now, "upgrade")
                .create(ReportedVolume.newBuilder()
                        .setId(VolumeRecords.ownId(name, node.getId()))
                        .setName(name)
                        .setNodeId(node.getId())
                        .setContent(ReportedVolume.Content.UNREADABLE)
                        .setError("the node has not reported it since the upgrade")
                        .build())
                // Its first report may arrive meanwhile.
                .require(node)
                .build();
    }
}
