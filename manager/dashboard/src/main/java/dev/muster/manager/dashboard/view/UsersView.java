package dev.muster.manager.dashboard.view;

import dev.muster.api.User;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The list of users and their roles. Pure. */
public record UsersView(Summary summary, Page<Row> users) implements PageView {

    public record Row(String name, String role, Optional<Age> lastLogin, Age created) {}

    public static UsersView of(PageModel model, Query query) {
        List<Row> rows = model.state().users().values().stream()
                .map(user -> row(model, user))
                .sorted(Comparator.comparing(Row::name))
                .toList();
        long admins = rows.stream().filter(row -> row.role().equals("admin")).count();
        Summary summary = rows.isEmpty()
                ? new Summary(
                        Mark.NEUTRAL,
                        "Nobody has an account yet.",
                        "Until somebody has, muster dashboard on a manager is the only way in.",
                        "users")
                : new Summary(
                        Mark.OK,
                        Words.count(rows.size(), "person has", "people have") + " an account, " + admins
                                + (admins == 1 ? " is admin." : " are admins."),
                        "",
                        "users");
        return new UsersView(summary, Page.of(rows, row -> row.name() + " " + row.role(), query));
    }

    static Row row(PageModel model, User user) {
        return new Row(
                user.getName(),
                user.getRole(),
                user.hasLastLogin() ? Optional.of(model.age(user.getLastLogin())) : Optional.empty(),
                model.age(user.getMeta().getCreatedAt()));
    }
}
