package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ReleaseCalls;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ServiceCanaryTest {
    private static final String WEB = """
        id: 'sid' revision: 2 previous_revision: 1
        spec { annotations { name: 'web' labels { key: 'muster.canary' value: 'tasks=1' } } replicated { replicas: 1 } }
        """;
    private static final String WAITING = """
        update_status { state: UPDATING message: 'on trial' }
        canary { run: 2 tasks: 1 waits_for_person: true counts { requests: 200 errors: 3 stable_requests: 900 } }""";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private void web(String status) {
        String service = "service { " + WEB + status + " }";
        String task = "tasks { service_name: 'web' slot: 1 desired_state: TASK_RUNNING status { state: TASK_RUNNING }";
        daemon.on(ControlCalls.getService(), service)
                .on(ControlCalls.updateService(), service)
                .on(ReleaseCalls.promoteService(), service)
                .on(ControlCalls.listNodes(), "")
                .on(ControlCalls.listTasks(), task + "}" + task + " purpose: CANARY }");
    }

    @Test
    void aFlagSetsItsLabelAndAnEmptyOneRemovesIt() {
        web("");
        daemon.run("service update -d --canary= --schedule-options late=1h web");
        assertThat(daemon.sent(ControlCalls.updateService())
                        .getSpec()
                        .getAnnotations()
                        .getLabelsMap())
                .isEqualTo(Map.of("muster.schedule.options", "late=1h"));
    }

    @Test
    void anUpdateReturnsWithWhatToType() {
        web(WAITING);
        assertThat(daemon.run("service update --force web")).isEqualTo(new Run(0, """
            web
            overall progress: 1 out of 1 canaries, 1 out of 1 stable tasks
            canary: on trial
            """, """
            web is not updated yet: its canaries are waiting for promotion.
              canary, revision 2: requests 200, errors 3 (1.5%)
              stable, revision 1: requests 900, errors 0
            To continue the update: muster service promote web
            To remove the canaries: muster service rollback web
            """));
        assertThat(daemon.run("service update -q --force web").err()).contains("not updated yet");
    }

    @Test
    void aRollbackBetweenTwoPollsFailsTheUpdateWithItsReason() {
        web("update_status { state: ROLLBACK_COMPLETED rollback_cause: 'too many errors' }");
        Run run = daemon.run("service update --force web");
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).contains("service rolled back: too many errors");
    }

    @Test
    void aRequestedRollbackSucceedsAlthoughItLeavesNoPreviousSpec() {
        web("update_status { state: ROLLBACK_COMPLETED rollback_requested: true }");
        daemon.on(
                ControlCalls.listTasks(),
                "tasks { slot: 1 desired_state: TASK_RUNNING status { state: TASK_RUNNING } }");
        assertThat(daemon.run("service rollback -q web")).isEqualTo(new Run(0, "web\n", ""));
    }

    @Test
    void nothingAdvisesPromotingAFailingCanary() {
        web(WAITING.replace("requests: 200 errors: 3", "requests: 2 errors: 2"));

        assertThat(daemon.run("service update --force web").err())
                .startsWith("web is not updated yet: the canary fails 2 of 2 requests.")
                .contains("muster service rollback web")
                .doesNotContain("promot");
        assertThat(daemon.run("service ps web").err())
                .contains("muster service rollback web")
                .doesNotContain("promot");
        var declined = daemon.onTerminal("service promote -d web", "");
        assertThat(declined.status()).isEqualTo(1);
        assertThat(declined.out()).contains("the canary fails 2 of 2 requests").endsWith("Promote anyway? [y/N] ");
        assertThat(daemon.onTerminal("service promote -d --yes web", ""))
                .isEqualTo(daemon.run("service promote -d web"))
                .isEqualTo(
                        new Run(
                                0,
                                "web\n",
                                "WARNING: the canary fails 2 of 2 requests, and the promotion gives its version to all tasks.\n"));
    }

    @Test
    void promoteNamesTheTrial() {
        web(WAITING);
        assertThat(daemon.run("service promote -d web")).isEqualTo(new Run(0, "web\n", ""));
        assertThat(daemon.sent(ReleaseCalls.promoteService()))
                .isEqualTo(message("id: 'sid' run: 2", PromoteServiceRequest.class));
    }

    @Test
    void psShowsTheOwnImageOfAHook() {
        web("");
        daemon.on(ControlCalls.listTasks(), """
            tasks { service_id: 'sid' service_name: 'web' revision: 2 slot: 1 }
            tasks { service_id: 'sid' service_name: 'web' revision: 2 slot: 1 purpose: PRE_START }
            revisions { key: 'sid.2' value { task { container { image: 'web:2' hooks { pre_start { image: 'db:1' } } } } } }
            """);
        assertThat(daemon.run("service ps --format {{.Name}},{{.Image}} web").out())
                .isEqualTo("web.1,web:2\nweb.1 (pre_start),db:1\n");
    }

    @Test
    void psMarksCanariesAndComparesTheRevisions() {
        web(WAITING);
        Run run = daemon.run("service ps --format {{.Name}} web");
        assertThat(run.out()).isEqualTo("web.1\nweb.1 (canary)\n");
        assertThat(run.err())
                .contains(
                        "canary, revision 2: requests 200, errors 3 (1.5%)\n",
                        "stable, revision 1: requests 900, errors 0\n");
    }
}
