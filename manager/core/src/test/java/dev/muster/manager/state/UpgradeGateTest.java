package dev.muster.manager.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.Config;
import dev.muster.api.FeatureLevel;
import dev.muster.api.IssueCertificateRequest;
import dev.muster.api.JoinRaftRequest;
import dev.muster.api.NodeDescription;
import dev.muster.manager.state.proposal.ProposalGate;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeGateTest {
    private static final Config CONFIG = Config.newBuilder().setId("a").build();

    private static ClusterState at(int level) {
        return new ClusterStateBuilder()
                .put(Cluster.newBuilder().setId("c").setFeatureLevel(level).build())
                .build();
    }

    private static ChangeSet creating(String origin) {
        return new ChangeSetBuilder(Instant.EPOCH, origin).create(CONFIG).build();
    }

    @ParameterizedTest
    @CsvSource({
        "12, 12, true",
        "13, 0, true",
        "13, 12, true",
        "13, 13, false",
        "13, 14, false",
        "14, 13, true",
        "14, 14, false",
        "14, 15, false"
    })
    void refusesNodesBelowTheLastReleaseOrTheClustersLevel(int cluster, int node, boolean refused) {
        var description = NodeDescription.newBuilder()
                .setHostname("web-1")
                .setFeatureLevel(node)
                .build();
        var manager = JoinRaftRequest.newBuilder().setFeatureLevel(node).build();

        assertThat(UpgradeGate.refusal(at(cluster), description).orElse(""))
                .isEqualTo(refused ? FeatureLevel.tooOld("the daemon on web-1") : "");
        assertThat(UpgradeGate.refusal(at(cluster), manager).isPresent()).isEqualTo(refused);
    }

    @Test
    void aHostThatNamesNoLevelMayJoinOnlyWhileTheLastReleaseMay() {
        var silent = IssueCertificateRequest.getDefaultInstance();

        assertThat(UpgradeGate.refusal(at(FeatureLevel.PREVIOUS), silent)).isEmpty();
        assertThat(UpgradeGate.refusal(at(FeatureLevel.CURRENT), silent))
                .contains(FeatureLevel.tooOld("the daemon on this host"));
    }

    @Test
    void anOlderClusterTakesOnlyTheChangesOfItsUpgrade() {
        var gate = ProposalGate.of(at(FeatureLevel.PREVIOUS - 1));

        assertThat(gate.apply(creating("CreateConfig")))
                .contains(new ProposalResult.Refused(FeatureLevel.tooOld("a manager of this cluster")));
        assertThat(gate.apply(creating(UpgradeGate.UPGRADE))).isEmpty();
    }

    @Test
    void holdsBackOnlyWhatTheLastReleaseDoesNotKnow() {
        var cluster = Cluster.newBuilder()
                .setId("c")
                .setConvertedLevel(FeatureLevel.CURRENT)
                .build();
        var unknown =
                new ChangeSetBuilder(Instant.EPOCH, "test").update(cluster).build();

        assertThat(UpgradeGate.refusal(at(FeatureLevel.PREVIOUS), creating("CreateConfig")))
                .isEmpty();
        assertThat(UpgradeGate.refusal(at(FeatureLevel.PREVIOUS), unknown).orElseThrow())
                .contains("on all nodes");
        assertThat(UpgradeGate.refusal(at(FeatureLevel.CURRENT), unknown)).isEmpty();
    }

    @Test
    void aManagerCannotHoldTheClusterBelowTheLastRelease() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> UpgradeGate.checkOption(12))
                .withMessage(
                        "--feature-level must be 13 or 14 in this version, not 12: change the option, or remove it");
    }
}
