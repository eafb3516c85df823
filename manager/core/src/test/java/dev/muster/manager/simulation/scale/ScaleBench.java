package dev.muster.manager.simulation.scale;

import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.manager.scheduler.Schedulers;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.Touched;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Measures a leader's processor time for one event, in a cluster of one size. Everything runs in this thread, one event
 * after the other, each with all its consequences. This is the most expensive case, because a busy leader handles many
 * events in one pass.
 */
final class ScaleBench {
    private static final int TIMES = 50;

    /** Repetitions of an event that is sent to every node of the cluster. */
    private static final int TIMES_FOR_ALL = 10;

    private static final int ROUNDS = 3;

    private final int nodes;
    private final int tasks;
    private final LongSupplier cpuTime;
    private final Consumer<Figure> figures;

    /**
     * @param cpuTime what this thread has computed so far, in nanoseconds
     * @param figures gets each as soon as it is there, in an order that is always the same
     */
    ScaleBench(int nodes, int tasks, LongSupplier cpuTime, Consumer<Figure> figures) {
        this.nodes = nodes;
        this.tasks = tasks;
        this.cpuTime = cpuTime;
        this.figures = figures;
    }

    void run() {
        UsageCost.measure(nodes, tasks, cpuTime, figures);
        var state = LargeCluster.of(nodes, tasks);
        fullPass(state);
        new HealthCost(state, cpuTime).measure(figures);
        figures.accept(new AutoscaleCost(state).measure(cpuTime));
        placement("scale.place", "anywhere", state, spec -> spec);
        placement("scale.place.picky", "with 2 constraints, spread over 2 labels", state, ScaleBench::picky);
        smallServices(state);
        var term = new MeasuredLeader(new LocalLog(new ClusterStates(state)), cpuTime);
        changeOfLeader("scale.leader", term, state, "that have missed nothing");
        newNodes(term);
        add(term, "scale.report", TIMES, i -> report(term, i), "a report that concerns no other node");
        replicas(term, "private", 1, TIMES, "the nodes of its network hear of it");
        replicas(term, "published", 0, TIMES_FOR_ALL, "all nodes hear of it");
        add(term, "scale.service", TIMES, i -> changeService(term, i), "a service's change that replaces no task");
        add(term, "scale.network", TIMES, i -> createNetwork(term, i), "a new network");
        add(
                term,
                "scale.volume",
                TIMES,
                i -> term.cost(() -> term.createVolume("n" + i % nodes, "new" + i)),
                "a node reports a new volume");
        stopsTogether(term);
        withTasksThatFitNowhere(term);
    }

    private void changeOfLeader(String name, MeasuredLeader term, ClusterState told, String which) {
        double served = term.cost(() -> term.comeBack(told)) / 1e6;
        add(
                name,
                served,
                "ms",
                "until all nodes, " + which + ", are served after a change of leader, " + MeasuredLeader.BACK_AT_ONCE
                        + " at once, with " + term.bytesSent() / 1_000_000 + " MB; " + term.dearest());
    }

    /** New nodes are sent their tables in full. */
    private void newNodes(MeasuredLeader term) {
        long before = term.bytesSent();
        var some = term.state().nodes().keySet().stream().limit(TIMES_FOR_ALL).toList();
        long cost = term.cost(() -> some.forEach(term::comeBackEmpty));
        long bytes = (term.bytesSent() - before) / TIMES_FOR_ALL;
        add("scale.node", cost / 1e6 / TIMES_FOR_ALL, "ms", "a node that has nothing is sent " + bytes / 1000 + " kB");
    }

    private void add(String name, double value, String unit, String context) {
        figures.accept(Figure.cost(name, value, unit, context));
    }

    /** The mean of several, which differ in what they are about. */
    private void add(MeasuredLeader term, String name, int times, IntToLongFunction cost, String context) {
        term.forgetParts();
        long nanos = 0;
        for (int i = 0; i < times; i++) {
            nanos += cost.applyAsLong(i);
        }
        add(name, nanos / 1e3 / times, "us", context + "; " + term.dearest());
    }

    /** The first pass of a leadership looks at everything: the end of a leadership may have to wait for it. */
    private void fullPass(ClusterState state) {
        long longest = 0;
        var slowest = "";
        for (var loop : Simulation.loops()) {
            long best = Long.MAX_VALUE;
            for (int round = 0; round < ROUNDS; round++) {
                long before = cpuTime.getAsLong();
                loop.decide(state, Simulation.START, new SplittableRandom(1), Touched.EVERYTHING);
                best = Math.min(best, cpuTime.getAsLong() - before);
            }
            if (best > longest) {
                longest = best;
                slowest = loop.name();
            }
        }
        add("scale.pass", longest / 1e6, "ms", "the longest pass over everything: " + slowest);
    }

    /** A tenth more tasks at once, placed as a leader does it: pass after pass until none is left. The best of some rounds. */
    private void placement(String name, String kind, ClusterState state, UnaryOperator<ServiceSpec.Builder> change) {
        int waiting = tasks / 10;
        var builder = waiting(state, change.apply(Specs.replicated("more", waiting)));
        long decided = Long.MAX_VALUE;
        long all = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            var log = new LocalLog(new ClusterStates(builder.build()));
            long deciding = 0;
            long begin = cpuTime.getAsLong();
            while (!log.states().current().taskQueries().waitingTasks().isEmpty()) {
                long before = cpuTime.getAsLong();
                var decision = Schedulers.loops()
                        .getFirst()
                        .decide(log.states().current(), Simulation.START, new SplittableRandom(1), Touched.EVERYTHING);
                deciding += cpuTime.getAsLong() - before;
                if (decision.changeSets().isEmpty()) {
                    throw new IllegalStateException("some tasks find no node");
                }
                log.propose(decision.changeSets());
            }
            decided = Math.min(decided, deciding);
            all = Math.min(all, cpuTime.getAsLong() - begin);
        }
        var context = waiting + " tasks " + kind;
        figures.accept(Figure.rate(name, waiting * 1e9 / decided, "tasks/s", context));
        figures.accept(Figure.rate(name + ".reduced", waiting * 1e9 / all, "tasks/s", context + ", with the reducer"));
    }

    /** A pass for one small service has no other tasks to share the reading of nodes with. */
    private void smallServices(ClusterState state) {
        var spec = Specs.constrained(Specs.replicated("more", LargeCluster.REPLICAS), "node.labels.zone != z0");
        var more = waiting(state, spec).build();
        long before = cpuTime.getAsLong();
        for (int i = 0; i < TIMES; i++) {
            Schedulers.loops().getFirst().decide(more, Simulation.START, new SplittableRandom(1), Touched.EVERYTHING);
        }
        add(
                "scale.place.small",
                (cpuTime.getAsLong() - before) / 1e3 / TIMES,
                "us",
                "a service of 20 with a constraint");
    }

    /** The state with a further service, whose tasks wait for nodes. */
    private static ClusterStateBuilder waiting(ClusterState state, ServiceSpec.Builder spec) {
        var builder = new ClusterStateBuilder(state).put(LargeCluster.service("more", spec));
        for (int slot = 1; slot <= spec.getReplicated().getReplicas(); slot++) {
            builder.put(Task.newBuilder()
                    .setId("more." + slot)
                    .setServiceId("more")
                    .setRevision(1)
                    .setSlot(slot)
                    .setDesiredState(TaskState.TASK_RUNNING)
                    .setStatus(TaskStatus.newBuilder().setState(TaskState.TASK_PENDING))
                    .build());
        }
        return builder;
    }

    private static ServiceSpec.Builder picky(ServiceSpec.Builder spec) {
        spec.getTaskBuilder()
                .getPlacementBuilder()
                .addConstraints("node.role == worker")
                .addConstraints("node.labels.zone != z9")
                .addSpread("node.labels.zone")
                .addSpread("node.labels.rack");
        Specs.reservations(spec).setMemoryBytes(1L << 20);
        return spec;
    }

    private static long report(MeasuredLeader term, int number) {
        var task = term.state().tasksByService(LargeCluster.name(number)).getFirst();
        return term.cost(() -> term.report(task, task.getStatus().getMessage() + "."));
    }

    /** One task less, then one more, of each of several services. */
    private void replicas(MeasuredLeader term, String kind, int first, int times, String context) {
        add(
                term,
                "scale.stop." + kind,
                times,
                i -> scale(term, first + 2 * i, LargeCluster.REPLICAS - 1),
                "a task's stop, from the service's change to its end; " + context);
        add(
                term,
                "scale.start." + kind,
                times,
                i -> scale(term, first + 2 * i, LargeCluster.REPLICAS),
                "a new task, from the service's change until it runs; " + context);
    }

    private static long scale(MeasuredLeader term, int number, int replicas) {
        var change = scaled(term, number, replicas);
        long cost = term.cost(() -> term.propose(change));
        var left = term.state().tasksByService(LargeCluster.name(number));
        if (left.size() != replicas
                || left.stream().anyMatch(task -> task.getStatus().getState() != TaskState.TASK_RUNNING)) {
            throw new IllegalStateException("not " + replicas + " running tasks: " + left);
        }
        return cost;
    }

    /** Many tasks that all nodes send clients to end at once: what one of them costs then. */
    private void stopsTogether(MeasuredLeader term) {
        int ofEach = LargeCluster.REPLICAS / 2;
        int stops = TIMES * ofEach;
        var changes = IntStream.range(0, TIMES)
                .mapToObj(i -> scaled(term, 2 * i, LargeCluster.REPLICAS - ofEach))
                .toList();
        add(
                term,
                "scale.stop.together",
                1,
                _ -> term.cost(() -> changes.forEach(term::propose)) / stops,
                "each of " + stops + " stops at once that all nodes hear of");
    }

    private static ChangeSetBuilder scaled(MeasuredLeader term, int number, int replicas) {
        return changed(term, number, spec -> {
            spec.getReplicatedBuilder().setReplicas(replicas);
            return spec;
        });
    }

    private static long changeService(MeasuredLeader term, int number) {
        var change = changed(term, number, spec -> {
            spec.getUpdateBuilder().setParallelism(2);
            return spec;
        });
        return term.cost(() -> term.propose(change));
    }

    private static ChangeSetBuilder changed(
            MeasuredLeader term, int number, UnaryOperator<ServiceSpec.Builder> change) {
        var service = term.state().service(LargeCluster.name(number)).orElseThrow();
        var spec = change.apply(service.getSpec().toBuilder()).build();
        return new ChangeSetBuilder(Simulation.START, "user")
                .update(SpecChange.updated(service, spec, Simulation.START).service());
    }

    private static long createNetwork(MeasuredLeader term, int number) {
        var network = LargeCluster.network("new" + number);
        return term.cost(() -> term.propose(new ChangeSetBuilder(Simulation.START, "user").create(network)));
    }

    /** What waits for a node is looked at again when one has more room: when a task ends, not at each report. */
    private void withTasksThatFitNowhere(MeasuredLeader term) {
        int stuck = tasks / 10;
        var spec = Specs.constrained(Specs.replicated("stuck", stuck), "node.labels.no == where");
        var created = SpecChange.created("stuck", spec.build(), Simulation.START);
        term.cost(() -> term.propose(new ChangeSetBuilder(Simulation.START, "user")
                .create(created.service())
                .create(created.revision().orElseThrow())));
        var context = "the same while " + stuck + " tasks fit nowhere";
        add(term, "scale.report.stuck", TIMES, i -> report(term, i), context);
        add(term, "scale.stop.private.stuck", TIMES, i -> scale(term, 1 + 2 * i, LargeCluster.REPLICAS - 1), context);
    }
}
