package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.HostCertificate;
import dev.muster.api.Repository;
import dev.muster.api.Timestamps;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.node.Deliveries;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.pki.CertificateAuthority;
import dev.muster.rpc.UserRole;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page of the cluster's settings, and its forms as a browser sends them. */
class SettingsPageTest {
    private static final String URL = "https://hooks.example/t0ken";

    private final ClusterStates states = new ClusterStates();
    private final LocalLog log = new LocalLog(states);
    private final Map<String, String> passwords = new HashMap<>();
    private final List<String> posted = new CopyOnWriteArrayList<>();
    private Optional<Webhooks.Failure> receiverFailure = Optional.empty();
    private UserRole role = UserRole.ADMIN;

    private final Repositories repositories = new Repositories() {
        @Override
        public Found open(Repository repository) {
            if (repository.getAddress().contains("away")) {
                throw ControlFailure.precondition("the target does not respond");
            }
            var password = passwords.get(repository.getAddress());
            return password == null
                    ? Found.NOTHING
                    : password.equals(repository.getPassword()) ? Found.OPENED : Found.WRONG_PASSWORD;
        }

        @Override
        public void create(Repository repository) {
            passwords.put(repository.getAddress(), repository.getPassword());
        }
    };
    private final Control control = TestControl.of(
            log,
            states,
            (_, _) -> new ImageResolver.Unresolved("there is no registry"),
            (_, _, _) -> {},
            _ -> {
                throw new IllegalStateException("nothing runs here");
            },
            ExternalAuthority.NONE,
            repositories,
            new Deliveries.Senders(
                    (secret, _) -> {
                        posted.add(secret.getSpec().getData().toStringUtf8());
                        return secret.getSpec().getData().toStringUtf8().startsWith("smtp")
                                ? Optional.empty()
                                : receiverFailure;
                    },
                    () -> {
                        throw ControlFailure.precondition("the disk is full");
                    }),
            () -> Simulation.START,
            new Random(1),
            new SecureRandom());
    private final DashboardContext context = TestPages.context(states::current, control, () -> Simulation.START);
    private final PageCache cache = new PageCache(context);
    private final Router router = new Pages(cache, context)
            .addTo(Actions.addTo(
                    new Router(new Gate(_ -> new HttpCaller("ann", role, "192.0.2.1"))), () -> control, cache::clear));
    private final CertificateAuthority root = CertificateAuthority.create(new SecureRandom(), Simulation.START);

    @BeforeEach
    void createCluster() {
        var cluster = Cluster.newBuilder().setId("c").setFeatureLevel(FeatureLevel.CURRENT);
        cluster.getRootCaBuilder()
                .setCertificatePem(ByteString.copyFrom(root.certificatePem()))
                .setKeyPem(ByteString.copyFrom(root.keyPem()));
        log.propose(new ChangeSetBuilder(Simulation.START, "test")
                .create(cluster.build())
                .create(Specs.node("node1").build())
                .build());
    }

    private Cluster cluster() {
        return states.current().cluster().orElseThrow();
    }

    private String page() {
        return TestPages.get(router, "/view/settings");
    }

    private String post(String action, Map<String, String> form) {
        return TestPages.post(router, "/do/" + action, form);
    }

    /** The form as the page shows it, with names and values that are typed. */
    private Map<String, String> form(String action, String... typed) {
        var form = RenderedForm.fields(RenderedForm.form(page(), "/do/" + action + "\""));
        form.remove("forget-s3");
        form.replace("kind", "s3");
        for (int i = 0; i < typed.length; i += 2) {
            form.put(typed[i], typed[i + 1]);
        }
        return form;
    }

    private String review(String action, String... typed) {
        long version = states.current().version();
        var plan = post(action, form(action, typed));
        assertThat(states.current().version()).isEqualTo(version);
        return plan;
    }

    private String save(String action, String... typed) {
        var form = form(action, typed);
        form.put("review", review(action, typed).replaceFirst("(?s).*name=\"review\" value=\"(.*?)\".*", "$1"));
        return post(action, form);
    }

    private void setEverything() {
        save(
                "certificates",
                "acme-email",
                "a@example.com",
                "acme-url",
                "https://ca.example/dir",
                "acme-dns",
                "httpreq",
                "dns",
                "KEY=dns-t0ken",
                "eab",
                "id:t0ken" + "x".repeat(40),
                "acme-root",
                new String(root.certificatePem(), StandardCharsets.US_ASCII));
        save(
                "route-settings",
                "http",
                "8080",
                "route-max-header-size",
                "20000",
                "route-trusted-proxy",
                "10.0.0.0/8\n192.0.2.0/24");
        save("notifications", "url", URL);
        save("settings", "cluster", "<b>\"&", "history", "-1");
        save(
                "set-backup-target",
                "address-s3",
                "s3:https://s3.example/<b>",
                "AWS_ACCESS_KEY_ID",
                "id-t0ken",
                "AWS_SECRET_ACCESS_KEY",
                "s3-t0ken");
    }

    @ParameterizedTest
    @ValueSource(strings = {"certificates", "route-settings", "notifications", "settings"})
    void anEmptyClustersFormChangesNothing(String action) {
        assertThat(review(action)).contains("This changes nothing");
    }

    @Test
    void filledFormsChangeNothingAndShowNoPassword() {
        setEverything();
        for (var action : List.of("certificates", "route-settings", "notifications", "settings", "set-backup-target")) {
            assertThat(review(action)).as(action).contains("This changes nothing");
        }
        assertThat(page())
                .contains("https://ca.example/dir", "s3.example/&lt;b&gt;")
                .doesNotContain("t0ken", "/<b>", "<b>\"");
        assertThat(TestPages.get(router, "/view/audit"))
                .contains("SetBackupTarget")
                .doesNotContain("t0ken");
    }

    @Test
    void otherRolesOnlyRead() {
        setEverything();
        role = UserRole.OPERATOR;
        assertThat(page())
                .contains("a@example.com", "needs the role admin")
                .doesNotContain("Review", "type=\"password\"", "AWS_", "Muster will send");
    }

    @Test
    void thePlanHasTheChangesTheirEffectsAndTheCommand() {
        assertThat(RenderedForm.text(review(
                        "route-settings",
                        "https",
                        "8443",
                        "route-constraint",
                        "node.labels.edge==true",
                        "route-proxy-protocol",
                        "0.0.0.0/0")))
                .contains(
                        "<del>443</del>",
                        "No node matches",
                        "any client can fake its address",
                        "muster swarm update --route-ports 80,8443 --route-constraint");
        assertThat(review("settings", "history", "2"))
                .contains("are deleted", "muster swarm update --task-history-limit 2<");
        assertThat(review("notifications", "url", URL))
                .contains("The secret notify is created")
                .doesNotContain("t0ken");
    }

    @Test
    void aFormKeepsOtherSettingsAndRefusesToOverwriteAChange() {
        var routes = form("route-settings", "http", "8080");
        var certificates = form("certificates", "acme-email", "b@example.com");
        save("certificates", "acme-email", "a@example.com");
        routes.remove("review");
        post("route-settings", routes);
        assertThat(cluster().getSpec().getRoutes().getHttpPort()).isEqualTo(8080);
        assertThatThrownBy(() -> post("certificates", certificates)).hasMessageContaining("has changed since");
        assertThat(cluster().getSpec().getRoutes().getAcme().getEmail()).isEqualTo("a@example.com");
    }

    @Test
    void aRefusalNamesTheFieldAndLeavesNoSecret() {
        assertThatThrownBy(() -> save("certificates", "acme-email", "nobody", "acme-dns", "httpreq", "dns", "A=b"))
                .hasMessageContaining("“Email address” needs one address");
        assertThat(states.current().secretNamed("acme-dns")).isEmpty();
    }

    @Test
    void aTestHasTheResultOfTheReceiver() {
        assertThatThrownBy(() -> post("test-notification", Map.of())).hasMessageContaining("no receiver");
        save("notifications", "url", URL);
        assertThat(post("test-notification", Map.of())).contains("was delivered to notify.");
        save("notifications", "url", URL + "2", "notify", "NOTIFY");
        receiverFailure = Optional.of(new Webhooks.Failure("status 404", false));
        assertThatThrownBy(() -> post("test-notification", Map.of()))
                .hasMessageContaining("The test message was not delivered to notify: status 404");
        assertThat(posted).containsExactly(URL, URL + "2");
        assertThat(page()).contains("Not delivered to notify", "Notifications need attention.");
        post("receivers", form("receivers"));
        assertThat(page()).contains("No receiver");
    }

    @Test
    void eachReceiverHasItsOwnResult() {
        save("notifications", "url", URL);
        save("notifications", "url", URL + "2");
        save("email-receiver", "server", "m.test", "user", "a", "password", " t0ken/", "from", "a@b", "to", "c@d e@f");
        receiverFailure = Optional.of(new Webhooks.Failure("status 404", false));
        assertThatThrownBy(() -> post("test-notification", Map.of()))
                .hasMessageContaining("to notify: status 404; nor to notify-2: status 404. It was delivered to email");
        assertThat(posted).contains("smtps://a:%20t0ken%2F@m.test?from=a%40b&to=c%40d,e%40f\n");
        assertThat(page()).contains("Not delivered to notify and notify-2").doesNotContain("t0ken", "m.test");
    }

    @Test
    void theHeartbeatHasItsOwnSecret() {
        save("heartbeat-url", "url", URL);
        assertThat(page())
                .contains("calls the URL in the secret notify-heartbeat", "No receiver")
                .doesNotContain(URL);
        save("heartbeat-url", "notify-heartbeat", "");
        assertThat(page()).contains("nobody is told if all managers are lost");
    }

    @Test
    void aUrlReplacesNoOtherSecret() {
        post("create-secret", Map.of("name", "db", "data", "password"));
        assertThatThrownBy(() -> save("notifications", "url", URL, "notify", "db"))
                .hasMessageContaining("already exists");
        assertThatThrownBy(() -> save("notifications", "url", "hooks.example"))
                .hasMessageContaining("needs one https://");
    }

    @Test
    void aTargetShowsItsPasswordsOnceAndKeepsEmptyCredentials() {
        var shown = save(
                "set-backup-target",
                "address-s3",
                "https://s3.example/b",
                "AWS_ACCESS_KEY_ID",
                "id",
                "AWS_SECRET_ACCESS_KEY",
                "one");
        var password = cluster().getBackupTarget().getState().getPassword();
        assertThat(shown)
                .contains(password, cluster().getBackupTarget().getVolumes().getPassword());

        assertThat(save("set-backup-target", "AWS_SECRET_ACCESS_KEY", "two") + page())
                .doesNotContain(password);
        assertThat(cluster().getBackupTarget().getVolumes().getVariablesMap())
                .isEqualTo(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "two"));
        save("set-backup-target", "forget-s3", "1");
        assertThat(cluster().getBackupTarget().getVolumes().getVariablesMap()).isEmpty();
    }

    @Test
    void aTargetThatFailsIsNotSavedAndAnOldOneNeedsItsPasswords() {
        save("set-backup-target", "address-s3", "s3:s3.example/b");
        var target = cluster().getBackupTarget();
        assertThat(review("set-backup-target", "kind", "directory", "address-directory", "/away"))
                .contains("The earlier backups stay at s3:s3.example/b", "same shared directory");
        assertThatThrownBy(() -> save("set-backup-target", "kind", "directory", "address-directory", "/away"))
                .hasMessageContaining("does not respond");
        assertThat(cluster().getBackupTarget()).isEqualTo(target);
        assertThatThrownBy(() -> post("back-up-state", Map.of())).hasMessageContaining("the disk is full");

        assertThatThrownBy(() -> post("remove-backup-target", form("remove-backup-target")))
                .hasMessageContaining("Nothing was changed");
        post("remove-backup-target", form("remove-backup-target", "name", "stop all backups"));
        assertThatThrownBy(() -> save("set-backup-target", "address-s3", "s3:s3.example/b"))
                .hasMessageContaining("Use existing backups");
        save(
                "set-backup-target",
                "address-s3",
                "s3:s3.example/b",
                "volumes-password",
                target.getVolumes().getPassword(),
                "state-password",
                target.getState().getPassword());
        assertThat(cluster().getBackupTarget().getState()).isEqualTo(target.getState());
    }

    @Test
    void failingCertificatesComeFirstWithTheirErrors() {
        var changes = new ChangeSetBuilder(Simulation.START, "test");
        for (int i = 0; i < 30; i++) {
            changes.create(HostCertificate.newBuilder()
                    .setId("acme:h" + i + ".example")
                    .setChainPem("chain")
                    .setKeyPem("k3y")
                    .setExpiresAt(Timestamps.of(Simulation.START.plusSeconds(86_400)))
                    .setProblem(i == 9 ? "no <b>address" : "")
                    .build());
        }
        log.propose(changes.build());
        assertThat(page())
                .contains("1 certificate needs attention", "No &lt;b&gt;address.", "shows 10 more")
                .doesNotContain("k3y");
    }
}
