package dev.muster.manager.address;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AddressReport;
import dev.muster.api.AddressReport.Role;
import dev.muster.api.AddressSpec;
import dev.muster.api.AddressStatus;
import dev.muster.api.Availability;
import dev.muster.api.FloatingAddress;
import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.FloatingAddress.FormerHolder;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressPlanTest {
    private final ClusterStateBuilder state = new ClusterStateBuilder();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private FloatingAddress address = FloatingAddress.newBuilder()
            .setId("a")
            .setSpec(AddressSpec.newBuilder()
                    .setName("web")
                    .addAddresses("192.0.2.100")
                    .addConstraints("node.labels.edge!=no"))
            .build();

    /** Node 1 holds the address, and the others stand by. */
    private void settle(int nodes) {
        IntStream.rangeClosed(1, nodes).forEach(this::add);
        step();
        IntStream.rangeClosed(1, nodes).forEach(n -> report(n, n == 1 ? Role.HOLDER : Role.STANDBY));
        step();
    }

    private void add(int n) {
        var node = Specs.node("n" + n);
        node.getStatusBuilder().setAddress("192.0.2." + n);
        state.put(node.build());
    }

    private void change(int n, Consumer<Node.Builder> change) {
        var node = state.build().node("n" + n).orElseThrow().toBuilder();
        change.accept(node);
        state.put(node.build());
    }

    private void report(int n, Role role) {
        change(
                n,
                node -> node.getDescriptionBuilder()
                        .clearFloatingAddresses()
                        .addFloatingAddressesBuilder()
                        .setId("a")
                        .setRevision(address.getRevision())
                        .setRole(role)
                        .addLinkAddresses("192.0.2." + n));
    }

    private void amend(int n, Consumer<AddressReport.Builder> change) {
        change(n, node -> change.accept(node.getDescriptionBuilder().getFloatingAddressesBuilder(0)));
    }

    private AddressStatus status() {
        return AddressStatuses.of(state.build(), address);
    }

    private void drain(int n) {
        change(n, node -> node.getSpecBuilder().setAvailability(Availability.AVAILABILITY_DRAIN));
    }

    private void down(int n) {
        change(n, node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));
    }

    private void step() {
        address = AddressPlan.next(state.build(), address, now);
        assertThat(AddressPlan.next(state.build(), address, now))
                .as("a second pass")
                .isEqualTo(address);
    }

    private List<String> those(Predicate<Candidate> like) {
        step();
        return address.getCandidatesList().stream()
                .filter(like)
                .map(Candidate::getNodeId)
                .toList();
    }

    @Test
    void aDrainedHolderYieldsWhenAllOthersPassItsPacketsOn() {
        settle(3);
        drain(1);
        assertThat(those(Candidate::getYields)).isEmpty();
        assertThat(address.getFormerHoldersList())
                .flatMap(FormerHolder::getLinkAddressesList)
                .containsExactly("192.0.2.1");
        report(1, Role.HOLDER);
        report(2, Role.STANDBY);
        assertThat(those(Candidate::getYields)).isEmpty();
        report(3, Role.STANDBY);
        assertThat(those(Candidate::getYields)).containsExactly("n1");

        report(1, Role.STANDBY);
        report(3, Role.HOLDER);
        now = AddressPlan.wakeup(address, now).orElseThrow();
        assertThat(those(Candidate::getYields)).containsExactly("n1");
        assertThat(address.getFormerHoldersList()).isEmpty();
    }

    @Test
    void aDrainedStandbyAndAHolderWithAHookYieldAtOnce() {
        address = address.toBuilder()
                .setSpec(address.getSpec().toBuilder().setHook("/bin/true"))
                .build();
        settle(3);
        drain(1);
        drain(2);
        assertThat(those(Candidate::getYields)).containsExactly("n1", "n2");
        assertThat(address.getFormerHoldersList()).isEmpty();
    }

    @Test
    void aHolderBehindAClosedFirewallYieldsIfAnotherIsOpen() {
        Consumer<Node.Builder> close =
                node -> node.getDescriptionBuilder().getNetworkBuilder().addFirewallBlocksBuilder();
        settle(2);
        change(1, close);
        step();
        report(1, Role.HOLDER);
        report(2, Role.STANDBY);
        assertThat(those(Candidate::getYields)).containsExactly("n1");
        change(2, close);
        assertThat(those(Candidate::getYields)).isEmpty();
    }

    @Test
    void aNewCandidateStartsWhenTheOthersKnowIt() {
        settle(2);
        add(3);
        down(2);
        assertThat(those(Candidate::getAdmitted)).containsExactly("n1", "n2");
        report(1, Role.HOLDER);
        assertThat(those(Candidate::getAdmitted)).containsExactly("n1", "n2", "n3");

        change(3, node -> node.getStatusBuilder().setAddress("192.0.2.33"));
        assertThat(those(one -> !one.getAdmitted() && one.getDataPathAddress().equals("192.0.2.33")))
                .containsExactly("n3");
    }

    @Test
    void aHolderThatLosesItsLabelStaysUntilItsConnectionsHaveEnded() {
        settle(3);
        Stream.of(1, 2)
                .forEach(n -> change(
                        n, node -> node.getSpecBuilder().getAnnotationsBuilder().putLabels("edge", "no")));
        assertThat(those(_ -> true)).containsExactly("n1", "n3");
        report(1, Role.STANDBY);
        report(3, Role.HOLDER);
        assertThat(those(Candidate::getYields)).containsExactly("n1");
        now = now.plus(AddressPlan.HANDOVER);
        assertThat(those(_ -> true)).containsExactly("n3");
    }

    @Test
    void theOthersClaimTheAddressFromAHolderWhoseDaemonIsGoneBeforeItIsReplaced() {
        settle(8);
        down(1);
        assertThat(those(Candidate::getDown)).containsExactly("n1");
        assertThat(those(Candidate::getClaims)).isEmpty();
        assertThat(address.getFormerHoldersList()).map(FormerHolder::getNodeId).containsExactly("n1");
        now = AddressPlan.wakeup(address, now).orElseThrow();
        assertThat(those(Candidate::getClaims)).containsExactly("n2", "n3", "n4", "n5", "n6", "n7");

        report(2, Role.HOLDER);
        assertThat(those(one -> !one.getClaims())).containsExactly("n2", "n3", "n4", "n5", "n6", "n7", "n8");
    }

    @Test
    void aNodeOutsideTheMeshIsNoCandidate() {
        settle(3);
        change(3, node -> node.getSpecBuilder().getAnnotationsBuilder().putLabels("muster.ingress", "false"));

        assertThat(those(_ -> true)).containsExactly("n1", "n2");
    }

    @Test
    void onlyTheBestOfSeveralHoldersRepeatsTheHook() {
        address = address.toBuilder()
                .setSpec(address.getSpec().toBuilder().setHook("/bin/true"))
                .build();
        settle(3);
        report(2, Role.HOLDER);
        assertThat(those(Candidate::getPausesHook)).containsExactly("n2");
        amend(1, report -> report.setProblem("no gateway"));
        assertThat(those(Candidate::getPausesHook)).containsExactly("n1");
        down(2);
        assertThat(those(Candidate::getPausesHook)).isEmpty();
    }

    @Test
    void candidatesLearnWhichGatewaysAnswer() {
        settle(3);
        amend(1, report -> report.setGateway("192.0.2.9"));
        amend(2, report -> report.setGateway("no address"));
        step();
        assertThat(address.getGatewaysList()).containsExactly("192.0.2.9");
    }

    @Test
    void aNodeThatIsDownIsASecondHolderIfItIsCutOffAndKnownToRun() {
        settle(3);
        down(3);
        amend(2, report -> report.putReaches("192.0.2.3", true));
        assertThat(status().getHoldersCount()).as("only its daemon is gone").isOne();
        amend(1, report -> report.putReaches("192.0.2.3", false));
        assertThat(status().getHoldersList()).map(AddressStatus.Node::getId).containsExactly("n1", "n3");
        amend(2, report -> report.putReaches("192.0.2.3", false));
        assertThat(status().getHoldersCount()).as("nobody reaches it").isOne();
        amend(1, report -> report.setHearsOtherHolder(true));
        assertThat(status().getHoldersCount()).isEqualTo(2);
        step();
        assertThat(address.hasUnsettledSince()).isTrue();
    }

    @Test
    void aNodeThatIsDownHasGivenUpIfMostOfItsPeersMissIt() {
        settle(4);
        down(3);
        amend(1, report -> report.putReaches("192.0.2.3", false));
        amend(2, report -> report.putReaches("192.0.2.3", true));
        amend(4, report -> report.putReaches("192.0.2.3", true));
        assertThat(status().getHoldersCount()).isEqualTo(2);
        amend(2, report -> report.putReaches("192.0.2.3", false));
        assertThat(status().getHoldersCount()).isOne();
    }

    @Test
    void managersThatAreNoCandidatesArePeersThatADownNodeHasLost() {
        settle(3);
        down(3);
        amend(1, report -> report.putReaches("192.0.2.3", false));
        amend(2, report -> report.putReaches("192.0.2.3", true));
        add(4);
        change(4, node -> node.getManagerStatusBuilder().setAddress("192.0.2.4:2377"));
        assertThat(status().getHoldersCount()).isOne();
    }

    @Test
    void vrrpIsBlockedOnlyIfTheOtherNodeHasSentSome() {
        settle(3);
        amend(2, report -> report.getVrrpBuilder().addUnheard("192.0.2.3"));
        assertThat(status().getProblemsList()).as("an earlier version").isEmpty();
        amend(3, report -> report.getVrrpBuilder().setPending(true));
        assertThat(status().getProblemsList()).isEmpty();
        amend(3, report -> report.getVrrpBuilder().setPending(false));
        assertThat(status().getProblems(0)).startsWith("VRRP is blocked from n3 to n2. Allow IP protocol 112");
        amend(3, report -> report.getVrrpBuilder().addUnheard("192.0.2.2"));
        assertThat(status().getProblems(0)).startsWith("VRRP is blocked between n2 and n3. ");
    }
}
