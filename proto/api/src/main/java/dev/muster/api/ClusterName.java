package dev.muster.api;

/** The name by which people tell a cluster from others. It is a label, because Docker's API allows only the name "default". Pure. */
public final class ClusterName {
    public static final int MAX_LENGTH = 40;
    private static final String LABEL = "muster.name";

    private ClusterName() {}

    /** Empty if the cluster has no name. */
    public static String of(ClusterSpec spec) {
        return spec.getAnnotations().getLabelsOrDefault(LABEL, "");
    }

    /** A blank name removes the name. */
    public static void set(ClusterSpec.Builder spec, String name) {
        if (name.isBlank()) {
            spec.getAnnotationsBuilder().removeLabels(LABEL);
        } else {
            spec.getAnnotationsBuilder().putLabels(LABEL, name.strip());
        }
    }
}
