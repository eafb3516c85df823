package dev.muster.manager.control.route;

import static dev.muster.manager.control.route.RouteFixture.HASH;
import static dev.muster.manager.control.route.RouteFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.AcmeSettings;
import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ClusterSpec;
import dev.muster.api.EndpointSpec;
import dev.muster.api.Explained;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.PortConfig;
import dev.muster.api.Reason.Code;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.Route;
import dev.muster.api.RouteSettings;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.Task;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.pki.Pem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteAdmissionTest {
    private final RouteFixture routes = new RouteFixture();
    private final ControlFixture cluster = routes.cluster;

    private void refused(String words, Runnable request) {
        int before = cluster.proposals();
        assertThatThrownBy(request::run).isInstanceOf(ControlFailure.class).hasMessageContaining(words);
        assertThat(cluster.proposals()).isEqualTo(before);
    }

    private static ServiceSpec.Builder publishing(String name, int port) {
        return spec(name)
                .setEndpoint(EndpointSpec.newBuilder()
                        .addPorts(PortConfig.newBuilder().setPublishedPort(port).setTargetPort(80)));
    }

    private List<String> deploy(ServiceSpec.Builder... services) {
        var stack = StackSpec.newBuilder().setNamespace("s");
        List.of(services).forEach(stack::addServices);
        return deploy(stack);
    }

    private List<String> deploy(StackSpec.Builder stack) {
        return cluster.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(stack)
                        .setPrune(true)
                        .build())
                .getWarningsList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A.example                        | a.example is taken by service web: to share it, give both a weight
            a.example,weight=1,sticky=true   | give both the same strip, sticky
            a.example/api,tls=off            | a.example has tls=auto in service web
            b.example,users=none             | secret not found: none
            b.example,port=http              | label muster.route.0: invalid port
            """)
    void aWrongRouteIsRefusedOnEveryWayIn(String route, String words) {
        routes.put("web", "a.example,weight=9");
        routes.put("old");

        refused(words, () -> routes.put("new", route));
        refused(words, () -> routes.put("old", route));
        refused(words, () -> deploy(spec("s_new", route)));
    }

    @Test
    void servicesOfAStackSwapTheirRoutesButDoNotShareOne() {
        deploy(spec("s_a", "a.example"), spec("s_b", "b.example"));
        deploy(spec("s_a", "b.example"), spec("s_b", "a.example"));

        assertThat(routes.host("a.example").getRoutes(0).getServiceName()).isEqualTo("s_b");
        refused("is taken", () -> deploy(spec("s_a", "a.example"), spec("s_b", "a.example")));
        refused("in two labels", () -> deploy(spec("s_a", "b.example", "b.example")));
    }

    @Test
    void servicesOfOneHostTurnTlsOffOneAfterTheOther() {
        routes.put("web", "a.example");
        routes.put("api", "a.example/api");

        routes.put("web", "a.example,tls=off");
        assertThat(routes.host("a.example").getRoutesList())
                .extracting(Route::getTls)
                .containsExactly(Route.Tls.AUTO, Route.Tls.AUTO);
        assertThat(routes.status("web").getProblemsList())
                .anyMatch(problem -> problem.contains("tls=auto in service api"));

        routes.put("api", "a.example/api,tls=off");
        assertThat(routes.status("api").getUrl()).isEqualTo("http://a.example/api");
    }

    @Test
    void routesAndPublishedPortsExcludeEachOther() {
        deploy(publishing("s_web", 443));
        refused("port 443 cannot be both published by service s_web", () -> routes.put("web", "a.example"));
        refused(
                "of the dashboard",
                () -> routes.settings(RouteSettings.newBuilder().setDashboard("d.example")));

        deploy(spec("s_web", "a.example"));
        refused("route a.example of service s_web", () -> cluster.service(publishing("proxy", 80)));

        routes.settings(RouteSettings.newBuilder().setHttpPort(8080).setHttpsPort(8443));
        cluster.service(publishing("proxy", 80));
        refused("published by service proxy", () -> routes.settings(RouteSettings.newBuilder()));
    }

    @Test
    void oneDeployGoesBackFromTheLastRouteToAPublishedPort() {
        deploy(spec("s_web", "a.example"));
        routes.describe(ControlFixture.WORKER, node -> node.addTcpPorts(80));

        deploy(publishing("s_web", 80));

        assertThat(cluster.state().routes().hosts()).isEmpty();
    }

    @Test
    void aRouteSaysThatARollbackHasTakenItsPort() {
        deploy(publishing("s_web", 80));
        deploy(spec("s_web"));
        routes.put("web", "a.example,tls=off,redirect=b.example");

        var failed = cluster.state().serviceNamed("s_web").orElseThrow();
        cluster.change(changes ->
                changes.update(SpecChange.abandoned(failed, Explained.of(Code.OTHER, "failed"), "failed", Instant.EPOCH)
                        .orElseThrow()
                        .service()));

        assertThat(routes.status("web").getProblemsList())
                .containsExactly("service s_web publishes port 80 and gets its requests");
    }

    @Test
    void anUpdateByAClientThatKnowsNoRoutesKeepsTheirSettings() {
        routes.settings(RouteSettings.newBuilder().addTrustedProxies("10.0.0.9"));

        routes.update(ClusterSpec.newBuilder().setTaskHistoryLimit(2));

        assertThat(RouteNodes.settings(cluster.state()).getTrustedProxiesList()).containsExactly("10.0.0.9/32");
    }

    @Test
    void wrongSettingsAreRefused() {
        Map.of(
                        "two different ports",
                        RouteSettings.newBuilder().setHttpPort(443),
                        "from 16k to 128k",
                        RouteSettings.newBuilder().setMaxHeaderBytes(64),
                        "--route-constraint",
                        RouteSettings.newBuilder().addConstraints("edge"),
                        "invalid subnet",
                        RouteSettings.newBuilder().addTrustedProxies("proxy"),
                        "name of the dashboard",
                        RouteSettings.newBuilder().setDashboard("d.example,allow=10.0.0.0/8"),
                        "--acme-email",
                        RouteSettings.newBuilder()
                                .setAcme(AcmeSettings.newBuilder().setEmail("admin")),
                        "--acme-url",
                        RouteSettings.newBuilder()
                                .setAcme(AcmeSettings.newBuilder().setUrl("http://ca.example")))
                .forEach((words, settings) -> refused(words, () -> routes.settings(settings)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void usersComeFromTheNewestSecretAsItWasSaved(String encoding) {
        routes.secret("staff", "one:" + HASH);
        routes.put("web", "a.example,users=staff");

        routes.secret(
                "staff", ByteString.copyFrom("\uFEFFtwo:" + HASH + ":a comment\r\n\r\n", Charset.forName(encoding)));

        assertThat(routes.host("a.example").getRoutes(0).getUsersMap()).isEqualTo(Map.of("two", HASH));
        assertThat(routes.status("web").toString()).doesNotContain(HASH);
        refused("line 1 needs a bcrypt hash", () -> routes.secret("staff", "one:$apr1$x$y"));
        refused(
                "in use by the following service: web",
                () -> cluster.control
                        .secrets()
                        .remove(RemoveSecretRequest.newBuilder().setId("staff").build()));
    }

    @Test
    void aStacksOwnSecretWinsAndIsNotPrunedWhileARouteUsesIt() {
        routes.secret("staff", "other:" + HASH);
        var stack = StackSpec.newBuilder().setNamespace("s").addServices(spec("s_web", "a.example,users=staff"));
        stack.addSecretsBuilder()
                .setData(ByteString.copyFromUtf8("own:" + HASH))
                .getAnnotationsBuilder()
                .setName("s_staff");

        deploy(stack);
        deploy(stack.clearSecrets());

        assertThat(routes.host("a.example").getRoutes(0).getUsersMap()).containsOnlyKeys("own");
    }

    @Test
    void anOwnCertificateMustFitItsKeyAndItsHost() throws IOException {
        var other = keyAndCertificate();
        var own = keyAndCertificate();
        cluster.now = Pem.readCertificates(own.getBytes(StandardCharsets.UTF_8))
                .getFirst()
                .getNotBefore()
                .toInstant();
        routes.secret("pem", own.replace("-----\n-----", "----------").replace("\n", "\r\n  "));
        routes.put("web", "a.shop.example,tls=secret:pem");

        var host = routes.host("a.shop.example");
        assertThat(host.getKeyPem() + host.getChainPem()).isEqualTo(own);
        assertThat(routes.status("web").getCertificate()).isEqualTo("valid, expires in 29 days");
        refused("does not have shop.example", () -> routes.put("web", "shop.example,tls=secret:pem"));
        refused("no private key", () -> routes.secret("pem", host.getChainPem()));
        refused(
                "the key does not belong",
                () -> routes.secret("pem", host.getChainPem() + other.replaceFirst("(?s)-----BEGIN CERT.*", "")));
    }

    @Test
    void theAuditEntryNamesTheAuthoritysRootWithoutItsText() throws IOException {
        var root = keyAndCertificate().replaceFirst("(?s).*END PRIVATE KEY-----", "");
        CurrentActor.as(Actor.newBuilder().setName("root").build(), () -> {
            routes.settings(
                    RouteSettings.newBuilder().setAcme(AcmeSettings.newBuilder().setRootPem(root)));
            return root;
        });

        var entries = cluster.control.audit().list(ListAuditRequest.getDefaultInstance());
        assertThat(entries.getEntries(0).getDetail()).contains("root_pem").doesNotContain("BEGIN");
    }

    private static String keyAndCertificate() throws IOException {
        var command = "openssl req -x509 -newkey rsa:2048 -nodes -keyout - -days 30 -subj /CN=shop"
                + " -addext subjectAltName=DNS:*.shop.example";
        try (var output = new ProcessBuilder(command.split(" ", -1))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aMisspeltLabelIsRefused() {
        var spec = spec("s_web");
        spec.getAnnotationsBuilder().putLabels("muster.routes", "a.example");

        assertThatThrownBy(() -> deploy(spec)).hasMessageContaining("did you mean muster.route?");
    }

    @Test
    void aLabelThatAnEarlierVersionStoredDoesNotBlockUpdates() {
        var old = SpecChange.created("0old", spec("old", "by sea").build(), cluster.now);
        cluster.change(changes -> changes.create(old.revision().orElseThrow()).create(old.service()));

        routes.put("old", "by sea", "a.example");

        assertThat(cluster.state().routes().hosts()).containsExactly("a.example");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"b.example,sticky=true | false", "a.example,port=81 | true"})
    void onlyAnotherPortReplacesTasks(String route, boolean replaces) {
        var first = SpecChange.created("0web", spec("web", "a.example").build(), cluster.now);
        var next = SpecChange.updated(first.service(), spec("web", route).build(), cluster.now)
                .service();

        assertThat(Dirtiness.dirty(
                        next,
                        Task.newBuilder().setRevision(1).build(),
                        first.revision().orElseThrow(),
                        Optional.empty()))
                .isEqualTo(replaces);
    }
}
