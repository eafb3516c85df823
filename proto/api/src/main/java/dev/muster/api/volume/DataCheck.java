package dev.muster.api.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.ReportedVolume;

/** Whether a node has the data that the managers expect. Nodes check their disks with it, and managers the reports. Pure. */
public enum DataCheck {
    /** The expected generation, or a higher one. */
    OK,
    MISSING,
    /** The volume is there without its files. */
    EMPTIED,
    OLDER,
    /** Another volume of the same name. */
    OTHER,
    UNREADABLE;

    /** A node may count this far above the generation of an order, when it repeats a copy or makes two at once. */
    public static final long GENERATIONS_PER_ORDER = 100;

    /** The most names in the report of one node. */
    public static final int MAX_LISTED = 20_000;

    /** The most names of volumes that are mounted from elsewhere in that report. They are part of the node. */
    public static final int MAX_MOUNTED = 200;

    /** Begins the id of a volume that was made without one. */
    public static final String DERIVED_ID = "t-";

    private static final int SHORT_ID = 12;

    public static DataCheck of(DataVersion expected, ReportedVolume found) {
        return switch (found.getContent()) {
            case ABSENT -> MISSING;
            case EMPTY, FILLED -> of(expected, found.getVersion());
            case EMPTIED -> EMPTIED;
            case UNREADABLE, UNRECOGNIZED -> UNREADABLE;
        };
    }

    /** Any id matches an expected one that is not known. */
    public static DataCheck of(DataVersion expected, DataVersion found) {
        if (!expected.getId().isEmpty() && !expected.getId().equals(found.getId())) {
            return OTHER;
        }
        return found.getGeneration() < expected.getGeneration() ? OLDER : OK;
    }

    /** The words that follow the name of the volume, such as "is missing on node-4". */
    public String text(String hostname, DataVersion expected, ReportedVolume found) {
        return switch (this) {
            case OK -> "is on " + hostname;
            case MISSING -> "is missing on " + hostname;
            case EMPTIED -> "has lost its files on " + hostname;
            case OLDER -> "has outdated data on " + hostname;
            case OTHER ->
                "has other data on " + hostname + " (id " + shortId(found.getVersion()) + " instead of "
                        + shortId(expected) + ")";
            case UNREADABLE -> "cannot be read on " + hostname + " (" + found.getError() + ")";
        };
    }

    private static String shortId(DataVersion version) {
        return version.getId().substring(0, Math.min(SHORT_ID, version.getId().length()));
    }
}
