package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/** A service that has several tasks at the upgrade counts as created with them, so scaling it down and up again is not refused. */
final class SeveralReplicas implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_4_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return state.services().values().stream()
                .filter(service ->
                        !service.getCreatedWithSeveral() && ServiceMounts.mayHaveSeveralTasks(service.getSpec()))
                .map(service -> new ChangeSetBuilder(now, "upgrade")
                        .update(service.toBuilder().setCreatedWithSeveral(true).build())
                        .build());
    }
}
