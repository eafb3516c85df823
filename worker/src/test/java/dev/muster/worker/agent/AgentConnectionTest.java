package dev.muster.worker.agent;

import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.worker.agent.AgentLab.awaitSession;
import static dev.muster.worker.agent.AgentLab.complete;
import static dev.muster.worker.agent.AgentLab.runWeb;
import static dev.muster.worker.task.TaskLab.await;
import static dev.muster.worker.task.TaskLab.id;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Durations;
import dev.muster.api.FeatureLevel;
import dev.muster.api.FloatingAddress;
import dev.muster.api.Peer;
import dev.muster.api.TrustRule;
import dev.muster.host.Sleep;
import io.grpc.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which managers the agent talks to and trusts, on real TLS connections. */
@Tag("kernel")
class AgentConnectionTest {
    @TempDir
    Path directory;

    @AutoClose
    private AgentLab node;

    @BeforeEach
    void open() {
        node = new AgentLab(directory);
    }

    @Test
    void dropsTheWordOfALeadershipThatIsOver() throws Exception {
        var old = node.manager();
        var current = node.connectedManager();
        runWeb(current, 5);
        node.agent.disconnect();

        node.connect(old.address());
        awaitSession(old);
        old.assign(complete(4, 99).build());

        await("turned away", () -> old.sessions.size() >= 2);
        assertThat(old.acknowledged).isEmpty();
        assertThat(node.agent.controllers().status(id(1)).orElseThrow().getState())
                .isEqualTo(TASK_RUNNING);
    }

    @Test
    void connectsAgainAfterAnUnexpectedException() throws Exception {
        var manager = node.manager();
        node.failsOnce.set(true);
        node.connect(manager.address());

        awaitSession(manager);
        assertThat(node.failsOnce).isFalse();
    }

    @Test
    void keepsTheTrustRulesAfterARestartWithoutManagers() throws Exception {
        var manager = node.manager();
        var rule = TrustRule.newBuilder().setPattern("*").build();
        node.connect(manager.address());
        awaitSession(manager);
        manager.tell(manager.message().addTrustRules(rule));
        await(
                "saved",
                () -> node.lab
                        .services
                        .journal()
                        .session()
                        .filter(saved -> saved.getTrustRulesCount() > 0)
                        .isPresent());

        node.restart();

        assertThat(node.agent.trustRules()).containsExactly(rule);
    }

    @Test
    void takesNoFloatingAddressFromAnUnconfirmedRestore() throws Exception {
        var manager = node.manager();
        node.connect(manager.address());
        awaitSession(manager);
        var journal = node.lab.services.journal();

        manager.tell(manager.message()
                .setUnconfirmedRestore(true)
                .addFloatingAddresses(FloatingAddress.getDefaultInstance())
                .addTrustRules(TrustRule.newBuilder().setPattern("*")));

        await(
                "saved",
                () -> journal.session()
                        .filter(saved -> saved.getTrustRulesCount() > 0)
                        .isPresent());
        assertThat(journal.session().orElseThrow().getFloatingAddressesList()).isEmpty();
    }

    @Test
    void staysConnectedAndSaysSoWhileTheSettingsCannotBeSaved() throws Exception {
        Path obstacle = Files.createDirectories(directory.resolve("journal/session.new/obstacle"));
        var manager = node.manager();
        node.connect(manager.address());
        await("the problem", () -> !manager.descriptions.isEmpty());
        assertThat(manager.descriptions.getLast().getDescription().getProblemsList())
                .singleElement()
                .satisfies(problem -> assertThat(problem.getMessage()).contains("not saved", "could not write"));

        Files.delete(obstacle);

        await(
                "no problem",
                () -> manager.descriptions.getLast().getDescription().getProblemsCount() == 0);
        assertThat(node.lab.journal.session()).isPresent();
        assertThat(manager.sessions).hasSize(1);
    }

    @Test
    void remembersTheLeadershipAcrossRestarts() throws Exception {
        var manager = node.connectedManager();
        runWeb(manager, 5);
        node.agent.close();
        manager.dropSession();
        node.restart();

        node.connect(manager.address());
        awaitSession(manager);
        manager.assign(complete(4, 99).build());

        await("turned away", () -> manager.sessions.size() >= 3);
        assertThat(node.agent.controllers().ids()).containsExactly(id(1));
    }

    @Test
    void onlyARestartIsAnnouncedAndItReachesALeaderThatIsNew() throws Exception {
        var former = node.manager();
        var leader = node.manager();
        node.connect(former.address());
        awaitSession(former);
        node.agent.disconnect();
        assertThat(former.restarts).isEmpty();

        former.forgetStreams();
        node.connect(former.address());
        awaitSession(former);
        former.redirect = Optional.of(leader.address());
        node.agent.disconnectForRestart();

        assertThat(leader.restarts).singleElement().matches(request -> !request.getWithHost());
        assertThat(leader.sessions).as("a session would cancel it").isEmpty();
    }

    @Test
    void aDaemonStopsAlthoughNoManagerAnswers() throws Exception {
        var manager = node.connectedManager();
        manager.close();
        node.agent.disconnectForRestart();
        assertThat(node.agent.connected()).isFalse();
    }

    @Test
    void followsTheLeaderThatAnotherManagerNames() throws Exception {
        var follower = node.manager();
        var leader = node.manager();
        follower.redirect = Optional.of(leader.address());

        node.connect(follower.address());

        awaitSession(leader);
        assertThat(follower.sessions).hasSize(1);
    }

    @Test
    void triesOneManagerAfterTheOtherAndLearnsNewOnes() throws Exception {
        var third = node.manager();
        var second = node.manager();
        second.managers = List.of(
                Peer.newBuilder().setNodeId("m2").setAddress(second.address()).build(),
                Peer.newBuilder().setNodeId("m3").setAddress(third.address()).build());
        node.connect("127.0.0.1:1", second.address());
        awaitSession(second);
        assertThat(node.heard.managers).containsExactly(second.managers);
        assertThat(node.agent.managers()).isEqualTo(second.managers);

        second.close();

        awaitSession(third);
    }

    @Test
    void givesUpOnAManagerThatDoesNotAnswerARegistration() throws Exception {
        var deaf = node.manager();
        deaf.silent = true;
        var other = node.manager();

        node.connect(deaf.address(), other.address());

        awaitSession(other);
    }

    @Test
    void saysThatTheManagersRefuseTheNode() throws Exception {
        var manager = node.manager();
        manager.refusal = Optional.of(Status.NOT_FOUND.withDescription("node node1 is not part of the cluster"));

        node.connect(manager.address());

        await("refused", () -> !node.heard.refusals.isEmpty());
        assertThat(node.heard.refusals.getFirst()).contains("node node1 is not part of the cluster");
    }

    @Test
    void registersWithAManagerOnlyOnceThatIsUpgraded() throws Exception {
        var manager = node.manager();
        manager.tooOld = true;

        node.connect(manager.address());

        await("refused", () -> !node.heard.refusals.isEmpty());
        assertThat(node.heard.refusals.getFirst()).isEqualTo(FeatureLevel.tooOld("manager " + manager.address()));
        assertThat(manager.sessions).isEmpty();

        manager.tooOld = false;
        await("registered", () -> !manager.sessions.isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_FOUND", "ALREADY_EXISTS"})
    void aRemovedNodeOrACloneEndsItsTasksForGood(Status.Code code) throws Exception {
        var manager = node.connectedManager();
        runWeb(manager, 5);
        manager.refusal = Optional.of(code.toStatus());

        manager.dropSession();

        await("nothing left", () -> node.lab.runtime.list().isEmpty());
        assertThat(node.heard.refusals).isNotEmpty();
        node.restart();
        assertThat(node.agent.controllers().ids()).isEmpty();
    }

    @Test
    void aCertificateThatIsRefusedEndsNoTask() throws Exception {
        var manager = node.connectedManager();
        runWeb(manager, 5);
        manager.refusal = Optional.of(Status.UNAUTHENTICATED.withDescription("certificate has expired"));

        manager.dropSession();

        await("refused", () -> !node.heard.refusals.isEmpty());
        assertThat(node.agent.controllers().status(id(1)).orElseThrow().getState())
                .isEqualTo(TASK_RUNNING);
        assertThat(node.lab.runtime.list()).hasSize(1);
    }

    @Test
    void aForgottenSessionIsNoRefusal() throws Exception {
        var manager = node.connectedManager();

        manager.dropSession();

        awaitSession(manager);
        assertThat(node.heard.refusals).isEmpty();
        assertThat(manager.sessions.getLast().getSessionId()).isEqualTo("session-1");
    }

    @Test
    void doesNotTrustAManagerOfAnotherCluster() throws Exception {
        var foreign = new FakeManager(new FakeManager.Cluster(), 0);
        node.managers.add(foreign);
        var own = node.manager();

        node.connect(foreign.address(), own.address());

        awaitSession(own);
        assertThat(foreign.sessions).isEmpty();
    }

    @Test
    void describesTheNodeAnewWhenItHasChanged() throws Exception {
        var manager = node.connectedManager();

        node.description = node.description.toBuilder().setHostname("renamed").build();

        await("described", () -> !manager.descriptions.isEmpty());
        assertThat(manager.descriptions.getFirst().getDescription()).isEqualTo(node.description);
    }

    /** Managers refuse a node that describes itself too often, which would end the session. */
    @Test
    void aHostThatChangesAllTheTimeIsNotDescribedAtEachHeartbeat() throws Exception {
        var manager = node.manager();
        manager.beforeDescribed = () ->
                node.description = node.description.toBuilder().addTcpPorts(80).build();
        node.connect(manager.address());
        awaitSession(manager);
        node.description = node.description.toBuilder().addTcpPorts(80).build();
        await("described", () -> !manager.descriptions.isEmpty());

        int heard = manager.heartbeats.get();
        await("heartbeats", () -> manager.heartbeats.get() >= heard + 5);

        assertThat(manager.descriptions).hasSize(1);
    }

    /** Between a heartbeat and the next, the manager expects that one by the period that it knew at the first. */
    @Test
    void aLongerPeriodCountsFromTheNextHeartbeatOn() throws Exception {
        var manager = node.connectedManager();
        manager.beforeDescribed = () -> {
            int heard = node.heard.nodes.size();
            manager.tell(manager.message().setHeartbeatPeriod(Durations.of(Duration.ofMinutes(1))));
            await("the longer period", () -> node.heard.nodes.size() > heard);
        };

        node.description = node.description.toBuilder().setHostname("renamed").build();

        await("described", () -> !manager.descriptions.isEmpty());
        int beats = manager.heartbeats.get();
        await("the next heartbeat", () -> manager.heartbeats.get() > beats);
    }

    @Test
    void aShorterPeriodEndsTheWaitForTheNextHeartbeat() throws Exception {
        var manager = node.connectedManager();
        manager.period = Duration.ofHours(1);
        manager.tell(manager.message());
        await("the long period", () -> manager.answeredPeriod.equals(manager.period));
        int beats = manager.heartbeats.get();

        manager.period = Duration.ofMillis(200);
        manager.tell(manager.message());

        await("the next heartbeats", () -> manager.heartbeats.get() > beats + 1);
    }

    @Test
    void passesOnWhatTheManagerSaysOfNodeAndRoot() throws Exception {
        var manager = node.connectedManager();

        manager.tell(manager.message().setRootCaPem(ByteString.copyFromUtf8("pem")));

        await("root", () -> node.heard.roots.contains(ByteString.copyFromUtf8("pem")));
        assertThat(node.heard.nodes)
                .isNotEmpty()
                .allSatisfy(node -> assertThat(node.getId()).isEqualTo("node1"));
        assertThat(node.lab.journal.session().orElseThrow().getRootCaPem()).isEqualTo(ByteString.copyFromUtf8("pem"));
    }

    @Test
    void disconnectingEndsTheSessionAndLeavesContainers() throws Exception {
        var manager = node.connectedManager();
        runWeb(manager, 1);

        node.agent.disconnect();

        assertThat(node.agent.connected()).isFalse();
        assertThat(node.heard.connections).containsExactly(true, false);
        int beats = manager.heartbeats.get();
        assertThat(node.lab.runtime.list()).hasSize(1);
        Sleep.sleep(Duration.ofMillis(800));
        // One may have been on its way.
        assertThat(manager.heartbeats.get()).isBetween(beats, beats + 1);
    }
}
