package dev.muster.api.label;

import java.util.List;

/** The labels that have an effect on the volume of a service's mount. */
public final class VolumeLabels {
    public static final String BACKUP = "muster.backup";
    public static final String KEEP = "muster.backup.keep";
    public static final String MODE = "muster.backup.mode";
    public static final String STANDBY = "muster.standby";

    /** With the value {@code true}, the volume may be empty wherever its service starts. */
    public static final String MAY_START_EMPTY = "muster.start-empty";

    /** Those that ask for copies. Only managers read them, so they mean nothing to a task. */
    public static final List<String> POLICY = List.of(BACKUP, KEEP, MODE, STANDBY);

    /** The label of a service with the command that runs before each backup of its volumes. */
    public static final String BEFORE = "muster.backup.before";

    private VolumeLabels() {}
}
