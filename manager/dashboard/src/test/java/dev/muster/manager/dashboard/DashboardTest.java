package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.CreateUserRequest;
import dev.muster.api.Mount;
import dev.muster.api.User;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.session.Identities;
import dev.muster.manager.dashboard.session.LoginCodes;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.manager.dashboard.view.Contacts;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Access to the dashboard, and the contents of its pages. */
class DashboardTest {
    private final Simulation cluster = new Simulation(1);
    private final LoginCodes codes = new LoginCodes(new SecureRandom(), this::now);
    private byte[] secret = "of all managers".getBytes(StandardCharsets.UTF_8);
    private Instant now = Simulation.START;
    private final Sessions sessions = new Sessions(() -> secret, cluster::state, this::now);
    private final Dashboard site = new Dashboard(
            new DashboardContext(
                    TestPages.views(cluster::state, this::now),
                    Map::of,
                    () -> {
                        throw ControlFailure.unavailable("no majority of managers responds");
                    },
                    "node1",
                    () -> Contacts.withLeader("node1"),
                    this::now),
            codes,
            sessions,
            new Identities(sessions, Optional.empty()),
            Optional.empty(),
            new SecureRandom());

    private Instant now() {
        return now;
    }

    /** Both halves of a session, as a browser sends them. */
    private Map<String, String> signIn() {
        AskedExchange login = ask("POST", "/login", Map.of(), code(codes.make()));
        assertThat(login.status()).isEqualTo(200);
        String cookie = login.answeredHeader("Set-Cookie");
        assertThat(cookie).contains("Secure; HttpOnly; SameSite=Strict");
        return Map.of("Cookie", "other=1; " + cookie.substring(0, cookie.indexOf(';')), "Muster-Key", login.answer());
    }

    private AskedExchange ask(String method, String target, Map<String, String> headers, String content) {
        var exchange = new AskedExchange(method, target, headers, content);
        try {
            site.handle(exchange);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return exchange;
    }

    private static String code(String code) {
        return "{\"code\": \"" + code + "\"}";
    }

    private AskedExchange getPage(String page, Map<String, String> headers) {
        return ask("GET", "/view" + page, headers, "");
    }

    private void isRefused(Map<String, String> headers) {
        assertThatThrownBy(() -> getPage("/", headers))
                .isInstanceOfSatisfying(
                        HttpFailure.class,
                        refusal -> assertThat(refusal.status()).isEqualTo(401));
    }

    @Test
    void aLinkSignsInOnceAndForTenMinutes() {
        String code = codes.make();
        assertThat(ask("POST", "/login", Map.of(), code(code)).status()).isEqualTo(200);
        assertThatThrownBy(() -> ask("POST", "/login", Map.of(), code(code))).hasMessageContaining("has been used");

        String old = codes.make();
        now = now.plus(Duration.ofMinutes(10));
        assertThatThrownBy(() -> ask("POST", "/login", Map.of(), code(old)))
                .hasMessageContaining("older than 10 minutes");
    }

    @Test
    void aSessionIsItsTwoHalvesTogether() {
        Map<String, String> session = signIn();
        assertThat(getPage("/", session).status()).isEqualTo(200);

        isRefused(Map.of());
        isRefused(Map.of("Cookie", session.get("Cookie")));
        isRefused(Map.of("Muster-Key", session.get("Muster-Key")));
        now = now.plusMillis(1);
        isRefused(Map.of("Cookie", signIn().get("Cookie"), "Muster-Key", session.get("Muster-Key")));
    }

    @Test
    void aSessionEndsByHandByTimeAndWithTheManagersKeys() {
        Map<String, String> left = signIn();
        assertThat(ask("POST", "/logout", left, "").answer()).contains("on this manager");
        isRefused(left);

        now = now.plusMillis(1);
        Map<String, String> second = signIn();
        assertThat(getPage("/", second).status()).isEqualTo(200);
        secret = "after a manager was removed".getBytes(StandardCharsets.UTF_8);
        isRefused(second);

        Map<String, String> third = signIn();
        now = now.plus(Duration.ofHours(12));
        isRefused(third);
    }

    @Test
    void aFormThatIsNoneIsRefused() {
        for (String form : new String[] {"", "[]", "{", "{\"code\": {}}", "{}"}) {
            assertThatThrownBy(() -> ask("POST", "/login", Map.of(), form))
                    .as(form)
                    .isInstanceOfSatisfying(
                            HttpFailure.class,
                            refusal -> assertThat(refusal.status()).isEqualTo(400));
        }
    }

    @Test
    void anUnchangedPageIsNotSentAgain() {
        Map<String, String> session = signIn();
        String tag = getPage("/", session).answeredHeader("ETag");
        now = now.plusSeconds(1);
        var known =
                Map.of("Cookie", session.get("Cookie"), "Muster-Key", session.get("Muster-Key"), "If-None-Match", tag);
        assertThat(getPage("/", known).status()).isEqualTo(304);
        cluster.nodes(1);
        now = now.plusSeconds(1);
        assertThat(getPage("/", known).status()).isEqualTo(200);
    }

    @Test
    void pagesForAdminsAreForAdminsHoweverTheirAddressIsWritten() {
        User ann =
                User.newBuilder().setId("u1").setName("ann").setRole("operator").build();
        cluster.put(ann);
        Sessions.Credentials credentials = new Sessions(() -> secret, cluster::state, this::now).start(ann, now());
        String cookie = credentials.cookie().substring(0, credentials.cookie().indexOf(';'));
        var session = Map.of("Cookie", cookie, "Muster-Key", credentials.key());
        assertThat(getPage("/nodes", session).status()).isEqualTo(200);
        for (String page : new String[] {"/users", "/users/", "/users/ann", "/users/ann/x", "/audit", "/audit/"}) {
            assertThatThrownBy(() -> getPage(page, session))
                    .as(page)
                    .isInstanceOfSatisfying(
                            HttpFailure.class,
                            refusal -> assertThat(refusal.status()).isEqualTo(403));
        }
    }

    /** Every page of a cluster whose names are markup and whose values are secret. */
    @Test
    void usersTextStaysTextAndValuesStayInside() {
        cluster.nodes(2);
        var spec = Specs.constrained(Specs.replicated("web", 1), "node.labels.a==<script>alert(1)</script>");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addEnv("PASSWORD=hidden-value")
                .addMounts(Mount.newBuilder()
                        .setType(Mount.Type.VOLUME)
                        .setSource("orders")
                        .setTarget("/data"))
                .setImage("<img src=x>");
        cluster.create(spec);
        cluster.node("node1", node -> {
            node.getDescriptionBuilder().setHostname("\"><b onclick=alert(1)>");
            return node;
        });
        cluster.run(Duration.ofSeconds(5));

        Map<String, String> session = signIn();
        for (String page : new String[] {
            "/",
            "/services",
            "/services/web",
            "/services/web/tasks",
            "/services/web/logs?q=%3Cscript%3E",
            "/services/web/releases",
            "/nodes",
            "/nodes/node1",
            "/stacks",
            "/health",
            "/settings",
            "/deploy",
            "/logs",
            "/logs?service=web&q=%3Cscript%3E&node=%3Cimg",
            "/networks",
            "/secrets",
            "/configs",
            "/volumes",
            "/volumes/orders",
            "/users",
            "/audit"
        }) {
            assertThat(getPage(page, session).answer())
                    .as(page)
                    .contains("<h1>")
                    .doesNotContain("<script", "<img", "<b onclick", "hidden-value");
        }
        assertThat(getPage("/services/web/releases", session).answer()).contains("PASSWORD");
    }

    @Test
    void anAccountSignsInWithoutAMajorityAndNothingIsWritten() {
        var cut = new Managers();
        cut.control
                .users()
                .create(CreateUserRequest.newBuilder()
                        .setName("ann")
                        .setRole("viewer")
                        .setPassword("correct horse battery")
                        .build());
        cut.contact = new Freshness.Contact(
                "n1", Optional.of(cut.now), 1, 3, Set.of(), "2 of 3 managers do not respond", Map.of());
        long version = cut.state().version();
        Dashboard alone = cut.manager();
        var login = Managers.ask(
                alone, "POST", "/login", Map.of(), "{\"name\": \"ann\", \"password\": \"correct horse battery\"}");
        assertThat(Managers.getPage(alone, Managers.session(login)).answer()).contains("<small>viewer<");
        assertThat(cut.state().version()).isEqualTo(version);
        assertThat(Managers.ask(alone, "POST", "/login", Map.of(), "{\"name\": \"ann\", \"password\": \"wrong\"}")
                        .answer())
                .contains("is wrong");
    }
}
