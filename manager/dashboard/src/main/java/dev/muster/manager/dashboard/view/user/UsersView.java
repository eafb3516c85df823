package dev.muster.manager.dashboard.view.user;

import dev.muster.api.User;
import dev.muster.manager.control.user.MetricsTokens;
import dev.muster.manager.control.user.SecondFactors;
import dev.muster.manager.dashboard.session.Reader;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The lists of users, sign-ins and client certificates. One filter applies to all. Pure. */
public record UsersView(
        Summary summary,
        Page<Row> users,
        SessionList sessions,
        ClientList clients,
        boolean factorRequired,
        List<String> withoutFactor)
        implements PageView {

    public record Row(String name, String role, boolean secondFactor, Optional<Age> lastLogin, Age created) {}

    public static UsersView of(PageModel model, Query query, Reader reader) {
        List<Row> rows = model.state().users().values().stream()
                .map(user -> row(model, user))
                .sorted(Comparator.comparing(Row::name))
                .toList();
        long admins = rows.stream().filter(row -> row.role().equals("admin")).count();
        Summary summary = rows.isEmpty()
                ? new Summary(
                        Mark.NEUTRAL,
                        "Nobody has an account yet.",
                        "Until then, you can sign in only with a link from `muster dashboard`.",
                        "users")
                : new Summary(
                        Mark.OK,
                        Words.count(rows.size(), "person has", "people have") + " an account, " + admins
                                + (admins == 1 ? " is admin." : " are admins."),
                        "",
                        "users");
        return new UsersView(
                summary,
                Page.of(rows, row -> row.name() + " " + row.role(), query),
                SessionList.filtered(model, reader, query.text("q")),
                ClientList.of(model, query.text("q")),
                SecondFactors.isRequired(model.state()),
                model.state().users().values().stream()
                        .filter(user -> MetricsTokens.isPerson(user) && !user.hasSecondFactor())
                        .map(User::getName)
                        .sorted()
                        .toList());
    }

    static Row row(PageModel model, User user) {
        return new Row(
                user.getName(),
                user.getRole(),
                user.hasSecondFactor(),
                user.hasLastLogin() ? Optional.of(model.age(user.getLastLogin())) : Optional.empty(),
                model.age(user.getMeta().getCreatedAt()));
    }
}
