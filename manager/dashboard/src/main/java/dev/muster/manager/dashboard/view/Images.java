package dev.muster.manager.dashboard.view;

/** Image names for display. Pure. */
public final class Images {
    private Images() {}

    /** The name without the digest, which means nothing to readers. */
    public static String name(String reference) {
        int digest = reference.indexOf('@');
        return digest < 0 ? reference : reference.substring(0, digest);
    }

    /** The tag; the whole name if it has none. */
    public static String version(String reference) {
        String name = name(reference);
        int tag = name.lastIndexOf(':');
        return tag > name.lastIndexOf('/') ? name.substring(tag + 1) : name;
    }

    /** The name without tag and digest. */
    public static String repository(String reference) {
        return name(reference).replaceFirst(":[^/:]*$", "");
    }

    /** Only the version, unless the other image has another repository. */
    public static String beside(String reference, String other) {
        return repository(reference).equals(repository(other)) ? version(reference) : name(reference);
    }
}
