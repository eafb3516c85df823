package dev.muster.manager.monitoring.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.Explained;
import dev.muster.api.FollowFailure;
import dev.muster.api.FollowedStack;
import dev.muster.api.HostCertificate;
import dev.muster.api.ManagerStatus;
import dev.muster.api.NodeHost;
import dev.muster.api.NodeState;
import dev.muster.api.Notifications;
import dev.muster.api.ProxyStatus;
import dev.muster.api.Reason.Code;
import dev.muster.api.ReplicatedJobMode;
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
import dev.muster.api.VolumeListStatus;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.storage.FilledVolumes;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotifyPlanTest {
    private static final StorageFailure FULL =
            StorageFailure.newBuilder().setMessage("disk full\nmore output").build();

    private final Simulation cluster = new Simulation(1);
    private final Notifications.Builder queue = Notifications.newBuilder();
    private Health health = Health.NONE;

    @BeforeEach
    void begin() {
        cluster.nodes(2);
        cluster.agents()
                .image("bad", new Behaviour.FailsToStart())
                .image("ends", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
    }

    private void change(Consumer<Cluster.Builder> change) {
        var stored = cluster.state().cluster().orElseThrow().toBuilder();
        change.accept(stored);
        cluster.replace(stored.build());
    }

    /** Takes the messages of two minutes under two leaders. */
    private List<String> messages() {
        for (int seconds : List.of(70, 50)) {
            var plan = new NotifyPlan();
            for (int second = 0; second < seconds; second++) {
                cluster.run(Duration.ofSeconds(1));
                health = health.next(cluster.state(), UsageView.NOTHING, cluster.now());
                plan.queue(health, queue);
            }
        }
        var messages = List.copyOf(queue.getQueueList());
        queue.clearQueue();
        return messages;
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
        "PAUSE, a, 1 of 2 running",
        "ROLLBACK, a, an update that was rolled back",
        "PAUSE, muster.canary, an update that was rolled back"
    })
    void reportsEachFailedUpdateOnceAndTheNextGoodOne(UpdateConfig.FailureAction action, String label, String text) {
        var spec = Specs.replicated("web", 2)
                .setUpdate(Specs.update(1, Duration.ZERO).setFailureAction(action));
        spec.getAnnotationsBuilder().putLabels(label, "tasks=1,promote=10s");
        create(spec);
        cluster.agents().image("worse", new Behaviour.FailsToStart());
        for (var image : List.of("bad", "worse")) {
            image(image);
            expect("Service web has " + text);
        }

        image("good");
        expect("Resolved: Service web ");
    }

    @Test
    void reportsAFailedPreStartOfANewServiceAndOfAnUpdate() {
        var update = Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.ROLLBACK);
        cluster.create(preStart(Specs.replicated("web", 1).setUpdate(update), "bad"));
        expect("Service web has 0 of 1 running. Its pre_start");
        cluster.update("web", spec -> preStart(spec, "ends"));
        expect("Resolved: Service web is healthy");
        cluster.update("web", spec -> preStart(spec, "bad"));
        assertThat(messages()).singleElement().asString().contains("was rolled back", "pre_start");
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
        expect("The shared image sha256:aaaaaaaaaaaa of web is lost.");
        image("other");
        expect("Resolved: The shared image");
    }

    @Test
    void aPauseOrARollbackByAUserIsNoFailure() {
        var spec = Specs.replicated("web", 2);
        spec.getAnnotationsBuilder().putLabels("muster.canary", "tasks=1");
        create(spec);
        image("next");
        var paused = cluster.service("web").toBuilder();
        Explained.of(Code.ON_REQUEST, "update paused on request")
                .into(paused.getUpdateStatusBuilder())
                .setState(UpdateStatus.State.PAUSED);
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
        expect("Service web ");
        assertThat(messages()).isEmpty();
        image("ends");
        expect("Resolved: Service web is ");
    }

    @Test
    void reportsARunThatTimesOut() {
        cluster.create(Specs.image(Specs.scheduled("web", "* * * * *", "timeout=10s"), "runs"));
        expect("Service web has failed. Run 1 timed out");
        cluster.remove("web");
        expect("Resolved: Service web was removed");
    }

    @Test
    void reportsACloneWithTheWayOut() {
        cluster.node("node2", node -> node.addClones(NodeHost.newBuilder().setAddress("192.0.2.99")));
        assertThat(messages())
                .singleElement()
                .asString()
                .contains("Node node2 has a clone", "192.0.2.99", "swarm leave");
        cluster.node("node2", node -> node.clearClones());
        expect("Resolved: Node node2 no longer has a clone");
    }

    @Test
    void reportsACloneThatHasTheAddressOfItsNode() {
        cluster.node("node2", node -> {
            node.getDescriptionBuilder()
                    .getAddressConflictBuilder()
                    .setAddress("192.0.2.2")
                    .setMac("02:00:00:00:00:09");
            return node;
        });
        assertThat(messages())
                .singleElement()
                .asString()
                .contains("node2 has a clone", "192.0.2.2", "02:00:00:00:00:09", "own IP address");
        cluster.node(
                "node2",
                node -> node.setDescription(node.getDescription().toBuilder().clearAddressConflict()));
        expect("Resolved: Node node2 no longer has a clone");
    }

    @Test
    void aLostNodeWithFortyServicesIsOneMessage() {
        for (int i = 0; i < 40; i++) {
            var spec = Specs.replicated("web" + i, 1);
            spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.hostname==node2");
            cluster.create(spec);
        }
        assertThat(messages()).isEmpty();
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        assertThat(messages())
                .singleElement()
                .asString()
                .startsWith("Node node2 is down")
                .contains("and 37 more are missing tasks");
        cluster.nodeState("node2", NodeState.NODE_READY);
        expect("Resolved: Node node2 is ready again");
    }

    @Test
    void aTaskThatIsRestartedOnceIsNotReportedAndManyFailuresShareAMessage() {
        create(Specs.replicated("web", 1));
        cluster.crash(cluster.tasks("web").getFirst());
        assertThat(messages()).isEmpty();
        IntStream.range(0, 6).forEach(i -> cluster.create(Specs.image(Specs.replicated("job" + i, 1), "bad")));
        assertThat(messages()).singleElement().asString().endsWith(" and 2 more)");
    }

    @Test
    void reportsBackups() {
        FilledVolumes.on(cluster.state(), "node1", cluster.now(), "db").forEach(cluster::commit);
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
                        "Volume db could not be backed up. The last attempt failed: disk full more output. It is retried every 5 minutes.",
                        "The state could not be sent to the backup target. The last attempt failed: disk full more output.");
        var now = Timestamps.of(cluster.now());
        cluster.replace(cluster.state().volumes().get("db").toBuilder()
                .clearBackupFailure()
                .addBackups(VolumeBackup.newBuilder().setAt(now))
                .build());
        change(stored -> stored.getBackupTargetBuilder().clearStateFailure());
        expect("Resolved: Volume db was last backed up at 2026-01-01T00:02:00Z");
        change(stored -> stored.getBackupTargetBuilder().setStateSentAt(now));
        expect("Resolved: The state was sent");
    }

    @Test
    void reportsPruning() {
        var now = Timestamps.of(cluster.now());
        change(stored -> stored.getBackupTargetBuilder().setSetAt(now).setPruneFailure(FULL));
        expect("Old backups could not be pruned");
        change(stored -> stored.getBackupTargetBuilder().clearPruneFailure());
        assertThat(messages()).isEmpty();
        change(stored -> stored.getBackupTargetBuilder().setPrunedAt(now));
        expect("Resolved: Old backups were pruned");
    }

    @Test
    void reportsAManagerThatCannotSaveTheState() {
        cluster.node("node1", node -> node.setManagerStatus(ManagerStatus.getDefaultInstance()));
        var saved = SavedState.newBuilder().setManager("one");
        change(stored -> stored.putSavedStates("node1", saved.setFailure(FULL).build()));
        expect("The state could not be saved");
        change(stored -> stored.putSavedStates("node1", saved.clearFailure().build()));
        expect("Resolved: The state was saved");
    }

    @Test
    void reportsATagThatCannotBeFollowedOnceWhateverTheError() {
        var spec = Specs.replicated("web", 1);
        spec.getAnnotationsBuilder().putLabels("muster.follow", "5m");
        create(spec);
        tagError("no answer");
        expect("Service web cannot follow its tag. It cannot follow its tag: no answer");
        tagError("no such tag");
        assertThat(messages()).isEmpty();
        tagError("");
        expect("Resolved: Service web is healthy");
    }

    private void tagError(String error) {
        var service = cluster.service("web").toBuilder();
        service.getFollowBuilder().setError(error);
        cluster.replace(service.build());
    }

    @Test
    void aCertificateRecoversOnlyWhenItIsIssued() {
        change(stored ->
                stored.getSpecBuilder().getRoutesBuilder().getAcmeBuilder().setEmail("a@a.test"));
        for (var id : List.of("node1", "node2")) {
            cluster.node(
                    id,
                    node -> node.setDescription(node.getDescription().toBuilder()
                            .setProxy(ProxyStatus.newBuilder().setRunning(true))));
        }
        var spec = Specs.replicated("web", 1);
        spec.getAnnotationsBuilder().putLabels("muster.route", "a.test");
        cluster.create(spec);
        cluster.put(HostCertificate.newBuilder()
                .setId("acme:a.test")
                .setProblem("refused")
                .build());
        expect("Route a.test does not work. Reason: no certificate: refused");
        cluster.replace(certificate().clearProblem().build());
        assertThat(messages()).isEmpty();
        var end = Timestamps.of(cluster.now().plusSeconds(600));
        cluster.replace(certificate()
                .setChainPem("chain")
                .setRenewAt(end)
                .setExpiresAt(end)
                .build());
        expect("Resolved: Route a.test works again");
        cluster.run(Duration.ofMinutes(15));
        expect("Route a.test does not work. Reason: the certificate has expired");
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
        assertThat(messages()).containsExactly("Stack shop cannot follow its repository. Wrong file.");
        cluster.replace(FollowedStacks.all(cluster.state()).getFirst().toBuilder()
                .clearFailure()
                .build());
        expect("Resolved: Stack shop follows its repository again");
    }

    @Test
    void aFailureBeyondTheLimitWaitsForRoom() {
        IntStream.range(1, NotifyPlan.MAX_OPEN)
                .forEach(i -> cluster.put(FollowedStack.newBuilder()
                        .setId("stack" + i)
                        .setFailure(FollowFailure.newBuilder().setError("no"))
                        .build()));
        expect("Stack stack1 cannot");
        cluster.nodeState("node1", NodeState.NODE_DOWN);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        assertThat(messages()).hasSize(2).last().asString().startsWith("1000 problems are open");
        cluster.removeNode("node1");
        assertThat(messages()).first().isEqualTo("Resolved: Node node1 was removed");
        assertThat(queue.getOpenMap()).containsKey("NODE/node2");
    }

    @Test
    void listsTheWaysOutForAVolumeThatIsMissing() {
        cluster.node("node1", node -> node.setVolumeList(VolumeListStatus.getDefaultInstance()));
        var volume = Volume.newBuilder().setId("db").setName("db").setHome("node1");
        volume.getVersionBuilder().setId("a");
        volume.addOwners("db.");
        var spec = Specs.replicated("db", 0);
        Specs.addVolume(spec, "db", "/db");
        cluster.create(spec);
        cluster.put(volume.build());
        assertThat(messages())
                .singleElement()
                .asString()
                .startsWith("Volume db is missing on node1.")
                .contains("\n- Mount the disk")
                .endsWith("muster volume forget db");
    }
}
