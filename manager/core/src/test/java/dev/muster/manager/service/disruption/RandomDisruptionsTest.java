package dev.muster.manager.service.disruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Names;
import dev.muster.api.NodeState;
import dev.muster.api.RebalanceServiceRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SpreadVolumesRequest;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.Replicas;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.orchestrator.enforcer.MoveReconciler;
import dev.muster.manager.orchestrator.restart.StartReconciler;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Seeds;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.StorageAssignments;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drains, labels, moves, rebalancings and updates in any order, decided by loops that race with each other. */
class RandomDisruptionsTest {
    private static final int STEPS = 50;
    private static final int NODES = 4;

    static LongStream seeds() {
        return LongStream.range(0, Seeds.count(20)).map(i -> Seeds.FIRST + i);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noLoopPassesTheLimitAndNoWaitOutlastsItsCause(long seed) {
        new Scenario(seed, UnaryOperator.identity()).run();
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "move"})
    void aLoopWithoutTheLimitIsNoticed(String name) {
        ControlLoop bare = name.equals("start") ? new StartReconciler() : new MoveReconciler();

        assertThatThrownBy(() -> seeds().forEach(seed ->
                        new Scenario(seed, loop -> loop.name().equals(name) ? bare : loop).run()))
                .hasMessageContaining("after a planned stop");
    }

    private static final class Scenario {
        private final SplittableRandom random;
        private final Simulation cluster;
        private final Quorum quorum;
        /** Other services stop waiting for a slot that keeps failing, so only members are checked under faults. */
        private final boolean faults;

        private final Map<String, Set<Long>> served = new TreeMap<>();

        Scenario(long seed, UnaryOperator<ControlLoop> plant) {
            random = new SplittableRandom(seed);
            cluster = new Simulation(seed, plant);
            cluster.nodes(NODES);
            quorum = new Quorum(cluster);
            faults = seed % 2 == 0;
        }

        void run() {
            cluster.agents().image("bad", new Behaviour.FailsToStart());
            deploy(Quorum.members("db", 3 + random.nextInt(3)));
            deploy(Quorum.web("web", 2 + random.nextInt(5)));
            cluster.always(this::check);
            for (int i = 0; i < STEPS; i++) {
                act();
                served.replaceAll((name, _) -> quorum.slots(name));
                if (random.nextInt(3) > 0) {
                    pass();
                }
            }
            heal();
        }

        private void deploy(ServiceSpec.Builder spec) {
            var name = spec.getAnnotations().getName();
            var update = Specs.update(1 + random.nextInt(2), Duration.ofSeconds(random.nextInt(6)))
                    .setFailureAction(UpdateConfig.FailureAction.forNumber(random.nextInt(3)));
            if (name.equals("web") && random.nextBoolean()) {
                update.setOrder(UpdateConfig.Order.START_FIRST);
            }
            quorum.storage()
                    .deploy(Specs.constrained(spec.setUpdate(update).setRollback(update), "node.labels.old != yes"));
            if (name.equals("db") || !faults) {
                served.put(name, quorum.slots(name));
            }
        }

        private void check() {
            served.replaceAll((name, before) -> {
                var now = quorum.slots(name);
                var spec = cluster.service(name).getSpec();
                if (!now.containsAll(before)) {
                    assertThat(Replicas.of(spec) - now.size())
                            .as("unavailable slots of %s after a planned stop, at %s", name, cluster.now())
                            .isLessThanOrEqualTo(spec.getUpdate().getParallelism());
                }
                return now;
            });
        }

        private void pass() {
            if (random.nextBoolean()) {
                finishWork();
            }
            for (int races = random.nextInt(4); races > 0; races--) {
                cluster.race();
            }
            quorum.storage().run(Duration.ofMillis(random.nextInt(6000)));
        }

        private void finishWork() {
            for (var node : cluster.state().nodes().keySet()) {
                StorageAssignments.of(cluster.state(), node).stream()
                        .filter(work -> !work.hasSend()
                                && !NodeEligibility.isDown(cluster.state().node(node)))
                        .forEach(work -> quorum.storage().finish(node, work, ""));
            }
        }

        /** The last node always takes tasks, so that those of other services find a place. */
        private void act() {
            var name = random.nextBoolean() ? "db" : "web";
            var node = "node" + (1 + random.nextInt(NODES - 1));
            switch (random.nextInt(faults ? 12 : 9)) {
                case 0, 1 -> quorum.drain(node);
                case 2, 3 -> restore(node);
                case 4 -> label(node, "yes");
                case 5 -> cluster.update(name, spec -> Specs.image(spec, "v" + random.nextInt(100)));
                case 6 -> request(() -> quorum.storage().move("db-" + (1 + random.nextInt(3)), ""));
                case 7 -> request(() -> rebalance(name));
                case 8 -> cluster.changeLeader();
                case 9 -> cluster.nodeState(node, NodeState.NODE_DOWN);
                case 10 ->
                    quorum.serving(name).stream()
                            .skip(random.nextInt(3))
                            .findFirst()
                            .ifPresent(cluster::crash);
                default -> cluster.update(name, spec -> Specs.image(spec, "bad"));
            }
        }

        private void rebalance(String name) {
            if (name.equals("db")) {
                quorum.storage()
                        .calls
                        .spread(SpreadVolumesRequest.newBuilder().setId(name).build());
            } else {
                cluster.control()
                        .tasks()
                        .rebalance(
                                RebalanceServiceRequest.newBuilder().setId(name).build());
            }
        }

        private static void request(Runnable call) {
            try {
                call.run();
            } catch (ControlFailure _) {
                // A refusal changes nothing.
            }
        }

        private void label(String id, String value) {
            cluster.node(id, node -> Specs.labelled(node, "old", value));
        }

        private void restore(String node) {
            quorum.activate(node);
            label(node, "no");
            cluster.nodeState(node, NodeState.NODE_READY);
        }

        /** Five minutes are less than the deadlines that would hide a wait without a cause. */
        private void heal() {
            cluster.state().nodes().keySet().forEach(this::restore);
            if (faults) {
                cluster.updateAll(spec -> Specs.image(spec, "final"), "db", "web");
            }
            for (int i = 0; i < 100; i++) {
                finishWork();
                quorum.storage().run(Duration.ofSeconds(3));
            }
            assertThat(quorum.waits()).isEmpty();
            assertThat(Operations.active(cluster.state())).noneMatch(StorageOperations::switches);
            for (var service : cluster.state().services().values()) {
                assertThat(quorum.serving(Names.of(service)))
                        .as("%s: %s", Names.of(service), service.getUpdateStatus())
                        .hasSize((int) Replicas.of(service.getSpec()))
                        .noneMatch(task -> Dirtiness.dirty(cluster.state(), service, task));
            }
        }
    }
}
