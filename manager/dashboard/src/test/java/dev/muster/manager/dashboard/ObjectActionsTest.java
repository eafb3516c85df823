package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.muster.api.Cluster;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.FeatureLevel;
import dev.muster.api.RootCa;
import dev.muster.api.SecretReference;
import dev.muster.api.channel.CallFrames;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.container.ScriptedNode;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.JoinToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The actions that pages request on networks, secrets, configs, volumes, users and the cluster. */
class ObjectActionsTest {
    private static final JsonMapper JSON = new JsonMapper();

    private final ClusterStates states = new ClusterStates();
    private final LocalLog log = new LocalLog(states);
    private final ScriptedNode nodes = new ScriptedNode(CallFrames.message(Empty.getDefaultInstance()));
    private final Control control = TestControl.of(log, (_, _, _) -> {}, nodes, () -> Simulation.START);
    private final DashboardContext context = TestPages.context(states::current, control, () -> Simulation.START);
    private final PageCache cache = new PageCache(context);
    private final Router router = new Pages(cache, context)
            .addTo(Actions.addTo(new Router(new Gate(_ -> HttpCaller.ROOT)), () -> control, cache::clear));

    @BeforeEach
    void cluster() {
        var random = new SecureRandom();
        var root = CertificateAuthority.create(random, Simulation.START);
        log.propose(new ChangeSetBuilder(Simulation.START, "test")
                .create(Cluster.newBuilder()
                        .setId("c")
                        .setFeatureLevel(FeatureLevel.CURRENT)
                        .setRootCa(RootCa.newBuilder()
                                .setCertificatePem(ByteString.copyFrom(root.certificatePem()))
                                .setKeyPem(ByteString.copyFrom(root.keyPem()))
                                .setWorkerTokenSecret(JoinToken.newSecret(random))
                                .setManagerTokenSecret(JoinToken.newSecret(random)))
                        .build())
                .create(Specs.node("node1").build())
                .build());
    }

    private ClusterState state() {
        return states.current();
    }

    private String post(String action, Map<String, String> form) {
        return TestPages.post(router, "/do/" + action, form);
    }

    private String getPage(String page) {
        return TestPages.get(router, "/view" + page);
    }

    /** What a form on a page sends, with what somebody types. */
    private static Map<String, String> form(Map<String, String> shown, String field, String value) {
        var form = new HashMap<>(shown);
        form.put(field, value);
        return form;
    }

    private Map<String, String> secret() {
        var secret = state().secretNamed("key").orElseThrow();
        return Map.of(
                "id", secret.getId(), "version", Long.toString(secret.getMeta().getVersion()));
    }

    @Test
    void aSecretIsReplacedForThoseWhoUseItAndNeverShown() {
        post("create-secret", Map.of("name", "key", "data", "first-secret"));
        var shown = secret();
        var spec = Specs.replicated("web", 1);
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addSecrets(SecretReference.newBuilder().setSecretName("key"));
        control.services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
        assertThat(getPage("/secrets/key"))
                .contains("Replace key and restart web?")
                .doesNotContain("first-secret");

        assertThat(post("replace-secret", form(shown, "data", "second-secret")))
                .contains("key is replaced. web gets new tasks.");
        assertThat(getPage("/secrets/key")).doesNotContain("first-secret", "second-secret");
        assertThatThrownBy(() -> post("replace-secret", form(shown, "data", "third")))
                .hasMessageContaining("changed");
        assertThatThrownBy(() -> post("remove-secret", form(secret(), "name", "key")))
                .hasMessageContaining("is in use by the following service: web");
    }

    @Test
    void aConfigShowsWhatHasChanged() {
        post("create-config", Map.of("name", "app.conf", "data", "one\ntwo"));
        var config = state().configNamed("app.conf").orElseThrow();
        var shown = Map.of(
                "id", config.getId(), "version", Long.toString(config.getMeta().getVersion()));
        String file = Base64.getEncoder().encodeToString("one\nthree".getBytes(StandardCharsets.UTF_8));
        post("replace-config", form(form(shown, "data", "ignored"), "file", file));
        assertThat(getPage("/configs/app.conf")).contains("<del>two</del>", "<ins>three</ins>");
    }

    @Test
    void aNetworkThatNobodyUsesGoesByItsTypedName() {
        post("create-network", Map.of("name", "back", "subnet", "10.9.0.0/24", "internal", "1"));
        var network = state().networkNamed("back").orElseThrow();
        assertThat(network.getSpec().getInternal()).isTrue();
        assertThatThrownBy(() -> post("remove-network", Map.of("id", network.getId(), "name", "front")))
                .hasMessageContaining("Nothing was removed");
        post("remove-network", Map.of("id", network.getId(), "name", "back"));
        assertThat(state().network(network.getId()).filter(one -> !one.getPendingDelete()))
                .isEmpty();
    }

    @Test
    void dataGoesFromTheNodeThatIsNamed() {
        var place = Map.of("node", "node1", "host", "elm", "volume", "orders");
        assertThatThrownBy(() -> post("remove-volume", form(place, "name", "order")))
                .hasMessageContaining("Nothing");
        assertThat(nodes.calls).isEmpty();
        assertThat(post("remove-volume", form(place, "name", "orders"))).contains("is removed from elm");
        assertThat(nodes.calls.getFirst().getNodeId()).isEqualTo("node1");
        assertThat(getPage("/audit")).contains("RemoveVolume", "volume orders");
    }

    @Test
    void showingTheJoinTokensIsAudited() {
        assertThat(getPage("/settings")).doesNotContain("SWMTKN");
        assertThat(post("join-commands", Map.of())).contains("muster swarm join --token SWMTKN-1-");
        assertThat(getPage("/audit")).contains("ShowJoinTokens");
    }

    private Map<String, String> cluster(String field, String value) {
        var cluster = state().cluster().orElseThrow();
        return Map.of("version", Long.toString(cluster.getMeta().getVersion()), field, value);
    }

    @Test
    void tokensAndTheRootAreReplaced() {
        String before = state().cluster().orElseThrow().getRootCa().getWorkerTokenSecret();
        post("rotate-token", cluster("role", "worker"));
        assertThat(state().cluster().orElseThrow().getRootCa().getWorkerTokenSecret())
                .isNotEqualTo(before);
        assertThatThrownBy(() -> post("rotate-root", cluster("name", "yes"))).hasMessageContaining("Nothing was");
        post("rotate-root", cluster("name", "replace the root"));
        assertThat(state().cluster().orElseThrow().getRootCa().hasRotation()).isTrue();
    }

    @Test
    void settingsAreThoseOfSwarmUpdateAndCanBeTakenBack() throws IOException {
        var form = new HashMap<>(cluster("history", "9"));
        form.putAll(
                Map.of("heartbeat", "7s", "expiry", "720h", "interval", "5000", "snapshots", "1", "authorities", ""));
        var done = JSON.readTree(post("settings", form));
        assertThat(post("settings", form)).contains("This changes nothing");
        assertThat(state().cluster().orElseThrow().getSpec().getTaskHistoryLimit())
                .isEqualTo(9);
        assertThat(getPage("/settings")).contains("value=\"720h\"");

        TestPages.answer(
                router,
                new AskedExchange(
                        "POST",
                        done.get("path").textValue(),
                        Map.of(),
                        done.get("fields").toString()));
        assertThat(state().cluster().orElseThrow().getSpec().getTaskHistoryLimit())
                .isEqualTo(5);
        form.put("version", cluster("", "").get("version"));
        form.put("expiry", "soon");
        assertThatThrownBy(() -> post("settings", form)).hasMessageContaining("invalid duration");
    }

    @Test
    void aClusterShowsItsIdUntilItHasAName() {
        assertThat(getPage("/settings"))
                .contains("· Muster c", "value=\"2160h\"")
                .doesNotContain("0m0s");
        var form = new HashMap<>(cluster("cluster", "<b>shop"));
        form.putAll(Map.of("history", "5", "heartbeat", "5s", "expiry", "2160h", "interval", "10000"));
        form.putAll(Map.of("snapshots", "0", "authorities", ""));
        post("settings", form);
        assertThat(getPage("/settings")).contains("&lt;b&gt;shop").doesNotContain("Muster c");
        assertThat(state().cluster().orElseThrow().getSpec().getAnnotations().getName())
                .isEqualTo("default");
        form.putAll(cluster("cluster", "x".repeat(41)));
        assertThatThrownBy(() -> post("settings", form)).hasMessageContaining("at most 40 characters");
        form.putAll(cluster("cluster", ""));
        post("settings", form);
        assertThat(getPage("/settings")).contains("· Muster c");
    }

    @Test
    void theSettingsNeitherLockNorUnlockTheManagers() {
        var form = new HashMap<>(cluster("autolock", "1"));
        form.putAll(Map.of("history", "5", "heartbeat", "5s", "expiry", "720h", "interval", "5000"));
        form.putAll(Map.of("snapshots", "1", "authorities", ""));
        assertThatThrownBy(() -> post("settings", form)).hasMessageContaining("muster swarm update --autolock");
        assertThat(state().cluster().orElseThrow().getUnlockKey()).isEmpty();
        assertThat(getPage("/settings")).doesNotContain("name=\"autolock\"");

        control.clusters().lock();
        var key = state().cluster().orElseThrow().getUnlockKey();
        form.remove("autolock");
        form.putAll(cluster("history", "3"));
        post("settings", form);
        assertThat(state().cluster().orElseThrow().getUnlockKey()).isNotEmpty().isEqualTo(key);
    }

    @Test
    void somebodyGetsAnAccountByALinkAndTheLastAdminStays() {
        assertThat(post("add-user", Map.of("user", "ann", "role", "admin", "password", "")))
                .contains("/#for=ann&amp;invitation=");
        post("add-user", Map.of("user", "bob", "role", "viewer", "password", "correct horse battery"));
        assertThat(getPage("/users")).contains("2 people have an account, 1 is admin.");
        assertThatThrownBy(() -> post("remove-user", Map.of("user", "ann", "name", "ann")))
                .hasMessageContaining("is the last admin");
        assertThatThrownBy(() -> post("user-role", Map.of("user", "bob", "was", "operator", "role", "admin")))
                .hasMessageContaining("has changed since");
        post("user-role", Map.of("user", "bob", "was", "viewer", "role", "admin"));
        post("remove-user", Map.of("user", "ann", "name", "ann"));
        assertThat(state().userNamed("ann")).isEmpty();
    }
}
