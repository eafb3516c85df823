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

    private static final String VOLUMES = PATH + "/volumes";

    private DockerDirectory() {}

    /** Whether it mounts Docker's socket. */
    public static boolean isSocket(MountOrBuilder mount) {
        return mount.getType() == Mount.Type.BIND && mount.getSource().matches("(/+var)?/+run/+docker[.]sock");
    }

    /** Whether it mounts the directory with all of Docker's volumes. */
    public static boolean isAllVolumes(MountOrBuilder mount) {
        return inVolumes(mount).filter(String::isEmpty).isPresent();
    }

    /** The volume that it reaches by its path, and not by its name. */
    public static Optional<String> volume(MountOrBuilder mount) {
        return inVolumes(mount)
                .filter(path -> path.matches("[^/]+/(_data/.*)?"))
                .map(path -> path.split("/", 2)[0]);
    }

    /** A bind mount's source below the directory of volumes, with a slash after each part. */
    public static Optional<String> inVolumes(MountOrBuilder mount) {
        return Optional.of(mount.getSource())
                .filter(source -> mount.getType() == Mount.Type.BIND && isIn(source, VOLUMES))
                .map(source -> normal(source).substring(VOLUMES.length() + 1));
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

    /** Whether a bind mount's source is the directory, or lies in it. */
    public static boolean isIn(String source, String directory) {
        return normal(source).startsWith(normal(directory));
    }

    /** Portainer's instructions begin the path with two slashes. */
    private static String normal(String path) {
        return (path + "/").replaceAll("/+", "/");
    }
}
