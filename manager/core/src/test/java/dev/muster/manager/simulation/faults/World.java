package dev.muster.manager.simulation.faults;

import dev.muster.api.FeatureLevel;
import dev.muster.api.NodeDescription;
import dev.muster.api.Platform;
import dev.muster.api.ProxyStatus;
import dev.muster.manager.route.certificates.FakeCa;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A cluster with its hosts, network, users and mishaps, all derived from one seed. A run has four phases: set-up,
 * faults while users keep working, healing, and convergence. Each run has its own object.
 */
final class World implements Scenario {
    private static final Duration MIN_TROUBLE = Duration.ofSeconds(60);
    private static final Duration MAX_TROUBLE = Duration.ofSeconds(150);

    /** The leader's jobs run with one in this many seeds, because they make a run about 50% slower. */
    static final int WITH_JOBS = 6;

    /** The workers are cloned with one in this many seeds. */
    static final int WITH_CLONES = 5;

    private static final int WORKERS = 5;
    private static final Set<String> ON_ARM = Set.of("worker2", "worker4");

    private final SplittableRandom random;
    private final SimulatedCluster cluster;
    private final List<Operator> operators = new ArrayList<>();
    private final List<SimulatedClone> clones = new ArrayList<>();
    private final Mishaps mishaps;
    private final Ledger ledger = new Ledger();
    private final Optional<OutsideServers> servers;
    private final Optional<JobRules> jobRules;

    World(long seed, Plant plant) {
        this.random = new SplittableRandom(seed);
        this.cluster = new SimulatedCluster(random, plant);
        cluster.history.observe(ledger);
        this.servers = seed % WITH_JOBS == 0
                ? Optional.of(new OutsideServers(cluster.timeline, cluster.fibers, random.split()))
                : Optional.empty();
        this.jobRules = servers.map(JobRules::new);
        jobRules.ifPresent(cluster.history::observe);
        // Mostly three, as users have.
        cluster.addManagers("manager", random.nextInt(4) == 0 ? 5 : 3, servers);
        for (int i = 1; i <= WORKERS; i++) {
            cluster.addWorker(description("worker" + i));
        }
        var all = cluster.managers();
        this.mishaps =
                new Mishaps(cluster.timeline, cluster.network, all, cluster.workers(), random.split(), cluster.events);
        var nodes = cluster.workers().stream().map(WorkerProcess::nodeId).toList();
        addOperator("anna", List.of("svc-a", "svc-b"), nodes);
        addOperator("bert", List.of("svc-c", "svc-d"), List.of());
        if (seed % WITH_CLONES == 0) {
            nodes.forEach(id -> clones.add(
                    new SimulatedClone(cluster.host("clone of " + id), description(id), cluster.network, all, plant)));
            clones.forEach(cluster.history::observe);
        }
    }

    private void addOperator(String name, List<String> services, List<String> nodes) {
        operators.add(new Operator(
                name,
                services,
                nodes,
                cluster.managers(),
                cluster.timeline,
                cluster.history,
                ledger,
                cluster.events,
                random.split()));
    }

    private static NodeDescription description(String name) {
        return NodeDescription.newBuilder()
                .setHostname(name)
                .setPlatform(Platform.newBuilder()
                        .setOs("linux")
                        .setArchitecture(ON_ARM.contains(name) ? "aarch64" : "x86_64"))
                .setResources(RandomSpecs.ofNode())
                .setProxy(ProxyStatus.newBuilder().setRunning(true).setAcmeThumbprint(FakeCa.THUMBPRINT))
                .setFeatureLevel(FeatureLevel.CURRENT)
                .build();
    }

    @Override
    public SimulatedCluster cluster() {
        return cluster;
    }

    @Override
    public void run() {
        cluster.setUp();
        jobRules.ifPresent(rules -> cluster.onLeader(rules::create));
        cluster.events.add("the cluster is set up");
        mishaps.begin();
        clones.forEach(clone -> clone.startWithin(MIN_TROUBLE, cluster.events));
        servers.ifPresent(outside -> outside.beginFaults(cluster.events));
        operators.forEach(Operator::begin);
        cluster.runFor(Duration.ofNanos(random.nextLong(MIN_TROUBLE.toNanos(), MAX_TROUBLE.toNanos())));
        operators.forEach(Operator::end);
        mishaps.heal();
        clones.forEach(SimulatedClone::powerOff);
        operators.forEach(this::putRight);
        cluster.events.add("all is put right");
        // What somebody asked for while things failed may be done only now.
        cluster.converge(
                this::missing,
                () -> operators.stream()
                        .filter(operator -> !operator.isContent())
                        .forEach(this::putRight));
    }

    /** It costs little to look at the jobs, and their changes need time to settle too. */
    private Optional<Violation> missing() {
        var state = cluster.history.current();
        return jobRules.flatMap(rules -> rules.missing(state)).or(() -> SimulatedClone.stillListed(state));
    }

    private void putRight(Operator operator) {
        cluster.request(operator::putRight);
    }
}
