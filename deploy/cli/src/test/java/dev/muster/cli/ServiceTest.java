package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GetServiceRequest;
import dev.muster.api.GetServiceResponse;
import dev.muster.api.GetTaskRequest;
import dev.muster.api.GetTaskResponse;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.console.Console;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private static final String CURRENT = """
        id: "sid" meta { version: 9 }
        spec {
          annotations { name: "web" labels { key: "a" value: "1" } }
          task {
            container {
              image: "nginx:1@sha256:0" args: "x" env: "A=1" env: "B=2" labels { key: "c" value: "1" }
              mounts { type: VOLUME source: "v" target: "/v" } hosts: "1.2.3.4 h" capability_add: "CAP_KILL"
              secrets { secret_name: "s" secret_id: "i" file { name: "s" } }
            }
            placement { constraints: "node.role == worker" platforms { os: "linux" } }
            networks { target: "net1" }
            force_update: 2
          }
          replicated { replicas: 2 }
          endpoint { ports { target_port: 80 published_port: 80 } }
        }
        """;

    private void tasks() {
        daemon.on(ControlCalls.getService(), "service { id: \"sid\" }");
        daemon.on(ControlCalls.listNodes(), "nodes { id: \"n1\" description { hostname: \"alpha\" } }");
        daemon.on(ControlCalls.listTasks(), """
            tasks { id: "t1aaaaaaaaaaaaaaaaaaaaaaa" service_id: "sid" service_name: "web" revision: 1 slot: 1 node_id: "n1" desired_state: TASK_RUNNING
                    meta { created_at { seconds: 200 } } status { state: TASK_RUNNING timestamp { seconds: 1772366340 } host_ports { target_port: 80 published_port: 8080 } } }
            tasks { id: "t0aaaaaaaaaaaaaaaaaaaaaaa" service_id: "sid" service_name: "web" revision: 1 slot: 1 node_id: "n1" desired_state: TASK_SHUTDOWN
                    meta { created_at { seconds: 100 } } status { state: TASK_FAILED timestamp { seconds: 1772362800 } err: "task: non-zero exit (137): killed by somebody" } }
            revisions { key: "sid.1" value { task { container { image: "nginx:1@sha256:0" } } } }
            """);
    }

    @Test
    void psShowsTheNewestTaskOfASlotFirst() {
        tasks();
        assertThat(daemon.run("service ps web")).isEqualTo(new Run(0, """
            ID             NAME        IMAGE     NODE      DESIRED STATE   CURRENT STATE                ERROR                                             PORTS
            t1aaaaaaaaaa   web.1       nginx:1   alpha     Running         Running about a minute ago                                                     *:8080->80/tcp
            t0aaaaaaaaaa    \\_ web.1   nginx:1   alpha     Shutdown        Failed about an hour ago     "task: non-zero exit (137): killed by somebody"  \s
            """, ""));
        assertThat(daemon.run(
                                "service ps --no-trunc --no-resolve --format {{.Name}}_{{.Node}}_{{.Image}}_{{.Error}} web")
                        .out())
                .isEqualTo("""
                    sid.1 n1 nginx:1@sha256:0\s
                    sid.1 n1 nginx:1@sha256:0 "task: non-zero exit (137): killed by somebody"
                    """);
        assertThat(daemon.run("service ps -q web").out())
                .isEqualTo("t1aaaaaaaaaaaaaaaaaaaaaaa\nt0aaaaaaaaaaaaaaaaaaaaaaa\n");
    }

    @Test
    void psShowsWhatIsToBeKnownOfWhereATaskWasPlacedUnlessItFailed() {
        daemon.on(ControlCalls.getService(), "service { id: \"sid\" }");
        daemon.on(ControlCalls.listTasks(), """
            tasks { slot: 1 placement_note: "empty volume db" }
            tasks { slot: 2 placement_note: "empty volume db" status { err: "no such file" } }
            """);
        assertThat(daemon.run("service ps --no-resolve --format {{.Error}} db").out())
                .isEqualTo("\"empty volume db\"\n\"no such file\"\n");
    }

    @Test
    void psNamesServicesThatAreMissing() {
        daemon.refuse(ControlCalls.getService(), 404, "not_found", "service gone not found");
        assertThat(daemon.run("service ps gone")).isEqualTo(new Run(1, "", "no such service: gone\n"));
    }

    @Test
    void removePrintsTheNames() {
        daemon.raw(
                ControlCalls.removeService(),
                request -> request.read(RemoveServiceRequest.parser()).getId().equals("bad")
                        ? FakeDaemon.refusal(404, "not_found", "service bad not found")
                        : FakeDaemon.ok("application/proto", new byte[0]));
        assertThat(daemon.run("service remove a bad b"))
                .isEqualTo(new Run(1, "a\nb\n", "Error response from daemon: service bad not found\n"));
    }

    @Test
    void logsNameTheTaskAndItsNode() {
        tasks();
        daemon.stream(
                ControlCalls.serviceLogs(),
                "{}",
                message("""
                    messages { context { service_id: "sid" task_id: "t1aaaaaaaaaaaaaaaaaaaaaaa" node_id: "n1" } timestamp { seconds: 1 nanos: 5 } stream: LOG_STDOUT line: "hello\\n" attributes { key: "b" value: "2" } attributes { key: "a" value: "1" } }
                    messages { context { service_id: "sid" task_id: "t1aaaaaaaaaaaaaaaaaaaaaaa" node_id: "n1" } stream: LOG_STDERR line: "oops" }
                    """, ServiceLogsResponse.class),
                message("warning: \"node n9 is not available\"", ServiceLogsResponse.class));
        Run run = daemon.run("service logs --tail 5 --since 2026-01-01T00:00:00Z web");
        assertThat(run.out()).isEqualTo("web.1.t1aaaaaaaaaa@alpha    | hello\n");
        assertThat(run.err())
                .isEqualTo("web.1.t1aaaaaaaaaa@alpha    | oops\n"
                        + "warning: incomplete log stream. some logs could not be retrieved for the following"
                        + " reasons: node n9 is not available\n");
        ServiceLogsRequest request = ServiceLogsRequest.newBuilder()
                .setSelector(message("service_ids: \"sid\"", dev.muster.api.LogSelector.class))
                .setOptions(message(
                        "stdout: true stderr: true tail: 5 since { seconds: 1767225600 }",
                        dev.muster.api.LogOptions.class))
                .build();
        assertThat(daemon.request(ControlCalls.serviceLogs()).body().substring(5))
                .isEqualTo(request.toByteString());
        assertThat(daemon.run("service logs -t --details --no-task-ids --no-resolve web")
                        .out())
                .isEqualTo("1970-01-01T00:00:01.000000005Z sid.1@n1    | a=1,b=2 hello\n");
        assertThat(daemon.run("service logs --raw web").out()).isEqualTo("hello\n");
    }

    @Test
    void logsAreSearchedOnTheNodes() {
        tasks();
        daemon.stream(
                ControlCalls.serviceLogs(),
                "{}",
                message("searched: true", ServiceLogsResponse.class),
                message("""
                    messages { line: "a\\n" near: true apart: true } messages { line: "hit\\n" }
                    messages { line: "hit again\\n" apart: true }
                    """, ServiceLogsResponse.class));
        assertThat(daemon.run("service logs --raw -g hit --context 1 --until 2026-01-01T00:00:00Z web"))
                .isEqualTo(new Run(0, "a\nhit\n--\nhit again\n", ""));
        assertThat(daemon.request(ControlCalls.serviceLogs()).body().substring(5))
                .isEqualTo(ServiceLogsRequest.newBuilder()
                        .setSelector(message("service_ids: \"sid\"", dev.muster.api.LogSelector.class))
                        .setOptions(message(
                                "stdout: true stderr: true until { seconds: 1767225600 } pattern: \"hit\" around: 1",
                                dev.muster.api.LogOptions.class))
                        .build()
                        .toByteString());
    }

    @Test
    void logsRefuseFlagsThatDoNotGoTogether() {
        tasks();
        assertThat(daemon.run("service logs --context 1 web").err()).contains("add --grep");
        assertThat(daemon.run("service logs -f --until 5m web").err()).contains("cannot be combined");
    }

    /** On a terminal both streams end in one place. */
    @Test
    void logsOfBothStreamsAreReadInTheOrderInWhichTheyWereWritten() {
        daemon.on(ControlCalls.getService(), "service {" + CURRENT + "}");
        daemon.stream(ControlCalls.serviceLogs(), "{}", message("""
            messages { stream: LOG_STDOUT line: "1\\n" } messages { stream: LOG_STDERR line: "2\\n" }
            messages { stream: LOG_STDOUT line: "3\\n" } messages { stream: LOG_STDERR line: "4\\n" }
            """, ServiceLogsResponse.class));
        var terminal = new ByteArrayOutputStream();
        var console = new Console(
                new PrintStream(new BufferedOutputStream(terminal), false, StandardCharsets.UTF_8),
                new PrintStream(new BufferedOutputStream(terminal), false, StandardCharsets.UTF_8),
                new ByteArrayInputStream(new byte[0]),
                Console.Terminal.NONE,
                Map.of("MUSTER_HOST", daemon.host()),
                daemon.directory(),
                () -> Run.NOW,
                System::nanoTime);
        assertThat(Muster.run(List.of("service", "logs", "--raw", "web"), console))
                .isZero();
        assertThat(terminal.toString(StandardCharsets.UTF_8)).isEqualTo("1\n2\n3\n4\n");
    }

    @ParameterizedTest
    @CsvSource({"web.1, t1aaaaaaaaaaaaaaaaaaaaaaa t0aaaaaaaaaaaaaaaaaaaaaaa", "web.1.t7, t7"})
    void logsTakeNamesAsTheyAreDisplayed(String name, String tasks) {
        tasks();
        daemon.raw(
                ControlCalls.getService(),
                request -> request.read(GetServiceRequest.parser()).getId().equals("web")
                        ? FakeDaemon.ok(message("service { id: \"sid\" }", GetServiceResponse.class))
                        : FakeDaemon.refusal(404, "not_found", "no such service"));
        daemon.raw(
                ControlCalls.getTask(),
                request -> request.read(GetTaskRequest.parser()).getId().equals("t7")
                        ? FakeDaemon.ok(message("task { id: \"t7\" }", GetTaskResponse.class))
                        : FakeDaemon.refusal(404, "not_found", "no such task"));
        daemon.stream(ControlCalls.serviceLogs(), "{}");
        assertThat(daemon.run("service logs " + name).status()).isZero();
        assertThat(daemon.request(ControlCalls.serviceLogs()).body().toStringUtf8())
                .contains(tasks.split(" "));
        assertThat(daemon.run("service logs web.9")).isEqualTo(new Run(1, "", "no such task or service: web.9\n"));
    }

    @Test
    void aNumberOfCpusIsADecimal() {
        assertThat(daemon.run("service create --limit-cpu 500m nginx").err())
                .startsWith("invalid argument \"500m\" for \"--limit-cpu\" flag: failed to parse 500m as a rational"
                        + " number (expected a decimal such as 0.5)");
    }

    @Test
    void logsOfATaskAndOfNothing() {
        daemon.refuse(ControlCalls.getService(), 404, "not_found", "service t not found");
        daemon.refuse(ControlCalls.getTask(), 404, "not_found", "task t not found");
        assertThat(daemon.run("service logs t")).isEqualTo(new Run(1, "", "no such task or service: t\n"));
        daemon.on(ControlCalls.getTask(), "task { id: \"tid\" } revision { task { container { tty: true } } }");
        assertThat(daemon.run("service logs t").err()).isEqualTo("tty service logs only supported with --raw\n");
        daemon.stream(ControlCalls.serviceLogs(), "{}");
        assertThat(daemon.run("service logs --raw t").status()).isZero();
        assertThat(daemon.run("service logs --raw --tail x t").err()).startsWith("invalid --tail \"x\"");
        assertThat(daemon.run("service logs --raw --since x t").err()).startsWith("invalid value for \"since\": \"x\"");
    }

    @Test
    void inspectPrintsForPeople() {
        daemon.on(ControlCalls.getService(), "service {" + CURRENT + "}");
        daemon.on(ControlCalls.listNetworks(), "networks { id: \"net1\" spec { annotations { name: \"front\" } } }");
        assertThat(daemon.run("service inspect --pretty web").out()).isEqualTo("""

            ID:	sid
            Name:	web
            Labels:
             a=1
            Service Mode:	Replicated
             Replicas:	2
            Placement:
             Constraints:	[node.role == worker]
            UpdateConfig:
             Parallelism:	1
             On failure:	pause
             Monitoring Period:	5s
             Max failure ratio:	0
             Update order:	stop-first
            RollbackConfig:
             Parallelism:	1
             On failure:	pause
             Monitoring Period:	5s
             Max failure ratio:	0
             Rollback order:	stop-first
            ContainerSpec:
             Image:	nginx:1@sha256:0
             Args:	x
             Env:	A=1 B=2
            Capabilities:
             Add:	CAP_KILL
            Mounts:
             Target:	/v
              Source:	v
              ReadOnly:	false
              Type:	volume
            Secrets:
             Target:	s
              Source:	s
            Resources:
            Networks:	front
            Endpoint Mode:	vip
            """);
        daemon.json("/services/web?insertDefaults=true", "{\"ID\":\"sid\"}");
        assertThat(daemon.run("service inspect --format {{.ID}} web").out()).isEqualTo("sid\n");
        assertThat(daemon.run("service inspect --pretty --format x web").status())
                .isEqualTo(1);
    }

    @Test
    void prettyShowsNoUpdateConfigOfJobs() {
        for (String mode : List.of("replicated_job", "global_job")) {
            daemon.on(ControlCalls.getService(), "service { spec { " + mode + " {} } }");
            assertThat(daemon.run("service inspect --pretty job").out())
                    .contains("Job")
                    .doesNotContain("UpdateConfig", "RollbackConfig");
        }
    }
}
