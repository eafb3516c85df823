package dev.muster.api.label;

import java.util.List;

/** The labels with which the managers act on a service by themselves. */
public final class ReleaseLabels {
    public static final List<Label<?>> ALL = List.of(
            CanarySpec.LABEL,
            AutoscaleSpec.LABEL,
            ScheduleOptions.TIMES,
            ScheduleOptions.LABEL,
            PlacementLabels.REBALANCE,
            PlacementLabels.PRIORITY,
            FollowSpec.LABEL);

    private ReleaseLabels() {}
}
