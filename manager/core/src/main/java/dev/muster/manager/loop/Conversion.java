package dev.muster.manager.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Brings one part of the stored state into the form of a {@link FeatureLevel}. Pure. It may be interrupted after any
 * change set and then runs again, so it must leave alone what has that form already.
 */
public interface Conversion {
    /** The level with which the form came. */
    int level();

    /** One change set for each object that lacks the form, or for the few that must change together. */
    Stream<ChangeSet> changes(ClusterState state, Instant now);
}
