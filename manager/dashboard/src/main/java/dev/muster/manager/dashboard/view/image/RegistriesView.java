package dev.muster.manager.dashboard.view.image;

import dev.muster.api.ClusterLogin;
import dev.muster.api.image.RegistryNames;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.image.registry.LoginUsers;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's logins to registries, and the form that adds or replaces one. Pure. It has no credentials.
 *
 * @param asked the registry for which the form is filled in; empty if the address names none
 * @param replaced the login that this registry has
 */
public record RegistriesView(Summary summary, List<Row> logins, String asked, Optional<Row> replaced, boolean showsForm)
        implements PageView {

    /**
     * One login.
     *
     * @param error of the last check; empty if it succeeded
     * @param dependent the services that have no credentials of their own
     */
    public record Row(
            String registry,
            String user,
            String helper,
            long serial,
            Optional<Age> succeeded,
            Age checked,
            String error,
            UsedBy users,
            UsedBy dependent) {}

    public static RegistriesView of(PageModel model, Query query) {
        List<Row> rows = model.state().logins().values().stream()
                .map(login -> row(model, login))
                .toList();
        String asked = RegistryNames.normal(query.text("registry"));
        return new RegistriesView(
                summary(rows),
                rows,
                asked,
                rows.stream().filter(row -> row.registry().equals(asked)).findFirst(),
                !asked.isEmpty() || rows.isEmpty() || !query.text("add").isEmpty());
    }

    /** Names the form. The browser keeps what is typed until the name changes: with the address, or with a new login. */
    public String formKey() {
        return "login-" + logins.stream().mapToLong(Row::serial).sum() + "-" + asked;
    }

    private static Summary summary(List<Row> rows) {
        if (rows.isEmpty()) {
            return new Summary(
                    Mark.NEUTRAL,
                    "The cluster has no login to a registry.",
                    "Add one to run private images.",
                    "registries");
        }
        List<String> failing = rows.stream()
                .filter(row -> !row.error().isEmpty())
                .map(Row::registry)
                .toList();
        return failing.isEmpty()
                ? new Summary(
                        Mark.OK,
                        "The cluster has " + Words.count(rows.size(), "login", "logins") + ".",
                        "",
                        "registries")
                : new Summary(
                        Mark.WARN,
                        Words.count(failing.size(), "login has", "logins have") + " failed the last check.",
                        "Services may be unable to pull from "
                                + UsedBy.of(failing).text() + ".",
                        "registries");
    }

    private static Row row(PageModel model, ClusterLogin login) {
        var status = login.getStatus();
        return new Row(
                login.getId(),
                login.getUsername(),
                login.getHelper(),
                login.getSerial(),
                status.hasSucceededAt() ? Optional.of(model.age(status.getSucceededAt())) : Optional.empty(),
                model.age(status.getCheckedAt()),
                status.getError(),
                UsedBy.of(LoginUsers.all(model.state(), login.getId())),
                UsedBy.of(LoginUsers.withoutOwnCredentials(model.state(), login.getId())));
    }
}
