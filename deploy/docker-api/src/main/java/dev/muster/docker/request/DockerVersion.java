package dev.muster.docker.request;

/** The version that Docker's clients see. They compare it with Docker's releases to find out what they may use. */
public final class DockerVersion {
    /** The first release with the newest API version that is served. */
    private static final String RELEASE = "28.3.0";

    private DockerVersion() {}

    /** Muster's own version follows as build metadata, which comparisons ignore. Empty if that is unknown. */
    public static String of(String musterVersion) {
        return musterVersion.isEmpty() ? "" : RELEASE + "+muster." + musterVersion;
    }
}
