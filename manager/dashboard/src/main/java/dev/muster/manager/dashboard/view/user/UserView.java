package dev.muster.manager.dashboard.view.user;

import dev.muster.api.User;
import dev.muster.manager.dashboard.session.Reader;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A user's page: their permissions and their actions. Pure.
 *
 * @param fields the fields that each form sends: which user, and which state was shown
 * @param done the user's actions, newest first
 */
public record UserView(
        Summary summary,
        UsersView.Row user,
        Map<String, String> fields,
        SessionList sessions,
        List<AuditView.Entry> done)
        implements PageView {
    private static final int MAX_DONE = 20;

    /** Empty if there is no such user. */
    public static Optional<UserView> of(PageModel model, String name, Reader reader) {
        return model.state().userNamed(name).map(user -> of(model, user, reader));
    }

    private static UserView of(PageModel model, User user, Reader reader) {
        var row = UsersView.row(model, user);
        return new UserView(
                new Summary(
                        Mark.OK,
                        user.getName() + " has the role " + user.getRole() + ".",
                        row.lastLogin()
                                        .map(login -> "The last login was " + login.text() + " ago.")
                                        .orElse("There was no login yet.")
                                + (row.secondFactor() ? " The account has a second factor." : ""),
                        user.getName()),
                row,
                Map.of("user", user.getName(), "was", user.getRole()),
                SessionList.of(model, reader, user.getName()),
                AuditView.entries(model).stream()
                        .filter(entry -> entry.who().equals(user.getName()))
                        .limit(MAX_DONE)
                        .toList());
    }
}
