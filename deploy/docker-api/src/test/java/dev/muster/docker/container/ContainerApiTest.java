package dev.muster.docker.container;

import static dev.muster.worker.task.TaskLab.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.LogStream;
import dev.muster.api.Mount;
import dev.muster.api.NodeProblem;
import dev.muster.api.RestartPolicy;
import dev.muster.api.TaskSpec;
import dev.muster.api.TaskState;
import dev.muster.api.TmpfsOptions;
import dev.muster.api.container.ContainerIds;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpServer;
import dev.muster.rpc.UserRole;
import dev.muster.worker.container.Containers;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskLab;
import dev.muster.worker.usage.HostUsage;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two replicas of service web run, over HTTP and with a fake runtime. */
@Timeout(60)
@Tag("kernel")
class ContainerApiTest {
    private static final String FIRST = ContainerIds.of(TaskLab.id(1));
    private static final String NAME = "web.1." + TaskLab.id(1);

    @TempDir
    Path directory;

    private TaskLab lab;
    private TaskControllers controllers;
    private HttpServer server;
    private Client client;
    private volatile UserRole role = UserRole.ADMIN;

    @BeforeEach
    void run() {
        lab = new TaskLab(directory).withNetworks();
        controllers = new TaskControllers(lab.services, new TaskLab.Reports());
        controllers.assign(task(1, RestartPolicy.Condition.ANY));
        controllers.assign(task(2, RestartPolicy.Condition.NONE));
        await("both run", () -> Stream.of(1, 2).allMatch(this::runs));
        var api = new ContainerApi(
                new Containers(lab.services, () -> controllers, Optional.empty()),
                new HostUsage(Path.of("/proc"), directory));
        server = new HttpServer(exchange -> api.handle(asked(exchange)));
        client = new Client(directory.resolve("s"));
        server.listen(client.socket());
    }

    private boolean runs(int number) {
        return controllers
                .status(TaskLab.id(number))
                .filter(status -> status.getState() == TaskState.TASK_RUNNING)
                .isPresent();
    }

    private static AssignedTask task(int number, RestartPolicy.Condition condition) {
        return TaskLab.task(
                number,
                TaskState.TASK_RUNNING,
                TaskSpec.newBuilder()
                        .setContainer(TaskLab.container()
                                .addArgs("sleep")
                                .addArgs("100")
                                .addMounts(Mount.newBuilder()
                                        .setType(Mount.Type.TMPFS)
                                        .setTarget("/fast")
                                        .setTmpfs(TmpfsOptions.newBuilder().setSizeBytes(4096)))
                                .addEnv("KEY=word"))
                        .setRestart(RestartPolicy.newBuilder().setCondition(condition))
                        .build());
    }

    private Exchange asked(Exchange exchange) {
        return exchange.at(exchange.path(), Map.of("api-version", "1.51")).by(new HttpCaller("ann", role, ""));
    }

    @AfterEach
    void stop() {
        server.close();
        controllers.close();
        lab.close();
    }

    @Test
    void aPausedContainerIsAProblemOfItsTaskAlsoAfterARestartOfTheDaemon() {
        var problem = NodeProblem.newBuilder()
                .setTaskId(TaskLab.id(1))
                .setMessage("container " + NAME + " is paused: run 'muster unpause " + NAME + "' on its node")
                .build();
        await("it runs", () -> controllers.status(TaskLab.id(1)).orElseThrow().getState() == TaskState.TASK_RUNNING);
        client.post("/containers/" + NAME + "/pause", "");
        assertThat(controllers.problems()).containsExactly(problem);

        controllers.close();
        controllers = new TaskControllers(lab.services, new TaskLab.Reports());
        controllers.assign(task(1, RestartPolicy.Condition.ANY));
        await("the pause is found", () -> !controllers.problems().isEmpty());
        assertThat(controllers.problems()).containsExactly(problem);
        assertThat(controllers.status(TaskLab.id(1)).orElseThrow().getState()).isEqualTo(TaskState.TASK_RUNNING);

        client.post("/containers/" + NAME + "/unpause", "");
        assertThat(controllers.problems()).isEmpty();
    }

    @Test
    void aPausedContainerThatIsStoppedIsNoProblem() {
        client.post("/containers/" + NAME + "/pause", "");
        client.post("/containers/" + NAME + "/stop?t=0", "");
        assertThat(controllers.problems()).isEmpty();
    }

    private static String filters(String json) {
        return "/containers/json?filters=" + URLEncoder.encode(json, StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}|2",
                "{'name':{'web.1':true}}|1",
                "{'name':['^/web']}|2",
                "{'label':['com.docker.swarm.service.name=web','com.docker.swarm.task']}|2",
                "{'label':['com.docker.swarm.service.name=db']}|0",
                "{'status':['exited']}|0",
                "{'is-task':['false']}|0",
                "{'name':[null]}|2",
                "{'status':['paused','running']}|2",
                "{'ancestor':['busybox:1']}|2",
                "{'ancestor':['busybox:2']}|0",
                "{'health':['none'],'is-task':['true']}|2",
            })
    void listsWhatTheFiltersLeave(String filters, int number) {
        var answer = client.get(filters(filters.replace('\'', '"')));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body().split("\"Id\":", -1)).hasSize(number + 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{'colour':['red']}", "{'status':['odd']}", "{'is-task':['odd']}", "{'name':['(']}", "3"})
    void refusesFiltersThatThereAreNot(String filters) {
        assertThat(client.get(filters(filters.replace('\'', '"'))).status()).isEqualTo(400);
    }

    @Test
    void findsAContainerByWhatUsersCallIt() {
        for (var reference : new String[] {FIRST, FIRST.substring(0, 12), NAME, "web.1", TaskLab.id(1)}) {
            assertThat(client.get("/containers/" + URLEncoder.encode(reference, StandardCharsets.UTF_8) + "/json")
                            .body())
                    .as(reference)
                    .contains("\"Id\":\"" + FIRST, "\"Name\":\"/" + NAME, "\"Running\":true", "KEY=word");
        }
        assertThat(client.get("/containers/nobody/json"))
                .isEqualTo(new Client.Answer(404, "{\"message\":\"No such container: nobody\"}"));
    }

    @Test
    void viewersSeeNoValuesOfVariables() {
        role = UserRole.VIEWER;
        assertThat(client.get("/containers/web.1/json").body())
                .contains("KEY=(hidden)")
                .doesNotContain("word");
    }

    @Test
    void logsComeInFramesWithTheirTimes() {
        lab.logs.write(FIRST, LogStream.LOG_STDERR, "oops\n");
        assertThat(client.get("/containers/web.1/logs?stderr=1&timestamps=1").body())
                .contains("\u0002\0\0\0\0\0\0$1970-01-01T00:00:01.000000000Z oops\n");
        assertThat(client.get("/containers/web.1/logs").status()).isEqualTo(400);
    }

    @Test
    void aLongLineHasOneTimestamp() {
        lab.logs.write(FIRST, LogStream.LOG_STDOUT, "x".repeat(16_384));
        lab.logs.write(FIRST, LogStream.LOG_STDOUT, "rest\n");
        lab.logs.write(FIRST, LogStream.LOG_STDOUT, "next\n");
        assertThat(client.get("/containers/web.1/logs?stdout=1&timestamps=1").body())
                .contains("Z xxx", "rest\n", "Z next\n")
                .doesNotContain("Z rest");
    }

    @Test
    void stopAndWaitBothReturnWhenTheContainerEnds() {
        assertThat(client.post("/containers/web.1/kill?signal=odd", "").status())
                .isEqualTo(400);
        assertThat(client.post("/containers/web.1/stop?t=0", "").status()).isEqualTo(204);
        assertThat(client.post("/containers/web.1/wait", "").body()).contains("{\"StatusCode\":137}");
        await("it is cleared away", () -> lab.runtime.find(FIRST).isEmpty());
        assertThat(client.post("/containers/web.1/stop", "").status()).isEqualTo(304);
        assertThat(client.post("/containers/web.1/kill", "").status()).isEqualTo(409);
        assertThat(client.post("/containers/web.1/start", "").status()).isEqualTo(501);
        assertThat(client.get(filters("{\"exited\":[\"137\"]}")).body()).contains(FIRST, "Exited (137) ");
    }

    @Test
    void aRestartFailsTheTaskSoThatItsServiceReplacesIt() {
        assertThat(client.post("/containers/web.1/restart?t=0", "").status()).isEqualTo(204);
        await(
                "it has failed",
                () -> controllers.status(TaskLab.id(1)).orElseThrow().getState() == TaskState.TASK_FAILED);
        assertThat(controllers.status(TaskLab.id(1)).orElseThrow().getErr()).isEqualTo("restarted by ann");
        var refused = client.post("/containers/web.2/restart", "");
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.body()).contains("--restart-condition none");
        assertThat(controllers.running()).containsOnlyKeys(TaskLab.id(2));
    }

    @Test
    void statsHaveTheCurrentAndThePreviousSample() {
        assertThat(client.get("/containers/web.1/stats?stream=0").body())
                .contains(
                        "\"total_usage\":10000000", "\"precpu_stats\":{\"cpu_usage\"", "\"op\":\"read\",\"value\":4096")
                .doesNotContain("\"preread\":\"0001");
        assertThat(client.get("/containers/web.1/stats?stream=0&one-shot=1").body())
                .contains(
                        "\"precpu_stats\":{\"cpu_usage\":{\"total_usage\":0,",
                        "\"usage_in_usermode\":7000000",
                        "\"throttled_periods\":2");
    }

    @Test
    void theStatsOfAStoppedContainerHaveAllFields() {
        client.post("/containers/web.1/stop?t=0", "");
        assertThat(client.get("/containers/web.1/stats?stream=0").body())
                .contains("\"memory_stats\":{\"usage\":0,\"limit\":0,", "\"pids_stats\":{\"current\":0");
    }

    @Test
    void theDescriptionHasTheMountsAndVariablesThatWereSet() {
        assertThat(client.get("/containers/web.1/json").body())
                .contains(
                        "\"Mounts\":[{\"Type\":\"tmpfs\",\"Target\":\"/fast\",\"TmpfsOptions\":{\"SizeBytes\":4096}}]")
                .doesNotContain("HOSTNAME=");
    }
}
