package dev.muster.manager.control.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.ContainerSpec;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.GetServiceResponse;
import dev.muster.api.ListTasksResponse;
import dev.muster.api.NodeVolume;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.http.HttpCaller;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VisibleTest {
    private static final HttpCaller VIEWER = new HttpCaller("ann", UserRole.VIEWER, "192.0.2.1");
    private static final HttpCaller OPERATOR = new HttpCaller("bob", UserRole.OPERATOR, "192.0.2.1");

    private static TaskSpec task(String... env) {
        return TaskSpec.newBuilder()
                .setContainer(ContainerSpec.newBuilder().setImage("web").addAllEnv(List.of(env)))
                .build();
    }

    private static String shownJson(String json) throws IOException {
        var exchange = new AskedExchange();
        Visible.to(VIEWER, exchange).respond(200, "application/json", json.getBytes(StandardCharsets.UTF_8));
        return exchange.answer();
    }

    @Test
    void viewersSeeTheNamesOfVariablesAlone() {
        var spec = ServiceSpec.newBuilder().setTask(task("WORD=swordfish=1", "EMPTY"));
        var answer = GetServiceResponse.newBuilder()
                .setService(Service.newBuilder().setSpec(spec).setPreviousSpec(spec))
                .build();

        assertThat(Visible.to(VIEWER, answer).getService().getPreviousSpec().getTask())
                .isEqualTo(task("WORD=(hidden)", "EMPTY"));
        assertThat(Visible.to(VIEWER, answer).toString()).doesNotContain("swordfish");
        assertThat(Visible.to(OPERATOR, answer)).isEqualTo(answer);
    }

    @Test
    void viewersDoNotSeeThemInWhatTasksWereMadeOfEither() {
        var answer = ListTasksResponse.newBuilder()
                .putRevisions(
                        "1", ServiceRevision.newBuilder().setTask(task("A=b")).build())
                .build();

        assertThat(Visible.to(VIEWER, answer).getRevisionsOrThrow("1").getTask())
                .isEqualTo(task("A=(hidden)"));
    }

    @Test
    void dockersClientsSeeNoMore() throws IOException {
        var json = "[{\"Spec\":{\"Env\":[\"WORD=%s\"],\"Labels\":{\"a\":\"b\"}}}]";
        var mapper = new ObjectMapper();

        assertThat(mapper.readTree(shownJson(json.formatted("swordfish"))))
                .isEqualTo(mapper.readTree(json.formatted("(hidden)")));
    }

    @Test
    void onlyAdminsSeeJoinTokens() {
        var answer = GetClusterResponse.newBuilder()
                .setWorkerToken("w")
                .setManagerToken("m")
                .build();

        assertThat(Visible.to(HttpCaller.ROOT, answer)).isEqualTo(answer);
        assertThat(Visible.to(OPERATOR, answer)).isEqualTo(GetClusterResponse.getDefaultInstance());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            username=u,password=swordfish,vers=3 | username=u,password=(hidden),vers=3
            pass=sword,,fish,ro                  | pass=(hidden),ro
            PASSWORD2=swordfish                  | PASSWORD2=(hidden)
            user=u%swordfish,ro                  | user=u%(hidden),ro
            name=u,secret=swordfish              | name=u,secret=(hidden)
            //u:swordfish@nas/share              | //u:(hidden)@nas/share
            addr=nas,bypass=1                    | addr=nas,bypass=1
            """)
    void viewersSeeNoPasswordsInMountOptions(String options, String shown) throws IOException {
        assertThat(Visible.to(VIEWER, mounting(options))).isEqualTo(mounting(shown));
        assertThat(Visible.to(OPERATOR, mounting(options))).isEqualTo(mounting(options));

        var volume = NodeVolume.newBuilder().putOptions("o", options).build();
        assertThat(Visible.to(VIEWER, volume).getOptionsMap()).isEqualTo(Map.of("o", shown));

        var json = "{\"Mounts\":[{\"VolumeOptions\":{\"DriverConfig\":{\"Options\":{\"o\":\"%s\"}}}}]}";
        var mapper = new ObjectMapper();
        assertThat(mapper.readTree(shownJson(json.formatted(options))))
                .isEqualTo(mapper.readTree(json.formatted(shown)));
    }

    private static TaskSpec mounting(String options) {
        var task = task().toBuilder();
        task.getContainerBuilder()
                .addMountsBuilder()
                .getVolumeBuilder()
                .getDriverBuilder()
                .putOptions("o", options);
        return task.build();
    }

    @Test
    void onlyAdminsSeeClientsAndWaitingNotifications() {
        var answer = GetClusterResponse.newBuilder();
        answer.getClusterBuilder().addApiClientsBuilder().setName("robot");
        answer.getClusterBuilder().getNotificationsBuilder().addQueue("web is down");
        assertThat(Visible.to(OPERATOR, answer.build()).toString()).doesNotContain("robot", "web is down");
    }
}
