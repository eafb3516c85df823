package dev.muster.bench.fleet;

import dev.muster.api.Availability;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.label.IngressLabel;
import dev.muster.cluster.UnixHttp;
import dev.muster.host.Sleep;
import dev.muster.pki.TrustRoots;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The steps of {@code bench.sh fleet}, in their order. Each prints its figures, and fails after a time limit. */
final class FleetBench {
    private static final int CREATES_AT_ONCE = 64;
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration SETTLING = Duration.ofMinutes(2);

    private static final double MIB = 1 << 20;

    private final Fleet fleet;
    private final List<RealManager> managers;
    private final int nodes;
    private final int tasks;
    private final Duration limit;
    private final PrintStream out;
    private RealManager leader;
    private long expectedTerm;

    FleetBench(Fleet fleet, List<RealManager> managers, int nodes, int tasks, PrintStream out) {
        this.fleet = fleet;
        this.managers = managers;
        this.nodes = nodes;
        this.tasks = tasks;
        this.limit = Duration.ofSeconds(300 + nodes / 10 + tasks / 1000);
        this.out = out;
        this.leader = managers.getFirst();
    }

    /**
     * @param ingress the number of nodes that serve published ports
     * @param warm whether the services are started a second time
     * @param overload how long the leader is overloaded, and then how long nodes are cut off; zero for neither
     */
    void run(int ingress, boolean warm, Duration overload, String token, String dashboardLink) throws Exception {
        // Sign in first: the link expires before thousands of nodes have joined.
        var cluster = leader.api()
                .call(ControlCalls.getCluster(), GetClusterRequest.getDefaultInstance())
                .getCluster();
        var users = new Users(
                dashboardLink,
                TrustRoots.read(cluster.getRootCa().getCertificatePem().toByteArray()),
                fleet.nanoTime());
        join(ingress, token);
        start("", users);
        check();
        if (warm) {
            removeServices();
            start("warm.", users);
            check();
        }
        idle();
        if (!overload.isZero()) {
            overload("overload", "the leader has had a fifth of the time", () -> leader.starve(overload));
            overload(
                    "outage",
                    "nine tenths of the nodes were cut off",
                    () -> fleet.cutOff(nodes / 10, () -> Sleep.sleep(overload)));
        }
        killLeader();
        killNodes();
        check();
        heap();
    }

    private void heap() throws IOException {
        leader.countObjects();
        var step = step();
        while (leader.liveHeapBytes() == 0) {
            if (step.seconds() > SETTLING.toSeconds()) {
                throw new IOException("the leader has not counted its objects");
            }
            Sleep.sleep(Duration.ofSeconds(1));
        }
        figure("leader.heap", leader.liveHeapBytes() / MIB, "MiB", "live objects of the second leader at the end");
    }

    private void join(int ingress, String token) throws IOException {
        var real = managerNodes(leader.api());
        for (var node : real) {
            var update = UpdateNodeRequest.newBuilder().setId(node.getId());
            update.setSpec(node.getSpec().toBuilder().setAvailability(Availability.AVAILABILITY_DRAIN));
            update.getSpecBuilder().getAnnotationsBuilder().putLabels(IngressLabel.LABEL.key(), "false");
            leader.api()
                    .call(
                            ControlCalls.updateNode(),
                            update.setVersion(node.getMeta().getVersion()).build());
        }
        findLeader();
        var step = step();
        fleet.join(
                nodes,
                ingress,
                token,
                Availability.AVAILABILITY_ACTIVE,
                real.getFirst().getDescription());
        awaitNodes(0);
        print(step, "join", nodes + " nodes, until each has its assignments");
        expectedTerm = term();
    }

    private void start(String prefix, Users users) throws Exception {
        var services = Workload.services(tasks);
        var node = fleet.ask(all -> all.getFirst().identity());
        var follower =
                managers.stream().filter(one -> !one.equals(leader)).findFirst().orElseThrow();
        users.begin();
        long allocated = leader.allocatedBytes();
        var step = step();
        create(services.getFirst());
        var name = services.getFirst().getAnnotations().getName();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var api = threads.submit(() -> users.callApi(leader, name, node.nodeId()));
            var followerApi = threads.submit(() -> users.callApi(follower, name, node.nodeId()));
            var pages = threads.submit(() -> users.loadPages(name, node.nodeId()));
            try {
                Parallel.forEach(services.size() - 1, CREATES_AT_ONCE, i -> {
                    create(services.get(i + 1));
                    if (i % 500 == 499) {
                        System.err.println((i + 1) + " of " + services.size() + " services are created");
                    }
                });
                awaitTasks();
            } finally {
                users.stop();
            }
            figure(prefix + "start.rate", tasks / step.seconds(), "tasks/s", "to RUNNING, by wall time");
            figure(
                    prefix + "start.rate.leader",
                    tasks / step.processorSeconds(leader),
                    "tasks/s",
                    "by the leader's processor time");
            print(step, prefix + "start", tasks + " tasks in " + services.size() + " services");
            figure(
                    prefix + "start.allocated",
                    (leader.allocatedBytes() - allocated) / 1000 / tasks,
                    "kB",
                    "by the leader, for each task");
            latency(prefix + "api", api.get());
            latency(prefix + "api.follower", followerApi.get());
            latency(prefix + "dashboard", pages.get());
        }
    }

    private void removeServices() throws IOException {
        var api = leader.api();
        var all = ListServicesRequest.getDefaultInstance();
        var services = api.call(ControlCalls.listServices(), all).getServicesList();
        var step = step();
        Parallel.forEach(
                services.size(),
                CREATES_AT_ONCE,
                i -> api.call(
                        ControlCalls.removeService(),
                        RemoveServiceRequest.newBuilder()
                                .setId(services.get(i).getId())
                                .build()));
        fleet.await("tasks are left", 0, limit, node -> node.tasks.held());
        print(step, "remove", "until no node has a task");
    }

    private void create(ServiceSpec spec) throws IOException {
        leader.api()
                .call(
                        ControlCalls.createService(),
                        CreateServiceRequest.newBuilder().setSpec(spec).build());
    }

    private void latency(String name, Users.Latency latency) {
        figure(
                name + ".p99",
                latency.percentile(99).toMillis(),
                "ms",
                "%d requests while tasks start, %d failed; median %d ms, longest %d ms (%s)"
                        .formatted(
                                latency.sorted().size(),
                                latency.failed(),
                                latency.percentile(50).toMillis(),
                                latency.percentile(100).toMillis(),
                                latency.slowest()));
    }

    private void idle() throws IOException {
        var step = step();
        Sleep.sleep(IDLE);
        figure(
                "leader.idle",
                100 * (step.processorSeconds(leader) - step.compilerSeconds(leader)) / step.seconds(),
                "%",
                "of a processor, with heartbeats only, without the compiler");
        figure("leader.rss", leader.residentBytes() / MIB, "MiB", "resident memory");
        figure("leader.pause", leader.longestPause().toMillis(), "ms", "the longest so far");
        figure("elections", term() - expectedTerm, "terms", "that nobody caused, from the last join until now");
        figure("down", calledDown(), "nodes", "healthy ones that were called down so far");
    }

    private void overload(String name, String what, Runnable cause) throws IOException {
        long silent = calledDown();
        cause.run();
        var step = step();
        findLeader();
        var all = leader.api().call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance());
        long down = all.getNodesList().stream()
                .filter(node -> node.getStatus().getState() == NodeState.NODE_DOWN)
                .count();
        figure(name + ".down", down, "nodes", "after " + what);
        awaitNodes(0);
        figure(name + ".sessions", step.seconds(), "s", "until all nodes have their assignments again");
        awaitTasks();
        findLeader();
        check();
        print(step, name, "until all tasks run, and nodes and API agree");
        figure(name + ".silent", calledDown() - silent, "nodes", "that lost their sessions for silence");
    }

    private void killLeader() throws IOException {
        findLeader();
        // Real agents compute their digests at the same time, each on a processor of its own.
        fleet.ask(List::copyOf).forEach(node -> fleet.ask(_ -> node.tables.known()));
        long term = term();
        long down = calledDown();
        var step = step();
        leader.process().destroyForcibly();
        while (leader.process().isAlive()) {
            Sleep.sleep(Duration.ofMillis(10));
        }
        findLeader();
        double serves = step.seconds();
        figure("failover.serves", serves, "s", "from the kill of the leader until another manager answers a read");
        awaitNodes(term);
        print(step, "failover", "until all nodes have their assignments from the next leader");
        expectedTerm = term();
        figure("failover.terms", expectedTerm - term, "terms", "1 if the first election succeeds and its leader stays");
        awaitTasks();
        figure("failover.down", calledDown() - down, "nodes", "healthy ones that were called down");
    }

    private void killNodes() throws IOException {
        var step = step();
        int lost = fleet.ask(all -> {
            var victims = IntStream.range(0, nodes / 10)
                    .mapToObj(i -> all.get(10 * i))
                    .collect(Collectors.toSet());
            victims.forEach(SimulatedNode::kill);
            all.removeAll(victims);
            return victims.stream().mapToInt(node -> node.tasks.running()).sum();
        });
        long down = calledDown();
        awaitTasks();
        print(
                step,
                "loss",
                "until the %d tasks of %d killed nodes run elsewhere; a node is down after 15 s"
                        .formatted(lost, nodes / 10));
        figure("loss.down", calledDown() - down, "nodes", "healthy ones that were called down");
        figure("loss.elections", term() - expectedTerm, "terms", "that nobody caused, since the failover");
        figure(
                "loss.pause",
                leader.longestPause().toMillis(),
                "ms",
                "the longest of the second leader in the whole run");
    }

    private void check() throws IOException {
        var step = step();
        for (var wrong = FleetCheck.difference(fleet, leader.api());
                wrong.isPresent();
                wrong = FleetCheck.difference(fleet, leader.api())) {
            if (step.seconds() > SETTLING.toSeconds()) {
                throw new IllegalStateException("nodes and API do not agree: " + wrong.get());
            }
            Sleep.sleep(Duration.ofSeconds(2));
        }
        System.err.printf(Locale.ROOT, "nodes and API agree (%.0f s)%n", step.seconds());
    }

    private void awaitNodes(long afterTerm) {
        fleet.await("nodes have their assignments", nodes, limit, node -> node.term() > afterTerm ? 1 : 0);
    }

    private void awaitTasks() {
        fleet.await("tasks run", tasks, limit, node -> node.tasks.running());
    }

    private long term() {
        return fleet.ask(
                all -> all.stream().mapToLong(SimulatedNode::term).max().orElse(0));
    }

    /** How often any manager has called a living node down. */
    private long calledDown() throws IOException {
        var living = fleet.ask(
                all -> all.stream().map(node -> node.identity().nodeId()).collect(Collectors.toSet()));
        long count = 0;
        for (var manager : managers) {
            count += manager.calledDown().stream().filter(living::contains).count();
        }
        return count;
    }

    private void findLeader() throws IOException {
        var living =
                managers.stream().filter(manager -> manager.process().isAlive()).toList();
        long begin = fleet.nanoTime().getAsLong();
        var problem = "no manager leads";
        while (fleet.nanoTime().getAsLong() - begin < SETTLING.toNanos()) {
            try {
                for (var node : managerNodes(living.getFirst().api())) {
                    for (var manager : living) {
                        var status = node.getManagerStatus();
                        if (status.getLeader() && status.getAddress().startsWith(manager.address() + ":")) {
                            leader = manager;
                            return;
                        }
                    }
                }
            } catch (IOException e) {
                problem = e.getMessage();
            }
            Sleep.sleep(Duration.ofMillis(50));
        }
        throw new IOException(problem);
    }

    static List<Node> managerNodes(UnixHttp api) throws IOException {
        var request = ListNodesRequest.newBuilder();
        request.addFiltersBuilder().setKey("role").addValues("manager");
        return api.call(ControlCalls.listNodes(), request.build()).getNodesList();
    }

    private void figure(String name, long value, String unit, String context) {
        out.printf(Locale.ROOT, "fleet.%s\t%d\t%s\t%s%n", name, value, unit, context);
    }

    private void figure(String name, double value, String unit, String context) {
        out.printf(Locale.ROOT, "fleet.%s\t%.1f\t%s\t%s%n", name, value, unit, context);
    }

    private Step step() {
        return new Step(fleet, managers);
    }

    private void print(Step step, String name, String context) {
        figure(name, step.seconds(), "s", context);
        figure(name + ".compiler", step.compilerSeconds(leader), "s", "of the leader's processor time");
        figure(name + ".leader", step.processorSeconds(leader), "s", "of processor time; " + step.ofNodes());
    }
}
