package dev.muster.manager.simulation.faults;

import dev.muster.api.Annotations;
import dev.muster.api.Availability;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeSpec;
import dev.muster.api.NodeState;
import dev.muster.api.NodeStatus;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.simulation.Containers;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.state.ChangeSetBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The hosts of one run with their network, the rules that hold in every run, and the passing of time. */
final class SimulatedCluster {
    private static final Duration SET_UP_BOUND = Duration.ofSeconds(60);

    /**
     * How long after healing at most. Clocks that were ahead have left times in the state that are up to 90 s away; a new
     * leader waits 30 s for nodes; and an update goes on slot by slot, 5 s of monitoring and 2 s of delay each.
     */
    private static final Duration CONVERGENCE_BOUND = Duration.ofMinutes(5);

    private static final Duration CHECK_EVERY = Duration.ofSeconds(1);

    final Timeline timeline = new Timeline();
    final Fibers fibers = new Fibers(timeline);
    final Events events = new Events(timeline);
    final Containers containers = new Containers();
    final Network network;
    final History history;

    private final SplittableRandom random;
    private final Plant plant;
    private final Map<String, SimulatedManager> managers = new TreeMap<>();
    private final List<WorkerProcess> workers = new ArrayList<>();

    SimulatedCluster(SplittableRandom random, Plant plant) {
        this.random = random;
        this.plant = plant;
        this.network = new Network(timeline, random.split());
        this.history = new History(plant);
        var rule = new ContainerRule(history);
        history.observe(new TaskTrace(events));
        history.observe(new StateRules());
        history.observe(rule);
        containers.observe(rule);
    }

    /** Their names are the prefix and a number from 1. */
    void addManagers(String prefix, int count, Optional<OutsideServers> servers) {
        var names = IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).toList();
        for (var name : names) {
            var host = host(name);
            var others = names.stream().filter(other -> !other.equals(name)).toList();
            managers.put(
                    name,
                    new SimulatedManager(
                            host, others, (to, message) -> post(host, to, message), history, plant, events, servers));
        }
    }

    private void post(Host from, String to, RaftMessage message) {
        var manager = managers.get(to);
        network.send(from, manager.host(), () -> manager.member().receive(from.name(), message));
    }

    /** Its hostname is also the id of its node. */
    WorkerProcess addWorker(NodeDescription description) {
        workers.add(new WorkerProcess(host(description.getHostname()), description, network, managers, containers));
        return workers.getLast();
    }

    Host host(String name) {
        return new Host(name, timeline, fibers, random.split());
    }

    List<SimulatedManager> managers() {
        return List.copyOf(managers.values());
    }

    List<WorkerProcess> workers() {
        return List.copyOf(workers);
    }

    Optional<SimulatedManager> leader() {
        return managers.values().stream().filter(SimulatedManager::leads).findFirst();
    }

    /** Creates the cluster, and waits until all nodes are ready. */
    void setUp() {
        onLeader(this::create, () -> history.current().nodes().size() == workers.size());
        await(
                SET_UP_BOUND,
                () -> history.current().nodes().values().stream()
                        .filter(node -> node.getStatus().getState() != NodeState.NODE_READY)
                        .findFirst()
                        .map(node -> new Violation(Rule.CONVERGENCE, node.getId() + " is not ready after the set-up")));
    }

    private void create(SimulatedManager leader) {
        var changes = new ChangeSetBuilder(leader.host().wallClock(), "test");
        changes.create(Cluster.newBuilder()
                .setId("cluster")
                .setFeatureLevel(FeatureLevel.CURRENT)
                .build());
        for (var name : List.of("ingress", "front", "back")) {
            changes.create(dev.muster.api.Network.newBuilder()
                    .setId(name)
                    .setSpec(NetworkSpec.newBuilder()
                            .setAnnotations(Annotations.newBuilder().setName(name))
                            .setIngress(name.equals("ingress")))
                    .build());
        }
        for (var worker : workers) {
            changes.create(Node.newBuilder()
                    .setId(worker.nodeId())
                    .setSpec(NodeSpec.newBuilder()
                            .setAnnotations(Annotations.newBuilder().setName(worker.nodeId()))
                            .setAvailability(Availability.AVAILABILITY_ACTIVE))
                    .setDescription(worker.description())
                    .setStatus(NodeStatus.newBuilder().setState(NodeState.NODE_DOWN))
                    .build());
        }
        var _ = leader.proposer().propose(changes.build());
    }

    /**
     * Waits until the healed cluster is at rest.
     *
     * @param missing what else has to be so
     * @param meanwhile runs before each further look
     */
    void converge(Supplier<Optional<Violation>> missing, Runnable meanwhile) {
        var convergence =
                new Convergence(history, managers.values(), workers, containers, plant.loops(Simulation.loops()));
        await(
                CONVERGENCE_BOUND,
                () -> missing.get().or(() -> convergence.missing().map(text -> new Violation(Rule.CONVERGENCE, text))),
                meanwhile);
        events.add("all is well");
    }

    void await(Duration bound, Supplier<Optional<Violation>> missing) {
        await(bound, missing, () -> {});
    }

    private void await(Duration bound, Supplier<Optional<Violation>> missing, Runnable meanwhile) {
        long deadline = timeline.nanos() + bound.toNanos();
        for (var open = missing.get(); open.isPresent(); open = missing.get()) {
            if (timeline.nanos() > deadline) {
                throw new Violation(
                        open.get().rule(),
                        "not within " + bound.toSeconds() + " s: " + open.get().getMessage());
            }
            runFor(CHECK_EVERY);
            meanwhile.run();
        }
    }

    /** Asks the leader until it has not refused. */
    void request(Consumer<Control> request) {
        onLeader(leader -> {
            try {
                request.accept(leader.control());
                return true;
            } catch (ControlFailure e) {
                events.add("not yet put right: " + e.getMessage());
                return false;
            }
        });
    }

    /** Does something on whoever leads, inside a fiber, until it has succeeded. */
    void onLeader(Predicate<SimulatedManager> action) {
        var done = new AtomicBoolean();
        onLeader(leader -> done.compareAndSet(false, action.test(leader)), done::get);
    }

    private void onLeader(Consumer<SimulatedManager> action, BooleanSupplier done) {
        long deadline = timeline.nanos() + SET_UP_BOUND.toNanos();
        while (!done.getAsBoolean()) {
            if (timeline.nanos() > deadline) {
                throw new Violation(
                        Rule.CONVERGENCE, "no leader took a change within " + SET_UP_BOUND.toSeconds() + " s");
            }
            leader().ifPresent(leader -> leader.host().fork("test", () -> action.accept(leader)));
            runFor(CHECK_EVERY);
        }
    }

    void runFor(Duration time) {
        runUntil(time, () -> false);
    }

    /** Stops right after the event that makes the condition true, or when the time is over. */
    void runUntil(Duration time, BooleanSupplier condition) {
        long end = timeline.nanos() + time.toNanos();
        while (timeline.hasEventBefore(end)) {
            timeline.step();
            if (condition.getAsBoolean()) {
                return;
            }
        }
        timeline.advanceTo(end);
    }

    /** Threads of fibers that still wait would wait for ever. */
    void close() {
        managers.values().forEach(manager -> manager.host().kill());
        workers.forEach(worker -> worker.host().kill());
    }
}
