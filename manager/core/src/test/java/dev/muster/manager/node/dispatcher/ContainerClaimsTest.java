package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Assignment;
import dev.muster.api.Cluster;
import dev.muster.api.ContainerAttachment;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.manager.allocator.AllocatorReconciler;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.query.AttachedContainers;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ContainerClaimsTest {
    private final LocalLog log = new LocalLog(new ClusterStates(new ClusterStateBuilder()
            .put(Cluster.newBuilder()
                    .setId("c")
                    .setFeatureLevel(FeatureLevel.CURRENT)
                    .build())
            .put(Specs.node("n1").build())
            .put(network("open", true))
            .put(network("closed", false))
            .build()));

    private static Network network(String name, boolean attachable) {
        var network = Network.newBuilder().setId(name + "-id");
        network.getSpecBuilder()
                .setAttachable(attachable)
                .getAnnotationsBuilder()
                .setName(name);
        return network.build();
    }

    private static ContainerAttachment wish(String name, String network) {
        return ContainerAttachment.newBuilder()
                .setRun(name)
                .setPlace(NetworkAttachment.newBuilder()
                        .setNetworkId(network)
                        .setAddress("10.0.0.99/24")
                        .addAliases(name))
                .build();
    }

    private ClusterState state() {
        return log.states().current();
    }

    /** The names and addresses that the nodes of the open network are told then. */
    private List<String> ask(ContainerAttachment... wanted) {
        new NodeReports(log.states(), log, () -> Instant.EPOCH).attach("n1", List.of(wanted));
        for (int pass = 0; pass < 2; pass++) {
            log.propose(new AllocatorReconciler()
                    .decide(state(), Instant.EPOCH, new SplittableRandom(1), Touched.EVERYTHING)
                    .changeSets());
        }
        return NetworkItems.table(state(), "open-id").values().stream()
                .filter(Assignment::hasEndpoint)
                .map(item -> item.getEndpoint().getNames(0) + " "
                        + item.getEndpoint().getAddress())
                .toList();
    }

    @Test
    void aContainerKeepsTheAddressThatManagersChoseUntilItsNodeGivesItUp() {
        assertThat(ask(wish("a", "open"))).containsExactly("a 10.0.1.3/24");
        assertThat(ask(wish("a", "open-id"), wish("b", "open"))).containsExactly("a 10.0.1.3/24", "b 10.0.1.4/24");
        assertThat(state().networkUse("open-id").size()).isEqualTo(3);
        assertThat(AttachedContainers.anyIn(state(), "open-id")).contains("container a on n1");

        assertThat(ask()).isEmpty();
        assertThat(state().networkUse("open-id").size()).isZero();
    }

    @Test
    void aFixedAddressIsGivenOnceAndPassesToTheNextRun() {
        Function<String, ContainerAttachment> fixed = name ->
                wish(name, "open").toBuilder().setFixedAddress("10.0.1.3").build();
        ask();
        assertThat(ask(fixed.apply("a"), wish("b", "open"))).containsExactly("a 10.0.1.3/24", "b 10.0.1.4/24");
        assertThat(ContainerClaims.answers(state(), "n1", List.of(fixed.apply("a"), fixed.apply("c")))
                        .getAnswersList())
                .extracting(answer -> answer.getRefusal())
                .containsExactly("", "Address already in use: 10.0.1.3 in network open");
        assertThat(ask(fixed.apply("c"))).containsExactly("c 10.0.1.3/24");
    }

    @Test
    void aNodeGetsNoPlaceInANetworkThatIsNotAttachableOrWithAnOddName() {
        var wanted = List.of(wish("a", "closed"), wish("b", "gone"), wish("c d", "open"));
        assertThat(ContainerClaims.granted(state(), state().node("n1").orElseThrow(), wanted)
                        .getContainersList())
                .isEmpty();
        assertThat(ContainerClaims.answers(state(), "n1", wanted).getAnswersList())
                .extracting(answer -> answer.getRefusal().split("[:,]", 2)[0])
                .containsExactly(
                        "network closed not manually attachable",
                        "network gone not found",
                        "a container has up to 16 names in a network");
    }
}
