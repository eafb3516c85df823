package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Dependency;
import dev.muster.api.GlobalJobMode;
import dev.muster.api.Mount;
import dev.muster.api.NodeState;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Stopped;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.storage.FilledVolumes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A migration takes 30 s. A task runs a second after it was told to start, and stops in a second. */
class PreStartScenarioTest {
    private static final Duration A_WHILE = Duration.ofMinutes(2);
    private static final Duration MIGRATION = Duration.ofSeconds(30);
    private static final Duration MIDWAY = Duration.ofSeconds(10);

    private final Simulation cluster = new Simulation(7);

    /** Every pre_start task that was given to a node, oldest first. */
    private final Map<String, Task> runs = new LinkedHashMap<>();

    @BeforeEach
    void threeNodes() {
        cluster.nodes(3);
        cluster.agents()
                .image("migrates", new Behaviour.Ends(MIGRATION, TaskState.TASK_COMPLETE))
                .image("fails", new Behaviour.Ends(MIGRATION, TaskState.TASK_FAILED));
        cluster.always(() -> {
            var hooks = cluster.state().tasks().values().stream()
                    .filter(task -> Hooks.isPreStart(task) && TaskStates.holds(task))
                    .toList();
            hooks.forEach(task -> runs.put(task.getId(), task));
            assertThat(hooks).filteredOn(TaskStates::active).hasSizeLessThan(2);
        });
    }

    private static ServiceSpec.Builder steps(ServiceSpec.Builder spec, String... images) {
        var hooks =
                spec.getTaskBuilder().getContainerBuilder().getHooksBuilder().clearPreStart();
        Stream.of(images).forEach(image -> hooks.addPreStartBuilder().setImage(image));
        return spec;
    }

    private void deployed(ServiceSpec.Builder spec) {
        cluster.create(spec);
        cluster.run(A_WHILE);
        cluster.trace().restart(cluster.now());
    }

    private void release(String image, Duration time, String... steps) {
        cluster.update("web", spec -> steps(Specs.image(spec, image), steps));
        cluster.run(time);
    }

    private List<Task> running() {
        return cluster.tasks("web").stream()
                .filter(task -> TaskStates.up(task) && !TaskStates.extra(task))
                .toList();
    }

    private List<String> images() {
        return running().stream()
                .map(task ->
                        cluster.state().revision(task).getTask().getContainer().getImage())
                .toList();
    }

    private String message() {
        return cluster.service("web").getUpdateStatus().getMessage();
    }

    private Task lastRun() {
        return List.copyOf(runs.values()).getLast();
    }

    @Test
    void theStepsRunInOrderBeforeTheOldTaskStops() {
        deployed(Specs.replicated("web", 1));
        release("v2", A_WHILE, "migrates", "migrates");
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web.hook-a created as pre_start, to be complete
              0 s  web updating: update in progress
              0 s  web updating: update in progress; it waits for pre_start
              1 s  web.hook-a is running
             31 s  web.hook-a is complete
             31 s  web.hook-b created as pre_start, to be complete
             32 s  web.hook-b is running
             62 s  web.hook-b is complete
             62 s  web updating: update in progress
             62 s  web.1b created, to be ready
             62 s  web.1a to be shutdown
             63 s  web.1a is shutdown
             63 s  web.1b to be running
             64 s  web.1b is running
             69 s  web completed: update completed
            """);
    }

    @Test
    void aFailureRollsBackWithoutTouchingATask() {
        deployed(steps(Specs.replicated("web", 2), "migrates")
                .setUpdate(Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.ROLLBACK)));
        release("v2", A_WHILE, "fails");
        assertThat(cluster.service("web").getPreStart().getTaskId())
                .isEqualTo(lastRun().getId());
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web.hook-b created as pre_start, to be complete
              0 s  web updating: update in progress
              0 s  web updating: update in progress; it waits for pre_start
              1 s  web.hook-b is running
             31 s  web.hook-b is failed
             31 s  web.hook-a to be remove
             31 s  web updating: update in progress; it waits for pre_start, which has failed
             31 s  web.hook-a deleted
             31 s  web rollback started: update rolled back: pre_start has failed: its task ended as failed
             31 s  web rollback completed: rollback completed
            """);
    }

    static Stream<ServiceSpec.Builder> modes() {
        return Stream.of(
                Specs.replicated("web", 3),
                Specs.global("web"),
                Specs.service("web").setGlobalJob(GlobalJobMode.getDefaultInstance()),
                Specs.service("web")
                        .setReplicatedJob(ReplicatedJobMode.newBuilder().setMaxConcurrent(3)));
    }

    @ParameterizedTest
    @MethodSource("modes")
    void runsOnceForEachRevisionWhileLeadersChange(ServiceSpec.Builder spec) {
        cluster.create(steps(spec, "migrates"));
        for (var image : List.of("v1", "v2")) {
            cluster.update("web", next -> Specs.image(next, image));
            for (int second = 0; second < 50; second++) {
                cluster.race();
                cluster.changeLeader();
                cluster.run(Duration.ofSeconds(1));
                if (second < MIGRATION.toSeconds()) {
                    assertThat(images()).doesNotContain(image);
                }
            }
            assertThat(images()).containsExactly(image, image, image);
        }
        assertThat(runs).hasSize(2);
        cluster.remove("web");
        cluster.run(A_WHILE);
        assertThat(cluster.state().services()).isEmpty();
    }

    @Test
    void labelsScalingRestartsAndRollbacksDoNotRunIt() {
        deployed(steps(Specs.replicated("web", 1), "migrates"));
        release("v2", MIDWAY, "migrates");
        cluster.update(
                "web",
                spec -> spec.setAnnotations(spec.getAnnotations().toBuilder().putLabels("a", "b")));
        cluster.run(A_WHILE);
        assertThat(images()).containsExactly("v2");
        cluster.rollBack("web");
        cluster.scale("web", 2);
        cluster.update("web", spec -> spec.setTask(spec.getTask().toBuilder().setForceUpdate(1)));
        cluster.run(A_WHILE);
        assertThat(images()).containsExactly("v1", "v1");
        assertThat(runs).hasSize(2);
    }

    @Test
    void onlyTheFailedStepIsTriedAgainAndOnlyOnRequest() {
        deployed(Specs.replicated("web", 1));
        release("v2", A_WHILE, "migrates", "fails");
        cluster.scale("web", 2);
        cluster.crash(running().getFirst());
        cluster.run(A_WHILE);
        assertThat(message()).startsWith("update paused: pre_start step 2 has failed");
        assertThat(images()).containsExactly("v1");
        cluster.agents().image("fails", new Behaviour.Ends(MIGRATION, TaskState.TASK_COMPLETE));
        cluster.update("web", spec -> spec);
        cluster.run(A_WHILE);
        assertThat(runs.values()).extracting(Task::getHookStep).containsExactly(0, 1, 1);
        assertThat(images()).containsExactly("v2", "v2");
    }

    @Test
    void noRollbackStartsARevisionWhoseStepHasFailed() {
        deployed(Specs.replicated("web", 1));
        release("v2", A_WHILE, "fails");
        cluster.rollBack("web");
        cluster.run(A_WHILE);
        cluster.rollBack("web");
        cluster.run(A_WHILE);
        assertThat(message()).isEqualTo("rollback paused: pre_start has never succeeded for revision 2");
        assertThat(images()).containsExactly("v1");
        assertThat(runs).hasSize(1);
    }

    @Test
    void aFailedFirstRevisionNeverStarts() {
        deployed(steps(Specs.replicated("web", 3), "fails"));
        cluster.always(() -> assertThat(images()).doesNotContain("v1"));
        release("v2", A_WHILE);
        assertThat(images()).containsExactly("v2", "v2", "v2");
    }

    @Test
    void aLostNodeAndATimeoutAreFailures() {
        deployed(Specs.replicated("web", 1));
        release("v2", MIDWAY, "endless");
        cluster.nodeState(lastRun().getNodeId(), NodeState.NODE_DOWN);
        cluster.run(A_WHILE);
        assertThat(message()).endsWith("its node was lost, so its result is unknown");
        assertThat(runs).hasSize(1);
        release("v2", Duration.ofMinutes(11), "endless");
        assertThat(message()).endsWith("it did not finish within 10m0s");
        assertThat(images()).containsExactly("v1");
    }

    @Test
    void aNewerUpdateWaitsForTheRunningStep() {
        deployed(Specs.replicated("web", 1));
        release("v2", MIDWAY, "migrates");
        release("v3", A_WHILE, "migrates");
        assertThat(cluster.trace().text()).contains("31 s  web.hook-a is complete", "62 s  web.hook-b is complete");
        assertThat(images()).containsExactly("v3");
    }

    @Test
    void waitsForDependenciesAndTakesCorrectedConstraints() {
        deployed(Specs.constrained(steps(Specs.replicated("web", 1), "migrates"), "node.id==none")
                .addDependencies(Dependency.newBuilder().setService("db")));
        assertThat(cluster.tasks("web")).noneMatch(Hooks::isPreStart);
        deployed(Specs.replicated("db", 1));
        assertThat(cluster.tasks("web")).anyMatch(Hooks::isPreStart);
        cluster.update("web", spec -> spec.setTask(spec.getTask().toBuilder().clearPlacement()));
        cluster.run(A_WHILE);
        assertThat(images()).containsExactly("v1");
        assertThat(runs).hasSize(1);
    }

    @Test
    void sharesTheNodeOfItsVolumeWithATaskThatFillsIt() {
        var spec = Specs.published(steps(Specs.replicated("web", 1), "migrates"), 80, 80);
        Specs.publishedOnHost(spec, 81, 81);
        var task = spec.getTaskBuilder();
        task.getContainerBuilder().addMountsBuilder().setType(Mount.Type.VOLUME).setSource("data");
        task.getPlacementBuilder().setMaxReplicas(1);
        task.getResourcesBuilder().getReservationsBuilder().setMemoryBytes(7L << 30);
        cluster.create(spec);
        cluster.run(MIDWAY);
        var home = lastRun().getNodeId();
        deployed(Specs.constrained(Specs.replicated("load", 2), "node.id==" + home));
        FilledVolumes.on(cluster.state(), home, cluster.now(), "data").forEach(cluster::commit);
        var old = running().getFirst();
        release("v2", MIDWAY, "migrates");
        assertThat(running()).extracting(Task::getId).containsExactly(old.getId());
        assertThat(runs).hasSize(2);
        assertThat(List.of(old, lastRun())).extracting(Task::getNodeId).containsOnly(home);
        assertThat(lastRun().getNetworksList()).isEmpty();
    }

    @Test
    void canariesWaitForIt() {
        var spec = Specs.replicated("web", 2);
        spec.getAnnotationsBuilder().putLabels("muster.canary", "tasks=1,promote=10s");
        deployed(spec);
        release("v2", A_WHILE, "fails");
        cluster.scale("web", 3);
        cluster.run(A_WHILE);
        assertThat(message()).startsWith("update paused: pre_start has failed");
        assertThat(cluster.tasks("web")).noneMatch(task -> TaskStates.extra(task) && TaskStates.holds(task));
        assertThat(images()).containsExactly("v1", "v1", "v1");
        release("v3", A_WHILE, "migrates");
        assertThat(images()).containsExactly("v3", "v3", "v3");
        assertThat(runs).hasSize(2);
    }

    @Test
    void theLastFiveFailedStepsKeepTheirLogsThroughRollbacksAndLaterReleases() {
        var spec = Specs.replicated("web", 1);
        spec.getUpdateBuilder().setFailureAction(UpdateConfig.FailureAction.ROLLBACK);
        deployed(spec);
        for (int version = 2; version <= 7; version++) {
            release("v" + version, A_WHILE, "fails");
        }
        release("v8", A_WHILE, "migrates");

        assertThat(images()).containsExactly("v8");
        assertThat(cluster.tasks("web"))
                .filteredOn(Hooks::isPreStart)
                .extracting(Task::getId)
                .containsExactlyInAnyOrderElementsOf(List.copyOf(runs.keySet()).subList(1, 7));
    }

    @Test
    void theRunsOfAScheduledJobDoNotRepeatIt() {
        var spec = steps(Specs.image(Specs.service("web"), "migrates"), "migrates")
                .setReplicatedJob(ReplicatedJobMode.getDefaultInstance());
        spec.getAnnotationsBuilder().putLabels("muster.schedule", "* * * * *");
        cluster.create(spec);
        cluster.run(Duration.ofMinutes(3));
        assertThat(cluster.trace().text())
                .containsPattern("(?s) 91 s  web\\S+ is complete.*151 s  web\\S+ is complete");
        assertThat(runs).hasSize(1);
    }

    @Test
    void aStopOfTheServiceEndsTheStepAndAStartDoesNotRepeatIt() {
        deployed(steps(Specs.replicated("web", 1), "endless"));
        cluster.replace(cluster.service("web").toBuilder()
                .setStopped(Stopped.getDefaultInstance())
                .build());
        cluster.run(MIDWAY);
        cluster.replace(cluster.service("web").toBuilder().clearStopped().build());
        cluster.run(A_WHILE);
        assertThat(cluster.service("web").getPreStart().getErr()).endsWith("the service was stopped");
        assertThat(cluster.tasks("web")).noneMatch(TaskStates::holds);
    }
}
