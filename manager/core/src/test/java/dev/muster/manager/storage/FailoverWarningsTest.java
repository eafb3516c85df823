package dev.muster.manager.storage;

import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverWarningsTest {
    private final Simulation cluster = new Simulation(1);

    private static ServiceSpec.Builder db(int replicas, String maxLoss) {
        return Specs.labelled(Specs.replicated("db", replicas), "muster.failover", maxLoss);
    }

    private List<String> create(ServiceSpec.Builder spec) {
        return cluster.control()
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build())
                .getWarningsList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5m  | 1m  |
            5m  |     | it cannot fail over until volume data has a standby copy. Give the volume the label muster.standby
            4m  | 1m  | with a standby copy every 1 min, it may not fail over if only the daemon of its host dies, or if the host does not return from a reboot. Set muster.failover to 5m or more
            30s | 10s | with a standby copy every 10 s, even a power cut can lose more than 30 s of writes, and then it does not fail over. Set muster.failover to 4m10s or more
            """)
    void localDataNeedsRecentCopies(String maxLoss, @Nullable String standby, @Nullable String expected) {
        cluster.nodes(3);

        var warnings = create(
                mounting(db(1, maxLoss), "data", standby == null ? Map.of() : Map.of("muster.standby", standby)));

        assertThat(warnings).isEqualTo(expected == null ? List.of() : List.of("service db: " + expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            type: BIND source: '/srv'                              | assumes that all hosts share /srv
            type: BIND source: '/srv' read_only: true              |
            type: BIND source: '/run/muster/muster.sock'           |
            type: TMPFS                                            |
            type: VOLUME                                           | would lose all its files in /data
            type: VOLUME source: 'vol' volume { driver { name: 'p' } } | cached for volume vol
            type: VOLUME source: 'vol' volume { driver { name: 'local' options { key: 'type' value: 'nfs' } options { key: 'device' value: ':/v' } } } | cached for volume vol
            type: VOLUME source: 'vol' volume { labels { key: 'muster.start-empty' value: 'true' } } |
            """)
    void theLimitsOfOtherMountsAreSaidOnce(String mount, @Nullable String expected) throws TextFormat.ParseException {
        cluster.nodes(3);
        var spec = db(1, "0s");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addMounts(TextFormat.parse(mount + " target: '/data'", Mount.class));

        assertThat(create(spec))
                .hasSize(expected == null ? 0 : 1)
                .allSatisfy(text -> assertThat(text).contains(expected));
        assertThat(FailoverWarnings.of(cluster.state(), spec.build())).isEmpty();
    }

    @Test
    void tooFewNodesAreSaidWithEachChange() {
        cluster.nodes(2);
        var expected = "service db: it cannot fail over until the cluster has three nodes";

        assertThat(create(db(1, "0s"))).containsExactly(expected);
        assertThat(FailoverWarnings.of(cluster.state(), db(1, "0s").build())).containsExactly(expected);
    }

    @Test
    void thePlanOfAStackWarnsToo() {
        var request = ApplyStackRequest.newBuilder().setDryRun(true).setResolveImage(ResolveImage.NEVER);
        request.getStackBuilder()
                .setNamespace("shop")
                .addServices(Specs.labelled(Specs.replicated("shop_db", 1), "muster.failover", "0s"));

        assertThat(cluster.control().stacks().apply(request.build()).getWarningsList())
                .containsExactly("service shop_db: it cannot fail over until the cluster has three nodes");
    }

    @Test
    void replicasWithoutTheirOwnDataAreProtectedOneByOne() {
        cluster.nodes(3);

        assertThat(create(mounting(db(2, "5m"), "data", Map.of())))
                .satisfiesExactly(
                        text -> assertThat(text).contains("each node has its own volume data"),
                        text -> assertThat(text).contains("its replicas run at the same time"));
        var numbered = mounting(db(2, "5m"), "data-{{.Task.Slot}}", Map.of("muster.standby", "1m"));
        assertThat(FailoverWarnings.of(cluster.state(), numbered.build())).isEmpty();
    }
}
