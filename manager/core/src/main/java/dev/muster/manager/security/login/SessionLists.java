package dev.muster.manager.security.login;

import dev.muster.api.DashboardState;
import dev.muster.api.ListedSession;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The lists of sign-ins to the dashboard. A session that no longer fits into its list goes on. Pure. */
public final class SessionLists {
    public static final int MAX_PER_ACCOUNT = 16;

    /** For links and identity providers together. Each such sign-in writes the whole list. */
    public static final int MAX_WITHOUT_ACCOUNT = 200;

    /** A session ends this long after its last use; that of an identity provider this long after it began. */
    public static final Duration IDLE = Duration.ofHours(12);

    private SessionLists() {}

    /** The list with a new session, and without those that have ended. */
    public static List<ListedSession> with(
            List<ListedSession> before, ListedSession added, DashboardState ends, int limit) {
        var now = Instant.ofEpochMilli(added.getBeganMs());
        var all = Stream.concat(
                        before.stream().filter(one -> mayLast(one, ends, added.getKeyId(), now)), Stream.of(added))
                .toList();
        return all.subList(Math.max(0, all.size() - limit), all.size());
    }

    /** False if the session is known to have ended. Its last use is not known: only its browser has that. */
    public static boolean mayLast(ListedSession session, DashboardState ends, String keyId, Instant now) {
        var began = Instant.ofEpochMilli(session.getBeganMs());
        var longest = session.getName().startsWith(SessionEnds.OF_PROVIDER) ? IDLE : SessionEnds.MAX_DURATION;
        return session.getKeyId().equals(keyId)
                && now.isBefore(began.plus(longest))
                && !SessionEnds.ended(ends, session.getName(), began);
    }
}
