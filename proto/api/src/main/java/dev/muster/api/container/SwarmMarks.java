package dev.muster.api.container;

/** What a migration leaves in Docker Swarm, and how managers and nodes recognize it. Pure. */
public final class SwarmMarks {
    /** A stopped service has this label instead of its stack's, with the same value, or else with its own name. */
    public static final String MOVED = "dev.muster.moved";

    /** The constraint of a stopped service. No node has such an id. */
    public static final String NOWHERE = "node.id==moved-to-muster";

    /** Is in a node's refusal if its own socket has taken the place of Docker's. */
    public static final String OWN_SOCKET = " is Muster's own socket";

    private static final int ID_LENGTH = 6;

    private SwarmMarks() {}

    /** The name under which a service's anonymous volume is kept, such as {@code shop_db_data_3f2a1c}. */
    public static String keptVolume(String service, String target, String anonymousName) {
        var directory = target.replaceFirst("/+$", "").replaceFirst(".*/", "").replaceAll("[^\\w.-]", "");
        return service + "_" + directory.substring(0, Math.min(directory.length(), 32)) + "_"
                + anonymousName.substring(0, ID_LENGTH);
    }

    /** What a stack file needs so that it keeps using such a volume. */
    public static String stackFileLines(String volume, String target) {
        return "`- " + volume + ":" + target + "` under the service's volumes, and `" + volume + ": {name: " + volume
                + "}` under the file's volumes";
    }
}
