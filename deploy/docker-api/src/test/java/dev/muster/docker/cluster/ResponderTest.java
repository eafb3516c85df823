package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the role responder can do to a service, by reading its spec and sending it back, as clients do. */
class ResponderTest {
    private static final JsonMapper JSON = new JsonMapper();

    private final ControlFixture fixture = new ControlFixture();
    private final Router router = new Router(new Gate(_ -> new HttpCaller("ann", UserRole.RESPONDER, "192.0.2.1")));

    @BeforeEach
    void createService() {
        new ClusterRoutes(() -> fixture.control, NodeNetworks.NONE, () -> fixture.now).addTo(router);
        var spec = ControlFixture.spec("db", "postgres");
        spec.getTaskBuilder().getContainerBuilder().addEnv("WORD=hunter2");
        fixture.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
    }

    private Service stored() {
        return fixture.state().serviceNamed("db").orElseThrow();
    }

    private String ask(String method, String target, String body) throws IOException {
        var exchange = new AskedExchange(method, target, Map.of("Content-Type", "application/json"), body);
        router.handle(exchange.at(exchange.path(), Map.of(DockerRequest.API_VERSION, "1.51")));
        return exchange.answer();
    }

    private void update(String query, Consumer<ObjectNode> change) throws IOException {
        var shown = ask("GET", "/services/db", "");
        assertThat(shown).doesNotContain("hunter2");
        var spec = (ObjectNode) JSON.readTree(shown).path("Spec");
        change.accept(spec);
        ask("POST", "/services/db/update?version=" + stored().getMeta().getVersion() + query, spec.toString());
    }

    @Test
    void seesNoValueInAnyPartOfALongList() throws IOException {
        for (int i = 1; i < 500; i++) {
            var spec = stored().getSpec().toBuilder();
            spec.getAnnotationsBuilder().setName("db" + i);
            fixture.control
                    .services()
                    .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
        }
        assertThat(JSON.readTree(ask("GET", "/services", "")))
                .map(service ->
                        service.at("/Spec/TaskTemplate/ContainerSpec/Env/0").asText())
                .hasSize(500)
                .containsOnly("WORD=(hidden)");
    }

    @Test
    void scalesRestartsAndRollsBackWhileHiddenValuesStay() throws IOException {
        ServiceSpec.Builder expected = stored().getSpec().toBuilder();

        update("", spec -> spec.withObject("/Mode/Replicated").put("Replicas", 5));
        expected.getReplicatedBuilder().setReplicas(5);
        assertThat(stored().getSpec()).isEqualTo(expected.build());

        update("", spec -> spec.withObject("/TaskTemplate").put("ForceUpdate", 1));
        assertThat(stored().getSpec().getTask())
                .isEqualTo(expected.getTask().toBuilder().setForceUpdate(1).build());

        update(
                "&rollback=previous",
                spec -> spec.withObject("/TaskTemplate/ContainerSpec").put("Image", "other"));
        assertThat(stored().getSpec()).isEqualTo(expected.build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /TaskTemplate/ContainerSpec | Mounts | [{"Type":"bind","Source":"/srv","Target":"/srv"}] | volumes./srv
            /TaskTemplate/ContainerSpec | Image  | "other"                                           | image
            /TaskTemplate/ContainerSpec | Env    | ["WORD=other"]                                    | environment.WORD
            /TaskTemplate/ContainerSpec | Args   | ["sh"]                                            | command
            ''                          | Labels | {"com.docker.stack.namespace":"shop"}             | the name or the labels
            ''                          | Mode   | {"Global":{}}                                     | the mode
            """)
    void changesNothingElse(String parent, String field, String value, String named) throws IOException {
        var before = stored();
        var json = JSON.readTree(value);

        assertThatThrownBy(() -> update("", spec -> ((ObjectNode) spec.at(parent)).set(field, json)))
                .isInstanceOfSatisfying(
                        HttpFailure.class,
                        failure -> assertThat(failure.status()).isEqualTo(403))
                .hasMessageContaining(named + " needs the role " + (named.equals("image") ? "deployer" : "operator"));
        assertThat(stored()).isEqualTo(before);
    }
}
