package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Dependency;
import dev.muster.api.HealthProblem;
import dev.muster.api.NodeState;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.storage.FilledVolumes;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the rollback of a stack does with jobs, migrations and volumes. */
class RollbackDataScenarioTest extends StackScenario {
    @Test
    void runsNoMigrationAndSaysThatOneHasRun() {
        for (var version : List.of("ends", "ends-too")) {
            var api = service("api", "after-" + version);
            Specs.addPreStart(api).setImage(version);
            deploy(
                    version,
                    api,
                    Specs.image(Specs.service("shop_job"), version)
                            .setReplicatedJob(ReplicatedJobMode.getDefaultInstance()));
        }
        var before = Set.copyOf(cluster.state().tasks().keySet());
        cluster.always(() -> assertThat(cluster.state().tasks().values())
                .filteredOn(task -> !before.contains(task.getId()))
                .allMatch(task -> task.getServiceName().equals("shop_api") && !Hooks.isPreStart(task)));
        assertThat(String.join("\n", rollBack(0, false).getPlan().getWarningsList()))
                .contains(
                        "since deploy 1: pre_start or a job had to run in shop_api and shop_job",
                        "shop_job is not changed");
        assertThat(images("api")).containsExactly("after-ends", "after-ends");
        assertThat(history()).containsExactly("1 succeeded", "2 succeeded", "3 succeeded");
    }

    @Test
    void runsNoJobThatWasPrunedOrHasGotASchedule() {
        var job = ReplicatedJobMode.getDefaultInstance();
        deploy(
                "one",
                Specs.image(Specs.service("shop_seed"), "ends").setReplicatedJob(job),
                Specs.image(Specs.service("shop_report"), "ends").setReplicatedJob(job));
        deploy("one", Specs.image(Specs.scheduled("shop_report", "@yearly", "overlap=replace"), "ends"));
        var before = cluster.state().tasks().keySet();
        assertThat(rollBack(0, false).getPlan().getWarningsList())
                .containsExactlyInAnyOrder(
                        "shop_seed is not restored, because it would run again",
                        "shop_report is not changed, because a rollback would run it again");
        assertThat(cluster.state().tasks().keySet()).isSubsetOf(before);
    }

    private static ServiceSpec.Builder migration(String image) {
        return Specs.image(Specs.service("shop_job"), image).setReplicatedJob(ReplicatedJobMode.getDefaultInstance());
    }

    private static ServiceSpec.Builder afterMigration(String image) {
        return service("api", image)
                .addDependencies(
                        Dependency.newBuilder().setService("shop_job").setCondition(Dependency.Condition.COMPLETED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackToARollbackLeavesItsJobAloneToo(boolean pruned) {
        deploy("one", afterMigration("v1"), migration("ends"));
        for (var version : List.of("v2", "v3")) {
            if (pruned) {
                deploy("one", service("api", version));
            } else {
                deploy("one", afterMigration(version), migration(version.equals("v2") ? "ends-too" : "ends"));
            }
            var runs = runsOfTheJob();

            assertThat(rollBack(0, false).getPlan().getWarningsList())
                    .anyMatch(warning ->
                            warning.startsWith(pruned ? "shop_job is not restored" : "shop_job is not changed"));
            assertThat(runsOfTheJob()).isEqualTo(runs);
            assertThat(images("api")).containsExactly("v1", "v1");
            assertThat(history().getLast()).endsWith("succeeded");
        }
    }

    @Test
    void afterAFailedMigrationTheEarlierVersionCanStartTasks() {
        cluster.agents().image("fails", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_FAILED));
        var failing = migration("fails");
        failing.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        deploy("one", afterMigration("v1"), migration("ends"));
        apply("one", afterMigration("v2"), failing);
        cluster.run(Duration.ofSeconds(5));

        assertThat(rollBack(0, false).getPlan().getWarningsList())
                .anyMatch(warning -> warning.contains("It has not completed"));
        cluster.scale("shop_api", 3);
        cluster.run(Duration.ofMinutes(1));

        assertThat(images("api")).containsExactly("v1", "v1", "v1");
        assertThat(history()).containsExactly("1 succeeded", "2 failed", "3 succeeded");
        assertThat(problems()).map(HealthProblem::getName).containsExactly("shop_job");

        deploy("one", afterMigration("v3"), migration("ends-too"));
        assertThat(images("api")).containsOnly("v3");
        assertThat(problems()).isEmpty();
    }

    @Test
    void aJobThatHasRunAgainByHandCountsAsAMigration() {
        deploy("one", service("api", "v1"), migration("ends"));
        deploy("one", service("api", "v2"), migration("ends"));
        assertThat(rollBack(1, true).getPlan().getWarningsList())
                .singleElement()
                .asString()
                .startsWith("image v1 has no");

        cluster.update(
                "shop_job", spec -> spec.setTask(spec.getTask().toBuilder().setForceUpdate(1)));
        cluster.run(Duration.ofMinutes(1));

        assertThat(rollBack(1, true).getPlan().getWarningsList())
                .anyMatch(warning -> warning.contains("a job had to run in shop_job"));
    }

    private static ServiceSpec.Builder database(String volume, String node) {
        var db = Specs.constrained(Specs.replicated("shop_db", 1), "node.hostname==" + node);
        Specs.addVolume(db, volume, "/data").getVolumeBuilder().putLabels("muster.backup", "@daily");
        return db;
    }

    @Test
    void aRollbackToALostVolumeSaysHowToKeepTheRunningData() {
        deploy("one", database("old", "node1"));
        FilledVolumes.on(cluster.state(), "node1", cluster.now(), "old").forEach(cluster::commit);
        deploy("one", Specs.labelled(database("new", "node2"), "muster.accept", "old"));
        cluster.nodeState("node1", NodeState.NODE_DOWN);
        var serving = cluster.tasks("shop_db").stream()
                .filter(TaskStates::up)
                .toList()
                .getFirst()
                .getId();

        assertThat(rollBack(1, false, "new").getPlan().getWarningsList())
                .anyMatch(warning -> warning.contains("node1, the node of old, is down"));
        assertThat(problems())
                .anyMatch(problem -> problem.getFix().contains("undo the update: muster service rollback shop_db"));

        control.services()
                .update(UpdateServiceRequest.newBuilder()
                        .setId("shop_db")
                        .setVersion(cluster.service("shop_db").getMeta().getVersion())
                        .setRollback(true)
                        .build());
        cluster.run(Duration.ofMinutes(1));
        assertThat(cluster.tasks("shop_db").stream().filter(TaskStates::active))
                .map(Task::getId)
                .containsExactly(serving);
    }

    @Test
    void aServiceGoesBackToOtherDataOnlyOnRequest() {
        deploy("one", database("old", "node1"));
        deploy("one", Specs.labelled(database("new", "node1"), "muster.accept", "old"));
        var warning = "shop_db starts on another volume (old) at /data, and no longer sees the data in new";

        assertThatThrownBy(() -> rollBack(0, false)).hasMessageContainingAll(warning, "--to 1");
        assertThatThrownBy(() -> rollBack(1, false)).hasMessageContainingAll(warning, "This change was not made");
        assertThat(rollBack(1, false, "new").getPlan().getWarningsList()).contains(warning);
    }

    private List<Task> runsOfTheJob() {
        return cluster.state().tasks().values().stream()
                .filter(task -> task.getServiceName().equals("shop_job"))
                .toList();
    }
}
