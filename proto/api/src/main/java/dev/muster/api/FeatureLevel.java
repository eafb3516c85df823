package dev.muster.api;

/**
 * The feature level of each release. Each program reports its own, and a cluster has the highest one that all its nodes
 * have reached. The numbers are stored, so they never change.
 */
public final class FeatureLevel {
    /** The first development build. */
    public static final int DEV_BUILD_1 = 1;

    public static final int V0_3_0 = 13;
    public static final int V0_4_0 = 14;

    /** The level of the last release: the oldest one whose programs work beside this version. */
    public static final int PREVIOUS = V0_3_0;

    public static final String PREVIOUS_RELEASE = "0.3.0";

    /** The level of this version. */
    public static final int CURRENT = V0_4_0;

    public static final String CURRENT_RELEASE = "0.4.0";

    private FeatureLevel() {}

    /**
     * The one message with which an older program is refused.
     *
     * @param subject a daemon or a manager
     */
    public static String tooOld(String subject) {
        return subject + " is too old for Muster " + CURRENT_RELEASE + ": install " + CURRENT_RELEASE
                + " there, which keeps the containers running. If the whole cluster is older than " + PREVIOUS_RELEASE
                + ", restart its daemons together, as the upgrade notes describe";
    }
}
