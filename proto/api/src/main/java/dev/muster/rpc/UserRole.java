package dev.muster.rpc;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The permissions of a user. Each role includes those before it. */
public enum UserRole {
    /** Sees everything except secrets, tokens and values of environment variables. Reads logs. */
    VIEWER,
    /** Also scales, restarts and rolls back services, and pauses their updates. Cannot bring in anything new. */
    RESPONDER,
    /** Also changes the image of a service that cannot reach its host. */
    DEPLOYER,
    /**
     * Also changes services, stacks, networks, secrets and configs, and runs commands in containers. A service can
     * mount a host's directories and every secret, so an operator is root on the nodes, and through a manager's
     * socket an admin.
     */
    OPERATOR,
    /** May do everything, including changes to nodes, the cluster itself, and users. */
    ADMIN;

    public boolean includes(UserRole other) {
        return compareTo(other) >= 0;
    }

    /** Whether the role may see values that are often passwords: environment variables and mount options. */
    public boolean seesValues() {
        return includes(OPERATOR);
    }

    /** What the role may do, to follow "may" in a sentence. */
    public String abilities() {
        return switch (this) {
            case VIEWER -> "view the cluster and read logs";
            case RESPONDER -> "scale, restart and roll back services";
            case DEPLOYER -> "scale, restart and roll back services, and change their images";
            case OPERATOR -> "change everything except nodes, the cluster's settings, users and clients";
            case ADMIN -> "do everything";
        };
    }

    /** As users write it: {@code viewer}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Empty if there is no such role. */
    public static Optional<UserRole> of(String word) {
        return Arrays.stream(values()).filter(role -> role.word().equals(word)).findFirst();
    }
}
