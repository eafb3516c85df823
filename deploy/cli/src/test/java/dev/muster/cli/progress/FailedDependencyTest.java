package dev.muster.cli.progress;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Service;
import dev.muster.api.Task;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A deploy in which an application waits for a migration, and a third service is still on its way. */
class FailedDependencyTest {
    private static final String ONCE = "replicated { replicas: 1 } task { restart { condition: NONE } }";
    private static final String JOB = "replicated_job {} task { restart { condition: NONE } }";

    private static Snapshot snapshot(String name, String spec, String rest, String task) {
        return new Snapshot(
                message("spec { annotations { name: \"" + name + "\" } " + spec + " } " + rest, Service.class),
                List.of(message("id: \"t\" slot: 1 " + task, Task.class)),
                Set.of("n"),
                false);
    }

    private static final Snapshot APP = snapshot(
            "app",
            "dependencies { service: \"migrate\" condition: COMPLETED }",
            "",
            "desired_state: TASK_RUNNING status { state: TASK_PENDING err: \"waits for migrate to complete\""
                    + " reason { code: WAITS_FOR_SERVICE subjects: 'migrate' } }");

    private static ServiceProgress migration(boolean unchanged) {
        var course = new ServiceProgress("migrate", unchanged);
        course.neededBy(APP.service());
        return course;
    }

    private static void observe(ServiceProgress course, Snapshot snapshot, long seconds) {
        course.observe(snapshot, seconds * 1_000_000_000L, Instant.ofEpochSecond(1000));
    }

    @ParameterizedTest
    @CsvSource({
        ONCE + ", '', false",
        ONCE + ", update_status { state: PAUSED }, false",
        ONCE + ", '', true",
        JOB + ", '', false",
        JOB + ", '', true"
    })
    void aFailedMigrationEndsTheWait(String spec, String update, boolean unchanged) {
        var migrate = migration(unchanged);
        var app = new ServiceProgress("app", unchanged);
        var failed = snapshot(
                "migrate",
                spec,
                update,
                "node_id: \"n\" desired_state: TASK_SHUTDOWN status { state: TASK_FAILED err: \"exit 1\" }");
        observe(app, APP, 0);
        observe(migrate, failed, 0);
        observe(migrate, failed, 3);

        var view = ServiceProgress.together(
                List.of(app, migrate, new ServiceProgress("slow", false)), View.End.Failed::message);

        assertThat(view.end()).contains(new View.End.Failed("""
            migrate: task migrate.1 has failed, and will not be retried: exit 1
            See `muster service ps --no-trunc migrate`.
            app: waits for migrate, which has failed
            To run it again unchanged: muster service update --force migrate\
            """, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongMigrationIsDoneOnlyWhenItHasCompleted(boolean unchanged) {
        var migrate = migration(unchanged);
        String task = "node_id: \"n\" desired_state: TASK_RUNNING status { state: TASK_RUNNING }";
        observe(migrate, snapshot("migrate", ONCE, "", task), 0);
        observe(migrate, snapshot("migrate", ONCE, "", task), 60);
        assertThat(migrate.ended()).isFalse();
        observe(migrate, snapshot("migrate", ONCE, "", task.replace("RUNNING }", "COMPLETE }")), 61);
        assertThat(migrate.done()).isTrue();
    }

    @Test
    void afterARollbackOnlyADeployTriesAgain() {
        var migrate = migration(false);
        var app = new ServiceProgress("app", false);
        String status = "update_status { state: ROLLBACK_COMPLETED } pre_start { state: ROLLED_BACK }";
        observe(app, APP, 0);
        observe(migrate, snapshot("migrate", ONCE, status, ""), 0);

        assertThat(ServiceProgress.together(List.of(app, migrate), _ -> "rolled back")
                        .end())
                .contains(new View.End.Failed("""
                    migrate: rolled back
                    app: waits for migrate, which has failed
                    To retry the new version of migrate, deploy again.\
                    """, Optional.empty()));
    }

    private static ServiceProgress stopped(String name, boolean unchanged) {
        var progress = new ServiceProgress(name, unchanged);
        var service = message(
                "spec { replicated { replicas: 2 } } stopped {} update_status { state: PAUSED }", Service.class);
        observe(progress, new Snapshot(service, List.of(), Set.of("n"), false), 0);
        return progress;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoppedServiceIsNotWaitedForAndIsNotCalledConverged(boolean unchanged) {
        var view = ServiceProgress.together(List.of(stopped("db", unchanged)), View.End.Failed::message);
        assertThat(view.lines()).containsExactly(new View.Line("db", "stopped: no task is started"));
        assertThat(view.end()).contains(new View.End.Done(""));
    }

    @Test
    void aStoppedDependencyFailsTheWaitWhenTheOtherServicesAreDone() {
        var migrate = stopped("migrate", true);
        var app = new ServiceProgress("app", false);
        observe(app, APP, 0);
        var withSlow = List.of(app, migrate, new ServiceProgress("slow", false));
        assertThat(ServiceProgress.together(withSlow, View.End.Failed::message).end())
                .isEmpty();

        assertThat(ServiceProgress.together(List.of(app, migrate), View.End.Failed::message)
                        .end())
                .contains(new View.End.Failed(
                        "app: waits for migrate, which is stopped\nTo start it: muster service start migrate",
                        Optional.empty()));
    }
}
