package dev.muster.manager.dashboard;

import static dev.muster.manager.registry.LoginCluster.password;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.dashboard.view.Contacts;
import dev.muster.manager.gate.AskedExchange;
import dev.muster.manager.gate.Gate;
import dev.muster.manager.gate.Views;
import dev.muster.manager.registry.FakeRegistries;
import dev.muster.manager.registry.LoginCluster;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.usage.ClusterUsage;
import dev.muster.manager.usage.LeaderUsage;
import dev.muster.manager.usage.UsageStore;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegistriesPageTest {
    private static final JsonMapper JSON = new JsonMapper();

    private final LoginCluster cluster = new LoginCluster(ClusterReducer.FEATURE_LEVEL);
    private final DashboardContext context = new DashboardContext(
            new Views(
                    cluster::state,
                    new ClusterUsage(new UsageStore(() -> 0), LeaderUsage.NOBODY, () -> cluster.now, () -> 0)),
            Map::of,
            () -> cluster.control,
            "node1",
            () -> Contacts.withLeader("node1"),
            () -> cluster.now);

    private String ask(UserRole role, AskedExchange exchange) throws IOException {
        var router = new Router(new Gate(_ -> new HttpCaller("ann", role, "192.0.2.1")));
        new Pages(new PageCache(context), context)
                .addTo(Actions.addTo(router, () -> cluster.control, () -> {}))
                .handle(exchange);
        return exchange.answer();
    }

    private String page(UserRole role, String query) throws IOException {
        return ask(role, new AskedExchange("GET", "/view/registries" + query, Map.of(), ""));
    }

    private String post(UserRole role, String action, Map<String, String> form) throws IOException {
        return ask(
                role,
                new AskedExchange(
                        "POST", "/do/" + action + "-registry-login", Map.of(), JSON.writeValueAsString(form)));
    }

    private String set(UserRole role, long serial) throws IOException {
        return post(
                role,
                "set",
                Map.of(
                        "registry",
                        "r.example",
                        "username",
                        "ci",
                        "password",
                        "right",
                        "serial",
                        Long.toString(serial)));
    }

    @Test
    void aFormChangesOnlyTheLoginThatItShowed() throws IOException {
        assertThat(set(UserRole.OPERATOR, 0)).contains("logs in to r.example as ci");
        long first = cluster.stored().getSerial();
        assertThatThrownBy(() -> set(UserRole.OPERATOR, 0)).hasMessageContaining("already");
        assertThat(page(UserRole.OPERATOR, "?registry=https://R.example/"))
                .contains("Replace the login", "name=\"serial\" value=\"" + first + "\"");

        set(UserRole.OPERATOR, first);

        assertThatThrownBy(() -> set(UserRole.OPERATOR, first)).hasMessageContaining("has changed");
        assertThatThrownBy(() -> remove(UserRole.OPERATOR, first)).hasMessageContaining("has changed");
        assertThat(remove(UserRole.OPERATOR, cluster.stored().getSerial())).contains("is removed");
        assertThat(cluster.state().logins()).isEmpty();
    }

    private String remove(UserRole role, long serial) throws IOException {
        return post(
                role, "remove", Map.of("registry", "r.example", "name", "r.example", "serial", Long.toString(serial)));
    }

    @Test
    void eachRoleGetsWhatItMayDo() throws IOException {
        long serial = cluster.login(password("r.example", "right")).getSerial();
        var helper = Map.of("registry", "r.example", "helper", "cloud", "serial", Long.toString(serial));

        assertThat(page(UserRole.VIEWER, ""))
                .contains("r.example")
                .doesNotContain("/do/set-registry", "/do/remove-registry");
        assertThatThrownBy(() -> set(UserRole.DEPLOYER, serial)).hasMessageContaining("operator");
        assertThatThrownBy(() -> remove(UserRole.DEPLOYER, serial)).hasMessageContaining("operator");
        assertThat(page(UserRole.OPERATOR, "")).doesNotContain("name=\"helper\"");
        assertThatThrownBy(() -> post(UserRole.OPERATOR, "set", helper)).hasMessageContaining("needs the role admin");
        post(UserRole.ADMIN, "set", helper);
        assertThat(page(UserRole.ADMIN, "")).contains("name=\"helper\"", "from the helper cloud");
    }

    @Test
    void namesTheServicesAndShowsNeitherPasswordsNorMarkup() throws IOException {
        cluster.login(password("r.example", "s3cret").setUsername("<u>ci").setNoCheck(true));
        cluster.create("needs", "r.example/app", "");
        cluster.create("own", "r.example/app", FakeRegistries.auth("r.example", "right"));

        assertThat(page(UserRole.ADMIN, "?registry=%22%3E%3Cu%3E"))
                .contains(
                        "/services/needs", "/services/own", "pulled for <b>needs</b>", "&lt;u&gt;ci", "not checked yet")
                .doesNotContain("s3cret", cluster.stored().getAuth(), "<u>");
    }
}
