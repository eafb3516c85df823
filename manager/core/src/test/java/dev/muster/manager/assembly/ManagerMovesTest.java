package dev.muster.manager.assembly;

import static dev.muster.manager.assembly.TestNodes.await;
import static dev.muster.manager.assembly.TestNodes.configs;
import static dev.muster.manager.assembly.TestNodes.createConfig;
import static dev.muster.manager.assembly.TestNodes.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ManagerStatus;
import dev.muster.api.NodeRole;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.assembly.TestNodes.Running;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Managers get new addresses, which here are new ports. Nothing listens on the old ones. */
@Timeout(180)
@Tag("slow")
@Tag("group.managers")
class ManagerMovesTest {
    @TempDir
    private Path directory;

    @AutoClose
    private TestNodes managers;

    @BeforeEach
    void none() {
        managers = new TestNodes(directory);
    }

    private Running moved(Running one, String name) {
        managers.stop(one);
        return managers.restart(one, managers.config(name), TestNodes::fail);
    }

    private static Optional<String> announce(Running one, Running to) {
        try {
            return one.manager().announcement().send(List.of(to.config().advertise()));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void twoManagersThatBothMovedFindEachOtherAndAgainAfterARestart() {
        var first = managers.found();
        var second = managers.join("m2", first);
        createConfig(second, "before");
        var member = node(first, second.id()).getManagerStatus().getRaftMemberId();

        var one = moved(first, "m1");
        var two = moved(second, "m2");
        await(
                "both are accepted",
                () -> Stream.of(announce(one, two), announce(two, one)).allMatch(Optional::isEmpty));

        createConfig(two, "moved");
        assertThat(node(one, two.id()).getManagerStatus())
                .extracting(ManagerStatus::getRaftMemberId, ManagerStatus::getAddress)
                .containsExactly(member, two.config().advertise());
        managers.stop(one);
        managers.stop(two);
        var again = Stream.of(one, two)
                .map(each -> managers.restart(each, each.config(), TestNodes::fail))
                .toList();
        assertThat(again).allSatisfy(each -> {
            assertThat(each.manager().awaitMember(TestNodes.LONG)).isTrue();
            assertThat(configs(each)).containsExactly("before", "moved");
        });
    }

    @Test
    void aManagerThatJoinsLaterReachesTheOneThatMovedAlone() {
        var first = moved(managers.found(), "m1");
        await(
                "it has written its address",
                () -> first.manager().announcement().isRecorded().orElse(false));
        assertThat(node(first, first.id()).getManagerStatus().hasMovedAt()).isTrue();
        var second = managers.join("m2", first);

        await("both are reachable", () -> TestNodes.reachable(first, second.id()));
        // The leader hands over, and the new one needs the old one's vote to remove it.
        TestNodes.setRole(second, first.id(), NodeRole.ROLE_WORKER);

        await(
                "it is out of the group",
                () -> second.manager().states().current().managers().size() == 1);
        assertThat(TestNodes.leads(second)).isTrue();
    }

    @Test
    void anAddressThatTheOthersCannotReachIsRefusedAndTheManagerCanGoBack() {
        var first = managers.found();
        var second = managers.join("m2", first);
        var old = second.config();
        var closed = managers.config("m2").raftAdvertise();
        managers.stop(second);

        var wrong = managers.restart(
                second,
                ManagerConfig.standard(old.directory(), old.listen(), old.advertise(), old.raftListen(), closed),
                TestNodes::fail);

        assertThat(announce(wrong, first).orElseThrow()).contains("cannot connect back: " + closed);
        managers.stop(wrong);
        var back = managers.restart(second, old, TestNodes::fail);
        await("it is accepted", () -> announce(back, first).isEmpty());
        assertThat(back.manager().awaitMember(TestNodes.LONG)).isTrue();
        assertThat(node(first, second.id()).getManagerStatus().getRaftAddress()).isEqualTo(old.raftAdvertise());
    }
}
