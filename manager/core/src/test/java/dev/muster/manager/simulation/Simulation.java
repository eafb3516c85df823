package dev.muster.manager.simulation;

import com.google.protobuf.Message;
import dev.muster.api.Annotations;
import dev.muster.api.Availability;
import dev.muster.api.CanaryCounts;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Ids;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.allocator.Allocators;
import dev.muster.manager.consensus.membership.ManagerCountReconciler;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.monitoring.loop.DeployReconciler;
import dev.muster.manager.orchestrator.Orchestrators;
import dev.muster.manager.orchestrator.update.CanaryReconciler;
import dev.muster.manager.scheduler.Schedulers;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.Touched;
import dev.muster.manager.storage.loop.CsiReconciler;
import dev.muster.manager.storage.loop.StorageLoops;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The cluster itself: loops, log, clock and agents, and what users do with it. Not thread-safe. */
public final class Simulation {
    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final SplittableRandom random;
    private final LocalLog log = new LocalLog(new ClusterStates());
    private final Behaviours behaviours = new Behaviours();
    private final DirectDispatcher dispatcher = new DirectDispatcher(log, this::now, behaviours);
    private final Trace trace;
    private final UnaryOperator<ControlLoop> plant;
    private final List<Runnable> checks = new ArrayList<>();
    private SimulatedTerm term;
    private Instant now = START;

    /** What the proxies have reported to the leader. */
    public CanaryCounts canaryCounts = CanaryCounts.getDefaultInstance();

    public Simulation(long seed) {
        this(seed, UnaryOperator.identity());
    }

    /** @param plant gives each loop as it is, or with a bug */
    public Simulation(long seed, UnaryOperator<ControlLoop> plant) {
        this.plant = plant;
        random = new SplittableRandom(seed);
        trace = new Trace(log.states());
        put(Cluster.newBuilder()
                .setId("cluster")
                .setFeatureLevel(FeatureLevel.CURRENT)
                .setConvertedLevel(FeatureLevel.CURRENT)
                .build());
        put(Network.newBuilder()
                .setId("ingress")
                .setSpec(NetworkSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName("ingress"))
                        .setIngress(true))
                .build());
        term = elect();
    }

    /** What tasks do on all agents. */
    public Behaviours agents() {
        return behaviours;
    }

    public SimulatedAgent agent(String nodeId) {
        return dispatcher.agent(nodeId);
    }

    /** The node's agent starts again, and looks for the containers of its tasks. */
    public void resumeAgent(String nodeId) {
        dispatcher.resume(nodeId);
        trace.collect(now);
    }

    public Control control() {
        return TestControl.of(
                log,
                log.states(),
                (_, _) -> new ImageResolver.Unresolved("there is no registry"),
                (_, _, _) -> {},
                _ -> {
                    throw ControlFailure.unavailable("there are no containers");
                },
                ExternalAuthority.NONE,
                this::now,
                new Random(1),
                new SecureRandom());
    }

    public Trace trace() {
        return trace;
    }

    public ClusterState state() {
        return log.states().current();
    }

    public Instant now() {
        return now;
    }

    /** Sets the clock, forward or back. Nothing happens in between. */
    public void setClock(Instant time) {
        now = time;
    }

    /** Runs after every step; throws if something does not hold. */
    public void always(Runnable check) {
        checks.add(check);
    }

    /** New drivers, which know nothing: what a new leader begins with. */
    public void changeLeader() {
        term.close();
        term = elect();
    }

    private SimulatedTerm elect() {
        var loops = loops(_ -> canaryCounts).stream().map(plant).toList();
        return new SimulatedTerm(loops, log.states(), log.elect().proposer(), this::now, random);
    }

    /** The managers continue from an earlier state. */
    public void restore(ClusterState saved) {
        log.states().publish(saved, Touched.EVERYTHING);
        changeLeader();
    }

    /** One of each loop. */
    public static List<ControlLoop> loops() {
        return loops(_ -> CanaryCounts.getDefaultInstance());
    }

    private static List<ControlLoop> loops(Function<Service, CanaryCounts> counts) {
        return Stream.of(
                        Orchestrators.loops(),
                        Allocators.loops(),
                        Schedulers.loops(),
                        StorageLoops.loops(),
                        List.<ControlLoop>of(
                                new CsiReconciler(),
                                new CanaryReconciler(counts),
                                new DeployReconciler(),
                                new ManagerCountReconciler()))
                .flatMap(List<ControlLoop>::stream)
                .toList();
    }

    public void nodes(int count) {
        for (int i = 1; i <= count; i++) {
            put(Specs.node("node" + i).build());
        }
    }

    public void network(String name) {
        put(Network.newBuilder()
                .setId(name)
                .setSpec(NetworkSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName(name)))
                .build());
    }

    /** Creates an object as it is. */
    public void put(Message object) {
        commit(new ChangeSetBuilder(now, "test").create(object));
    }

    /** Replaces an object that was read from the state. */
    public void replace(Message object) {
        commit(new ChangeSetBuilder(now, "test").update(object));
    }

    public void node(String id, UnaryOperator<Node.Builder> change) {
        commit(new ChangeSetBuilder(now, "test")
                .update(change.apply(state().node(id).orElseThrow().toBuilder()).build()));
    }

    public void availability(String id, Availability availability) {
        node(id, node -> {
            if (!NodeEligibility.isDrained(node.build())) {
                node.setDrainedAfter(state().version());
            }
            node.getSpecBuilder().setAvailability(availability);
            return node;
        });
    }

    public void nodeState(String id, NodeState nodeState) {
        node(id, node -> {
            node.getStatusBuilder().setState(nodeState).setSince(Timestamps.of(now));
            return node;
        });
    }

    /** What the control API does: the node goes, and its tasks are given up, in one change. */
    public void removeNode(String id) {
        var changes = new ChangeSetBuilder(now, "test").delete(state().node(id).orElseThrow());
        for (var task : state().tasksByNode(id).values()) {
            if (!TaskStates.ended(task)) {
                changes.update(task.toBuilder()
                        .setStatus(task.getStatus().toBuilder()
                                .setState(TaskState.TASK_ORPHANED)
                                .setMessage("Task belonged to a node that has been deleted"))
                        .build());
            }
        }
        commit(changes);
    }

    public String create(ServiceSpec.Builder spec) {
        var id = Ids.create(random);
        var change = SpecChange.created(id, spec.build(), now);
        commit(new ChangeSetBuilder(now, "test")
                .create(stamped(change))
                .create(change.revision().orElseThrow()));
        return id;
    }

    public void update(String name, UnaryOperator<ServiceSpec.Builder> spec) {
        var service = service(name);
        apply(SpecChange.requested(
                service,
                () -> tasks(name),
                spec.apply(service.getSpec().toBuilder()).build(),
                now));
    }

    /** Updates several services in one change, as a stack is deployed. */
    public void updateAll(UnaryOperator<ServiceSpec.Builder> spec, String... names) {
        var changes = new ChangeSetBuilder(now, "test");
        for (var name : names) {
            var service = service(name);
            var change = SpecChange.updated(
                    service, spec.apply(service.getSpec().toBuilder()).build(), now);
            changes.update(stamped(change));
            change.revision().ifPresent(changes::create);
        }
        commit(changes);
    }

    /** As the control API writes it. */
    private Service stamped(SpecChange change) {
        return change.service().toBuilder()
                .setSpecChangedAfter(state().version())
                .build();
    }

    public void scale(String name, long replicas) {
        update(name, spec -> {
            spec.getReplicatedBuilder().setReplicas(replicas);
            return spec;
        });
    }

    public void rollBack(String name) {
        apply(SpecChange.rolledBack(service(name), now).orElseThrow());
    }

    /** The task's container ends with an error. */
    public void crash(Task task) {
        var failed = state().task(task.getId()).orElseThrow().toBuilder();
        failed.getStatusBuilder().setState(TaskState.TASK_FAILED).setAppliedAt(Timestamps.of(now));
        replace(failed.build());
    }

    public void remove(String name) {
        commit(new ChangeSetBuilder(now, "test")
                .update(service(name).toBuilder().setPendingDelete(true).build()));
    }

    public void removeNetwork(String name) {
        commit(new ChangeSetBuilder(now, "test")
                .update(state().network(name).orElseThrow().toBuilder()
                        .setPendingDelete(true)
                        .build()));
    }

    public Service service(String name) {
        return state().serviceNamed(name).orElseThrow();
    }

    public List<Task> tasks(String name) {
        return state().tasksByService(service(name).getId());
    }

    /**
     * All loops decide on the same state, then their changes arrive in any order: what threads do at worst. What is
     * rejected is lost, as the next pass of a real loop would decide anew.
     */
    public void race() {
        var state = state();
        var changeSets = new ArrayList<ChangeSet>();
        for (var loop : loops(_ -> canaryCounts)) {
            changeSets.addAll(
                    loop.decide(state, now, random.split(), Touched.EVERYTHING).changeSets());
        }
        Collections.shuffle(changeSets, Random.from(random));
        log.propose(changeSets);
        trace.collect(now);
        checks.forEach(Runnable::run);
    }

    /** Lets everything happen that is due now. */
    public void settle() {
        term.settle(_ -> trace.collect(now), this::passAgents, () -> checks.forEach(Runnable::run));
    }

    /** Lets time pass, from one event to the next. */
    public void run(Duration duration) {
        var end = now.plus(duration);
        settle();
        for (var next = nextEvent(); next.isPresent() && !next.get().isAfter(end); next = nextEvent()) {
            now = next.get().isAfter(now) ? next.get() : now.plusMillis(1);
            settle();
        }
        now = end;
        settle();
    }

    private boolean passAgents() {
        boolean changed = dispatcher.pass();
        trace.collect(now);
        return changed;
    }

    private Optional<Instant> nextEvent() {
        return Stream.concat(term.nextWakeup().stream(), dispatcher.nextEvent().stream())
                .min(Instant::compareTo);
    }

    private void apply(SpecChange change) {
        var changes = new ChangeSetBuilder(now, "test").update(stamped(change));
        change.revision().ifPresent(changes::create);
        commit(changes);
    }

    /** For calls of the control API. */
    public Transactions transactions() {
        return new Transactions(log, log.states(), Signatures.NONE, () -> now);
    }

    private void commit(ChangeSetBuilder changes) {
        commit(changes.build());
    }

    public void commit(ChangeSet changes) {
        var result = log.propose(changes);
        if (!result.accepted()) {
            throw new AssertionError(result.message());
        }
        trace.collect(now);
    }
}
