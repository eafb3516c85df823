package dev.muster.cli.host;

import static dev.muster.cli.host.Samples.BUILD;
import static dev.muster.cli.host.Samples.NEW;
import static dev.muster.cli.host.Samples.NEXT;
import static dev.muster.cli.host.Samples.OLD;
import static dev.muster.cli.host.Samples.deb;
import static dev.muster.cli.host.Samples.down;
import static dev.muster.cli.host.Samples.host;
import static dev.muster.cli.host.Samples.manager;
import static dev.muster.cli.host.Samples.member;
import static dev.muster.cli.host.Samples.packages;
import static dev.muster.cli.host.Samples.withDaemon;
import static dev.muster.cli.host.Samples.worker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.LocalNodeState;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Reachability;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.host.Packages.Deb;
import dev.muster.cli.host.UpgradeHosts.Way;
import dev.muster.cli.host.UpgradePlan.Step;
import dev.muster.cli.transport.DaemonAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradePlanTest {

    private static final List<Node> NODES = List.of(manager(1, true), manager(2, false), manager(3, false), worker(4));
    private static final UpgradePlan PLAN =
            UpgradePlan.of(packages(deb(BUILD), deb(NEW), deb("muster", BUILD, "arm64")));

    private static Step step(HostFacts host) {
        return PLAN.decide(host, Optional.empty(), NODES);
    }

    private static Step step(int number) {
        return step(member(number, "muster=" + OLD));
    }

    private static void refuses(HostFacts host, String reason) {
        assertThatThrownBy(() -> step(host)).isInstanceOf(CommandFailure.class).hasMessageContaining(reason);
    }

    @Test
    void everyNodeGetsTheNewestVersion() {
        assertThat(step(4)).isEqualTo(new Step(worker(4), new PackageVersion(OLD), List.of(deb(NEW)), true, false));
        refuses(member(4, "muster=" + OLD, "architecture=arm64"), "it needs muster_" + NEW + "_arm64.deb");
    }

    @Test
    void aNodeIsDoneOnlyIfItsDaemonIsOfTheNewPackage() {
        assertThat(step(member(4, "muster=" + NEW, "has=current-daemon")).isDone())
                .isTrue();
        assertThat(step(member(4, "muster=" + NEW)))
                .isEqualTo(new Step(worker(4), new PackageVersion(NEW), List.of(), true, false));
        assertThat(step(member(4, "muster=" + NEW, "has=current-daemon", "has=unfinished"))
                        .install())
                .containsExactly(deb(NEW));
    }

    @Test
    void theDockerPackageIsUpgradedToo() {
        HostFacts host = member(4, "muster=" + OLD, "muster-docker=" + OLD);
        refuses(host, "put muster-docker_" + NEW + "_all.deb next to");
        Deb docker = deb("muster-docker", NEW, "amd64");
        var plan = UpgradePlan.of(packages(deb(NEW), deb("muster-docker", BUILD, "amd64"), docker));
        assertThat(plan.decide(host, Optional.empty(), NODES).install()).containsExactly(deb(NEW), docker);
        assertThat(plan.decide(member(4, "muster=" + OLD), Optional.empty(), NODES)
                        .install())
                .containsExactly(deb(NEW));
    }

    @Test
    void refusesHostsThatItCannotUpgrade() {
        refuses(member(4, "muster=" + NEXT), "downgrades are not supported");
        refuses(member(4), "not installed from the package");
        refuses(member(9, "muster=" + OLD), "another cluster");
        refuses(host(4, "has=command"), "its daemon does not respond");
        refuses(withDaemon(host(4), LocalNodeState.LOCAL_INACTIVE, ""), "is not in a cluster");
        assertThatThrownBy(() -> PLAN.decide(member(4, "muster=" + OLD), Optional.of(manager(2, false)), NODES))
                .hasMessage("ssh connects to another node, node-4 (id4)");
        assertThatThrownBy(() -> PLAN.decide(member(4, "muster=" + OLD), Optional.empty(), List.of(down(worker(4)))))
                .hasMessageStartingWith("node-4 is Down");
    }

    @Test
    void aHostThatIsTooOldToJoinTheManagersIsUpgradedAsAWorker() {
        var refused = worker(4).toBuilder();
        refused.getSpecBuilder().setRole(NodeRole.ROLE_MANAGER);
        assertThatThrownBy(() -> PLAN.decide(member(4, "muster=" + OLD), Optional.empty(), List.of(refused.build())))
                .hasMessageContaining("`muster node demote node-4`");
    }

    @Test
    void thePresentLeaderIsTheLastManagerAndWorkersFollow() {
        List<Step> open = new ArrayList<>(List.of(step(4), step(1), step(2), step(3)));
        List<Node> afterElection = List.of(manager(1, false), manager(2, true), manager(3, false), worker(4));
        List<String> order = new ArrayList<>();
        while (!open.isEmpty()) {
            Step next = UpgradePlan.next(open, afterElection);
            open.remove(next);
            order.add(next.node().getId());
        }
        assertThat(order).containsExactly("id1", "id3", "id2", "id4");
    }

    @Test
    void aManagerWaitsForAllManagersAndAWorkerOnlyForItself() {
        var away = manager(3, false).toBuilder();
        away.getManagerStatusBuilder().setReachability(Reachability.REACHABILITY_UNREACHABLE);
        List<Node> nodes = List.of(manager(1, true), manager(2, false), away.build(), worker(4));
        assertThat(UpgradePlan.obstacle(step(2), nodes)).contains("manager node-3 is not reachable");
        assertThat(UpgradePlan.obstacle(step(4), nodes)).isEmpty();
        assertThat(UpgradePlan.obstacle(step(4), List.of(down(worker(4))))).contains("node-4 is Down");
    }

    @Test
    void aManagerThatAnInterruptedRunLeftLockedComesFirst() {
        List<Node> nodes = List.of(manager(1, true), manager(2, false), down(manager(3, false)));
        HostFacts host = withDaemon(host(3, "muster=" + NEW, "has=current-daemon"), LocalNodeState.LOCAL_LOCKED, "");
        Step locked = PLAN.decide(host, Optional.empty(), nodes);
        assertThat(locked).isEqualTo(new Step(nodes.getLast(), new PackageVersion(NEW), List.of(), false, true));
        assertThat(UpgradePlan.next(List.of(step(2), locked), nodes)).isEqualTo(locked);
        assertThat(UpgradePlan.lastingObstacle(List.of(step(2), locked), nodes)).isEmpty();
        assertThat(UpgradePlan.lastingObstacle(List.of(step(2)), nodes)).contains("node-3 is Down");
    }

    @Test
    void aLockedHostAtAnotherAddressGetsNoKey() {
        refuses(withDaemon(host(9, "name=node-3", "muster=" + OLD), LocalNodeState.LOCAL_LOCKED, ""), "locked manager");
    }

    private static List<Optional<Target>> targets(String manager, String user) {
        return new UpgradeHosts(DaemonAddress.parse(manager, Optional.empty()), manager(1, true), user)
                .ofNodes(List.of(manager(1, true), worker(4))).stream()
                        .map(Way::target)
                        .toList();
    }

    private static Optional<Target> ssh(String target) {
        return Optional.of(Target.parse(target));
    }

    @Test
    void nodesAreReachedAtTheirAddressesExceptTheCommandsOwnManager() {
        assertThat(targets(DaemonAddress.DEFAULT, "")).containsExactly(Optional.empty(), ssh("10.0.0.4"));
        assertThat(targets("ssh://ann@gate:2222", "")).containsExactly(ssh("ann@gate:2222"), ssh("ann@10.0.0.4"));
        assertThat(targets("unix:///tmp/forwarded.sock", "bob"))
                .containsExactly(ssh("bob@10.0.0.1"), ssh("bob@10.0.0.4"));
    }

    @Test
    void anArgumentThatNamesTheLocalHostNeedsNoSsh() {
        var hosts =
                new UpgradeHosts(DaemonAddress.parse(DaemonAddress.DEFAULT, Optional.empty()), manager(1, true), "bob");
        assertThat(hosts.ofArguments(
                        List.of(Target.parse("root@node-1"), Target.parse("web"), Target.parse("ann@localhost:2222"))))
                .map(Way::target)
                .containsExactly(Optional.empty(), ssh("bob@web"), ssh("ann@localhost:2222"));
    }

    @ParameterizedTest
    @CsvSource({
        "0.1.0~20260101.120000.abcdef1-1, 0.1.0-20250101.120000.aaaaaaaa",
        "0.1.0-20260101.120000.ffffffff, 0.1.0-20260101.120001.00000000",
        "0.9.0-20270101.120000.aaaaaaaa, 0.10.0-20260101.120000.aaaaaaaa",
        "1.0-1~earlier, 1.0-1",
        "1.0-1, 1.0-1+later",
        "1.0a-1, 1.0+-1",
        "1.0, 1.0-1"
    })
    void versionsAreInTheOrderOfDpkg(String earlier, String later) {
        assertThat(new PackageVersion(later)).isGreaterThan(new PackageVersion(earlier));
        assertThat(new PackageVersion(earlier)).isLessThan(new PackageVersion(later));
    }
}
