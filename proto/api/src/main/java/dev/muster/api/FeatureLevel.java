package dev.muster.api;

/**
 * The feature level of each release. A cluster has the lowest level of its managers, and each agent reports its own. A
 * new feature requires the level of the release that it comes with. The numbers are stored, so they never change.
 */
public final class FeatureLevel {
    /** The first development build. */
    public static final int DEV_BUILD_1 = 1;

    /** The second development build. For its agents, use {@link #DEV_BUILD_2_AGENT}. */
    public static final int DEV_BUILD_2 = 5;

    /** What the agents of the second development build report. In all other releases, agents and managers agree. */
    public static final int DEV_BUILD_2_AGENT = 4;

    public static final int V0_1_0 = 11;

    public static final int V0_2_0 = 12;
    public static final int V0_3_0 = 13;
    public static final int V0_4_0 = 14;

    /** The level of the last release: the oldest one whose programs work beside this version. */
    public static final int PREVIOUS = V0_3_0;

    /** The level of this version. Once it is released, the next feature that needs a level adds a new one. */
    public static final int CURRENT = V0_4_0;

    /** The release that has {@link #PREVIOUS}. */
    public static final String PREVIOUS_RELEASE = "0.3.0";

    /** The release that has {@link #CURRENT}. */
    public static final String CURRENT_RELEASE = "0.4.0";

    private FeatureLevel() {}

    /**
     * The one message with which an older program is refused.
     *
     * @param subject a node, a daemon or a cluster
     */
    public static String tooOld(String subject) {
        return subject + " is too old for Muster " + CURRENT_RELEASE + ": install " + CURRENT_RELEASE
                + " there, which keeps the containers running. If the whole cluster is older than " + PREVIOUS_RELEASE
                + ", restart its daemons together, as the upgrade notes describe";
    }

    /** The message for a user who asks for a feature that the cluster's level does not include. */
    public static String required(String feature, int level) {
        return feature + " requires feature level " + level + ": upgrade all managers first";
    }
}
