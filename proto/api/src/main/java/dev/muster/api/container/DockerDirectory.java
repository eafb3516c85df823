package dev.muster.api.container;

import dev.muster.api.Mount;
import dev.muster.api.MountOrBuilder;
import java.util.Map;
import java.util.Optional;

/** Docker's data directory, in which tools look for volumes, logs and layers, and advice for bind mounts of it. Pure. */
public final class DockerDirectory {
    public static final String PATH = "/var/lib/docker";

    /** The links that muster-docker provides there, and their targets in Muster's data directory. */
    public static final Map<String, String> LINKS = Map.of("volumes", "volumes", "containers", "logs");

    private DockerDirectory() {}

    /** Whether it mounts Docker's socket. */
    public static boolean isSocket(MountOrBuilder mount) {
        return mount.getType() == Mount.Type.BIND && mount.getSource().matches("(/+var)?/+run/+docker[.]sock");
    }

    /** The path of the link that a bind mount's source needs; empty if it needs none. */
    public static Optional<String> link(String source) {
        return linkName(source).map(name -> PATH + "/" + name);
    }

    /** The warning for a bind mount's source, with the default directory of nodes; empty for other sources. */
    public static Optional<String> warning(String source) {
        String finding = link(source).isPresent() ? " is one of Docker's paths: " : " is not used by Muster: ";
        return advice(source, "/var/lib/muster").map(advice -> source + finding + advice);
    }

    /** What to use instead of the source on a node with this data directory; empty for other sources. */
    public static Optional<String> advice(String source, String dataDirectory) {
        if (!isIn(source, PATH)) {
            return Optional.empty();
        }
        return Optional.of(linkName(source)
                .map(name -> "use " + dataDirectory + "/" + LINKS.get(name)
                        + ", unless the node has the package muster-docker")
                .orElse("Muster's data is in " + dataDirectory));
    }

    private static Optional<String> linkName(String source) {
        return LINKS.keySet().stream()
                .filter(name -> isIn(source, PATH + "/" + name))
                .findAny();
    }

    /** Portainer's instructions begin the path with two slashes. */
    private static boolean isIn(String source, String directory) {
        return (source + "/").replaceAll("/+", "/").startsWith(directory + "/");
    }
}
