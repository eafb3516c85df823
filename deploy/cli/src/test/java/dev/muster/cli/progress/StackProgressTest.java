package dev.muster.cli.progress;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.EndpointSpec;
import dev.muster.api.Service;
import dev.muster.api.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StackProgressTest {

    private static final String RUNNING =
            "slot: 1 node_id: \"n\" desired_state: TASK_RUNNING status { state: TASK_RUNNING }";
    private static final String FAILED = "slot: 1 node_id: \"n\" desired_state: TASK_SHUTDOWN"
            + " status { state: TASK_FAILED err: \"no such\\nfile\" timestamp { seconds: 1 } }";

    private static final Instant NOW = Instant.ofEpochSecond(100);

    private final ServiceProgress web = new ServiceProgress("s_web", false);
    private final ServiceProgress api = new ServiceProgress("s_api", false);

    private static Snapshot snapshot(String update, String... tasks) {
        Service service = message(
                "id: \"w\" spec { replicated { replicas: 1 } update { monitor { seconds: 1 } } }" + update,
                Service.class);
        return new Snapshot(
                service,
                List.of(tasks).stream().map(task -> message(task, Task.class)).toList(),
                Set.of("n"),
                false);
    }

    private static void observe(ServiceProgress course, Snapshot snapshot, long nanos) {
        course.observe(snapshot, nanos, NOW);
    }

    private View together() {
        return ServiceProgress.together(List.of(web, api), View.End.Failed::message);
    }

    private List<String> lines() {
        return together().lines().stream()
                .map(line -> line.title() + ": " + line.text())
                .toList();
    }

    @Test
    void showsALineForEachServiceAndEndsWithTheLast() {
        observe(web, snapshot("", RUNNING), 0);
        observe(api, snapshot("", FAILED), 0);
        assertThat(lines())
                .containsExactly(
                        "s_web: 1 out of 1 tasks, checking that they keep running",
                        "s_api: 0 out of 1 tasks, no such file");
        observe(web, snapshot("", RUNNING), 2_000_000_000L);
        assertThat(together().end()).isEmpty();
        observe(api, snapshot("", RUNNING), 2_000_000_000L);
        observe(api, snapshot("", RUNNING), 4_000_000_000L);
        assertThat(lines()).containsExactly("s_web: 1 out of 1 tasks, converged", "s_api: 1 out of 1 tasks, converged");
        assertThat(together().end()).contains(new View.End.Done(""));
    }

    @Test
    void saysWhatIsToBeKnownOfWhereTasksWerePlaced() {
        String noted = RUNNING + " placement_note: \"empty volume s_db\"";
        observe(web, snapshot("", noted, FAILED + " placement_note: \"earlier\""), 0);
        assertThat(lines()).first().asString().endsWith("checking that they keep running; empty volume s_db");
        assertThat(new Convergence(true).observe(snapshot("", noted), 0).lines())
                .last()
                .isEqualTo(new View.Line("note", "empty volume s_db"));
    }

    @Test
    void showsOnlyTheErrorOfThePreStartStepWhileItWaitsForIt() {
        String step = "id: 't' purpose: PRE_START status { state: TASK_PREPARING err: 'pull failed' }";
        Snapshot now = snapshot("pre_start { state: DUE task_id: 't' }", FAILED, step);
        assertThat(Snapshot.needsAllTasks(now.service())).isTrue();
        observe(web, now, 0);
        assertThat(lines()).first().isEqualTo("s_web: pre_start step 1 in task t: pull failed");
    }

    @Test
    void saysOnlyOnceThatPreStartHasNotStarted() {
        String task =
                "id: 'w' slot: 1 desired_state: TASK_RUNNING status { state: TASK_PENDING err: 'waits for pre_start'"
                        + " reason { code: WAITS_FOR_PRE_START } }";
        observe(web, snapshot("pre_start { state: DUE }", task), 0);
        assertThat(lines()).first().isEqualTo("s_web: pre_start step 1 has not started");
    }

    @Test
    void namesTheServicesWhoseUpdateStopped() {
        observe(web, snapshot("", RUNNING), 0);
        observe(api, snapshot("update_status { state: PAUSED message: \"m\" }", FAILED), 0);
        assertThat(together().end()).isEmpty();
        observe(web, snapshot("", RUNNING), 2_000_000_000L);
        assertThat(together().end()).contains(new View.End.Failed("s_api: service update paused: m", Optional.empty()));
    }

    @Test
    void aServiceThatFailedUntilAnotherOneWasUpIsWaitedFor() {
        String next = "slot: 1 node_id: \"n\" desired_state: TASK_READY status { state: TASK_READY }";
        String[] tasks = {
            FAILED + " id: \"1\"",
            FAILED + " id: \"2\"",
            FAILED + " id: \"3\"",
            next + " meta { created_at { seconds: 9 } }"
        };
        observe(api, snapshot("", tasks), 0);
        assertThat(api.ended()).isTrue();
        api.retry();
        assertThat(api.ended()).isFalse();
        observe(api, snapshot("", tasks), 1);
        assertThat(api.ended()).isFalse();
    }

    @Test
    void doesNotMonitorTasksThatHaveRunLongEnough() {
        ServiceProgress old = new ServiceProgress("s_old", true);
        observe(old, snapshot("", RUNNING.replace("TASK_RUNNING }", "TASK_RUNNING timestamp { seconds: 99 } }")), 0);
        assertThat(old.done()).isFalse();
        observe(old, snapshot("", RUNNING.replace("TASK_RUNNING }", "TASK_RUNNING timestamp { seconds: 9 } }")), 1);
        assertThat(old.done()).isTrue();
    }

    @Test
    void anEarlierPauseIsNoFailureIfAllReplicasAreUpToDate() {
        ServiceProgress old = new ServiceProgress("s_old", true);
        observe(old, snapshot("update_status { state: PAUSED }", RUNNING), 0);
        assertThat(old.done()).isTrue();
    }

    @Test
    void whenTheTimeIsOverItNamesWhatDoesNotRun() {
        observe(web, snapshot("", RUNNING), 0);
        observe(web, snapshot("", RUNNING), 2_000_000_000L);
        observe(api, snapshot("", FAILED), 0);
        assertThat(ServiceProgress.open(Duration.ofMinutes(2), List.of(web, api)))
                .isEqualTo("""
            These services have not converged within 2m0s. The deploy continues in the cluster.
            s_api: 0 out of 1 tasks, no such file\
            """);
    }

    @Test
    void theTaskThatPausedAnUpdateSaysWhy() {
        observe(web, snapshot("", RUNNING), 0);
        observe(web, snapshot("", RUNNING), 2_000_000_000L);
        observe(
                api,
                snapshot("update_status { state: PAUSED message: \"m\" } update_progress { failed_tasks: \"t\" }"),
                0);
        View view = ServiceProgress.together(List.of(web, api), failed -> failed.message() + failed.task());
        assertThat(view.end())
                .contains(new View.End.Failed("s_api: service update paused: mOptional[t]", Optional.empty()));
    }

    @Test
    void canariesEndTheWaitOnlyWhenTheyNeedAPersonAndTheStableTasksHaveStarted() {
        String trial = "update_status { state: UPDATING message: 'm' } canary { tasks: 1 waits_for_person: %s }";
        String canary = RUNNING + " purpose: CANARY";
        observe(web, snapshot(trial.formatted(false), RUNNING, canary), 0);
        observe(web, snapshot(trial.formatted(false), RUNNING, canary), 9_000_000_000L);
        assertThat(lines()).first().isEqualTo("s_web: 1 out of 1 canaries, 1 out of 1 stable tasks, m");
        assertThat(web.ended()).isFalse();
        observe(web, snapshot(trial.formatted(true), canary), 0);
        assertThat(web.ended()).isFalse();

        observe(web, snapshot(trial.formatted(true), FAILED, canary), 0);
        var dependent = message(
                "spec { dependencies { service: 's_web' } } update_status { state: UPDATING "
                        + " reason { code: WAITS_FOR_SERVICE subjects: 's_web' } }",
                Service.class);
        observe(api, new Snapshot(dependent, List.of(), Set.of(), false), 0);
        assertThat(together().end().orElseThrow())
                .isInstanceOfSatisfying(
                        View.End.Held.class,
                        held -> assertThat(held.message())
                                .contains("muster service promote", "s_api is waiting for the update of s_web."));
    }

    @Test
    void namesDnsrrWhenNoTaskBecomesHealthyForLong() {
        var starting = RUNNING.replace("TASK_RUNNING }", "TASK_STARTING timestamp { seconds: 9 } }");
        var plain = snapshot("", starting);
        var service = plain.service().toBuilder();
        service.getSpecBuilder().getTaskBuilder().addNetworksBuilder().setTarget("n");
        observe(web, new Snapshot(service.build(), plain.tasks(), Set.of("n"), false), 0);
        service.getSpecBuilder().getEndpointBuilder().setMode(EndpointSpec.Mode.DNSRR);
        observe(api, new Snapshot(service.build(), plain.tasks(), Set.of("n"), false), 0);

        assertThat(lines().getFirst()).endsWith("set endpoint_mode: dnsrr");
        assertThat(lines().getLast()).isEqualTo("s_api: 0 out of 1 tasks");
    }
}
