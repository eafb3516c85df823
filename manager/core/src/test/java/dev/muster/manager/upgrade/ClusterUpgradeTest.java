package dev.muster.manager.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.Config;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.monitoring.health.UpgradeHealth;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.UpgradeGate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterUpgradeTest {
    private static final int OLD = FeatureLevel.PREVIOUS - 1;
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

    private final LocalLog log = new LocalLog(new ClusterStates());
    private final List<Throwable> failures = new ArrayList<>();

    /** The forms of the configs, each time that a leader has started its other work. */
    private final List<List<String>> served = new ArrayList<>();

    private List<Integer> managers = List.of(FeatureLevel.CURRENT);
    private List<Conversion> conversions = List.of(
            new Step(FeatureLevel.CURRENT, "b", "c"),
            new Step(FeatureLevel.PREVIOUS, "a", "b"),
            new Step(OLD, "", "a"));

    /** Changes the label {@code form} of the configs. */
    private record Step(int level, String from, String to) implements Conversion {
        @Override
        public Stream<ChangeSet> changes(ClusterState state, Instant now) {
            return state.configs().values().stream()
                    .filter(config -> form(config).equals(from))
                    .map(config -> {
                        var changed = config.toBuilder();
                        changed.getSpecBuilder().getAnnotationsBuilder().putLabels("form", to);
                        return change().update(changed.build()).build();
                    });
        }
    }

    private record Wrapped(Conversion inner, UnaryOperator<Stream<ChangeSet>> wrap) implements Conversion {
        @Override
        public int level() {
            return inner.level();
        }

        @Override
        public Stream<ChangeSet> changes(ClusterState state, Instant now) {
            return wrap.apply(inner.changes(state, now));
        }
    }

    private static String form(Config config) {
        return config.getSpec().getAnnotations().getLabelsOrDefault("form", "");
    }

    private static ChangeSetBuilder change() {
        return new ChangeSetBuilder(Instant.EPOCH, "test");
    }

    private ClusterState state() {
        return log.states().current();
    }

    private List<String> forms() {
        return state().configs().values().stream().map(ClusterUpgradeTest::form).toList();
    }

    private void cluster(int level) {
        log.propose(change().create(
                        Cluster.newBuilder().setId("c").setFeatureLevel(level).build())
                .build());
        node(level, NodeState.NODE_READY);
        config("one");
    }

    private void node(int level, NodeState nodeState) {
        var node = state().node("n").orElse(Node.newBuilder().setId("n").build()).toBuilder();
        node.getDescriptionBuilder().setHostname("web-1").setFeatureLevel(level);
        node.getStatusBuilder().setState(nodeState);
        log.propose(change().createOrUpdate(node.build()).build());
    }

    private void config(String name) {
        var config = Config.newBuilder().setId(name);
        config.getSpecBuilder().getAnnotationsBuilder().setName(name);
        log.propose(change().create(config.build()).build());
    }

    private LeaderTerm elect() {
        return new LeaderTerm(log.elect(), log.states(), CLOCK, new SplittableRandom(1));
    }

    private ClusterUpgrade upgrade(LeaderTerm term) {
        return new ClusterUpgrade(term, conversions, _ -> managers, CLOCK, failures::add);
    }

    /** Whether the upgrade goes on. */
    private boolean pass(ClusterUpgrade upgrade) {
        return upgrade.pass(() -> served.add(forms()));
    }

    @Test
    void anOlderClusterIsConvertedLevelByLevelBeforeTheLeaderWorks() {
        cluster(OLD);

        assertThat(pass(upgrade(elect()))).isTrue();

        assertThat(state().featureLevel()).isEqualTo(FeatureLevel.PREVIOUS);
        assertThat(served).containsExactly(List.of("b"));
        assertThat(UpgradeHealth.notes(state()))
                .singleElement()
                .asString()
                .as("node upgrade would refuse that node")
                .endsWith("install the package on the others.");
    }

    @Test
    void anOlderClusterStaysAsItIsUntilMostManagersAreUpgraded() {
        cluster(OLD);
        var upgrade = upgrade(elect());
        var before = state();

        managers = List.of(FeatureLevel.CURRENT, OLD, 0);
        pass(upgrade);
        assertThat(state()).isSameAs(before);
        assertThat(served).isEmpty();

        managers = List.of(FeatureLevel.CURRENT, OLD, FeatureLevel.CURRENT);
        pass(upgrade);
        assertThat(served).containsExactly(List.of("b"));
    }

    @Test
    void theLevelRisesOnlyWhenEveryNodeHasIt() {
        cluster(FeatureLevel.PREVIOUS);
        var upgrade = upgrade(elect());

        node(FeatureLevel.PREVIOUS, NodeState.NODE_DOWN);
        assertThat(pass(upgrade)).isTrue();
        assertThat(UpgradeHealth.notes(state())).singleElement().asString().contains("waits for web-1");

        node(FeatureLevel.CURRENT, NodeState.NODE_READY);
        managers = List.of(FeatureLevel.CURRENT, FeatureLevel.PREVIOUS);
        assertThat(pass(upgrade)).isTrue();
        assertThat(state().featureLevel()).isEqualTo(FeatureLevel.PREVIOUS);
        assertThat(UpgradeHealth.notes(state())).singleElement().asString().contains("--feature-level");

        managers = List.of(FeatureLevel.CURRENT, FeatureLevel.CURRENT);
        assertThat(pass(upgrade)).isFalse();
        assertThat(state().featureLevel()).isEqualTo(FeatureLevel.CURRENT);
        assertThat(UpgradeHealth.notes(state())).isEmpty();
        assertThat(served).hasSize(1);
    }

    @Test
    void theWritesOfOlderManagersAreConvertedWhenTheLevelRises() {
        cluster(FeatureLevel.PREVIOUS);
        var upgrade = upgrade(elect());
        pass(upgrade);

        config("two");
        node(FeatureLevel.CURRENT, NodeState.NODE_READY);
        pass(upgrade);

        assertThat(forms()).containsExactly("c", "c");
        assertThat(UpgradeGate.isConverted(state())).isTrue();
    }

    @Test
    void theNextLeaderFinishesAConversionThatWasInterrupted() {
        cluster(FeatureLevel.PREVIOUS);
        config("two");
        node(FeatureLevel.CURRENT, NodeState.NODE_READY);
        var whole = conversions;
        var dying = elect();
        // The term ends when the first of the two configs has the new form.
        conversions = List.of(whole.get(2), whole.get(1), new Wrapped(whole.getFirst(), changes -> {
            if (forms().contains("c")) {
                dying.close();
            }
            return changes.limit(1);
        }));
        pass(upgrade(dying));
        assertThat(forms()).containsExactly("c", "b");
        assertThat(UpgradeHealth.notes(state())).singleElement().asString().contains("is converting");

        conversions = whole;
        assertThat(pass(upgrade(elect()))).isFalse();

        assertThat(served.getLast()).containsExactly("c", "c");
        assertThat(failures).isEmpty();
    }

    @Test
    void aManagerThatCannotConvertTheStateDoesNotLead() {
        cluster(OLD);
        var missing =
                change().update(Config.newBuilder().setId("missing").build()).build();
        conversions = List.of(new Wrapped(new Step(OLD, "", "a"), _ -> Stream.of(missing)));

        assertThat(pass(upgrade(elect()))).isFalse();

        assertThat(served).isEmpty();
        assertThat(failures).singleElement().asString().contains("cannot be converted", "missing");
    }
}
