package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackDiffTest {

    private static final String FILE = "services: {web: {image: nginx}}";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void aManager() {
        daemon.on(NodeCalls.nodeInfo(), "control_available: true");
        daemon.on(ControlCalls.listServices(), "");
    }

    private void answers(String actions) {
        daemon.on(ControlCalls.applyStack(), actions);
    }

    @Test
    void theLossesComeFirstAndAreAllThatAScriptIsToldOfADeploy() {
        answers("""
            actions { action: UPDATE kind: KIND_SERVICE name: "s_web" }
            consequences { type: ROUTE_ENDS loss: true text: "a.test is no longer served" }
            consequences { type: ROUTE_BEGINS text: "b.test is routed to s_web" }
            consequences { type: TASKS text: "s_web: 1 task restarts" }
            """);

        assertThat(daemon.run("stack diff -c - s", FILE).out())
                .startsWith("! a.test is no longer served\n  b.test is routed to s_web\n\n~ service s_web\n");
        assertThat(daemon.run("stack deploy -d -c - s", FILE).err()).isEqualTo("! a.test is no longer served\n");
    }

    @Test
    void tellsEachFieldAndWhichTasksRestart() {
        String digest = "@sha256:0123456789abcdef";
        answers("""
            actions { action: UPDATE kind: KIND_CONFIG name: "s_conf" changes { field: "content" before: "1 bytes" after: "2 bytes" } }
            actions { action: UNCHANGED kind: KIND_SERVICE name: "s_same" }
            actions {
              action: UPDATE kind: KIND_SERVICE name: "s_web"
              changes { field: "image" before: "nginx:1%1$s" after: "nginx:2%1$s" }
              changes { field: "command" after: "[a\\nb\\033]" }
              changes { field: "environment.LEVEL" before: "" after: "" hidden: true }
              changes { field: "environment.NEW" after: "" hidden: true }
              changes { field: "ports.80:80/tcp" before: "ingress" }
              tasks {
                replaced: "s_web.1" replaced: "s_web.2" replaced: "s_web.3" replaced_total: 3 started: 1
                update { parallelism: 2 delay { seconds: 10 } order: START_FIRST }
              }
            }
            actions {
              action: UPDATE kind: KIND_SERVICE name: "s_db"
              changes { field: "image" before: "db:1%1$s" after: "db:1@sha256:f123456789abcdef" }
              tasks { replaced: "s_db.1" replaced_total: 1 update { parallelism: 1 } }
            }
            actions { action: REMOVE kind: KIND_SERVICE name: "s_old" tasks { stopped: 2 } }
            actions { action: CREATE kind: KIND_SERVICE name: "s_job" tasks { started: 2 waits_for: "s_db" pre_start: true } }
            warnings: "w"
            """.formatted(digest));
        assertThat(daemon.run("stack diff -c - s", FILE)).isEqualTo(new Run(1, """
            ~ config s_conf
                ~ content: 1 bytes -> 2 bytes
            ~ service s_web
                ~ image: nginx:1 -> nginx:2
                + command: [a\\nb\\u001b]
                ~ environment.LEVEL: changed
                + environment.NEW
                - ports.80:80/tcp: ingress
                3 tasks restart (2 at a time, 10s apart, new ones start first): s_web.1, s_web.2, s_web.3; 1 task starts
            ~ service s_db
                ~ image: db:1@sha256:0123456789ab -> db:1@sha256:f123456789ab
                1 task restarts (old ones stop first): s_db.1
            - service s_old
                2 tasks stop
            + service s_job
                2 tasks start; pre_start has to succeed first; new tasks wait for s_db

            1 to create, 3 to update, 1 to remove; 4 tasks restart, 3 start, 2 stop. 2 services start updating at the same time.
            """, "w\n"));
        assertThat(daemon.sent(ControlCalls.applyStack()).getDryRun()).isTrue();
    }

    @Test
    void jsonHasALineForEachChange() {
        answers("""
            actions {
              action: UPDATE kind: KIND_SERVICE name: "s_web"
              changes { field: "environment.A" before: "1" }
              tasks { replaced: "s_web.1" replaced_total: 1 update { parallelism: 1 } }
            }
            actions { action: CREATE kind: KIND_NETWORK name: "s_net" }
            consequences { type: TASKS object: "s_web" service: "s_web" text: "s_web: 1 task restarts" }
            consequences { type: TASKS object: "other" service: "other" text: "other: 1 task restarts" }
            """);
        String lines = """
            {"Action":"update","Kind":"service","Name":"s_web",\\
            "Changes":[{"Field":"environment.A","Before":"1","After":null,"Hidden":false}],\\
            "Tasks":{"Restarted":1,"Started":0,"Stopped":0,"WaitFor":[],"PreStart":false,"Canaries":0,"Order":["s_web.1"],"Parallelism":1,"Delay":"0s","StartFirst":false},\\
            "Consequences":[{"Type":"tasks","Object":"s_web","Loss":false,"Text":"s_web: 1 task restarts"}]}
            {"Action":"create","Kind":"network","Name":"s_net","Changes":[]}
            """.replace("\\\n", "");
        assertThat(daemon.run("stack diff --format json -c - s", FILE)).isEqualTo(new Run(1, lines, ""));
        assertThat(daemon.run("stack deploy --dry-run --format json -c - s", FILE))
                .isEqualTo(new Run(0, lines, ""));
    }

    @Test
    void exitCodesAreThoseOfDiff() {
        answers("actions { action: UNCHANGED kind: KIND_SERVICE name: \"s_web\" }");
        assertThat(daemon.run("stack diff -c - s", FILE)).isEqualTo(new Run(0, "", ""));
        assertThat(daemon.run("stack deploy --dry-run -c - s", FILE))
                .isEqualTo(new Run(0, "Nothing would change\n", ""));
        assertThat(daemon.run("stack diff -c - s", "services: 1").status()).isEqualTo(2);
        assertThat(daemon.run("stack diff -c -", FILE).status()).isEqualTo(2);
        daemon.refuse(ControlCalls.applyStack(), 500, "internal", "no leader");
        assertThat(daemon.run("stack diff -c - s", FILE).status()).isEqualTo(2);
        assertThat(daemon.run("stack diff --help").out()).contains("Exit codes:\n  0    a deploy would change nothing");
    }

    /** A stack whose only service has this status and these tasks. */
    private Run deploys(String flags, String service, String tasks) {
        answers("actions { action: UPDATE kind: KIND_SERVICE name: \"s_web\" id: \"w\" }");
        daemon.on(ControlCalls.getService(), "service { id: \"w\" " + service + " }");
        daemon.on(ControlCalls.listNodes(), "");
        daemon.on(ControlCalls.listTasks(), tasks);
        return daemon.run(("stack deploy -q " + flags).strip() + " -c - s", FILE);
    }

    @Test
    void aDeployThatCannotConvergeSaysWhyWithTheLastOutput() {
        daemon.stream(
                ControlCalls.serviceLogs(),
                "{}",
                message("messages { line: \"no config\" }", ServiceLogsResponse.class));
        daemon.on(ControlCalls.getTask(), "task { status { err: \"exit 3\" } }");
        Run run = deploys(
                "", "update_status { state: PAUSED message: \"m\" } update_progress { failed_tasks: \"t\" }", "");
        assertThat(run.status()).isOne();
        assertThat(run.err())
                .isEqualTo("s_web: service update paused: m\nIts error: exit 3\nIts last output:\n  no config\n");
    }

    @ParameterizedTest
    @CsvSource({
        "FAILED, UNKNOWN, 'No new tasks will start. To retry: muster service update --force s_web'",
        "ROLLED_BACK, ROLLBACK_COMPLETED, The update was rolled back."
    })
    void aFailedPreStartFailsTheDeployWithItsLastOutput(String hook, String update, String advice) {
        daemon.stream(
                ControlCalls.serviceLogs(), "{}", message("messages { line: 'no table' }", ServiceLogsResponse.class));
        daemon.on(ControlCalls.getTask(), "task { purpose: PRE_START }");
        Run run = deploys(
                "",
                "spec { annotations { name: 's_web' } } update_status { state: " + update + " } pre_start { state: "
                        + hook + " task_id: 't' err: 'why' }",
                "");
        assertThat(run.status()).isOne();
        assertThat(run.err()).isEqualTo("s_web: why\n" + advice + "\nIts last output:\n  no table\n");
    }

    @Test
    void theTimeToWaitIsBounded() {
        Run run = deploys("--timeout 1ms", "", "");
        assertThat(run.status()).isEqualTo(124);
        assertThat(run.err()).isEqualTo("""
            These services have not converged within 1ms. The deploy continues in the cluster.
            s_web: 0 out of 1 tasks
            """);
        assertThat(deploys("--timeout 0s", "", "").err()).isEqualTo("--timeout must be greater than 0\n");
        assertThat(deploys("-d --timeout 1s", "", "").err()).startsWith("--timeout and --detach cannot be combined");
    }

    @Test
    void aChangeOfLeaderDoesNotEndTheWaiting() {
        var asked = new AtomicInteger();
        answers("actions { action: UPDATE kind: KIND_SERVICE name: \"s_web\" id: \"w\" }");
        daemon.on(ControlCalls.getService(), """
            service { id: "w" spec { replicated { replicas: 0 } update { monitor { nanos: 1 } } } }
            """);
        daemon.raw(
                ControlCalls.listTasks(),
                _ -> asked.incrementAndGet() <= 2
                        ? FakeDaemon.refusal(503, "unavailable", "no leader")
                        : FakeDaemon.ok("application/proto", new byte[0]));
        assertThat(daemon.run("stack deploy -q -c - s", FILE).status()).isZero();
        assertThat(asked.get()).isGreaterThan(2);
    }
}
