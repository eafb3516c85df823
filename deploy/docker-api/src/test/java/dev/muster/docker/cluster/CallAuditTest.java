package dev.muster.docker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.muster.api.AuditText;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.GetUnlockKeyRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.docker.container.DockerCommits;
import dev.muster.docker.image.DockerImages;
import dev.muster.docker.volume.DockerVolumes;
import dev.muster.http.Access;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.CallAudit;
import dev.muster.manager.control.gate.ControlRoutes;
import dev.muster.manager.control.gate.Gate;
import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The audit entries of calls that change nothing in the cluster's state. */
class CallAuditTest {
    private final ControlFixture fixture = new ControlFixture();
    private UserRole role = UserRole.ADMIN;
    private final Router router = new Router(new Gate(
            _ -> new HttpCaller("ann", role, "192.0.2.1"),
            new CallAudit(() -> Optional.of(fixture.control.audit()), "elm", () -> fixture.now, Runnable::run)));

    /** The real declaration of a route whose handler needs a worker. */
    private static Route declared(String name) {
        var real = new Router(Access.ROOT);
        new DockerVolumes(null, null, null, null, null).addTo(real);
        new DockerImages(null, null, null, null).addTo(real);
        new DockerCommits(null, null).addTo(real);
        return real.routes().stream()
                .filter(route -> route.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @BeforeEach
    void addRoutesAndServices() {
        new ControlRoutes(() -> fixture.control, NodeNetworks.NONE, _ -> Optional.empty()).addTo(router);
        new ClusterRoutes(() -> fixture.control, NodeNetworks.NONE, () -> fixture.now).addTo(router);
        router.add(Route.of(NodeCalls.backup()), exchange -> exchange.respond(200))
                .add(declared("POST /volumes/create"), exchange -> exchange.respond(201, "", exchange.bodyBytes(100)))
                .add(declared("POST /images/{name...}/tag"), exchange -> exchange.respond(201))
                .add(declared("POST /commit"), exchange -> exchange.respond(201))
                .add(declared("DELETE /images/{name...}"), _ -> {
                    throw new HttpFailure(409, "it is in use");
                });
        var db = ControlFixture.spec("db", "postgres");
        db.getTaskBuilder().getContainerBuilder().addEnv("WORD=hunter2");
        for (var spec : List.of(db, ControlFixture.spec("web", "nginx"))) {
            fixture.control
                    .services()
                    .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
        }
    }

    private AskedExchange ask(String method, String target, Map<String, String> headers, String body)
            throws IOException {
        var exchange = new AskedExchange(method, target, headers, body);
        try {
            router.handle(exchange);
        } catch (HttpFailure failure) {
            exchange.respond(failure.status());
        }
        return exchange;
    }

    private int ask(String method, String target) throws IOException {
        return ask(method, target, Map.of(), "").status();
    }

    private int call(Call<?, ?> call, Message.Builder request) throws IOException {
        var body = request.build().toByteString().toString(UTF_8);
        return ask("POST", call.path(), Map.of("Content-Type", "application/proto"), body)
                .status();
    }

    private List<String> entries() {
        return fixture.state().audit().values().stream()
                .map(entry -> String.join(
                        "|", entry.getAction(), AuditText.objects(entry), entry.getDetail(), AuditText.result(entry)))
                .toList();
    }

    @Test
    void recordsWhoTakesABackupOrReadsKeys() throws IOException {
        ask("POST", NodeCalls.backup().path());
        call(ControlCalls.getUnlockKey(), GetUnlockKeyRequest.newBuilder());
        ask("GET", "/swarm/unlockkey");
        ask("GET", "/swarm");

        assertThat(entries())
                .containsExactly(
                        "Backup||on elm|requested",
                        "ShowUnlockKey||on elm|done",
                        "ShowUnlockKey||on elm|done",
                        "ShowJoinTokens|||done");
    }

    @Test
    void recordsAnActionOnAContainerThatIsNotSupported() throws IOException {
        var rule = Rule.of(UserRole.OPERATOR, "RemoveContainer", ObjectType.CONTAINER);
        router.add("DELETE", "/containers/{id}", rule.recording(Recorded.CONTAINER_ACTION), _ -> {
            throw new HttpFailure(501, "it belongs to a service");
        });
        ask("DELETE", "/containers/web.1");

        assertThat(entries()).containsExactly("RemoveContainer|container web.1||failed: invalid or not possible");
    }

    @Test
    void recordsJoinTokensOnlyIfTheCallerGetsThem() throws IOException {
        call(ControlCalls.getCluster(), GetClusterRequest.newBuilder().setWithoutTokens(true));
        role = UserRole.OPERATOR;
        call(ControlCalls.getCluster(), GetClusterRequest.newBuilder());
        assertThat(entries()).isEmpty();
        assertThat(fixture.control
                        .clusters()
                        .get(GetClusterRequest.newBuilder()
                                .setWithoutTokens(true)
                                .build())
                        .toString())
                .doesNotContain("SWMTKN");

        role = UserRole.ADMIN;
        call(ControlCalls.getCluster(), GetClusterRequest.newBuilder());
        assertThat(entries()).containsExactly("ShowJoinTokens|||done");
    }

    @Test
    void recordsVolumesAndImagesWithTheirOutcome() throws IOException {
        var body = "{\"Name\":\"data\",\"DriverOpts\":{\"o\":\"password=hunter2\"}}";
        assertThat(ask("POST", "/volumes/create", Map.of(), body).answer()).isEqualTo(body);
        ask("POST", "/images/team/app:1/tag?repo=team/app&tag=2");
        ask("POST", "/commit?container=cc&repo=app&tag=1");
        ask("DELETE", "/images/team/app:1");

        assertThat(entries())
                .containsExactly(
                        "CreateVolume|volume data|on elm|done",
                        "TagImage|image team/app:1|as team/app:2, on elm|done",
                        "CommitContainer|container cc|as app:1, on elm|done",
                        "RemoveImage|image team/app:1||failed: conflict");
    }

    @Test
    void recordsReadsOfValuesOnceAnHour() throws IOException {
        role = UserRole.VIEWER;
        ask("GET", "/services/db");
        role = UserRole.OPERATOR;
        ask("GET", "/services/web");
        assertThat(entries()).isEmpty();

        assertThat(call(
                        ControlCalls.getService(),
                        GetServiceRequest.newBuilder().setId("db")))
                .isEqualTo(200);
        ask("GET", "/services/db");
        ask("GET", "/services");
        ask("GET", "/tasks");
        assertThat(entries()).containsExactly("ShowValues|service db||done", "ShowValues||in services or tasks|done");

        fixture.now = fixture.now.plus(Duration.ofHours(1));
        ask("GET", "/services/db");
        assertThat(entries()).hasSize(3);
    }

    @Test
    void recordsRefusedAndFailedChanges() throws IOException {
        call(ControlCalls.removeService(), RemoveServiceRequest.newBuilder().setId("nothing"));
        role = UserRole.VIEWER;
        assertThat(call(
                        ControlCalls.removeService(),
                        RemoveServiceRequest.newBuilder().setId("web")))
                .isEqualTo(403);
        var id = fixture.state().serviceNamed("db").orElseThrow().getId();
        assertThat(ask("DELETE", "/services/" + id)).isEqualTo(403);
        ask("POST", "/secrets/create", Map.of(), "{\"Name\":\"word\",\"Data\":\"aHVudGVyMg==\"}");

        assertThat(entries())
                .containsExactly(
                        "RemoveService|service nothing||failed: not found",
                        "RemoveService|service web||refused for the role viewer",
                        "RemoveService|service db||refused for the role viewer",
                        "CreateSecret|secret word||refused for the role viewer");
    }

    @Test
    void aViewerCannotFloodTheLog() throws IOException {
        role = UserRole.VIEWER;
        int before = fixture.proposals();
        for (int i = 0; i < 500; i++) {
            ask("DELETE", "/services/db");
            ask("DELETE", "/services/s" + i);
        }
        assertThat(fixture.proposals() - before).isEqualTo(31);
        assertThat(entries().getLast()).contains("the rest of this minute is not recorded");

        fixture.now = fixture.now.plus(Duration.ofMinutes(1));
        ask("DELETE", "/services/db");
        assertThat(entries()).hasSize(32);
    }
}
