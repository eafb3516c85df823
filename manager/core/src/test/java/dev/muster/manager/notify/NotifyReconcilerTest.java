package dev.muster.manager.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.FollowFailure;
import dev.muster.api.FollowedStack;
import dev.muster.api.HostCertificate;
import dev.muster.api.ManagerStatus;
import dev.muster.api.NodeState;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.ReportedFailure;
import dev.muster.api.RestartPolicy;
import dev.muster.api.SavedState;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SharedImage;
import dev.muster.api.StorageFailure;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.simulation.ToyAgents;
import dev.muster.manager.state.FollowedStacks;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotifyReconcilerTest {
    private static final StorageFailure FULL =
            StorageFailure.newBuilder().setMessage("disk full\nmore output").build();

    private final Simulation cluster = new Simulation(1);

    @BeforeEach
    void begin() {
        cluster.nodes(2);
        cluster.agents()
                .image("bad", new ToyAgents.Behaviour.FailsToStart())
                .image("ends", new ToyAgents.Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        change(stored -> stored.getSpecBuilder().setNotifySecret("slack"));
    }

    private void change(Consumer<Cluster.Builder> change) {
        var stored = cluster.state().cluster().orElseThrow().toBuilder();
        change.accept(stored);
        cluster.replace(stored.build());
    }

    /** Takes the messages of two minutes under three leaders. */
    private List<String> messages() {
        for (int seconds : List.of(3, 57, 60)) {
            cluster.run(Duration.ofSeconds(seconds));
            cluster.changeLeader();
        }
        var queue = cluster.state().cluster().orElseThrow().getNotifications().getQueueList();
        change(stored -> stored.getNotificationsBuilder().clearQueue());
        return queue;
    }

    private void expect(String start) {
        assertThat(messages()).singleElement().asString().startsWith(start);
    }

    private void create(ServiceSpec.Builder spec) {
        cluster.create(spec);
        assertThat(messages()).isEmpty();
    }

    private void image(String image) {
        cluster.update("web", spec -> Specs.image(spec, image));
    }

    @ParameterizedTest
    @CsvSource({
        "PAUSE, a, update paused",
        "ROLLBACK, a, update rolled back",
        "CONTINUE, a, update in progress",
        "PAUSE, muster.canary, update rolled back"
    })
    void reportsEachFailedUpdateOnceAndTheNextGoodOne(UpdateConfig.FailureAction action, String label, String text) {
        var spec = Specs.replicated("web", 2)
                .setUpdate(Specs.update(1, Duration.ZERO).setFailureAction(action));
        spec.getAnnotationsBuilder().putLabels(label, "tasks=1,promote=10s");
        create(spec);
        cluster.agents().image("worse", new ToyAgents.Behaviour.FailsToStart());
        for (var image : List.of("bad", "worse")) {
            image(image);
            expect("Service web could not be updated: " + text);
        }
        cluster.scale("web", 3);
        assertThat(messages()).isEmpty();
        image("good");
        expect("Resolved: Service web is up to date");
    }

    @Test
    void reportsAFailedPreStartOfANewServiceAndOfAnUpdate() {
        var update = Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.ROLLBACK);
        cluster.create(preStart(Specs.replicated("web", 1).setUpdate(update), "bad"));
        expect("Service web could not be updated: pre_start");
        cluster.update("web", spec -> preStart(spec, "ends"));
        expect("Resolved: Service web is up to date");
        cluster.update("web", spec -> preStart(spec, "bad"));
        assertThat(messages()).singleElement().asString().contains("could not be updated", "pre_start");
    }

    private static ServiceSpec.Builder preStart(ServiceSpec.Builder spec, String image) {
        spec.getTaskBuilder()
                .getContainerBuilder()
                .getHooksBuilder()
                .clearPreStart()
                .addPreStartBuilder()
                .setImage(image);
        return spec;
    }

    @Test
    void reportsALostSharedImageWhileAServiceRunsIt() {
        var digest = "sha256:" + "a".repeat(64);
        create(Specs.image(Specs.replicated("web", 1), "app@" + digest));

        cluster.put(SharedImage.newBuilder().setId(digest).build());
        expect("Shared images in use have too few copies: sha256:aaaaaaaaaaaa of web is lost; share");
        image("other");
        expect("Resolved: Shared images");
    }

    @Test
    void aPauseOrARollbackByAUserIsNoFailure() {
        var spec = Specs.replicated("web", 2);
        spec.getAnnotationsBuilder().putLabels("muster.canary", "tasks=1");
        create(spec);
        image("next");
        var paused = cluster.service("web").toBuilder();
        paused.getUpdateStatusBuilder().setState(UpdateStatus.State.PAUSED).setMessage("update paused on request");
        cluster.replace(paused.build());
        assertThat(messages()).isEmpty();
        cluster.rollBack("web");
        assertThat(messages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, NONE", "false, ON_FAILURE", "true, NONE", "true, ON_FAILURE"})
    void reportsAFailingJobOnceUntilItCompletes(boolean scheduled, RestartPolicy.Condition restart) {
        var spec = scheduled
                ? Specs.scheduled("web", "* * * * *", "overlap=replace")
                : Specs.service("web").setReplicatedJob(ReplicatedJobMode.getDefaultInstance());
        spec.getTaskBuilder().setRestart(Specs.restart(restart, Duration.ofSeconds(5), 0));
        create(Specs.image(spec, "ends"));
        image("bad");
        expect("Job web has failed: ");
        assertThat(messages()).isEmpty();
        image("ends");
        expect("Resolved: Job web has completed");
    }

    @Test
    void reportsARunThatTimesOut() {
        cluster.create(Specs.image(Specs.scheduled("web", "* * * * *", "timeout=10s"), "runs"));
        expect("Job web has failed: run 1 timed out");
        cluster.remove("web");
        expect("Resolved: Job web was removed");
    }

    @Test
    void reportsALostNodeButNotOneThatSeeksTheNewLeader() {
        cluster.nodeState("node1", NodeState.NODE_UNKNOWN);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        expect("Node node2 is down");
        cluster.nodeState("node2", NodeState.NODE_READY);
        expect("Resolved: Node node2 is ready again");
    }

    @Test
    void reportsBackups() {
        cluster.node(
                "node1",
                node -> node.setDescription(node.getDescription().toBuilder().addVolumes("db")));
        cluster.put(Volume.newBuilder()
                .setId("db")
                .setName("db")
                .setHome("node1")
                .setHomeName("node1")
                .setBackupFailure(FULL)
                .addBackups(VolumeBackup.getDefaultInstance())
                .build());
        change(stored -> stored.getBackupTargetBuilder()
                .setSetAt(Timestamps.of(cluster.now()))
                .setStateFailure(FULL));
        assertThat(messages())
                .containsExactly(
                        "The backup target did not get the cluster's state: disk full",
                        "Volume db on node1 could not be backed up: disk full");
        var now = Timestamps.of(cluster.now());
        cluster.replace(cluster.state().volumes().get("db").toBuilder()
                .clearBackupFailure()
                .addBackups(VolumeBackup.newBuilder().setAt(now))
                .build());
        change(stored -> stored.getBackupTargetBuilder().clearStateFailure());
        expect("Resolved: Volume db on node1 was last backed up at 2026-01-01T00:02:00Z");
        change(stored -> stored.getBackupTargetBuilder().setStateSentAt(now));
        expect("Resolved: The backup target has got");
    }

    @Test
    void reportsPruning() {
        var now = Timestamps.of(cluster.now());
        change(stored -> stored.getBackupTargetBuilder().setSetAt(now).setPruneFailure(FULL));
        expect("The backup target could not be pruned: disk full");
        change(stored -> stored.getBackupTargetBuilder().clearPruneFailure());
        assertThat(messages()).isEmpty();
        change(stored -> stored.getBackupTargetBuilder().setPrunedAt(now));
        expect("Resolved: The backup target was pruned");
    }

    @Test
    void reportsAManagerThatCannotSaveTheState() {
        cluster.node("node1", node -> node.setManagerStatus(ManagerStatus.getDefaultInstance()));
        var saved = SavedState.newBuilder().setManager("one");
        change(stored -> stored.putSavedStates("node1", saved.setFailure(FULL).build()));
        expect("Node one could not save the cluster's state: disk full");
        change(stored -> stored.putSavedStates("node1", saved.clearFailure().build()));
        expect("Resolved: Node one has saved the cluster's state");
    }

    @Test
    void reportsATagThatCannotBeFollowedOnceWhateverTheError() {
        var spec = Specs.replicated("web", 1);
        spec.getAnnotationsBuilder().putLabels("muster.follow", "5m");
        create(spec);
        tagError("no answer");
        expect("Service web cannot follow its tag: no answer");
        tagError("no such tag");
        assertThat(messages()).isEmpty();
        tagError("");
        expect("Resolved: Service web follows its tag again");
    }

    private void tagError(String error) {
        var service = cluster.service("web").toBuilder();
        service.getFollowBuilder().setError(error);
        cluster.replace(service.build());
    }

    @Test
    void aCertificateRecoversOnlyWhenItIsIssued() {
        var spec = Specs.replicated("web", 1);
        spec.getAnnotationsBuilder().putLabels("muster.route", "a.test");
        create(spec);
        cluster.put(HostCertificate.newBuilder()
                .setId("acme:a.test")
                .setProblem("refused")
                .build());
        expect("The certificate of a.test is missing: refused");
        cluster.replace(certificate().clearProblem().build());
        assertThat(messages()).isEmpty();
        var end = Timestamps.of(cluster.now().plusSeconds(600));
        cluster.replace(certificate()
                .setChainPem("chain")
                .setRenewAt(end)
                .setExpiresAt(end)
                .build());
        expect("Resolved: The certificate of a.test is valid until");
        cluster.run(Duration.ofMinutes(15));
        assertThat(cluster.state().cluster().orElseThrow().getNotifications().getQueueList())
                .containsExactly("The certificate of a.test has expired");
    }

    private HostCertificate.Builder certificate() {
        return cluster.state().certificates().get("acme:a.test").toBuilder();
    }

    @Test
    void reportsAFollowedStackWithoutItsDetail() {
        cluster.put(FollowedStack.newBuilder()
                .setId("shop")
                .setFailure(FollowFailure.newBuilder().setError("wrong file").setDetail("a password"))
                .build());
        assertThat(messages()).containsExactly("Stack shop cannot follow its repository: wrong file");
        cluster.replace(FollowedStacks.all(cluster.state()).getFirst().toBuilder()
                .clearFailure()
                .build());
        expect("Resolved: Stack shop follows its repository again");
    }

    @Test
    void aFailureBeyondTheLimitWaitsForRoom() {
        change(stored -> IntStream.range(1, NotifyReconciler.MAX_OPEN)
                .forEach(i ->
                        stored.getNotificationsBuilder().putOpen("OTHER/" + i, ReportedFailure.getDefaultInstance())));
        cluster.nodeState("node1", NodeState.NODE_DOWN);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        assertThat(messages()).hasSize(2).last().asString().startsWith("1000 failures are open");
        cluster.removeNode("node1");
        assertThat(messages()).containsExactly("Resolved: Node node1 was removed", "Node node2 is down");
    }
}
