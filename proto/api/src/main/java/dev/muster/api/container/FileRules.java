package dev.muster.api.container;

import dev.muster.api.ContainerSpec;
import dev.muster.api.FileTarget;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Rules for the path, the owner and the mode of the files of secrets and configs. */
public final class FileRules {
    private static final String SECRETS_DIRECTORY = "/run/secrets/";
    private static final int PERMISSIONS = 07777;

    private FileRules() {}

    /**
     * The file's absolute path.
     *
     * @param what names the secret in error messages
     */
    public static String secretPath(FileTarget file, String what) {
        return path(SECRETS_DIRECTORY, file.getName(), what);
    }

    /** As {@link #secretPath}. */
    public static String configPath(FileTarget file, String what) {
        return path("/", file.getName(), what);
    }

    private static String path(String parent, String name, String what) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("malformed reference, no target provided for " + what);
        }
        if (List.of(name.split("/")).contains("..")) {
            throw new IllegalArgumentException("target \"" + name + "\" of " + what + " must not contain ..");
        }
        return name.startsWith("/") ? name : parent + name;
    }

    /**
     * The numeric id of the owner. Names do not work, because the files are created before the image's users can be
     * read.
     */
    public static int uid(FileTarget file, String what) {
        return id(file.getUid(), "uid", what);
    }

    /** As {@link #uid}. */
    public static int gid(FileTarget file, String what) {
        return id(file.getGid(), "gid", what);
    }

    private static int id(String text, String kind, String what) {
        boolean number = text.length() <= 10 && text.chars().allMatch(digit -> digit >= '0' && digit <= '9');
        if (!number || (!text.isEmpty() && Long.parseLong(text) > ProcessRules.MAX_ID)) {
            throw new IllegalArgumentException(kind + " \"" + text + "\" of " + what + " must be a number");
        }
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }

    /** The permission bits; 0: not specified. */
    public static int mode(FileTarget file, String what) {
        if ((file.getMode() & ~PERMISSIONS) != 0) {
            throw new IllegalArgumentException(
                    "mode " + Integer.toOctalString(file.getMode()) + " of " + what + " is not a valid file mode");
        }
        return file.getMode();
    }

    static Optional<String> problem(ContainerSpec spec) {
        var targets = new HashSet<String>();
        spec.getMountsList().forEach(mount -> targets.add(mount.getTarget()));
        try {
            for (var secret : spec.getSecretsList()) {
                var what = "secret " + secret.getSecretName();
                check(secret.getFile(), secretPath(secret.getFile(), what), what, targets);
            }
            for (var config : spec.getConfigsList()) {
                var what = "config " + config.getConfigName();
                if (config.hasFile()) {
                    check(config.getFile(), configPath(config.getFile(), what), what, targets);
                }
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private static void check(FileTarget file, String path, String what, Set<String> targets) {
        uid(file, what);
        gid(file, what);
        mode(file, what);
        if (!targets.add(path)) {
            throw new IllegalArgumentException(
                    what + " and another file or mount of the container both have the target " + path);
        }
    }
}
