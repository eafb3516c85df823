package dev.muster.manager.dashboard.view.user;

import dev.muster.api.Cluster;
import dev.muster.api.DashboardState;
import dev.muster.api.ListedSession;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.dashboard.session.Reader;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.security.login.SessionLists;
import dev.muster.manager.text.Age;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sign-ins that are not known to have ended: the reader's first, then the newest. Pure.
 *
 * @param more how many match and are left out
 */
public record SessionList(List<Row> rows, int more) {
    private static final int ROWS = 25;

    /** A sign-in. A form sends its {@code fields} to end it. */
    public record Row(
            String who,
            String how,
            String address,
            String browser,
            Age began,
            boolean current,
            Map<String, String> fields) {}

    /** Those of one person, by the name that their sessions have. */
    static SessionList of(PageModel model, Reader reader, String name) {
        return matching(model, reader, session -> session.getName().equals(name));
    }

    static SessionList filtered(PageModel model, Reader reader, String filter) {
        String wanted = LetterCase.lower(filter);
        return matching(
                model,
                reader,
                session -> LetterCase.lower(String.join(
                                " ", who(session), how(session), session.getAddress(), session.getBrowser()))
                        .contains(wanted));
    }

    private static SessionList matching(PageModel model, Reader reader, Predicate<ListedSession> wanted) {
        var state = model.state();
        var shared = state.cluster().map(Cluster::getDashboard).orElse(DashboardState.getDefaultInstance());
        var found = Stream.concat(
                        shared.getSessionsList().stream(),
                        state.users().values().stream().flatMap(user -> user.getSessionsList().stream()))
                .filter(wanted)
                .sorted(Comparator.comparing(reader::uses)
                        .thenComparingLong(ListedSession::getBeganMs)
                        .reversed())
                .filter(session -> SessionLists.mayLast(session, shared, reader.keyId(), model.now()))
                .toList();
        var rows = found.stream()
                .limit(ROWS)
                .map(session -> new Row(
                        who(session),
                        how(session),
                        session.getAddress(),
                        session.getBrowser(),
                        new Age(Instant.ofEpochMilli(session.getBeganMs()), model.now()),
                        reader.uses(session),
                        Map.of("user", session.getName(), "began", Long.toString(session.getBeganMs()))))
                .toList();
        return new SessionList(rows, found.size() - rows.size());
    }

    private static String who(ListedSession session) {
        return Reader.Way.of(session.getName()) == Reader.Way.LINK ? "root" : session.getName();
    }

    private static String how(ListedSession session) {
        return switch (Reader.Way.of(session.getName())) {
            case PASSWORD -> "password";
            case LINK -> "link";
            case PROVIDER -> "OpenID Connect";
            case PROXY -> "proxy";
        };
    }
}
