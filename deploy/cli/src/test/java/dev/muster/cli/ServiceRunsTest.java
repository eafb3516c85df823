package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ReleaseCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceRunsTest {
    private static final String JOB = """
        { id: "sid" spec { annotations { name: "job" } replicated_job {} }
          job_status { iteration: 2 schedule { next_at { seconds: 3600 }
            results { iteration: 1 result: COMPLETE due_at { seconds: 60 } started_at {} ended_at { seconds: 5 } }
            results { iteration: 2 result: TIMED_OUT user: "ann" started_at {} ended_at { seconds: 90 } } } } }""";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void answers() {
        daemon.on(ControlCalls.getService(), "service " + JOB);
        daemon.on(ControlCalls.listServices(), "services " + JOB);
        daemon.on(ReleaseCalls.runJob(), "service " + JOB);
        daemon.on(ControlCalls.updateService(), "");
        daemon.on(ControlCalls.listNodes(), "");
        daemon.on(ControlCalls.listTasks(), "");
    }

    @Test
    void runEndsWithTheResultOfItsOwnRun() {
        Run run = daemon.run("service run job");
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("run 2 timed out\n");
    }

    @Test
    void aSkippedRunIsNewerThanTheRunThatCausedIt() {
        daemon.on(ControlCalls.getService(), """
            service { job_status { schedule {
              results { result: SKIPPED due_at { seconds: 120 } }
              results { result: COMPLETE started_at { seconds: 60 } }
              results { result: SKIPPED due_at { seconds: 240 } }
              current { started_at { seconds: 180 } } } } }""");
        assertThat(daemon.run("service history --runs --format {{.Result}} job").out())
                .isEqualTo("skipped\nrunning\nskipped\ncomplete\n");
    }

    @Test
    void theLogsOfARunAreThoseOfItsTasks() {
        daemon.on(ControlCalls.listTasks(), """
            tasks { id: "a" node_id: "n" job_iteration: 2 status { state: TASK_COMPLETE } }
            tasks { id: "b" node_id: "n" job_iteration: 2 status { state: TASK_FAILED } }
            tasks { id: "gone" node_id: "n" job_iteration: 1 status { state: TASK_ORPHANED } }""");
        daemon.stream(ControlCalls.serviceLogs(), "{}");

        assertThat(daemon.run("service logs --run 2 job")).isEqualTo(new Run(0, "", ""));
        assertThat(daemon.request(ControlCalls.serviceLogs()).body().substring(5))
                .isEqualTo(Messages.message(
                                "selector { task_ids: ['b', 'a'] } options { stdout: true stderr: true }",
                                ServiceLogsRequest.class)
                        .toByteString());
        assertThat(daemon.run("service logs --run 1 job").err()).startsWith("run 1 has no logs: the last 5 runs");
        assertThat(daemon.run("service logs --run 3 job").err()).startsWith("job job has no run 3");
        assertThat(daemon.run("service history --runs --format {{.Logs}} job").out())
                .isEqualTo("2 tasks\nnone\n");
    }

    @Test
    void anUpdateWaitsForNoRun() {
        assertThat(daemon.run("service update --force job").out()).isEqualTo("job\nnext run at 1970-01-01T01:00:00Z\n");
    }

    @Test
    void theListShowsTheNextRunAndTheHistoryTheResults() {
        assertThat(daemon.run("service ls --format {{.Replicas}}").out())
                .isEqualTo("0/0 (last run timed out) (next run 1970-01-01T01:00:00Z)\n");
        assertThat(daemon.run("service history --runs --format {{.Due}},{{.Duration}},{{.Result}} job")
                        .out())
                .isEqualTo("by ann,1m30s,timed out\n1970-01-01T00:01:00Z,5s,complete\n");
    }
}
