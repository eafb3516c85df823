package dev.muster.manager.placement;

import dev.muster.api.Mount;
import dev.muster.api.Replicas;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import java.util.stream.Stream;

/**
 * Volumes whose content stays on the host that a task ran on: the service's later tasks are placed on that host again.
 * Pure.
 */
public final class HomeVolumes {
    /** A volume with this label, and the value {@code true}, may be empty wherever its service starts. */
    public static final String MAY_START_EMPTY = "muster.start-empty";

    private static final String LOCAL_DRIVER = "local";

    private HomeVolumes() {}

    /** The names of these volumes. */
    public static Stream<String> of(TaskSpec task) {
        return task.getContainer().getMountsList().stream()
                .filter(HomeVolumes::staysWhereItIs)
                .map(Mount::getSource)
                .distinct();
    }

    private static boolean staysWhereItIs(Mount mount) {
        var driver = mount.getVolume().getDriver();
        return mount.getType() == Mount.Type.VOLUME
                && !mount.getSource().isEmpty()
                && (driver.getName().isEmpty() || driver.getName().equals(LOCAL_DRIVER))
                && driver.getOptionsCount() == 0
                && !Boolean.parseBoolean(mount.getVolume().getLabelsOrDefault(MAY_START_EMPTY, ""));
    }

    /**
     * Whether the service has one task at a time: it waits for the node of its volumes rather than begin with empty
     * ones.
     */
    public static boolean waitFor(ServiceSpec spec) {
        return switch (spec.getModeCase()) {
            case REPLICATED, MODE_NOT_SET -> Replicas.of(spec) <= 1;
            case REPLICATED_JOB -> Replicas.maxConcurrent(spec.getReplicatedJob()) <= 1;
            case GLOBAL, GLOBAL_JOB -> false;
        };
    }
}
