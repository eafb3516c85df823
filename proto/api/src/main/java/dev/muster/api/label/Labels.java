package dev.muster.api.label;

import dev.muster.api.ServiceSpec;
import java.util.List;
import java.util.stream.Stream;

/** The list of all labels, in the order of the manual and of the flags. */
public final class Labels {
    public static final String PREFIX = "muster.";

    public static final List<Label<?>> ALL = List.of(
            RouteLabels.LABEL,
            ScheduleOptions.TIMES,
            ScheduleOptions.LABEL,
            UnhealthyLabel.LABEL,
            CanarySpec.LABEL,
            AutoscaleSpec.LABEL,
            FollowSpec.LABEL,
            PlacementLabels.REBALANCE,
            PlacementLabels.PRIORITY,
            CsiLabel.LABEL,
            VolumeLabels.BEFORE,
            VolumeLabels.BACKUP,
            VolumeLabels.KEEP,
            VolumeLabels.MODE,
            VolumeLabels.STANDBY,
            FailoverLabel.LABEL,
            VolumeLabels.MAY_START_EMPTY,
            VolumeLabels.WRITERS,
            VolumeLabels.ACCEPT,
            IngressLabel.LABEL);

    private Labels() {}

    /** What is wrong with the labels of a service and of its volumes. {@link RouteLabels} checks the routes. */
    public static Stream<String> problems(ServiceSpec service) {
        return Stream.concat(
                Stream.concat(ofServices(), VolumeLabels.ALLOWANCES.stream())
                        .flatMap(label -> label.problem(service).stream()),
                service.getTask().getContainer().getMountsList().stream()
                        .flatMap(mount -> LabelPlace.MOUNT
                                .problem(mount.getVolume().getLabelsMap())
                                .map(problem -> LabelPlace.name(mount) + ": " + problem)
                                .stream()));
    }

    /** The labels of services, except routes. */
    public static Stream<Label<?>> ofServices() {
        return LabelPlace.SERVICE.labels().stream().filter(label -> !RouteLabels.isKey(label.key()));
    }
}
