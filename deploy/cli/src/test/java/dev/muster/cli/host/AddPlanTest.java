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
import dev.muster.api.VersionResponse;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.host.AddPlan.Join;
import dev.muster.cli.host.AddPlan.Member;
import dev.muster.cli.host.Packages.Deb;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddPlanTest {

    private static final VersionResponse MANAGER = VersionResponse.newBuilder()
            .setVersion("0.1.0")
            .setGitCommit("bbbbbbbb")
            .build();
    private static final List<Node> NODES = List.of(manager(1, true), worker(2), down(worker(3)));

    private static AddPlan plan(Deb... files) {
        return new AddPlan(Optional.empty(), Map.of(), new AdvertiseAddress(""), packages(files), MANAGER);
    }

    private static Join join(HostFacts host, Deb... files) {
        return (Join) plan(files).decide(host, NODES);
    }

    private static void refuses(AddPlan plan, HostFacts host, String reason) {
        assertThatThrownBy(() -> plan.decide(host, NODES))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(reason);
    }

    @Test
    void takesTheManagersBuildForTheHostsArchitecture() {
        HostFacts host = host(5, "architecture=arm64");
        Deb wanted = deb("muster", BUILD, "arm64");
        assertThat(join(host, deb(BUILD), wanted, deb("muster", NEW, "arm64")))
                .isEqualTo(new Join(host, "10.0.0.5", List.of(wanted), List.of()));
    }

    @Test
    void takesTheNewestOtherBuildOfTheVersionWithAWarning() {
        Join join = join(host(5), deb(OLD), deb(NEW), deb(NEXT));
        assertThat(join.install()).containsExactly(deb(NEW));
        assertThat(join.warnings()).singleElement().asString().contains(NEW, "a different build", "bbbbbbbb");
    }

    @Test
    void namesThePackageThatIsMissing() {
        refuses(
                plan(deb(NEXT), deb("muster", BUILD, "arm64")),
                host(5),
                "version 0.1.0 for amd64, but /debs has only " + NEXT + " for amd64, " + BUILD + " for arm64");
        refuses(plan(deb(NEXT)), host(5), "first upgrade the cluster with 'muster node upgrade'");
    }

    @Test
    void copiesNothingToAHostThatHasTheRightPackage() {
        assertThat(join(host(5, "muster=" + BUILD), deb(NEW)).install()).isEmpty();
        assertThat(join(host(5, "muster=" + NEW), deb(BUILD)).install()).isEmpty();
        assertThat(join(host(5, "muster=" + OLD)).install()).isEmpty();
    }

    @Test
    void replacesAnOlderOrUnfinishedInstallation() {
        assertThat(join(host(5, "muster=" + OLD), deb(BUILD)).install()).containsExactly(deb(BUILD));
        assertThat(join(host(5, "muster=" + BUILD, "has=unfinished"), deb(BUILD))
                        .install())
                .containsExactly(deb(BUILD));
    }

    @Test
    void refusesAHostWithALaterVersion() {
        refuses(plan(deb(BUILD)), host(5, "muster=" + NEXT), "newer than the cluster's 0.1.0");
    }

    @Test
    void aHostWithoutAptNeedsARunningDaemonOfTheVersion() {
        var host = new HostFacts(
                List.of("system=Rocky Linux 9", "has=systemd", "address=10.0.0.5 eth0", "source=10.0.0.5"),
                Optional.empty());
        refuses(plan(deb(BUILD)), host, "Rocky Linux 9 has no apt: install Muster there from the archive");
        assertThat(join(withDaemon(host, LocalNodeState.LOCAL_INACTIVE, "")).install())
                .isEmpty();
    }

    @Test
    void refusesEveryHostThatMayBelongToAnotherCluster() {
        refuses(plan(deb(BUILD)), member(5), "it belongs to another cluster");
        refuses(plan(deb(BUILD)), host(5, "has=membership"), "its daemon does not respond");
        refuses(plan(deb(BUILD)), withDaemon(host(5), LocalNodeState.LOCAL_LOCKED, ""), "muster swarm unlock");
        refuses(plan(deb(BUILD)), withDaemon(host(5), LocalNodeState.LOCAL_PENDING, ""), "still starting");
    }

    @Test
    void aMemberKeepsItsRoleUnlessAnotherIsAskedFor() {
        assertThat(plan().decide(member(1), NODES)).isEqualTo(new Member(manager(1, true)));
        var managers = new AddPlan(
                Optional.of(NodeRole.ROLE_MANAGER), Map.of(), new AdvertiseAddress(""), packages(), MANAGER);
        refuses(managers, member(2), "but a worker: use 'muster node promote node-2'");
    }

    @Test
    void aMemberMayLackALabelButNotHaveAnotherValue() {
        var plan = new AddPlan(Optional.empty(), Map.of("zone", "b"), new AdvertiseAddress(""), packages(), MANAGER);
        assertThat(plan.decide(member(2), NODES)).isEqualTo(new Member(worker(2)));
        var labelled = worker(2).toBuilder();
        labelled.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", "a");
        assertThatThrownBy(() -> plan.decide(member(2), List.of(labelled.build())))
                .hasMessageContaining("with the label zone=a: use 'muster node update --label-add zone=b node-2'");
    }

    @Test
    void aMemberWithAnotherAddressIsRefused() {
        var plan = new AddPlan(Optional.empty(), Map.of(), new AdvertiseAddress("eth1"), packages(), MANAGER);
        refuses(plan, member(2, "address=192.168.0.2 eth1"), "but with the address 10.0.0.2");
    }

    @Test
    void aHostNameIsFreeOnlyIfItsNodeIsDownOrWasThisHost() {
        refuses(
                plan(deb(BUILD)),
                host(5, "name=node-2"),
                "its host name node-2 is already used by the node at 10.0.0.2");
        assertThat(join(host(5, "name=node-3"), deb(BUILD)).warnings())
                .singleElement()
                .asString()
                .contains("muster node rm id3");
        assertThat(join(host(2), deb(BUILD)).warnings())
                .singleElement()
                .asString()
                .contains("muster node rm id2");
    }

    @ParameterizedTest
    @CsvSource({"'',10.0.0.5", "eth1,192.168.7.5", "192.168.0.0/16,192.168.7.5", "10.0.0.5,10.0.0.5"})
    void choosesAmongSeveralAddresses(String given, String chosen) {
        assertThat(new AdvertiseAddress(given).of(host(5, "address=192.168.7.5 eth1")))
                .isEqualTo(chosen);
    }

    @ParameterizedTest
    @ValueSource(strings = {"eth2", "10.0.0.6", "192.168.0.0/24", "0.0.0.0/0"})
    void listsTheAddressesUnlessExactlyOneMatches(String given) {
        assertThatThrownBy(() -> new AdvertiseAddress(given).of(host(5, "address=192.168.7.5 eth1")))
                .hasMessageEndingWith("192.168.7.5 on eth1, 10.0.0.5 on eth0");
    }
}
