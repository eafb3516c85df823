package dev.muster.manager.control.user;

import dev.muster.api.PasswordHash;
import dev.muster.api.User;
import dev.muster.manager.state.ClusterState;
import java.security.MessageDigest;

/**
 * Accounts for programs that may only read metrics. Such an account has a token, NAME:SECRET, instead of a password.
 */
public final class MetricsTokens {

    public static final String ROLE = "metrics";

    private MetricsTokens() {}

    /** The secret is random and long, so a fast hash is safe enough. */
    static PasswordHash kept(String token) {
        return PasswordHash.newBuilder().setHash(Invitations.digest(token)).build();
    }

    public static boolean isValid(ClusterState state, String token) {
        return state.userNamed(token.substring(0, Math.max(0, token.indexOf(':'))))
                .filter(user -> !isPerson(user))
                .filter(user -> MessageDigest.isEqual(
                        user.getPassword().toByteArray(), kept(token).toByteArray()))
                .isPresent();
    }

    public static boolean isPerson(User user) {
        return !user.getRole().equals(ROLE);
    }
}
