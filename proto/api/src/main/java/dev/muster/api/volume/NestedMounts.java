package dev.muster.api.volume;

import dev.muster.api.Mount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the mount inside which a directory of a container lies. Pure. */
public final class NestedMounts {
    private NestedMounts() {}

    /** The innermost of the mounts above the directory. A mount at the directory itself does not count. */
    public static Optional<Mount> around(List<Mount> mounts, String directory) {
        return mounts.stream()
                .filter(mount -> contains(mount.getTarget(), directory) && !same(mount.getTarget(), directory))
                .max(Comparator.comparingInt(mount -> parts(mount.getTarget()).size()));
    }

    /** Whether that mount is a named volume to which the container can write. */
    public static boolean inNamedVolume(List<Mount> mounts, String directory) {
        return around(mounts, directory)
                .filter(mount -> isNamedVolume(mount) && !mount.getReadOnly())
                .isPresent();
    }

    public static boolean isNamedVolume(Mount mount) {
        return (mount.getType() == Mount.Type.VOLUME || mount.getType() == Mount.Type.CLUSTER)
                && !mount.getSource().isEmpty();
    }

    /** Whether two targets are spellings of one directory. */
    public static boolean same(String one, String other) {
        return parts(one).equals(parts(other));
    }

    /** Whether the path is the directory, or lies below it. */
    public static boolean contains(String directory, String path) {
        return Collections.indexOfSubList(parts(path), parts(directory)) == 0;
    }

    /** The path of the same file in the mount's volume or host directory. The mount must contain it. */
    public static String inSource(Mount mount, String path) {
        var inner = parts(path);
        var below = inner.subList(parts(mount.getTarget()).size(), inner.size());
        return clean(mount.getVolume().getSubpath() + "/" + String.join("/", below));
    }

    static String clean(String path) {
        return "/" + String.join("/", parts(path));
    }

    private static List<String> parts(String path) {
        var parts = new ArrayList<String>();
        for (var part : path.split("/", -1)) {
            if (part.equals("..") && !parts.isEmpty()) {
                parts.removeLast();
            } else if (!List.of("", ".", "..").contains(part)) {
                parts.add(part);
            }
        }
        return parts;
    }
}
