package dev.muster.worker.volume;

import dev.muster.worker.mount.Mounts;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The mount that a volume's options describe, in the kernel's terms.
 *
 * @param propagation the flags of a further call that sets how mounts below this one propagate; 0 if there is none
 * @param rest options that the file system itself reads
 */
record MountOptions(String type, String device, long flags, long propagation, List<String> rest) {
    private static final Map<String, Long> SET = Map.ofEntries(
            Map.entry("ro", Mounts.READ_ONLY),
            Map.entry("nosuid", Mounts.NO_SUID),
            Map.entry("nodev", Mounts.NO_DEV),
            Map.entry("noexec", Mounts.NO_EXEC),
            Map.entry("sync", Mounts.SYNCHRONOUS),
            Map.entry("dirsync", Mounts.DIR_SYNC),
            Map.entry("noatime", Mounts.NO_ATIME),
            Map.entry("nodiratime", Mounts.NO_DIRATIME),
            Map.entry("relatime", Mounts.REL_ATIME),
            Map.entry("strictatime", Mounts.STRICT_ATIME),
            Map.entry("nosymfollow", Mounts.NO_SYMFOLLOW),
            Map.entry("mand", Mounts.MANDATORY_LOCKS),
            Map.entry("bind", Mounts.BIND),
            Map.entry("rbind", Mounts.BIND | Mounts.RECURSIVE));
    private static final Map<String, Long> CLEAR = Map.ofEntries(
            Map.entry("rw", Mounts.READ_ONLY),
            Map.entry("suid", Mounts.NO_SUID),
            Map.entry("dev", Mounts.NO_DEV),
            Map.entry("exec", Mounts.NO_EXEC),
            Map.entry("async", Mounts.SYNCHRONOUS),
            Map.entry("atime", Mounts.NO_ATIME),
            Map.entry("diratime", Mounts.NO_DIRATIME),
            Map.entry("norelatime", Mounts.REL_ATIME),
            Map.entry("nostrictatime", Mounts.STRICT_ATIME),
            Map.entry("nomand", Mounts.MANDATORY_LOCKS),
            Map.entry("defaults", 0L));
    private static final Map<String, Long> PROPAGATION = Map.of(
            "private",
            Mounts.PRIVATE,
            "rprivate",
            Mounts.PRIVATE | Mounts.RECURSIVE,
            "shared",
            Mounts.SHARED,
            "rshared",
            Mounts.SHARED | Mounts.RECURSIVE,
            "slave",
            Mounts.SLAVE,
            "rslave",
            Mounts.SLAVE | Mounts.RECURSIVE,
            "unbindable",
            Mounts.UNBINDABLE,
            "runbindable",
            Mounts.UNBINDABLE | Mounts.RECURSIVE);

    /** One option. In CIFS credentials, two commas stand for one comma of the value. */
    private static final Pattern OPTION = Pattern.compile("(?:pass|user|dom)\\w*+=(?:[^,]++|,,)*+|[^,]++");

    private static final Pattern PASSWORD = Pattern.compile("(pass\\w*+=|secret=)(?:[^,]++|,,)*+");

    private static final Pattern ADDRESS = Pattern.compile("(?:addr|ip)=(.+)");

    /** As in //nas/share, or with backslashes. */
    private static final Pattern SHARE = Pattern.compile("[/\\\\]{2}([^/\\\\]+)[/\\\\].*");

    /** As in nas:/export; an IPv6 address is in brackets. */
    private static final Pattern EXPORT = Pattern.compile("(\\[[^]]+]|[^:/\\[]+):.*");

    MountOptions {
        rest = List.copyOf(rest);
    }

    /** Empty if the volume is a plain directory. */
    static Optional<MountOptions> of(Map<String, String> options) {
        var device = options.getOrDefault("device", "");
        if (device.isEmpty()) {
            return Optional.empty();
        }
        long flags = 0;
        var rest = new ArrayList<String>();
        long propagation = 0;
        for (var found = OPTION.matcher(options.getOrDefault("o", "")); found.find(); ) {
            var option = found.group();
            if (SET.containsKey(option)) {
                flags |= SET.get(option);
            } else if (CLEAR.containsKey(option)) {
                flags &= ~CLEAR.get(option);
            } else if (PROPAGATION.containsKey(option)) {
                propagation = PROPAGATION.get(option);
            } else if (!option.isBlank()) {
                rest.add(option);
            }
        }
        return Optional.of(new MountOptions(options.getOrDefault("type", "none"), device, flags, propagation, rest));
    }

    /** A volume's options for messages. */
    static Map<String, String> withoutPasswords(Map<String, String> options) {
        var shown = new TreeMap<>(options);
        shown.replaceAll((_, value) -> PASSWORD.matcher(value).replaceAll("$1***"));
        return shown;
    }

    boolean bind() {
        return (flags & Mounts.BIND) != 0;
    }

    /** Whether a bind needs a second call: the first one ignores all other flags. */
    boolean remount() {
        return bind() && (flags & ~(Mounts.BIND | Mounts.RECURSIVE)) != 0;
    }

    /** Whether the file system is remote, so that mounting may be slow or hang. */
    boolean remote() {
        return type.startsWith("nfs") || windows();
    }

    private boolean windows() {
        return type.equals("cifs") || type.equals("smb3");
    }

    /** Finds a host's address. */
    @FunctionalInterface
    interface Resolver {
        String address(String host) throws UnknownHostException;
    }

    /**
     * The file system's own options. The kernel needs a remote server's numeric address. If the options have none, it
     * is resolved from the device, as mount(8) does.
     */
    String kernelOptions(Resolver resolver) throws UnknownHostException {
        var all = new ArrayList<>(rest);
        if (remote()) {
            boolean known = false;
            for (int i = 0; i < all.size(); i++) {
                var address = ADDRESS.matcher(all.get(i));
                if (address.matches()) {
                    all.set(i, "addr=" + resolver.address(address.group(1)));
                    known = true;
                }
            }
            var server = (windows() ? SHARE : EXPORT).matcher(device);
            if (!known && server.matches()) {
                all.add("addr=" + resolver.address(server.group(1)));
            }
        }
        return String.join(",", all);
    }
}
