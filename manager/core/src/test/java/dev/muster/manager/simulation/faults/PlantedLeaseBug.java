package dev.muster.manager.simulation.faults;

import dev.muster.api.Node;
import dev.muster.api.Task;
import dev.muster.api.label.FailoverLabel;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Bugs in leases and failovers that are planted on purpose, each with the seeds of {@link FailoverWorld} that suit it. */
enum PlantedLeaseBug implements Plant {
    /** A guard counts the lease from when it reads the answer, and not from the probe's sending. */
    TIMING_FROM_ANSWER(Rule.ONE_WRITER, Races.Race.STALLED_GUARD, 2) {
        @Override
        public long leaseBegin(long sentNanos, long answeredNanos) {
            return answeredNanos;
        }
    },
    /** A fence is confirmed without the standby witness. */
    FORGOTTEN_WITNESS(Rule.ONE_WRITER, Races.Race.DEAF_WITNESS, 1) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            return ignoring(
                    loops,
                    _ -> {},
                    (task, nodeId) ->
                            Leases.lastList(task).getStandby().getNodeId().equals(nodeId));
        }
    },
    /** A fence is confirmed by the witnesses of the last list alone. */
    FORGOTTEN_LIST(Rule.ONE_WRITER, Races.Race.EARLIER_LIST, 2) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            return ignoring(
                    loops,
                    _ -> {},
                    (task, nodeId) -> Leases.witnesses(Leases.lastList(task))
                            .noneMatch(witness -> witness.getNodeId().equals(nodeId)));
        }
    },
    /** The number of an earlier fence of the task counts. */
    STALE_CONFIRMATION(Rule.ONE_WRITER, Races.Race.SECOND_FENCE, 2) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            var numbers = new HashMap<List<String>, Long>();
            return ignoring(
                    loops,
                    node -> node.getDescription()
                            .getLeases()
                            .getRevokedMap()
                            .forEach((id, number) -> numbers.put(List.of(id, node.getId()), number)),
                    (task, nodeId) -> numbers.getOrDefault(List.of(task.getId(), nodeId), Long.MAX_VALUE)
                            < task.getFence().getNumber());
        }
    },
    /** A failover begins however old the copy is. */
    NO_LIMIT(Rule.LOSS, 30, 30) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            return deceived(loops, state -> {
                var seen = new ClusterStateBuilder(state);
                for (var service : state.services().values()) {
                    var spec = Specs.labelled(service.getSpec().toBuilder(), FailoverLabel.LABEL.key(), "720h");
                    seen.put(service.toBuilder().setSpec(spec).build());
                }
                return seen.build();
            });
        }
    },
    /** The daemon answers the probes, and not the kernel. */
    ANSWERING_DAEMON(Rule.FREEZES, 1, 4) {
        @Override
        public boolean witnessNeedsDaemon() {
            return true;
        }
    },
    /** A loop is missing. */
    NO_FAILOVERS(Rule.FAILOVERS, 4, 10) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            return loops.stream()
                    .filter(loop -> !loop.name().equals("failovers"))
                    .toList();
        }
    };

    private final Rule rule;
    private final int firstSeed;
    private final int seedStep;

    /** @param tens of the first seed to try, which only saves time */
    PlantedLeaseBug(Rule rule, Races.Race race, int tens) {
        this(rule, 10 * tens + race.digit, 10);
    }

    PlantedLeaseBug(Rule rule, int firstSeed, int seedStep) {
        this.rule = rule;
        this.firstSeed = firstSeed;
        this.seedStep = seedStep;
    }

    /** The rule that this bug breaks. */
    Rule rule() {
        return rule;
    }

    IntStream seeds() {
        return IntStream.iterate(firstSeed, seed -> seed + seedStep);
    }

    private static List<ControlLoop> deceived(List<ControlLoop> loops, UnaryOperator<ClusterState> view) {
        return loops.stream()
                .map(loop -> loop.name().equals("failovers") ? new DeceivedLoop(loop, view) : loop)
                .toList();
    }

    /**
     * The managers take some witnesses of a fenced task to have confirmed its fence.
     *
     * @param observer sees each node before that
     */
    private static List<ControlLoop> ignoring(
            List<ControlLoop> loops, Consumer<Node> observer, BiPredicate<Task, String> ignored) {
        UnaryOperator<ClusterState> view = state -> {
            var seen = new ClusterStateBuilder(state);
            for (var node : state.nodes().values()) {
                observer.accept(node);
                var next = node.toBuilder();
                state.taskQueries().fencedTasks().stream()
                        .filter(task -> ignored.test(task, node.getId()))
                        .forEach(task -> next.getDescriptionBuilder()
                                .getLeasesBuilder()
                                .putRevoked(task.getId(), task.getFence().getNumber()));
                seen.put(next.build());
            }
            return seen.build();
        };
        return Stream.concat(deceived(loops, view).stream(), Stream.of(new Confirming(view)))
                .toList();
    }

    /** Confirms the fences that the dispatcher would confirm if it had this view. */
    private record Confirming(UnaryOperator<ClusterState> view) implements ControlLoop {
        @Override
        public String name() {
            return "confirming";
        }

        @Override
        public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
            var seen = view.apply(state);
            return Decision.propose(state.taskQueries().fencedTasks().stream()
                    .filter(task ->
                            Fences.isPending(task) && Leases.hasEnded(seen, task) && !Leases.hasEnded(state, task))
                    .map(task -> new ChangeSetBuilder(now, name())
                            .update(Fences.confirmed(task, now))
                            .build())
                    .toList());
        }
    }
}
