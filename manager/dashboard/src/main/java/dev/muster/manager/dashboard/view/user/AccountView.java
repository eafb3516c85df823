package dev.muster.manager.dashboard.view.user;

import dev.muster.manager.dashboard.session.Reader;
import dev.muster.manager.dashboard.session.Session;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.rpc.UserRole;
import java.util.Map;

/**
 * The reader's own page: their role, password and sign-ins. Pure.
 *
 * @param fields tell the form of the password which session is to go on
 */
public record AccountView(Summary summary, Reader.Way way, SessionList sessions, Map<String, String> fields)
        implements PageView {

    public static AccountView of(PageModel model, Reader reader, UserRole role) {
        return new AccountView(
                new Summary(
                        Mark.NEUTRAL,
                        "You are " + reader.name() + ", with the role " + role.word() + ".",
                        "You may " + role.abilities() + ".",
                        "account"),
                reader.way(),
                SessionList.of(
                        model, reader, reader.session().map(Session::name).orElse(reader.name())),
                reader.session()
                        .map(own -> Map.of("began", Long.toString(own.began().toEpochMilli())))
                        .orElse(Map.of()));
    }
}
