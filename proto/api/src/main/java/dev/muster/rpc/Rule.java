package dev.muster.rpc;

/**
 * Who may make a call, which object it acts on, and what the audit log records of it. Every call and every route is
 * declared with one.
 *
 * @param role the least role of its caller
 * @param action its name in the audit log, such as {@code RemoveVolume}
 * @param place where a request names the object
 * @param key the name of the field or parameter in that place
 */
public record Rule(UserRole role, String action, ObjectType type, Recorded recorded, Place place, String key) {
    /** Where a request names its object. */
    public enum Place {
        /** In the path, or in the message of a {@link Call}; or nowhere. */
        PATH,
        /** In a query parameter. */
        QUERY,
        /** In a field of the JSON body. */
        BODY,
        /** In a field of the JSON body that has words of the form {@code ID:VERSION}. */
        BODY_LIST
    }

    /** A call whose failure is recorded, unless viewers may make it. */
    public static Rule of(UserRole role, String action, ObjectType type) {
        return new Rule(
                role, action, type, role == UserRole.VIEWER ? Recorded.NOTHING : Recorded.FAILURE, Place.PATH, "");
    }

    /** An ordinary read, for all roles. */
    public static Rule view(ObjectType type) {
        return of(UserRole.VIEWER, "View", type);
    }

    public Rule needing(UserRole other) {
        return new Rule(other, action, type, recorded, place, key);
    }

    public Rule named(String other) {
        return new Rule(role, other, type, recorded, place, key);
    }

    public Rule recording(Recorded other) {
        return new Rule(role, action, type, other, place, key);
    }

    public Rule objectIn(Place where, String name) {
        return new Rule(role, action, type, recorded, where, name);
    }
}
