package dev.muster.manager.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Migration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeatureLevelsTest {
    private static ChangeSet writing(String object) throws TextFormat.ParseException {
        return TextFormat.parse("changes { object { " + object + " } }", ChangeSet.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            0  | service { }
            0  | cluster { root_ca { rotation { } } }
            5  | user { role: 'viewer' }
            5  | stack { }
            5  | node { containers { } }
            5  | cluster { dashboard { } }
            11 | user { sessions { } }
            11 | stack { inputs { } }
            11 | task { replace_requested: true }
            11 | service { canary { } }
            11 | volume { }
            11 | certificate { }
            11 | cluster { dashboard { } backup_target { } }
            12 | deploy { }
            12 | cluster { floating_addresses { } }
            12 | cluster { stack_key_seeds: 's' }
            12 | network { mtu: 1400 }
            12 | service { spec { task { container { image_id: 'i' } } } }
            12 | cluster { spec { routes { proxy_protocol: '10.0.0.0/8' } } }
            12 | service { spec { task { container { device_requests { count: -1 } } } } }
            12 | cluster { spec { routes { max_header_bytes: 1 } } }
            12 | cluster { trust_rules { } spec { routes { acme { eab_secret: 's' } } } }
            13 | user { second_factor { } }
            13 | cluster { dashboard { second_factor_required: true } }
            """)
    void anObjectRequiresTheReleaseOfItsNewestField(int level, String object) throws Exception {
        assertThat(FeatureLevels.needed(writing(object))).isEqualTo(level);
    }

    @Test
    void aClusterThatWasHeldBetweenTwoReleasesCanRaiseItsLevel() throws Exception {
        var state = new ClusterStateBuilder();
        state.put(Cluster.newBuilder().setId("c").setFeatureLevel(8).build());

        assertThat(FeatureLevels.refusal(state.build(), writing("cluster { feature_level: 8 backup_target { } }")))
                .contains(new ProposalResult.Refused(
                        "this change requires feature level 11: upgrade all managers first"));
        var raise = writing("cluster { feature_level: " + FeatureLevel.CURRENT + " backup_target { } }");
        assertThat(FeatureLevels.refusal(state.build(), raise)).isEmpty();
    }

    @Test
    void aMigrationNeedsTheLevelOfItsRelease() {
        var changes = new ChangeSetBuilder(Instant.EPOCH, "test")
                .create(Migration.newBuilder().setId("shop").build());

        assertThat(FeatureLevels.needed(changes.build())).isEqualTo(FeatureLevel.V0_2_0);
    }
}
