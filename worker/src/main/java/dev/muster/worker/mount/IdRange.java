package dev.muster.worker.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ids on the host that stand for a container's users and groups, from 0 on. Pure. */
public record IdRange(long firstUid, long firstGid, long size) {
    /** Those of a container whose users are not mapped. */
    public static final IdRange HOST = new IdRange(0, 0, 1L << Integer.SIZE);

    /** Above the ranges that useradd and systemd give out. */
    private static final IdRange DEFAULT = new IdRange(1_900_000_000, 1_900_000_000, 1 << 20);

    /** The id that the kernel shows for an owner who is not in the range. */
    private static final long NOBODY = 65_534;

    /**
     * The range that a value of {@code userns-remap} names.
     *
     * @param setting {@code default}, or {@code USER[:GROUP]}
     * @throws IllegalArgumentException if the lines of /etc/subuid and /etc/subgid have none for it
     */
    public static IdRange named(String setting, List<String> subuid, List<String> subgid) {
        if (setting.equals("default")) {
            return DEFAULT;
        }
        var names = setting.split(":", 2);
        var users = entry(names[0], subuid, "/etc/subuid");
        var groups = entry(names[names.length - 1], subgid, "/etc/subgid");
        return new IdRange(users.firstUid, groups.firstUid, Math.min(users.size, groups.size));
    }

    private static IdRange entry(String name, List<String> lines, String file) {
        var pattern = Pattern.compile(Pattern.quote(name) + ":([1-9][0-9]{0,9}):([1-9][0-9]{0,8})");
        return lines.stream()
                .map(line -> pattern.matcher(line.strip()))
                .filter(Matcher::matches)
                .map(line -> new IdRange(Long.parseLong(line.group(1)), 0, Long.parseLong(line.group(2))))
                .max(Comparator.comparingLong(IdRange::size))
                .orElseThrow(() -> new IllegalArgumentException("userns-remap: " + file + " has no range for " + name
                        + ": add a line like " + name + ":231072:65536, or use the value default"));
    }

    /** The range of a running process. */
    public static IdRange ofProcess(int pid) throws IOException {
        var users =
                Files.readString(Path.of("/proc/" + pid + "/uid_map")).strip().split("\\s+", -1);
        var groups =
                Files.readString(Path.of("/proc/" + pid + "/gid_map")).strip().split("\\s+", -1);
        return Files.isSameFile(Path.of("/proc/" + pid + "/ns/user"), Path.of("/proc/self/ns/user"))
                ? HOST
                : new IdRange(Long.parseLong(users[1]), Long.parseLong(groups[1]), Long.parseLong(users[2]));
    }

    /** The id in the container for one on the host. */
    public long inside(long id, long first) {
        return id >= first && id - first < size ? id - first : NOBODY;
    }
}
