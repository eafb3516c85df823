package dev.muster.manager.security.login;

import dev.muster.api.DashboardState;
import dev.muster.api.EndedSessions;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeSet;

/**
 * Dashboard sessions that were ended explicitly, as shared by all managers. An entry is kept until the session would
 * have expired anyway. If there are too many entries, the earlier ones are merged, which also ends all sessions that
 * began before them. So a session may end too early, but an ended session never comes back. Pure.
 */
public final class SessionEnds {
    /** No session lasts longer, however much it is used. */
    public static final Duration MAX_DURATION = Duration.ofDays(7);

    /** The name of sessions that began with a link. */
    public static final String OF_LINK = "";

    /** The start of the names of people whom an identity provider has signed in. */
    public static final String OF_PROVIDER = "oidc:";

    static final int MAX_PER_USER = 16;
    static final int MAX_USERS = 1000;

    private SessionEnds() {}

    /** Whether the session that began at this time has ended. */
    public static boolean ended(DashboardState state, String name, Instant began) {
        long at = began.toEpochMilli();
        return at < state.getBeganBeforeMs()
                || state.getEndedList().stream()
                        .anyMatch(one -> one.getName().equals(name)
                                && (at < one.getBeganBeforeMs()
                                        || one.getBeganMsList().contains(at)));
    }

    /** The state with one more ended session. */
    public static DashboardState end(DashboardState state, String name, Instant began, Instant now) {
        return with(
                state,
                EndedSessions.newBuilder()
                        .setName(name)
                        .addBeganMs(began.toEpochMilli())
                        .build(),
                now);
    }

    /** The state with all current sessions of a user ended. */
    public static DashboardState endAll(DashboardState state, String name, Instant now) {
        return with(
                state,
                EndedSessions.newBuilder()
                        .setName(name)
                        .setBeganBeforeMs(now.toEpochMilli() + 1)
                        .build(),
                now);
    }

    private static DashboardState with(DashboardState state, EndedSessions more, Instant now) {
        long oldest = now.minus(MAX_DURATION).toEpochMilli();
        var next = state.toBuilder().clearEnded();
        var mine = more;
        for (var one : state.getEndedList()) {
            if (one.getName().equals(more.getName())) {
                mine = joined(one, more);
            } else if (latest(one) >= oldest) {
                next.addEnded(one);
            }
        }
        next.addEnded(bounded(mine, oldest));
        while (next.getEndedCount() > MAX_USERS) {
            next.setBeganBeforeMs(Math.max(next.getBeganBeforeMs(), latest(next.getEnded(0)) + 1))
                    .removeEnded(0);
        }
        return next.build();
    }

    private static EndedSessions joined(EndedSessions before, EndedSessions more) {
        return before.toBuilder()
                .addAllBeganMs(more.getBeganMsList())
                .setBeganBeforeMs(Math.max(before.getBeganBeforeMs(), more.getBeganBeforeMs()))
                .build();
    }

    private static EndedSessions bounded(EndedSessions sessions, long oldest) {
        var began = new TreeSet<>(sessions.getBeganMsList());
        long before = sessions.getBeganBeforeMs();
        while (began.size() > MAX_PER_USER) {
            before = Math.max(before, began.removeFirst() + 1);
        }
        long known = Math.max(before, oldest);
        began.removeIf(at -> at < known);
        return sessions.toBuilder()
                .clearBeganMs()
                .addAllBeganMs(began)
                .setBeganBeforeMs(before)
                .build();
    }

    private static long latest(EndedSessions sessions) {
        return sessions.getBeganMsList().stream()
                .mapToLong(Long::longValue)
                .reduce(sessions.getBeganBeforeMs() - 1, Math::max);
    }
}
