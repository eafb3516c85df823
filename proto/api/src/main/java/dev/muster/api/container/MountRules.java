package dev.muster.api.container;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.api.TmpfsOptions;
import dev.muster.api.VolumeOptions;
import dev.muster.api.text.LetterCase;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Rules for the mounts of a container. */
public final class MountRules {
    /** The propagation modes, which say whether a bind mount shares submounts between host and container. */
    public static final Set<String> PROPAGATIONS =
            Set.of("private", "rprivate", "shared", "rshared", "slave", "rslave");

    private static final Pattern VOLUME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{1,254}");

    /** A plugin's names can be paths or lists of options, such as VOLUME/DIRECTORY. */
    private static final Pattern PLUGIN_VOLUME = Pattern.compile("(?!.*/[.][.](/|$))\\p{Alnum}\\p{Graph}*");

    private static final int MAX_FILE_NAME = 255;
    private static final Set<String> VOLUME_OPTIONS = Set.of("type", "o", "device", "size");

    private static final Pattern VOLUME_SIZE = Pattern.compile("(?i)(\\d{1,15}(?:[.]\\d+)?) ?([kmgt]?)i?b?");

    /** Below this, a file system's own records use up the limit. */
    private static final long MIN_VOLUME_BYTES = 1 << 20;

    /** Options of every mount; each has an opposite, with or without "no" before it. */
    private static final Set<String> SWITCHES = Set.of(
            "atime", "dev", "diratime", "exec", "iversion", "lazytime", "relatime", "strictatime", "suid", "symfollow");

    private static final Set<String> WORDS = Set.of("async", "defaults", "dirsync", "ro", "rw", "sync");

    private static final Pattern SIZE = Pattern.compile("\\d+[kKmMgGtTpPeE%]?");

    /** Options of tmpfs with their values, by tmpfs(5). */
    private static final Map<String, Pattern> TMPFS_VALUES = Map.of(
            "size", SIZE,
            "nr_blocks", SIZE,
            "nr_inodes", SIZE,
            "mode", Pattern.compile("[0-7]+"),
            "uid", Pattern.compile("\\d+"),
            "gid", Pattern.compile("\\d+"),
            "huge", Pattern.compile("never|always|within_size|advise"),
            "mpol", Pattern.compile(".+"));

    /** The paths in a container whose files programs expect to lose. */
    public static final Pattern TEMPORARY = Pattern.compile(
            "(/tmp|/run|/dev|/var/(tmp|run|cache|log|lock)|.*/(__pycache__|[.]cache|[.]npm))(/.*)?|.*([.]pid|[.]log|[.]lock|_history)");

    private static final Pattern SYSTEM = Pattern.compile(
            "/+(|etc|usr|usr/src|tmp|var/lib/docker(/volumes)?)/*|/.*[.]sock(et)?"
                    + "|/+(proc|sys|dev|boot|(var/)?run(?!/media/)|var/(log|lib/docker/containers)|(usr/)?(s?bin|lib/modules)|usr/share/zoneinfo"
                    + "|etc/(localtime|timezone|hosts|hostname|resolv[.]conf|machine-id|os-release|passwd|group|ssl/certs))(/.*)?");

    /** The directories of a container that have no data which a second task would miss or damage. */
    public static final Pattern SCRATCH = Pattern.compile("/(var/)?tmp/?|/(run|var/(run|cache|log|lock))(/.*)?");

    /** FUSE names its types {@code fuse.NAME}. Any other type may be a disk of one host, so it counts as that. */
    private static final Pattern NETWORK_FILE_SYSTEM =
            Pattern.compile("(fuse[.])?(nfs4?|cifs|smb3|smbfs|ceph(-fuse)?|glusterfs|lustre"
                    + "|gfs2|ocfs2|gpfs|beegfs|afs|davfs|sshfs|rclone|s3fs|gcsfuse|juicefs|seaweedfs|mfs|quobyte)");

    private MountRules() {}

    /** Whether several hosts can mount a file system of this type. */
    public static boolean isNetworkFileSystem(String type) {
        return NETWORK_FILE_SYSTEM.matcher(type).matches();
    }

    /** Checks the name and the driver options of a named volume. */
    public static Optional<String> problemOfVolume(String name, String driver, Map<String, String> driverOptions) {
        if (!isLocal(driver)) {
            return PLUGIN_VOLUME.matcher(name).matches()
                            && directoryOfVolume(name).length() <= MAX_FILE_NAME
                    ? Optional.empty()
                    : Optional.of(
                            "create " + name + ": invalid volume name: begin with a letter or a digit, use at most "
                                    + MAX_FILE_NAME
                                    + " ASCII characters (punctuation counts three times), and neither spaces nor \"..\" between slashes");
        }
        if (name.length() == 1) {
            return Optional.of("create " + name
                    + ": volume name is too short, names should be at least two alphanumeric" + " characters");
        }
        if (!VOLUME.matcher(name).matches()) {
            return Optional.of(
                    "create " + name + ": \"" + name + "\" includes invalid characters for a local volume name, only"
                            + " \"[a-zA-Z0-9][a-zA-Z0-9_.-]\" are allowed. If you intended to"
                            + " pass a host directory, use absolute path");
        }
        for (var option : new TreeSet<>(driverOptions.keySet())) {
            if (!VOLUME_OPTIONS.contains(option)) {
                return Optional.of("create " + name + ": invalid option: \"" + option
                        + "\" (valid options are type, o, device and size)");
            }
        }
        if (driverOptions.containsKey("size")) {
            if (driverOptions.size() > 1) {
                return Optional.of("create " + name + ": the option size cannot be combined with type, o or device");
            }
            return sizeBytes(driverOptions).isPresent()
                    ? Optional.empty()
                    : Optional.of("create " + name + ": invalid size \"" + driverOptions.get("size")
                            + "\": use at least 1m, such as 500m or 10g");
        }
        // As in Docker: if any option is given, both type and device are required.
        for (var needed : List.of("device", "type")) {
            if (!driverOptions.isEmpty()
                    && driverOptions.getOrDefault(needed, "").isEmpty()) {
                return Optional.of("create " + name + ": missing required option: \"" + needed + "\"");
            }
        }
        return Optional.empty();
    }

    /** The name of a volume's directory on a node. That of a local volume is its own. */
    public static String directoryOfVolume(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    /** The reverse of {@link #directoryOfVolume}. */
    public static String volumeOfDirectory(String directory) {
        return directory.matches("([^%+]|%\\p{XDigit}{2})*+")
                ? URLDecoder.decode(directory, StandardCharsets.UTF_8)
                : directory;
    }

    /** Whether the name is that of the built-in driver. */
    public static boolean isLocal(String driver) {
        return driver.isEmpty() || driver.equals("local");
    }

    /** Whether such a volume is a directory of its node, and not something that is mounted from elsewhere. */
    public static boolean isOnNodeDisk(String driver, Map<String, String> driverOptions) {
        return isLocal(driver) && Set.of("size").containsAll(driverOptions.keySet());
    }

    /** The local driver's option {@code size}; empty if it is missing or invalid. Units are powers of 1024. */
    public static Optional<Long> sizeBytes(Map<String, String> driverOptions) {
        var size = VOLUME_SIZE.matcher(driverOptions.getOrDefault("size", ""));
        if (!size.matches()) {
            return Optional.empty();
        }
        int power = List.of("", "k", "m", "g", "t").indexOf(LetterCase.lower(size.group(2)));
        double bytes = Math.scalb(Double.parseDouble(size.group(1)), 10 * power);
        return bytes < MIN_VOLUME_BYTES || bytes > 0x1p60 ? Optional.empty() : Optional.of((long) bytes);
    }

    static Optional<String> problem(ContainerSpec spec) {
        var targets = new TreeSet<String>();
        for (var mount : spec.getMountsList()) {
            var problem = problem(mount);
            if (problem.isPresent()) {
                return problem;
            }
            if (!targets.add(Path.of(mount.getTarget()).normalize().toString())) {
                return Optional.of("duplicate mount point: " + mount.getTarget());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> problem(Mount mount) {
        if (!mount.getTarget().startsWith("/") || !isPath(mount.getTarget())) {
            return Optional.of("invalid mount target, must be an absolute path in the container: " + mount.getTarget());
        }
        return switch (mount.getType()) {
            case VOLUME -> problemOfVolume(mount.getSource(), mount.getVolume());
            case TMPFS -> problem(mount.getTarget(), mount.getTmpfs());
            case BIND ->
                mount.getSource().startsWith("/") && isPath(mount.getSource())
                        ? Optional.empty()
                        : Optional.of("invalid bind mount source, must be an absolute path: " + mount.getSource());
            case NPIPE, CLUSTER, IMAGE, UNRECOGNIZED -> Optional.empty();
        };
    }

    private static Optional<String> problemOfVolume(String name, VolumeOptions options) {
        // A volume without a name is the task's own.
        var problem = name.isEmpty()
                ? Optional.<String>empty()
                : problemOfVolume(
                        name, options.getDriver().getName(), options.getDriver().getOptionsMap());
        return problem.or(() -> inside(options.getSubpath())
                ? Optional.empty()
                : Optional.of("subpath " + options.getSubpath() + " points outside volume " + name));
    }

    private static boolean inside(String subpath) {
        return isPath(subpath)
                && !subpath.startsWith("/")
                && !Path.of(subpath).normalize().startsWith("..");
    }

    private static Optional<String> problem(String target, TmpfsOptions tmpfs) {
        if (tmpfs.getSizeBytes() < 0) {
            return Optional.of("invalid size of tmpfs " + target + ": " + tmpfs.getSizeBytes());
        }
        return tmpfs.getOptionsList().stream()
                .filter(option -> !known(option))
                .findFirst()
                .map(option -> "invalid option of tmpfs " + target + ": \"" + option + "\"; valid options are "
                        + String.join(", ", new TreeSet<>(TMPFS_VALUES.keySet()))
                        + " with their values, and flags such as exec, noexec, suid, ro");
    }

    private static boolean known(String option) {
        int equals = option.indexOf('=');
        if (equals < 0) {
            return WORDS.contains(option) || SWITCHES.contains(option.startsWith("no") ? option.substring(2) : option);
        }
        var values = TMPFS_VALUES.get(option.substring(0, equals));
        return values != null && values.matcher(option.substring(equals + 1)).matches();
    }

    private static boolean isPath(String text) {
        try {
            return Path.of(text) != null;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Whether it is a path of the host in which no program keeps its data. */
    public static boolean isOfSystem(String source) {
        return !source.contains("/../") && SYSTEM.matcher(source).matches();
    }
}
