package dev.muster.worker.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.SwarmOrder;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.SwarmReport;
import dev.muster.api.TaskState;
import dev.muster.api.container.SwarmMarks;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("kernel")
class SwarmOrdersTest {
    private static final String REPLICATED = "{\"Replicated\": {\"Replicas\": 2}}";

    @AutoClose
    private DockerLab lab;

    private String stored = "";

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        lab = new DockerLab(directory, "");
        store(REPLICATED);
    }

    private void store(String mode) throws IOException {
        stored = "{\"Name\": \"web\", \"Mode\": " + mode
                + ", \"TaskTemplate\": {\"Placement\": {\"Constraints\": [\"node.id!=old\"]}}}";
        lab.specs.put("web", DockerEngine.JSON.readTree(stored));
    }

    private ObjectNode spec() {
        return (ObjectNode) lab.specs.get("web");
    }

    private SwarmReport.Entry order(Form form, boolean overwrite, String... constraints) {
        var entry = SwarmOrder.Entry.newBuilder()
                .setId("web")
                .setStoredSpec(stored)
                .addAllConstraints(List.of(constraints));
        return lab.docker
                .order(SwarmOrder.newBuilder()
                        .setForm(form)
                        .setOverwrite(overwrite)
                        .addServices(entry)
                        .build())
                .getServices(0);
    }

    private long updates() {
        return lab.requests.stream()
                .filter(request -> request.startsWith("POST"))
                .count();
    }

    @ParameterizedTest
    @ValueSource(strings = {REPLICATED, "{\"Global\": {}}"})
    void givesAServiceEachFormOnceAndRecognizesIt(String mode) throws IOException {
        store(mode);
        for (var form : List.of(Form.STOPPED, Form.PLACED, Form.STORED)) {
            assertThat(order(form, false, "node.id==a").getForm()).isEqualTo(form);
            long updates = updates();
            assertThat(order(form, false, "node.id==a").getForm()).isEqualTo(form);
            assertThat(order(Form.ANY, false).getForm()).isEqualTo(form);
            assertThat(updates()).isEqualTo(updates);
        }
        assertThat(spec()).isEqualTo(DockerEngine.JSON.readTree(stored));
        assertThat(order(Form.ANY, false).getTasks(0).getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(order(Form.REMOVED, false).getForm()).isEqualTo(Form.REMOVED);
        assertThat(order(Form.STORED, true).getForm()).isEqualTo(Form.REMOVED);
        assertThat(lab.specs).isEmpty();
    }

    @Test
    void aRollbackInDockerChangesNothingAlsoAfterAnInterruptedOrder() {
        for (var form : List.of(Form.STOPPED, Form.STORED)) {
            var before = spec();
            order(form, false);
            assertThat(lab.previousSpecs).isEqualTo(lab.specs);

            lab.previousSpecs.put("web", before);
            order(form, false);
            assertThat(lab.previousSpecs).isEqualTo(lab.specs);
        }
    }

    @Test
    void aStoppedServiceIsInNoStackAndThatOfAnEarlierVersionIsRecognized() throws IOException {
        stored = spec().set("Labels", DockerEngine.JSON.readTree("{\"com.docker.stack.namespace\": \"shop\"}"))
                .toString();
        spec().withObject("/Mode/Replicated").put("Replicas", 0);
        assertThat(order(Form.ANY, false).getForm()).isEqualTo(Form.STOPPED);

        order(Form.STOPPED, false);

        assertThat(spec().path("Labels")).hasToString("{\"dev.muster.moved\":\"shop\"}");
        assertThat(spec().at("/TaskTemplate/Placement/Constraints/1").asText()).isEqualTo(SwarmMarks.NOWHERE);
        spec().withObject("/Mode/Replicated").put("Replicas", 5);
        order(Form.STORED, false);
        assertThat(spec()).hasToString(stored);
    }

    @Test
    void aServiceThatWasCreatedAnewIsStoppedWithItsOwnSettings() {
        lab.specs.put("anew", ((ObjectNode) lab.specs.remove("web")).put("Changed", true));
        var order = SwarmOrder.newBuilder().setForm(Form.STOPPED).setByName(true);
        order.addServicesBuilder().setId("web").setStoredSpec(stored);

        lab.docker.order(order.build());
        lab.docker.order(order.build());

        assertThat(updates()).isEqualTo(2);
        assertThat(lab.specs.get("anew").has("Changed")).isTrue();
        assertThat(lab.specs.get("anew").at("/Mode/Replicated/Replicas").asInt(-1))
                .isZero();
    }

    @Test
    void replacesTheConstraintsThatItHasAdded() {
        order(Form.PLACED, false, "node.id==a");

        order(Form.PLACED, false, "node.id!=b", "node.id!=c");

        assertThat(spec().at("/TaskTemplate/Placement/Constraints"))
                .extracting(JsonNode::asText)
                .containsExactly("node.id!=old", "node.id!=b", "node.id!=c");
    }

    @Test
    void onlyReportsAChangedServiceUnlessItMayOverwriteIt() {
        spec().putNull("Labels").putObject("UpdateConfig").put("Delay", 0).put("Order", "");
        assertThat(order(Form.ANY, false).getForm()).isEqualTo(Form.STORED);
        spec().withArray("/TaskTemplate/Placement/Constraints").add("node.role==worker");

        assertThat(order(Form.STOPPED, false).getForm()).isEqualTo(Form.ANY);
        assertThat(order(Form.REMOVED, false).getForm()).isEqualTo(Form.ANY);
        assertThat(updates()).isZero();

        assertThat(order(Form.STOPPED, true).getForm()).isEqualTo(Form.STOPPED);
        assertThat(spec().at("/Mode/Replicated/Replicas").asInt(-1)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "500, The swarm does not have a leader, UNAVAILABLE, does not have a leader",
        "400, update out of sequence, UNAVAILABLE, out of sequence",
        "503, This node is not a swarm manager. Manager is being prepared, UNAVAILABLE, being prepared",
        "503, This node is not a swarm manager., FAILED_PRECONDITION, docker node ls",
        "503, Swarm is encrypted and needs to be unlocked, FAILED_PRECONDITION, docker swarm unlock",
        "400, port is in use, FAILED_PRECONDITION, port is in use"
    })
    void saysWhetherARepetitionMayHelp(int status, String message, RpcCode code, String words) {
        lab.failure = Optional.of(Map.entry(status, message));

        assertThatThrownBy(() -> order(Form.ANY, false))
                .isInstanceOfSatisfying(
                        RpcFailure.class, failure -> assertThat(failure.code()).isEqualTo(code))
                .hasMessageContaining(words);
    }

    @Test
    void doesNotTakeItsOwnDaemonForDocker() throws IOException {
        var socket = lab.directory.resolve("docker.sock");
        Files.createSymbolicLink(lab.tasks.services.socket(), socket);
        assertThatThrownBy(() -> order(Form.STOPPED, false)).hasMessageContaining("is Muster's own socket");

        Files.delete(socket);
        assertThatThrownBy(() -> order(Form.STOPPED, false)).hasMessageContaining("check that it is running");
        assertThat(lab.requests).isEmpty();
    }
}
