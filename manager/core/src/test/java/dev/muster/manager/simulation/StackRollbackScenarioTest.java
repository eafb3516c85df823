package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.api.DismissProblemRequest;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.state.query.StackDeploys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys as whole acts, and the ways by which a version could get past its trial. */
class StackRollbackScenarioTest extends StackScenario {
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
                .containsExactly(
                        "service shop_new is removed",
                        "secret shop_key gets its earlier value, which must still be valid",
                        "image v1 has no recorded digest, so shop_api gets what that name means today",
                        "image v1 has no recorded digest, so shop_old gets what that name means today");
        assertThat(List.of(password("api"), password("old"))).containsOnly("one");
        assertThat(images("api")).containsExactly("v1", "v1");
        assertThat(cluster.state().services().values())
                .map(one -> one.getSpec().getAnnotations().getName())
                .containsExactlyInAnyOrder("shop_api", "shop_old", "other");
        assertThatThrownBy(() -> rollBack(0, false)).hasMessageContaining("no earlier deploy that has succeeded");
    }

    @Test
    void aVersionThatCrashesAfterSomeSecondsHasNotSucceeded() {
        cluster.agents().image("crashes", new Behaviour.Ends(Duration.ofSeconds(8), TaskState.TASK_FAILED));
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
