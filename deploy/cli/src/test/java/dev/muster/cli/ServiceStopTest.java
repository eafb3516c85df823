package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ServiceStopTest {
    private static final String STOPPED = """
        id: "sid" spec { annotations { name: "web" } global {} }
        stopped { by: "ann" at { seconds: 60 } } update_status { state: PAUSED }""";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private void stoppedWith(String tasks) {
        daemon.on(ControlCalls.getService(), "service { " + STOPPED + " }");
        daemon.on(ControlCalls.stopService(), "");
        daemon.on(ControlCalls.startService(), "");
        daemon.on(ControlCalls.updateService(), "");
        daemon.on(ControlCalls.listNodes(), "");
        daemon.on(ControlCalls.listTasks(), tasks);
    }

    @Test
    void stopSucceedsWhenAllTasksHaveEnded() {
        stoppedWith("tasks { node_id: 'n1' status { state: TASK_SHUTDOWN } }");
        Run run = daemon.run("service stop web");
        assertThat(run.status()).isZero();
        assertThat(run.out()).isEqualTo("web\nweb: stopped\n");
    }

    @Test
    void stopFailsIfATaskIsLeftOnANodeThatIsDown() {
        stoppedWith("tasks { node_id: 'n1' status { state: TASK_RUNNING } }");
        Run run = daemon.run("service stop web");
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).contains("tasks on nodes that are down may still run");
        assertThat(daemon.run("service stop -d web").status()).isZero();
    }

    @Test
    void startFailsIfTheServiceIsStoppedAgain() {
        stoppedWith("");
        assertThat(daemon.run("service start web").err()).isEqualTo("web: the service was stopped again\n");
    }

    @Test
    void anUpdateDoesNotWaitForAStoppedService() {
        stoppedWith("");
        Run run = daemon.run("service update --force web");
        assertThat(run.status()).isZero();
        assertThat(run.out()).isEqualTo("web\nstopped: no task is started\n");
    }

    @Test
    void theListSaysWhoHasStoppedItAndWhen() {
        daemon.on(ControlCalls.listServices(), "services { " + STOPPED + " }");
        assertThat(daemon.run("service ls --format {{.Replicas}}").out())
                .isEqualTo("0/0 (stopped by ann at 1970-01-01T00:01:00Z)\n");
    }
}
