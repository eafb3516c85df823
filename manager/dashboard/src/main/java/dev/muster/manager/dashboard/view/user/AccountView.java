package dev.muster.manager.dashboard.view.user;

import dev.muster.api.User;
import dev.muster.manager.control.user.SecondFactors;
import dev.muster.manager.dashboard.session.Reader;
import dev.muster.manager.dashboard.session.Session;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.rpc.UserRole;
import java.util.Map;
import java.util.Optional;

/**
 * The reader's own page: their role, password, second factor and sign-ins. Pure.
 *
 * @param fields tell the forms which session is to go on
 * @param recoveryCodes how many are left; empty if the reader has no second factor
 */
public record AccountView(
        Summary summary,
        Reader.Way way,
        SessionList sessions,
        Map<String, String> fields,
        Optional<Integer> recoveryCodes,
        boolean factorRequired)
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
                        .orElse(Map.of()),
                model.state()
                        .userNamed(reader.name())
                        .filter(User::hasSecondFactor)
                        .map(user -> user.getSecondFactor().getRecoveryCodesCount()),
                SecondFactors.isRequired(model.state()));
    }
}
