package dev.muster.manager.dashboard.session;

import dev.muster.api.User;
import dev.muster.manager.security.login.SessionEnds;
import dev.muster.manager.security.login.SessionLists;
import dev.muster.rpc.UserRole;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * Says who signed in, and when. Both halves of a session are derived from it. Immutable.
 *
 * @param name a user's name; {@code oidc:ann} for an externally authenticated person; empty for a login by link
 * @param grant determines the role: the epoch of a user's sessions, or the externally assigned role itself
 */
public record Session(String name, String grant, Instant began) {
    private static final String ROOT = SessionEnds.OF_LINK;

    static Session of(User user, Instant now) {
        return new Session(user.getName(), Long.toString(user.getSessionEpoch()), now);
    }

    /** The session for a login by link. Only root on a manager can get a link. */
    static Session ofRoot(Instant now) {
        return new Session(ROOT, "0", now);
    }

    static Session external(String name, UserRole role, Instant now) {
        return new Session(name, role.word(), now);
    }

    /** Whether the account has not ended this session, by a new role or password, or by signing out everywhere. */
    boolean isOf(User user) {
        return Long.toString(user.getSessionEpoch()).equals(grant)
                || (user.getKeptInEpoch() == user.getSessionEpoch() && user.getKeptBeganMs() == began.toEpochMilli());
    }

    boolean isOfRoot() {
        return name.equals(ROOT);
    }

    /** The externally assigned role; empty for users, whose role is in the cluster's state. */
    Optional<UserRole> given() {
        return UserRole.of(grant);
    }

    /**
     * Whether the session is still valid. It expires some hours after its last use. An external login expires that long
     * after its start, because its role is not trusted for longer.
     */
    boolean lasts(Instant used, Instant now) {
        return now.isBefore((given().isPresent() ? began : used).plus(SessionLists.IDLE))
                && now.isBefore(began.plus(SessionEnds.MAX_DURATION));
    }

    String text() {
        return String.join(
                ".",
                Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(StandardCharsets.UTF_8)),
                grant,
                Long.toString(began.toEpochMilli()));
    }

    /** Parses a text that this class has produced. */
    static Session parse(String text) {
        String[] parts = text.split("\\.", -1);
        return new Session(
                new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8),
                parts[1],
                Instant.ofEpochMilli(Long.parseLong(parts[2])));
    }
}
