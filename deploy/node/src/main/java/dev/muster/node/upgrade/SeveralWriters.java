package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Service;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.service.volume.RivalWriters;
import dev.muster.manager.service.volume.SingleWriters;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * The writers that share data at the upgrade stay allowed. A service with several tasks counts as created with them, so scaling it
 * down and up again is not refused. Services on the same data count as accepted there.
 */
final class SeveralWriters implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_4_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return state.services().values().stream()
                .flatMap(service -> Stream.of(allowed(state, service)).filter(next -> !next.equals(service)))
                .map(service ->
                        new ChangeSetBuilder(now, "upgrade").update(service).build());
    }

    private static Service allowed(ClusterState state, Service service) {
        return SingleWriters.accepting(service, RivalWriters.contested(state, service)).toBuilder()
                .setCreatedWithSeveral(
                        service.getCreatedWithSeveral() || ServiceMounts.mayHaveSeveralTasks(service.getSpec()))
                .build();
    }
}
