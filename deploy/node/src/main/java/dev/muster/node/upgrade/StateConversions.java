package dev.muster.node.upgrade;

import dev.muster.manager.loop.Conversion;
import java.util.List;

/** The conversions of the cluster's state. The leader runs them by their levels, and within a level in this order. */
public final class StateConversions {
    public static final List<Conversion> ALL = List.of(
            new VolumeNames(),
            new VolumeMarks(),
            new ListedSlots(),
            new RevisionBases(),
            new ImageIdLabels(),
            new FollowedHashes(),
            new MissingReasons(),
            new NotificationForms(),
            new ByteOrderMarks(),
            new SeveralReplicas());

    private StateConversions() {}
}
