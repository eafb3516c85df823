package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.Availability;
import dev.muster.api.Cluster;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.UpdateStatus;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ActionsTest {
    private static final JsonMapper JSON = new JsonMapper();

    private final ClusterStates states = new ClusterStates();
    private final LocalLog log = new LocalLog(states);
    private final Control control = TestControl.of(
            log,
            (_, _, _) -> {},
            _ -> {
                throw ControlFailure.unavailable("there are no containers");
            },
            () -> Simulation.START);
    private final Router router = Actions.addTo(new Router(new Gate(_ -> HttpCaller.ROOT)), () -> control, () -> {});

    @BeforeEach
    void cluster() {
        log.propose(new ChangeSetBuilder(Simulation.START, "test")
                .create(Cluster.newBuilder()
                        .setId("c")
                        .setFeatureLevel(FeatureLevel.CURRENT)
                        .build())
                .create(Specs.node("node1").build())
                .build());
        control.services()
                .create(CreateServiceRequest.newBuilder()
                        .setSpec(Specs.replicated("web", 2))
                        .build());
    }

    private Service web() {
        return states.current().serviceNamed("web").orElseThrow();
    }

    private Map<String, String> shown(String field, String value) {
        return Map.of(
                "id", web().getId(), "version", Long.toString(web().getMeta().getVersion()), field, value);
    }

    private JsonNode post(String path, Object fields) {
        try {
            return JSON.readTree(TestPages.post(router, path, fields));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void anActionCanBeUndone() {
        JsonNode done = post("/do/scale", shown("replicas", "5"));
        assertThat(done.get("message").textValue()).isEqualTo("web is scaled to 5 tasks.");
        assertThat(web().getSpec().getReplicated().getReplicas()).isEqualTo(5);

        post(done.get("path").textValue(), done.get("fields"));
        assertThat(web().getSpec().getReplicated().getReplicas()).isEqualTo(2);
    }

    @Test
    void aServiceIsStoppedAndStartedAloneOrMarked() {
        var cluster = states.current().cluster().orElseThrow().toBuilder().setFeatureLevel(FeatureLevel.CURRENT);
        log.propose(new ChangeSetBuilder(Simulation.START, "test")
                .update(cluster.build())
                .build());
        var outdated = shown("x", "");
        post("/do/scale", shown("replicas", "5"));
        assertThatThrownBy(() -> post("/do/stop", outdated)).isInstanceOf(HttpFailure.class);

        JsonNode done = post("/do/stop", shown("x", ""));
        assertThat(ServiceHealth.of(states.current(), web(), Simulation.START.plusSeconds(60)))
                .extracting(ServiceHealth::mark, ServiceHealth::status)
                .containsExactly(Mark.OFF, "stopped by root since 2026-01-01 00:00 UTC");
        assertThatThrownBy(() -> post("/do/restart", shown("x", ""))).hasMessageContaining("web is stopped");
        post(done.get("path").textValue(), done.get("fields"));
        assertThat(web().hasStopped()).isFalse();

        var marked = Map.of("services", web().getId() + ":" + web().getMeta().getVersion());
        post("/do/stop-services", marked);
        assertThat(web().hasStopped()).isTrue();
        post("/do/start-services", marked);
        assertThat(web().hasStopped()).isFalse();
    }

    @Test
    void anUpdateIsPausedAndGoesOn() {
        assertThatThrownBy(() -> post("/do/pause", shown("x", "")))
                .hasMessageContaining("has no update that could be paused");
        var updating = web().toBuilder();
        updating.getUpdateStatusBuilder().setState(UpdateStatus.State.UPDATING);
        log.propose(new ChangeSetBuilder(Simulation.START, "test")
                .update(updating.build())
                .build());

        JsonNode done = post("/do/pause", shown("x", ""));
        assertThat(web().getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.PAUSED);
        post(done.get("path").textValue(), done.get("fields"));
        assertThat(web().hasUpdateStatus()).isFalse();
    }

    @Test
    void nothingHappensIfTheServiceHasChangedSince() {
        Map<String, String> old = shown("replicas", "5");
        post("/do/restart", shown("x", ""));
        assertThat(web().getSpec().getTask().getForceUpdate()).isEqualTo(1);

        assertThatThrownBy(() -> post("/do/scale", old))
                .isInstanceOf(HttpFailure.class)
                .hasMessageContaining("has changed since you opened the form");
        assertThat(web().getSpec().getReplicated().getReplicas()).isEqualTo(2);
    }

    @Test
    void aServiceIsRemovedOnlyByItsTypedName() {
        assertThatThrownBy(() -> post("/do/remove-service", shown("name", "wep")))
                .hasMessageContaining("Nothing was");
        assertThat(web().getPendingDelete()).isFalse();
        post("/do/remove-service", shown("name", "web"));
        assertThat(states.current().serviceNamed("web").filter(service -> !service.getPendingDelete()))
                .isEmpty();
    }

    private static Map<String, String> file(String text) {
        return Map.of("stack", "shop", "file", text, "variables", "TAG=2");
    }

    private String preview(Map<String, String> form) {
        return TestPages.post(router, "/do/preview", form);
    }

    @Test
    void aStackIsDeployedExactlyAsItWasLookedAt() {
        var form = new HashMap<>(file("services: {web: {image: 'nginx:${TAG}', deploy: {replicas: 2}}}"));
        String plan = preview(form);
        assertThat(plan).contains("shop_web", "is created");
        assertThat(states.current().serviceNamed("shop_web")).isEmpty();

        String previewed = plan.replaceFirst("(?s).*name=\"previewed\" value=\"([^\"]+)\".*", "$1");
        form.put("previewed", previewed);
        post("/do/deploy", form);
        assertThat(states.current()
                        .serviceNamed("shop_web")
                        .orElseThrow()
                        .getSpec()
                        .getTask()
                        .getContainer()
                        .getImage())
                .isEqualTo("nginx:2");

        form.put("variables", "TAG=3");
        assertThatThrownBy(() -> post("/do/deploy", form))
                .hasMessageContaining("has changed since the preview. Show the changes again");
    }

    @Test
    void aMistakeIsNamedWithItsLineAndNoFileOfTheHostIsRead() {
        assertThat(preview(file("services:\n  web:\n    imag: nginx"))).contains("Line 3", "imag");
        assertThat(preview(file("services: {web: {image: nginx, env_file: /etc/passwd}}")))
                .contains("The stack needs /etc/passwd.")
                .doesNotContain("root:");
        assertThat(preview(file("services: {web: {image: nginx}}\nconfigs: {a: {file: /etc/hostname}}")))
                .contains("The stack needs /etc/hostname.");
    }

    @Test
    void aNodeIsDrainedAndTakesTasksAgain() {
        Node node = states.current().node("node1").orElseThrow();
        JsonNode done = post(
                "/do/availability",
                Map.of("id", "node1", "version", Long.toString(node.getMeta().getVersion()), "availability", "drain"));
        assertThat(availability()).isEqualTo(Availability.AVAILABILITY_DRAIN);
        post(done.get("path").textValue(), done.get("fields"));
        assertThat(availability()).isEqualTo(Availability.AVAILABILITY_ACTIVE);
    }

    private Map<String, String> node(String field, String value) {
        Node node = states.current().node("node1").orElseThrow();
        return Map.of("id", "node1", "version", Long.toString(node.getMeta().getVersion()), field, value);
    }

    private Map<String, String> labels() {
        return states.current()
                .node("node1")
                .orElseThrow()
                .getSpec()
                .getAnnotations()
                .getLabelsMap();
    }

    @Test
    void labelsComeAndGoAndComeBack() {
        JsonNode added = post("/do/node-label", node("label", "zone=a"));
        assertThat(labels()).isEqualTo(Map.of("zone", "a"));
        JsonNode changed = post("/do/node-label", node("label", "zone=b"));
        post(changed.get("path").textValue(), changed.get("fields"));
        assertThat(labels()).isEqualTo(Map.of("zone", "a"));
        JsonNode removed = post("/do/node-unlabel", node("key", "zone"));
        assertThat(labels()).isEmpty();
        post(removed.get("path").textValue(), removed.get("fields"));
        assertThat(labels()).isEqualTo(Map.of("zone", "a"));

        assertThatThrownBy(() -> post(added.get("path").textValue(), added.get("fields")))
                .hasMessageContaining("has changed since you opened the form");
    }

    @Test
    void aNodeIsRemovedOnlyAsTheCommandLineWouldAndByItsTypedName() {
        String name =
                states.current().node("node1").orElseThrow().getDescription().getHostname();
        assertThatThrownBy(() -> post("/do/remove-node", node("name", "other"))).hasMessageContaining("Nothing was");
        assertThatThrownBy(() -> post("/do/remove-node", node("name", name)))
                .hasMessage("node node1 is not down and can't be removed");
        var old = new HashMap<>(node("name", name));
        old.put("force", "1");
        post("/do/node-label", node("label", "zone=a"));
        assertThatThrownBy(() -> post("/do/remove-node", old)).hasMessageContaining("has changed since");
        var now = new HashMap<>(node("name", name));
        now.put("force", "1");
        post("/do/remove-node", now);
        assertThat(states.current().node("node1")).isEmpty();
    }

    private Availability availability() {
        return states.current().node("node1").orElseThrow().getSpec().getAvailability();
    }
}
