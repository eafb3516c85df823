package dev.muster.manager.assembly;

import static dev.muster.manager.assembly.TestNodes.await;
import static dev.muster.manager.assembly.TestNodes.configs;
import static dev.muster.manager.assembly.TestNodes.createConfig;
import static dev.muster.manager.assembly.TestNodes.node;
import static dev.muster.manager.assembly.TestNodes.reachable;
import static dev.muster.manager.assembly.TestNodes.setRole;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.muster.api.ClusterSpec;
import dev.muster.api.FeatureLevel;
import dev.muster.api.NodeRole;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerSuperseded;
import dev.muster.manager.assembly.TestNodes.Running;
import dev.muster.manager.assembly.recovery.ManagerRecovery;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.UpgradeGate;
import dev.muster.manager.state.write.Writer;
import dev.muster.pki.NodeIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole managers of one cluster: what they do for each other. */
@Timeout(180)
@Tag("slow")
@Tag("group.raft")
class ManagersTest {
    @TempDir
    private Path directory;

    @AutoClose
    private TestNodes managers;

    @BeforeEach
    void none() {
        managers = new TestNodes(directory);
    }

    @Test
    void everyManagerTakesWritesAndSeesThoseOfTheOthersAtOnce() {
        var first = managers.found();
        var second = managers.join("m2", first);
        var third = managers.join("m3", second);
        for (var writer : List.of(first, second, third)) {
            createConfig(writer, "by-" + managers.running().indexOf(writer));
            for (var reader : managers.running()) {
                assertThat(configs(reader)).contains("by-" + managers.running().indexOf(writer));
            }
        }
        assertThatThrownBy(() -> createConfig(third, "by-0"))
                .as("a rejection of the leader's, told by a follower")
                .isInstanceOf(ControlFailure.class)
                .hasMessageContaining("already exists");
        await("all are reachable", () -> managers.running().stream().allMatch(one -> reachable(third, one.id())));
        assertThat(managers.running())
                .extracting(one -> node(third, one.id()).getManagerStatus().getLeader())
                .containsExactly(true, false, false);

        managers.stop(first);
        createConfig(second, "after");
        assertThat(configs(third)).containsExactly("after", "by-0", "by-1", "by-2");
    }

    @Test
    void aDemotedLeaderHandsOverAndLeavesTheGroup() {
        var first = managers.found();
        var second = managers.join("m2", first);
        var third = managers.join("m3", first);
        await("all are reachable", () -> managers.running().stream().allMatch(one -> reachable(second, one.id())));

        setRole(second, first.id(), NodeRole.ROLE_WORKER);

        await("it is out of the group", () -> !node(third, first.id()).hasManagerStatus());
        assertThat(node(third, first.id()).getRole()).isEqualTo(NodeRole.ROLE_WORKER);
        createConfig(third, "without");
        managers.stop(first);
        third.manager()
                .control()
                .nodes()
                .remove(RemoveNodeRequest.newBuilder()
                        .setId(first.id())
                        .setForce(true)
                        .build());
        assertThat(configs(second)).containsExactly("without");
        assertRefused(first.identity(), managers.config("again"), second, "was removed from the cluster");
    }

    /** Each attempt asks once: a join with a timeout would ask again until that is over. */
    private void assertRefused(NodeIdentity identity, ManagerConfig config, Running through, String... reasons) {
        var factory = managers.factory(identity, config);
        await("refused: " + List.of(reasons), () -> {
            var failure =
                    catchThrowable(() -> factory.join(List.of(through.config().advertise()), Duration.ZERO));
            assertThat(failure).isInstanceOf(ManagerFailure.class);
            return Stream.of(reasons).allMatch(failure.getMessage()::contains);
        });
    }

    @Test
    void theLevelRisesWithTheLastManagerAndThenOlderOnesAreRefused() {
        var first = managers.found(FeatureLevel.PREVIOUS);
        var second = managers.join("m2", first);
        createConfig(second, "both");
        describeAll(first);
        assertThat(second.manager().states().current().featureLevel()).isEqualTo(FeatureLevel.PREVIOUS);

        managers.stop(first);
        var upgraded = managers.restart(first, first.config().withFeatureLevel(FeatureLevel.CURRENT), TestNodes::fail);

        for (var one : managers.running()) {
            await(
                    "the upgrade ends",
                    () -> UpgradeGate.isCurrent(one.manager().states().current()));
        }
        assertThat(configs(upgraded)).containsExactly("both");
        assertRefused(
                TestNodes.enroll(second),
                managers.config("old").withFeatureLevel(FeatureLevel.PREVIOUS),
                second,
                FeatureLevel.tooOld("this manager"));
    }

    /** Gives all nodes the description that their agents would send. */
    private static void describeAll(Running leader) {
        var states = leader.manager().states();
        new Writer(leader.manager().term().orElseThrow().proposer(), states, TestNodes.SOURCES.clock())
                .commit("test", (state, changes) -> {
                    state.nodes()
                            .values()
                            .forEach(node -> changes.update(node.toBuilder()
                                    .setDescription(
                                            node.getDescription().toBuilder().setFeatureLevel(FeatureLevel.CURRENT))
                                    .build()));
                    return state;
                });
    }

    @Test
    void aClusterThatIsStartedAnewHasAllAndEndsTheOldOne() {
        var first = managers.found();
        var second = managers.join("m2", first);
        var third = managers.join("m3", first);
        await("all are reachable", () -> managers.running().stream().allMatch(one -> reachable(second, one.id())));
        createConfig(second, "before");
        managers.stop(first);
        managers.stop(second);
        managers.stop(third);

        var self = new ManagerRecovery.Self(third.id(), third.identity().clusterId(), "m3", "127.0.0.1");
        ManagerRecovery.force(
                third.config(),
                self,
                third.manager().keys(),
                ClusterSpec.newBuilder().setAutolock(true).build(),
                TestNodes.SOURCES);
        var alone = managers.restart(third, third.config(), TestNodes::fail);
        alone.manager().awaitLeading();
        assertThat(alone.manager()
                        .states()
                        .current()
                        .cluster()
                        .orElseThrow()
                        .getSpec()
                        .getAutolock())
                .as("a recovery has no key to lock with")
                .isFalse();
        assertThat(configs(alone)).containsExactly("before");
        createConfig(alone, "after");
        assertThat(node(alone, first.id()).getRole()).isEqualTo(NodeRole.ROLE_WORKER);
        assertThat(node(alone, first.id()).hasManagerStatus()).isFalse();

        // These are two of the three former managers: they elect a leader, which finds out.
        var failures = new CopyOnWriteArrayList<Throwable>();
        managers.restart(first, first.config(), failures::add);
        managers.restart(second, second.config(), failures::add);
        await("it stands down", () -> failures.stream().anyMatch(one -> one instanceof ManagerSuperseded));
        assertThat(configs(alone)).containsExactly("after", "before");
        var joined = managers.join("m4", alone);
        assertThat(configs(joined)).containsExactly("after", "before");
    }

    @Test
    void aManagerThatLostItsLogIsLetInAsANewMember() {
        var first = managers.found();
        var second = managers.join("m2", first);
        var third = managers.join("m3", first);
        createConfig(second, "before");
        var member = node(first, third.id()).getManagerStatus().getRaftMemberId();
        managers.stop(third);
        createConfig(second, "meanwhile");

        var again =
                managers.joining(List.of(second.config().advertise()), third.identity(), managers.config("m3-again"));

        assertThat(node(again, third.id()).getManagerStatus().getRaftMemberId()).isNotEqualTo(member);
        assertThat(configs(again)).containsExactly("before", "meanwhile");
        await("it counts again", () -> reachable(first, third.id()));
    }
}
