package dev.muster.api.container;

import dev.muster.api.Ulimit;
import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Capabilities, limits and kernel parameters that a container may have. */
public final class KernelRules {
    /** All capabilities, in place of a name. */
    public static final String ALL = "ALL";

    /** Names as in capabilities(7) without CAP_, by the kernel's numbers from 0. */
    public static final List<String> CAPABILITIES = List.of(
            "CHOWN",
            "DAC_OVERRIDE",
            "DAC_READ_SEARCH",
            "FOWNER",
            "FSETID",
            "KILL",
            "SETGID",
            "SETUID",
            "SETPCAP",
            "LINUX_IMMUTABLE",
            "NET_BIND_SERVICE",
            "NET_BROADCAST",
            "NET_ADMIN",
            "NET_RAW",
            "IPC_LOCK",
            "IPC_OWNER",
            "SYS_MODULE",
            "SYS_RAWIO",
            "SYS_CHROOT",
            "SYS_PTRACE",
            "SYS_PACCT",
            "SYS_ADMIN",
            "SYS_BOOT",
            "SYS_NICE",
            "SYS_RESOURCE",
            "SYS_TIME",
            "SYS_TTY_CONFIG",
            "MKNOD",
            "LEASE",
            "AUDIT_WRITE",
            "AUDIT_CONTROL",
            "SETFCAP",
            "MAC_OVERRIDE",
            "MAC_ADMIN",
            "SYSLOG",
            "WAKE_ALARM",
            "BLOCK_SUSPEND",
            "AUDIT_READ",
            "PERFMON",
            "BPF",
            "CHECKPOINT_RESTORE");

    /** The names as in setrlimit(2), without RLIMIT_. */
    private static final Set<String> ULIMITS = Set.of(
            "core",
            "cpu",
            "data",
            "fsize",
            "locks",
            "memlock",
            "msgqueue",
            "nice",
            "nofile",
            "nproc",
            "rss",
            "rtprio",
            "rttime",
            "sigpending",
            "stack");

    /** Together with net.* and fs.mqueue.*, the only kernel parameters that belong to the namespaces of a container. */
    private static final Set<String> IPC_SYSCTLS = Set.of(
            "kernel.msgmax",
            "kernel.msgmnb",
            "kernel.msgmni",
            "kernel.sem",
            "kernel.shmall",
            "kernel.shmmax",
            "kernel.shmmni",
            "kernel.shm_rmid_forced");

    /** Belongs to the UTS namespace, which every container has. */
    private static final String DOMAIN_NAME = "kernel.domainname";

    private KernelRules() {}

    /** The name as in {@link #CAPABILITIES}, or {@link #ALL}; written with or without CAP_, in any case. */
    public static String capability(String written) {
        var upper = LetterCase.upper(written);
        var name = upper.startsWith("CAP_") ? upper.substring("CAP_".length()) : upper;
        if (!name.equals(ALL) && !CAPABILITIES.contains(name)) {
            throw new IllegalArgumentException(
                    "unknown capability '" + written + "': use a name from capabilities(7) such as NET_ADMIN, or ALL");
        }
        return name;
    }

    /** The effective hard limit: the soft limit if only that is given. */
    public static long hard(Ulimit ulimit) {
        return ulimit.getHard() == 0 && ulimit.getSoft() != 0 ? ulimit.getSoft() : ulimit.getHard();
    }

    public static Optional<String> problem(Ulimit ulimit) {
        var name = LetterCase.lower(ulimit.getName());
        long soft = ulimit.getSoft();
        long hard = hard(ulimit);
        if (!ULIMITS.contains(name)) {
            return Optional.of("invalid ulimit type: " + ulimit.getName() + "; valid types are "
                    + String.join(", ", new TreeSet<>(ULIMITS)));
        }
        if (soft < -1 || hard < -1) {
            return Optional.of(
                    "ulimit " + name + ": " + Math.min(soft, hard) + " is not -1 (unlimited) or a valid limit");
        }
        boolean fits = hard == -1 || (soft != -1 && soft <= hard);
        return fits
                ? Optional.empty()
                : Optional.of("ulimit " + name + ": soft limit must be less than or equal to hard limit: " + soft
                        + " > " + hard);
    }

    /** A parameter's name with dots. As in sysctl(8), it may be written with slashes. */
    public static String sysctl(String written) {
        return written.contains(".") ? written : written.replace('/', '.');
    }

    /** Checks that a container with its own network may set each of them. */
    public static Optional<String> problem(Map<String, String> sysctls) {
        for (var sysctl : new TreeMap<>(sysctls).entrySet()) {
            var written = sysctl.getKey();
            var name = sysctl(written);
            // Runtimes turn every dot into a slash, so a name with both would refer to another file.
            if (name.contains("..") || name.contains("/") || sysctl.getValue().contains("\n")) {
                return Optional.of("sysctl '" + written + "' is malformed");
            }
            if (name.equals("kernel.hostname")) {
                return Optional.of("sysctl '" + written + "' is not allowed: use hostname instead");
            }
            if (!ownedByContainer(name)) {
                return Optional.of("sysctl '" + written
                        + "' is not allowed: it belongs to the host, not to the container; you can set net.*,"
                        + " fs.mqueue.*, "
                        + DOMAIN_NAME + ", " + String.join(", ", new TreeSet<>(IPC_SYSCTLS)));
            }
        }
        return Optional.empty();
    }

    private static boolean ownedByContainer(String name) {
        return name.startsWith("net.")
                || name.startsWith("fs.mqueue.")
                || name.equals(DOMAIN_NAME)
                || IPC_SYSCTLS.contains(name);
    }
}
