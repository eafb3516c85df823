package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditText;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.service.Replicas;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.deploy.PlanView.Field;
import dev.muster.manager.dashboard.view.service.ReleasesView;
import dev.muster.manager.dashboard.view.service.ServiceView;
import dev.muster.manager.dashboard.view.service.Timeline;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.rpc.UserRole;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every form of a service that has only a name and an image. Clients send it without a mode, or with an empty one. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ServiceFormsTest {
    private final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private final Map<String, String> session = cluster.signIn(manager);
    private final ServiceSpec.Builder spec = ServiceSpec.newBuilder();

    ServiceFormsTest(boolean hasMode) {
        spec.getAnnotationsBuilder().setName("db");
        spec.getTaskBuilder().getContainerBuilder().setImage("postgres:15");
        if (hasMode) {
            spec.getReplicatedBuilder();
        }
    }

    @BeforeEach
    void create() {
        cluster.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
    }

    private Service db() {
        return cluster.state().serviceNamed("db").orElseThrow();
    }

    private ReleasesView releases() {
        return ReleasesView.of(PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now), db());
    }

    /** Asks for the plan, and applies it. */
    private String change(Map<String, String> typed) {
        var fields = new TreeMap<>(typed);
        fields.put("planned", RenderedForm.fields(post("plan-change", typed)).getOrDefault("planned", ""));
        return post("change", fields);
    }

    private String post(String action, Map<String, String> typed) {
        cluster.now = cluster.now.plusSeconds(5);
        // As in the editor, the name of a stack comes before its file.
        var fields = new LinkedHashMap<>(ServiceView.fields(db()));
        fields.putAll(new TreeMap<>(typed).reversed());
        return Managers.post(manager, session, action, fields);
    }

    @Test
    void theFormsStartAtOneTask() {
        assertThat(Managers.ask(manager, "GET", "/view/services/db", session, "")
                        .answer())
                .contains("name=\"replicas\" min=\"0\" value=\"1\"")
                .doesNotContain("name=\"replicas\" min=\"0\" value=\"0\"");
        assertThat(Managers.ask(manager, "GET", "/view/services", session, "").answer())
                .contains("data-set-replicas=\"1\"");
    }

    @Test
    void aChangeTouchesOnlyWhatWasSent() {
        assertThat(change(Map.of("limit-memory", "64M"))).contains("db is changed");
        change(Map.of("limit-cpu", "1"));
        spec.getTaskBuilder()
                .getResourcesBuilder()
                .getLimitsBuilder()
                .setMemoryBytes(64 << 20)
                .setNanoCpus(1_000_000_000);
        assertThat(db().getSpec()).isEqualTo(spec.build());
        assertThat(change(Map.of("image", "postgres:15", "replicas", "1"))).contains("This changes nothing");
    }

    @Test
    void anotherImageDoesNotKeepThePlatformsOfTheOldOne() {
        spec.getTaskBuilder().getPlacementBuilder().addPlatformsBuilder().setArchitecture("amd64");
        var update = UpdateServiceRequest.newBuilder()
                .setId("db")
                .setVersion(db().getMeta().getVersion());
        cluster.control.services().update(update.setSpec(spec).build());

        change(Map.of("image", "postgres:16"));

        assertThat(db().getSpec().getTask().getPlacement().getPlatformsList()).isEmpty();
    }

    @Test
    void scalingChangesOnlyTheNumberOfTasks() {
        post("scale", Map.of("replicas", "2", "image", "other", "more", "A=1", "memory", "64M"));
        spec.getReplicatedBuilder().setReplicas(2);
        assertThat(db().getSpec()).isEqualTo(spec.build());
    }

    @Test
    void aRespondersFormsKeepTheValuesThatAreHiddenFromThem() {
        change(Map.of("env.new1.name", "PASSWORD", "env.new1.value", "swordfish"));
        var gate = new Gate(_ -> new HttpCaller("ann", UserRole.RESPONDER, "192.0.2.1"));
        var router = Actions.addTo(new Router(gate), () -> cluster.control, () -> {});
        for (String action : List.of("scale", "restart", "resume")) {
            var fields = new TreeMap<>(ServiceView.fields(db()));
            fields.put("replicas", "3");
            var exchange = new AskedExchange(
                    "POST",
                    "/do/" + action,
                    Map.of(),
                    new JsonMapper().valueToTree(fields).toString());
            assertThatCode(() -> router.handle(exchange)).as(action).doesNotThrowAnyException();
        }
        spec.getReplicatedBuilder().setReplicas(3);
        spec.getTaskBuilder().setForceUpdate(1).getContainerBuilder().addEnv("PASSWORD=swordfish");
        assertThat(db().getSpec()).isEqualTo(spec.build());
    }

    /** The router lets the responder reach every form, so only the check in {@code Calls} is left. */
    @ParameterizedTest
    @CsvSource({
        "change, changing image needs the role deployer",
        "add-user, needs the role admin",
        "invite, needs the role admin"
    })
    void callsRefuseARespondersFormThatItsRouteHasLetThrough(String action, String reason) {
        var responder = new HttpCaller("ann", UserRole.RESPONDER, "192.0.2.1");
        var router = new Router((_, exchange, handler) -> handler.handle(exchange.by(responder)));
        Actions.addTo(router, () -> cluster.control, () -> {});
        var fields = new TreeMap<>(ServiceView.fields(db()));
        fields.putAll(
                action.equals("change")
                        ? Map.of("image", "other")
                        : Map.of("user", "eve", "role", "admin", "password", ""));
        var exchange = new AskedExchange(
                "POST",
                "/do/" + action,
                Map.of(),
                new JsonMapper().valueToTree(fields).toString());
        long version = cluster.state().version();

        assertThatThrownBy(() -> router.handle(exchange))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        HttpFailure.class,
                        refusal -> assertThat(refusal.status()).isEqualTo(403));
        assertThat(cluster.state().version()).isEqualTo(version);
    }

    @Test
    void restartRollbackAndRemovalWork() {
        assertThat(post("restart", Map.of())).contains("being replaced");
        assertThat(Replicas.of(db().getSpec())).isEqualTo(1);
        post("rollback", Map.of());
        assertThat(db().getSpec()).isEqualTo(spec.build());
        assertThat(post("remove-service", Map.of("name", "db"))).contains("db is removed");
    }

    @Test
    void scalingToZeroNeedsAConfirmationAndCanBeUndone() {
        assertThat(post("scale", Map.of("replicas", "0"))).contains("Scaling to 0 stops db");
        assertThat(post("plan-change", Map.of("replicas", "0"))).contains("Save and stop all tasks");
        assertThat(Replicas.of(db().getSpec())).isEqualTo(1);
        assertThat(post("scale", Map.of("replicas", "0", "stop", "1"))).contains("Back to 1");
        assertThat(Replicas.of(db().getSpec())).isZero();
        assertThat(ServiceView.previous(db())).isEqualTo("1 task");
    }

    @Test
    void theHistoryShowsChangesOfReplicas() {
        post("scale", Map.of("replicas", "3"));
        change(Map.of("replicas", "2", "image", "postgres:16"));
        assertThat(ServiceView.previous(db())).isEqualTo("15 with 3 tasks");
        assertThat(releases().revisions().getFirst().fields())
                .containsExactly(
                        new Field("image", "postgres:15", "postgres:16"), new Field("deploy.replicas", "3", "2"));
        assertThat(releases().timeline().events())
                .extracting(Timeline.Event::text)
                .contains("Scaled from 1 to 3, by root", "Scaled from 3 to 2, by root")
                .noneMatch(says -> says.startsWith("Settings"));
    }

    @Test
    void aRevisionAfterARollbackIsComparedWithWhatWasRunning() {
        change(Map.of("image", "busybox:1.36"));
        assertThat(ServiceView.previous(db())).isEqualTo("postgres:15");
        post("rollback", Map.of());
        change(Map.of("env.new1.name", "LEVEL", "env.new1.value", "debug"));
        post("restart", Map.of());
        assertThat(releases().revisions().get(1).fields())
                .containsExactly(new Field("environment.LEVEL", "not set", "set"));
    }

    private List<String> failures() {
        return cluster.state().audit().values().stream()
                .filter(entry -> entry.getCategory() == AuditEntry.Category.FAILURE)
                .map(entry -> entry.getAction() + " " + AuditText.objects(entry) + " " + entry.getResult())
                .toList();
    }

    @Test
    void aRejectedFormIsRecordedWithItsObject() {
        post("change", Map.of("limit-memory", "much"));
        post("scale", Map.of("replicas", "0"));
        post("remove-service", Map.of("name", "typo"));
        post("remove-services", Map.of("services", db().getId() + ":1 gone:2", "name", "typo"));
        post("create-network", Map.of("name", "back", "subnet", "wide"));
        post("deploy", Map.of("stack", "shop", "previewed", "", "file", "#".repeat(100_000)));
        post("add-user", Map.of("user", "ann", "role", "king", "password", ""));
        post("remove-volume", Map.of("volume", "notes", "name", "typo"));
        post("rotate-root", Map.of("name", "typo"));
        String invalid = " failed: invalid or not possible";
        assertThat(failures())
                .containsExactly(
                        "Change service db" + invalid,
                        "Scale service db" + invalid,
                        "RemoveService service db" + invalid,
                        "RemoveServices service db, service gone" + invalid,
                        "CreateNetwork network back" + invalid,
                        "ApplyStack stack shop failed: conflict",
                        "AddUser user ann" + invalid,
                        "RemoveVolume volume notes" + invalid,
                        "RotateRoot " + invalid);
    }

    @Test
    void anUntouchedFormIsNotRecorded() {
        var before = cluster.state().audit();
        assertThat(change(Map.of())).contains("This changes nothing");
        assertThat(post("scale", Map.of("replicas", "1"))).contains("This changes nothing");
        assertThat(cluster.state().audit()).isEqualTo(before);
    }
}
