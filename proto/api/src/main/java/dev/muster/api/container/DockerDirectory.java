package dev.muster.api.container;

import java.util.Optional;

/** Advice for bind mounts of Docker's data directory, in which tools look for volumes, logs and layers. Pure. */
public final class DockerDirectory {

    private DockerDirectory() {}

    /** The warning for a bind mount's source, with the default directory of nodes; empty for other sources. */
    public static Optional<String> warning(String source) {
        return advice(source, "/var/lib/muster").map(advice -> source + " has nothing of Muster: " + advice);
    }

    /** What to use instead of the source on a node with this data directory; empty for other sources. */
    public static Optional<String> advice(String source, String dataDirectory) {
        if (source.matches("/var/lib/docker/volumes(/.*)?")) {
            return Optional.of("volumes are in " + dataDirectory + "/volumes");
        }
        if (source.matches("/var/lib/docker/containers(/.*)?")) {
            return Optional.of(
                    "Muster's data is in " + dataDirectory + "; read logs through the socket, or use a log driver");
        }
        return source.matches("/var/lib/docker(/.*)?")
                ? Optional.of("Muster's data is in " + dataDirectory)
                : Optional.empty();
    }
}
