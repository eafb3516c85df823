package dev.muster.api.container;

/** What a migration leaves in Docker Swarm, and how managers and nodes recognize it. Pure. */
public final class SwarmMarks {
    /** A stopped service has this label instead of its stack's, with the same value, or else with its own name. */
    public static final String MOVED = "dev.muster.moved";

    /** The constraint of a stopped service. No node has such an id. */
    public static final String NOWHERE = "node.id==moved-to-muster";

    private static final int ID_LENGTH = 6;

    private SwarmMarks() {}

    /** The name under which a service's anonymous volume is kept, such as {@code shop_db_data_3f2a1c}. */
    public static String keptVolume(String service, String target, String anonymousName) {
        return prefix(service, target) + anonymousName.substring(0, ID_LENGTH);
    }

    public static boolean isKeptVolume(String service, String target, String name) {
        var prefix = prefix(service, target);
        return name.startsWith(prefix) && name.substring(prefix.length()).matches("[0-9a-f]{" + ID_LENGTH + "}");
    }

    private static String prefix(String service, String target) {
        var directory = target.replaceFirst("/+$", "").replaceFirst(".*/", "").replaceAll("[^\\w.-]", "");
        return service + "_" + directory.substring(0, Math.min(directory.length(), 32)) + "_";
    }
}
