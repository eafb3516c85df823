package dev.muster.manager.simulation.faults;

import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A cluster with one service that has {@code muster.failover}, all derived from one seed. Each manager is also a node. A
 * run has three phases, and after each the cluster has to come to rest: faults that must freeze nothing, faults of all
 * kinds, for some seeds after one of the {@link Races}, and a loss of the home's power.
 */
final class FailoverWorld implements Scenario {
    /** Well over the lease, and under the three minutes after which a home without a daemon is fenced. */
    private static final Duration HARMLESS = Duration.ofSeconds(50);

    private static final Duration TROUBLE = Duration.ofMinutes(5);
    /** The goal for a home that has led. */
    private static final Duration FAILOVER_BOUND = Duration.ofSeconds(80);

    private static final Duration PREPARATION_BOUND = Duration.ofMinutes(10);
    /** One in this many seeds has a local volume with a standby copy. */
    private static final int WITH_LOCAL_VOLUME = 3;

    private static final List<Size> SIZES = List.of(
            new Size(3, 3),
            new Size(3, 4),
            new Size(3, 5),
            new Size(3, 5),
            new Size(1, 3),
            new Size(2, 4),
            new Size(5, 6));

    private final SimulatedCluster cluster;
    private final Map<String, Machine> machines = new TreeMap<>();
    private final FailoverOperator operator;
    private final FailoverMishaps mishaps;
    private final Outages outages;
    private final Races races;
    private final long seed;
    /** The index of the first home. */
    private final int first;

    private record Size(int managers, int nodes) {}

    FailoverWorld(long seed, Plant plant) {
        var random = new SplittableRandom(seed);
        this.cluster = new SimulatedCluster(random, plant);
        var size = SIZES.get(random.nextInt(SIZES.size()));
        cluster.addManagers("node", size.managers(), Optional.empty());
        // Three minutes are too few for a home whose host still answers.
        var maxLoss = Duration.ofMinutes(seed % WITH_LOCAL_VOLUME != 0 ? 0 : random.nextBoolean() ? 3 : 5);
        var loss = new LossRule(cluster, maxLoss);
        cluster.containers.observe(loss);
        for (int i = 1; i <= size.nodes(); i++) {
            var _ = new Machine(
                    cluster, cluster.addWorker(Specs.node("node" + i).getDescription()), machines, loss, plant);
        }
        var rule = new WriterRule(cluster.containers, cluster.history.coverage());
        var trace = new LeaseTrace(cluster.events, cluster.history.coverage());
        cluster.history.observe(rule);
        cluster.history.observe(trace);
        cluster.containers.observe(rule);
        this.operator = new FailoverOperator(cluster, maxLoss, random.split());
        this.mishaps = new FailoverMishaps(cluster, List.copyOf(machines.values()), operator, trace, random.split());
        this.outages = new Outages(cluster, List.copyOf(machines.values()));
        this.races = new Races(cluster, outages, mishaps, trace);
        this.seed = seed;
        this.first = random.nextInt(size.nodes());
    }

    @Override
    public SimulatedCluster cluster() {
        return cluster;
    }

    @Override
    public void run() {
        cluster.setUp();
        restoreRoles();
        deploy();

        mishaps.beginHarmless(Math.floorMod(seed, 4));
        cluster.runFor(HARMLESS);
        settle();
        if (cluster.history.coverage().counts().containsKey(Coverage.Seen.FREEZE)) {
            throw new Violation(Rule.FREEZES, "a task was frozen by faults that it has to outlast");
        }

        Races.Race.of(seed).ifPresent(race -> {
            prepare();
            races.run(race);
            settle();
        });
        mishaps.begin();
        cluster.runFor(TROUBLE);
        settle();

        // A slot fails over once in an hour.
        if (operator.service().getFailoversCount() == 0) {
            failOver();
        }
    }

    /** On any node: the scheduler alone would always choose the same. */
    private void deploy() {
        var home = List.copyOf(machines.values()).get(first);
        machines.values().stream().filter(other -> other != home).forEach(other -> operator.drain(other.name()));
        cluster.runFor(Duration.ofSeconds(1));
        cluster.request(operator::create);
        cluster.await(
                PREPARATION_BOUND,
                () -> operator.task().isPresent()
                        ? Optional.empty()
                        : missing(Rule.CONVERGENCE, "the service has no task"));
        settle();
    }

    private void settle() {
        mishaps.heal();
        restoreRoles();
        cluster.request(operator::putRight);
        cluster.converge(this::unprotected, () -> {});
    }

    private void restoreRoles() {
        cluster.onLeader(leader -> machines.values().stream()
                .allMatch(machine -> FailoverOperator.setRole(leader, machine.name(), machine.votes())));
    }

    private Optional<Violation> unprotected() {
        var state = cluster.history.current();
        if (!state.taskQueries().fencedTasks().isEmpty()) {
            return missing(Rule.FREEZES, "a task is still fenced");
        }
        var found = operator.task().filter(task -> cluster.containers.runs(task.getId()));
        if (found.isEmpty()) {
            return missing(Rule.CONVERGENCE, "no task runs: " + explanation());
        }
        var task = found.get();
        if (!cluster.containers.writes(task.getId())) {
            return missing(Rule.FREEZES, "task " + task.getId() + " is still frozen");
        }
        var lists = task.getLease().getListsList();
        return lists.size() == 1 && lists.getFirst().getEnforced() == hasQuorumWithout(task.getNodeId())
                ? Optional.empty()
                : missing(
                        Rule.CONVERGENCE,
                        "task " + task.getId() + " on " + task.getNodeId() + " has the lists " + lists);
    }

    private boolean hasQuorumWithout(String nodeId) {
        return cluster.managers().size() > 2 || !machine(nodeId).votes();
    }

    private void prepare() {
        cluster.await(PREPARATION_BOUND, () -> unprepared().flatMap(text -> missing(Rule.CONVERGENCE, text)));
    }

    private void failOver() {
        prepare();
        var old = operator.task().orElseThrow();
        if (!hasQuorumWithout(old.getNodeId())) {
            return;
        }
        var end = outages.powerOff(machine(old.getNodeId()));
        cluster.await(
                FAILOVER_BOUND,
                () -> cluster.containers.all().isEmpty() || operator.service().getFailoversCount() == 0
                        ? missing(Rule.FAILOVERS, "no failover from " + old.getNodeId() + ": " + explanation())
                        : Optional.empty());
        cluster.history.coverage().count(Coverage.Seen.TIMED_FAILOVER);
        end.run();
        settle();
    }

    /** What the faults have left behind that may hold a failover back. */
    private Optional<String> unprepared() {
        var state = cluster.history.current();
        var now = machines.values().iterator().next().kernel().wallClock();
        return state.nodes().values().stream()
                .filter(node ->
                        Timestamps.instant(node.getStatus().getExpectedUntil()).isAfter(now))
                .map(node -> node.getId() + " is still expected")
                .findFirst()
                .or(() -> state.volumes().values().stream()
                        .filter(volume ->
                                Timestamps.instant(volume.getStandby().getAt()).isBefore(now.minusSeconds(90)))
                        .map(volume -> "there is no recent standby copy: " + volume)
                        .findFirst())
                .or(() -> unprotected().map(Violation::getMessage));
    }

    private String explanation() {
        var state = cluster.history.current();
        return state.tasksByService(operator.service().getId()).stream()
                        .filter(task -> !TaskStates.ended(task))
                        .map(task -> task.getId() + " " + task.getStatus().getState() + " "
                                + task.getStatus().getErr())
                        .toList()
                + " "
                + state.operations().values().stream()
                        .map(one -> one.getType() + " " + one.getStep() + " " + one.getError())
                        .toList();
    }

    private Machine machine(String nodeId) {
        return machines.get(AgentStream.address(nodeId));
    }

    private static Optional<Violation> missing(Rule rule, String what) {
        return Optional.of(new Violation(rule, what));
    }
}
