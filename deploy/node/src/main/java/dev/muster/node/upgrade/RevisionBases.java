package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * The development builds did not store which revision a new one replaced. For a service's current revision, its previous
 * spec tells that. It matters only after a rollback, since the history otherwise assumes the next lower number.
 */
final class RevisionBases implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return Rewrites.ofRevisions(
                state,
                revision -> state.service(revision.getServiceId())
                        .filter(service -> revision.getBasedOn() == 0
                                && service.getRevision() == revision.getRevision()
                                && service.hasPreviousSpec()
                                && service.getPreviousRevision() < revision.getRevision() - 1)
                        .map(service -> revision.toBuilder()
                                .setBasedOn(service.getPreviousRevision())
                                .build())
                        .orElse(revision));
    }
}
