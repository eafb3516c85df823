package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.CanaryCounts;
import dev.muster.api.Listening;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.revision.CanaryTrial;
import dev.muster.manager.service.revision.SpecChange;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Canary and blue-green updates of a service with three replicas. */
class CanaryScenarioTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Simulation cluster = new Simulation(32);
    private final Web web = new Web(cluster);

    private void trial(String settings, boolean routed) {
        cluster.nodes(3);
        cluster.agents().image("bad", new Behaviour.FailsToStart());
        var spec = Specs.image(Specs.replicated("web", 3), "v1");
        spec.getAnnotationsBuilder().putLabels("muster.canary", settings);
        if (routed) {
            spec.getAnnotationsBuilder().putLabels("muster.route", "web.test");
        }
        cluster.create(spec);
        cluster.run(MINUTE);
        cluster.trace().restart(cluster.now());
        update("v2");
    }

    private void update(String image) {
        cluster.update("web", spec -> Specs.image(spec, image));
        cluster.run(MINUTE);
    }

    private void promote() {
        cluster.replace(CanaryTrial.promoted(cluster.service("web"), cluster.now()));
    }

    private void count(long requests, long errors, long stableErrors) {
        cluster.canaryCounts = CanaryCounts.newBuilder()
                .setRequests(requests)
                .setErrors(errors)
                .setStableRequests(1000)
                .setStableErrors(stableErrors)
                .build();
        cluster.run(Duration.ofSeconds(6));
    }

    private List<String> acts() {
        return cluster.state().audit().values().stream()
                .map(entry -> entry.getAction() + ": " + entry.getDetail())
                .toList();
    }

    @Test
    void aCanaryIsPromotedByTimeAcrossAChangeOfLeaderAndTheRestFollows() {
        trial("promote=90s", false);
        cluster.changeLeader();
        cluster.run(MINUTE);

        assertThat(cluster.trace().text()).startsWith("""
                  0 s  web updating: update in progress
                  0 s  web updating: update starts its canaries
                  0 s  web.1b created as canary, to be running
                  1 s  web.1b is running
                  1 s  web updating: canaries run until their promotion
                 91 s  web updating: update in progress
                 91 s  web.1a to be shutdown
                 91 s  web.1b becomes replica
                 91 s  web.2b created, to be ready
                """);
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(acts()).containsExactly("PromoteService: no failures for 1m30s");
    }

    @Test
    void restartsScalingAndMovesUseTheOldRevisionUntilThePromotion() {
        trial("tasks=1", false);
        cluster.crash(web.running().getFirst());
        cluster.scale("web", 4);
        cluster.availability(web.running().getLast().getNodeId(), Availability.AVAILABILITY_DRAIN);
        cluster.run(MINUTE);
        assertThat(web.images()).containsExactly("v1", "v1", "v1", "v1", "v2");
        assertThat(cluster.service("web").getCanary().getWaitsForPerson()).isTrue();

        cluster.rollBack("web");
        cluster.run(MINUTE);
        assertThat(web.images()).containsExactly("v1", "v1", "v1", "v1");
        assertThat(cluster.service("web").hasPreviousSpec()).isFalse();
        assertThat(cluster.service("web").getUpdateStatus().getRollbackRequested())
                .isTrue();
    }

    @Test
    void aNewerUpdateReplacesTheCanariesAndItsFailureReturnsToTheStableTasks() {
        trial("tasks=2", false);
        var stable = web.running().subList(0, 3);
        update("v3");
        assertThat(web.images()).containsExactly("v1", "v1", "v1", "v3", "v3");

        update("bad");
        assertThat(web.running()).isEqualTo(stable);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
        assertThat(cluster.tasks("web")).hasSize(3 + 5);
    }

    @Test
    void errorsCountOnlyBeyondThoseOfTheOldTasks() {
        trial("traffic=5%", true);
        count(7, 7, 50);
        count(100, 7, 50);
        assertThat(cluster.service("web").getCanary().getCounts().getErrors()).isEqualTo(7);

        count(100, 8, 50);
        assertThat(web.images()).containsExactly("v1", "v1", "v1");
        assertThat(acts())
                .containsExactly(
                        "RollbackService: errors: the canaries failed 8 of 100 requests, the old tasks 50 of 1000");
    }

    @Test
    void aCanaryIsRolledBackAsSoonAsItCannotMeetItsLimit() {
        trial("traffic=50%", true);
        count(2, 2, 0);
        assertThat(cluster.service("web").getUpdateStatus().getMessage()).isEqualTo("the canary fails 2 of 2 requests");

        count(3, 3, 0);
        assertThat(web.images()).containsExactly("v1", "v1", "v1");
        assertThat(acts())
                .containsExactly(
                        "RollbackService: errors: the canaries failed 3 of 3 requests, the old tasks 0 of 1000");
    }

    @Test
    void aCanaryWhoseRateFallsBelowTheLimitWaitsForPromotionAgain() {
        trial("traffic=50%", true);
        count(2, 1, 0);
        count(50, 1, 0);
        assertThat(cluster.service("web").getUpdateStatus().getMessage()).isEqualTo("canaries wait for promotion");
    }

    @Test
    void aRoutedCanaryIsNotPromotedWithoutEnoughRequests() {
        trial("promote=10s", true);
        count(99, 0, 0);
        assertThat(cluster.service("web").getUpdateStatus().getMessage()).contains("fewer than 100 requests");

        count(100, 0, 0);
        cluster.run(MINUTE);
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
    }

    @Test
    void aCanaryThatDoesNotOpenItsPortsIsRolledBack() {
        trial("promote=10m", false);
        var canary = web.running().getLast().toBuilder();
        canary.getStatusBuilder().setListening(Listening.LISTENING_CLOSED);
        cluster.replace(canary.build());
        cluster.run(MINUTE);

        assertThat(acts()).containsExactly("RollbackService: closed ports of task " + canary.getId());
    }

    @Test
    void blueGreenSwitchesAllTasksAtOnceInBothDirections() {
        trial("tasks=all,traffic=0%,keep=15m", true);
        var blue = web.running().stream().limit(3).map(Task::getId).toList();
        cluster.always(() -> assertThat(web.running().stream()
                        .filter(task -> !TaskStates.extra(task))
                        .map(Task::getRevision)
                        .toList())
                .isIn(List.of(1L, 1L, 1L), List.of(2L, 2L, 2L)));
        promote();
        cluster.race();
        cluster.run(MINUTE);
        assertThat(web.images()).containsExactly("v2", "v2", "v2", "v1", "v1", "v1");

        cluster.rollBack("web");
        cluster.race();
        assertThat(web.running()).extracting(Task::getId).isEqualTo(blue);
        assertThat(cluster.tasks("web"))
                .filteredOn(task -> !TaskStates.extra(task))
                .hasSize(3);
        cluster.run(MINUTE);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
    }

    @Test
    void standbyTasksOutlastARepeatedDeployAndStopInTime() {
        trial("tasks=all,traffic=0%,promote=10s,keep=150s", true);
        update("v2");
        assertThat(web.running()).hasSize(6);
        cluster.run(MINUTE);

        assertThat(web.images()).containsExactly("v2", "v2", "v2");
        assertThat(cluster.service("web").hasCanary()).isFalse();
    }

    @Test
    void aFailedCanaryKeepsItsLogsThroughLaterReleases() {
        trial("tasks=all,promote=10s,keep=10s", false);
        update("bad");
        var failed = cluster.tasks("web").stream().filter(TaskStates::failed).toList();
        List.of("v3", "v4", "v5").forEach(this::update);

        assertThat(failed).isNotEmpty();
        assertThat(cluster.tasks("web")).containsAll(failed);
    }

    @Test
    void aRollbackAfterScalingStillReturnsToTheStandbyTasks() {
        trial("tasks=all,promote=10s,keep=15m", false);
        var standby = web.running().stream().skip(3).map(Task::getId).toList();
        cluster.scale("web", 4);
        cluster.run(MINUTE);
        cluster.rollBack("web");
        cluster.run(MINUTE);

        assertThat(web.images()).containsExactly("v1", "v1", "v1", "v1");
        assertThat(web.running()).extracting(Task::getId).containsAll(standby);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tasks=1", "tasks=2", "tasks=all", "tasks=all,keep=30s"})
    void noReplicaEverHasAVersionThatWasNotPromoted(String settings) {
        trial(settings, false);
        var promoted = new HashSet<>(Set.of("v1"));
        cluster.always(() -> assertThat(cluster.tasks("web"))
                .allMatch(task -> TaskStates.extra(task)
                        || promoted.contains(cluster.state()
                                .revision(task)
                                .getTask()
                                .getContainer()
                                .getImage())));
        var random = new SplittableRandom(settings.hashCode());
        for (int step = 3; step < 400; step++) {
            var image = "v" + step;
            var service = cluster.service("web");
            switch (random.nextInt(9)) {
                case 0 -> cluster.update("web", spec -> Specs.image(spec, image));
                case 1 -> cluster.scale("web", random.nextInt(1, 6));
                case 2 ->
                    web.running().stream().skip(random.nextInt(6)).findFirst().ifPresent(cluster::crash);
                case 3 ->
                    cluster.availability(
                            "node1",
                            random.nextBoolean() ? Availability.AVAILABILITY_DRAIN : Availability.AVAILABILITY_ACTIVE);
                case 4 -> cluster.nodeState("node2", random.nextBoolean() ? NodeState.NODE_DOWN : NodeState.NODE_READY);
                case 5 -> cluster.changeLeader();
                case 6 ->
                    SpecChange.rolledBack(service, cluster.now()).ifPresent(back -> cluster.replace(back.service()));
                default -> {
                    if (Canaries.isOpen(service) && service.getCanary().hasRunningSince()) {
                        promoted.add(service.getSpec().getTask().getContainer().getImage());
                        promote();
                    }
                }
            }
            cluster.race();
            cluster.run(Duration.ofSeconds(random.nextInt(4)));
        }
        cluster.scale("web", 3);
        update("last");
        promoted.add("last");
        promote();
        cluster.run(Web.LONG);

        assertThat(promoted).hasSizeGreaterThan(10);
        assertThat(web.images()).containsExactly("last", "last", "last");
    }
}
