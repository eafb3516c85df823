package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Availability;
import dev.muster.api.Dependency;
import dev.muster.api.DismissProblemRequest;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.Hooks;
import dev.muster.api.Mount;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.ReleaseText;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.RollBackStackResponse;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.state.StackDeploys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys as whole acts, and the ways by which a version could get past its trial. */
class StackRollbackScenarioTest {
    private final Simulation cluster = new Simulation(1);
    private final Control control = cluster.control();

    @BeforeEach
    void begin() {
        cluster.nodes(2);
        cluster.agents()
                .image("bad", new ToyAgents.Behaviour.FailsToStart())
                .image("ends", new ToyAgents.Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE))
                .image("ends-too", new ToyAgents.Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
    }

    private static ServiceSpec.Builder service(String name, String image) {
        return Specs.image(Specs.replicated("shop_" + name, 2), image);
    }

    private static ServiceSpec.Builder web(String image) {
        var spec = service("web", image);
        spec.getAnnotationsBuilder().putLabels("muster.canary", "tasks=1");
        return spec;
    }

    private void deploy(String password, ServiceSpec.Builder... services) {
        var stack = StackSpec.newBuilder().setNamespace("shop");
        stack.addSecretsBuilder()
                .setData(ByteString.copyFromUtf8(password))
                .getAnnotationsBuilder()
                .setName("shop_key");
        for (var service : services) {
            service.getTaskBuilder()
                    .getContainerBuilder()
                    .addSecretsBuilder()
                    .setSecretName("shop_key")
                    .getFileBuilder()
                    .setName("key");
            stack.addServices(service);
        }
        control.stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(stack)
                        .setPrune(true)
                        .setResolveImage(ApplyStackRequest.ResolveImage.NEVER)
                        .build());
        cluster.run(Duration.ofMinutes(2));
    }

    private RollBackStackResponse rollBack(long to, boolean dryRun) {
        var response = control.stacks()
                .rollBack(RollBackStackRequest.newBuilder()
                        .setName("shop")
                        .setTo(to)
                        .setDryRun(dryRun)
                        .build());
        cluster.run(Duration.ofMinutes(2));
        return response;
    }

    /** As stored. */
    private List<String> history() {
        return StackDeploys.of(cluster.state(), "shop").reversed().stream()
                .map(deploy -> deploy.getNumber() + " " + ReleaseText.result(deploy))
                .toList();
    }

    private List<String> images(String name) {
        return cluster.tasks("shop_" + name).stream()
                .filter(TaskStates::up)
                .map(task ->
                        cluster.state().revision(task).getTask().getContainer().getImage())
                .sorted()
                .toList();
    }

    private List<HealthProblem> problems() {
        return control.status().get(GetHealthRequest.getDefaultInstance()).getProblemsList();
    }

    private String password(String name) {
        var id = cluster.service("shop_" + name)
                .getSpec()
                .getTask()
                .getContainer()
                .getSecrets(0)
                .getSecretId();
        return cluster.state().secret(id).orElseThrow().getSpec().getData().toStringUtf8();
    }

    private void promote() {
        control.services()
                .promote(PromoteServiceRequest.newBuilder().setId("shop_web").build());
        cluster.run(Duration.ofMinutes(1));
    }

    @Test
    void aRolledBackDeployNamesWhoKeepsItsImageUntilTheStackGoesBack() {
        deploy("one", web("v1"), Specs.image(Specs.scheduled("shop_report", "@yearly", "overlap=replace"), "v1"));
        deploy("one", web("bad"), Specs.image(Specs.scheduled("shop_report", "@yearly", "overlap=replace"), "bad"));
        assertThat(problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.getWhy())
                        .contains(
                                "Deploy 2 ",
                                "shop_web was rolled back: a new task failed",
                                "shop_report still has the rejected image"));
        cluster.scale("shop_web", 3);
        rollBack(0, true);
        assertThat(history()).containsExactly("1 succeeded", "2 rolled back");
        assertThat(problems()).hasSize(1);
        assertThat(rollBack(0, false).getTo()).isEqualTo(1);
        assertThat(StackDeploys.image(cluster.service("shop_report").getSpec())).isEqualTo("v1");
        assertThat(images("web")).containsExactly("v1", "v1");
        assertThat(history()).endsWith("3 succeeded");
        assertThat(problems()).isEmpty();
    }

    @Test
    void aFailedDeployIsInProgressAgainWhileItRecovers() {
        var api = service("api", "v1");
        api.getTaskBuilder().getPlacementBuilder().addConstraints("node.hostname==node2");
        cluster.availability("node2", Availability.AVAILABILITY_DRAIN);
        deploy("one", api);
        var seen = new ArrayList<>(history());

        cluster.availability("node2", Availability.AVAILABILITY_ACTIVE);
        cluster.always(() -> seen.addAll(history()));
        cluster.run(Duration.ofMinutes(1));

        assertThat(seen.stream().distinct()).containsExactly("1 failed", "1 in progress", "1 succeeded");
    }

    @Test
    void aRollbackDoesNotPassOverADeployWhoseResultIsUnknown() {
        deploy("one", web("v1"));
        deploy("two", web("v2"));
        deploy("two", web("bad"));
        assertThatThrownBy(() -> rollBack(0, false)).hasMessageContainingAll("deploy 2 was replaced", "--to");
        assertThat(rollBack(1, false).getTo()).isEqualTo(1);
    }

    @Test
    void afterAChangeByHandTheUserChoosesHowFarToGoBack() {
        deploy("one", service("api", "v1"));
        deploy("one", service("api", "v2"));
        cluster.update("shop_api", spec -> Specs.image(spec, "v3"));
        assertThatThrownBy(() -> rollBack(0, false)).hasMessageContainingAll("--to 2 undoes only that", "--to 1");
        rollBack(2, false);
        assertThat(images("api")).containsExactly("v2", "v2");
    }

    @Test
    void theOldFilesOrADismissalEndTheProblem() {
        deploy("one", web("v1"));
        deploy("one", web("bad"));
        deploy("one", web("v1"));
        assertThat(problems()).isEmpty();
        deploy("one", web("v1"));
        deploy("one", web("bad"));
        control.status()
                .dismiss(DismissProblemRequest.newBuilder().setName("shop").build());
        assertThat(problems()).isEmpty();
        assertThat(history())
                .containsExactly("1 succeeded", "2 rolled back", "3 succeeded", "4 rolled back, dismissed");
    }

    @Test
    void takesServicesAndSecretsBackAndASecondRollbackGoesFurther() {
        deploy("one", service("api", "v1"), service("old", "v1"));
        deploy("two", service("api", "v2"), service("new", "v2"));
        deploy("three", service("api", "v3"), service("new", "v3"));
        cluster.create(Specs.replicated("other", 1));
        rollBack(0, false);
        assertThat(password("api")).isEqualTo("two");
        var plan = rollBack(0, false).getPlan();
        assertThat(plan.getWarningsList())
                .containsExactly("secret shop_key gets its earlier value, which must still be valid");
        assertThat(List.of(password("api"), password("old"))).containsOnly("one");
        assertThat(images("api")).containsExactly("v1", "v1");
        assertThat(cluster.state().services().values())
                .map(one -> one.getSpec().getAnnotations().getName())
                .containsExactlyInAnyOrder("shop_api", "shop_old", "other");
        assertThatThrownBy(() -> rollBack(0, false)).hasMessageContaining("no earlier deploy that has succeeded");
    }

    @Test
    void runsNoMigrationAndSaysThatOneHasRun() {
        for (var version : List.of("ends", "ends-too")) {
            var api = service("api", "after-" + version);
            api.getTaskBuilder()
                    .getContainerBuilder()
                    .getHooksBuilder()
                    .addPreStartBuilder()
                    .setImage(version);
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
                        "since deploy 1: pre_start or a job was due in shop_api and shop_job",
                        "shop_job stays as it is");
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
                        "shop_seed does not come back, since it would run again",
                        "shop_report stays as it is, since going back would run it again");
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
                            warning.startsWith(pruned ? "shop_job does not come back" : "shop_job stays as it is"));
            assertThat(runsOfTheJob()).isEqualTo(runs);
            assertThat(images("api")).containsExactly("v1", "v1");
            assertThat(history().getLast()).endsWith("succeeded");
        }
    }

    @Test
    void afterAFailedMigrationTheEarlierVersionCanStartTasks() {
        cluster.agents().image("fails", new ToyAgents.Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_FAILED));
        var failing = migration("fails");
        failing.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        deploy("one", afterMigration("v1"), migration("ends"));
        deploy("one", afterMigration("v2"), failing);

        assertThat(rollBack(0, false).getPlan().getWarningsList())
                .anyMatch(warning -> warning.contains("It has not completed"));
        cluster.scale("shop_api", 3);
        cluster.run(Duration.ofMinutes(1));

        assertThat(images("api")).containsExactly("v1", "v1", "v1");
        assertThat(problems()).map(HealthProblem::getName).containsExactly("shop_job");

        deploy("one", afterMigration("v3"), migration("ends-too"));
        assertThat(images("api")).containsOnly("v3");
        assertThat(problems()).isEmpty();
    }

    @Test
    void aJobThatHasRunAgainByHandCountsAsAMigration() {
        deploy("one", service("api", "v1"), migration("ends"));
        deploy("one", service("api", "v2"), migration("ends"));
        assertThat(rollBack(1, true).getPlan().getWarningsList()).isEmpty();

        cluster.update(
                "shop_job", spec -> spec.setTask(spec.getTask().toBuilder().setForceUpdate(1)));
        cluster.run(Duration.ofMinutes(1));

        assertThat(rollBack(1, true).getPlan().getWarningsList())
                .anyMatch(warning -> warning.contains("a job was due in shop_job"));
    }

    @Test
    void aServiceGoesBackToOtherDataOnlyOnRequest() {
        for (var volume : List.of("old", "new")) {
            var db = service("db", "v1");
            db.getTaskBuilder()
                    .getContainerBuilder()
                    .addMountsBuilder()
                    .setType(Mount.Type.VOLUME)
                    .setSource(volume)
                    .setTarget("/data");
            deploy("one", db);
        }
        var warning = "shop_db goes back to old at /data, and no longer sees the data in new";

        assertThatThrownBy(() -> rollBack(0, false)).hasMessageContainingAll(warning, "--to 1");
        assertThat(rollBack(1, false).getPlan().getWarningsList()).contains(warning);
    }

    private List<Task> runsOfTheJob() {
        return cluster.state().tasks().values().stream()
                .filter(task -> task.getServiceName().equals("shop_job"))
                .toList();
    }

    @Test
    void aVersionThatCrashesAfterSomeSecondsHasNotSucceeded() {
        cluster.agents().image("crashes", new ToyAgents.Behaviour.Ends(Duration.ofSeconds(8), TaskState.TASK_FAILED));
        deploy("one", service("api", "crashes"));
        assertThat(history()).containsExactly("1 failed");
    }

    @Test
    void aDeployThatWasRepairedByHandIsNotATarget() {
        deploy("one", service("api", "v1"));
        deploy("one", service("api", "bad"));
        cluster.update("shop_api", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofMinutes(1));
        deploy("one", service("api", "v3"));
        assertThat(history()).containsExactly("1 succeeded", "2 failed", "3 succeeded");
        assertThat(rollBack(0, true).getTo()).isEqualTo(1);
    }

    @Test
    void keepsTenDeploysAndTheLastSuccessAndForgetsThemWithTheStack() {
        deploy("one", service("api", "v1"));
        IntStream.range(0, 12).forEach(i -> deploy("wrong " + i, service("api", "bad")));
        assertThat(history()).hasSize(11).startsWith("1 succeeded", "4 failed");
        rollBack(0, false);
        assertThat(password("api")).isEqualTo("one");
        cluster.remove("shop_api");
        cluster.run(Duration.ofMinutes(1));
        assertThat(history()).isEmpty();
        assertThat(cluster.state().secrets()).hasSize(1);
    }

    @Test
    void theFirstRecordedDeployOfAnOlderStackCanBeUndone() {
        var old = service("api", "v1");
        old.getAnnotationsBuilder().putLabels("com.docker.stack.namespace", "shop");
        cluster.create(old);
        cluster.run(Duration.ofMinutes(1));
        deploy("one", service("api", "v2"));
        rollBack(0, false);
        assertThat(images("api")).containsExactly("v1", "v1");
    }

    private void rollBackService(long revision) {
        control.services()
                .update(UpdateServiceRequest.newBuilder()
                        .setId("shop_web")
                        .setVersion(cluster.service("shop_web").getMeta().getVersion())
                        .setRollback(true)
                        .setToRevision(revision)
                        .build());
        cluster.run(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollback to it", "replaced trial", "stack rollback", "stop", "no replicas", "force"})
    void aVersionReachesAllTasksOnlyThroughItsTrial(String way) {
        deploy("one", web("v1"));
        switch (way) {
            case "stop" ->
                control.services()
                        .stop(StopServiceRequest.newBuilder().setId("shop_web").build());
            case "no replicas" -> cluster.scale("shop_web", 0);
            default -> deploy("one", web("v2"));
        }
        cluster.run(Duration.ofMinutes(1));
        switch (way) {
            case "rollback to it" -> {
                rollBackService(0);
                rollBackService(2);
            }
            case "replaced trial" -> {
                deploy("one", web("v3"));
                rollBackService(2);
            }
            case "stack rollback" -> {
                rollBack(0, false);
                assertThat(images("web")).containsExactly("v1", "v1");
                rollBack(2, false);
            }
            case "force" ->
                cluster.update(
                        "shop_web", spec -> spec.setTask(spec.getTaskBuilder().setForceUpdate(1)));
            default -> {
                cluster.update("shop_web", spec -> Specs.image(spec, "v2"));
                cluster.run(Duration.ofMinutes(1));
                control.services()
                        .start(StartServiceRequest.newBuilder()
                                .setId("shop_web")
                                .build());
                cluster.scale("shop_web", 2);
            }
        }
        cluster.run(Duration.ofMinutes(1));
        assertThat(images("web")).containsExactly("v1", "v1", "v2");
        promote();
        assertThat(images("web")).containsExactly("v2", "v2");
    }

    @Test
    void aPromotionSkipsTheTrialOfAStoppedService() {
        deploy("one", web("v1"));
        control.services()
                .stop(StopServiceRequest.newBuilder().setId("shop_web").build());
        deploy("one", web("v2"));
        promote();
        control.services()
                .start(StartServiceRequest.newBuilder().setId("shop_web").build());
        cluster.run(Duration.ofMinutes(1));
        assertThat(images("web")).containsExactly("v2", "v2");
        assertThat(history()).containsExactly("1 succeeded", "2 succeeded");
    }
}
