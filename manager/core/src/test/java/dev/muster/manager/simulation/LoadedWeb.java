package dev.muster.manager.simulation;

import dev.muster.api.HeartbeatRequest;
import dev.muster.api.Ids;
import dev.muster.api.NodeUsage;
import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.orchestrator.autoscale.Autoscaler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The autoscaled service web under load, with the delays of real nodes: each measures processor time every 10 s, counts
 * requests every 2 s, and sends a heartbeat every 4 to 6 s. A task takes 5 s to start, and then uses all it can for 10 s.
 */
final class LoadedWeb {
    private static final int REQUESTS_PER_CORE = 400;

    final Simulation cluster;

    /** In cores, shared evenly by the running tasks. */
    double load;

    /** The cores that a task can use. */
    double capacity = 4;

    /** By how much the load of a second may differ, as a fraction. */
    double noise;

    String silentNode = "";

    private final SplittableRandom random;
    private final List<Agent> agents;
    private final List<String> steps = new ArrayList<>();
    private UsageStore store;
    private Autoscaler autoscaler;
    private int second;

    LoadedWeb(long seed, int replicas, String label) {
        random = new SplittableRandom(seed);
        cluster = new Simulation(seed);
        cluster.nodes(3);
        cluster.agents().times(Duration.ofSeconds(5), Duration.ofSeconds(1));
        agents = cluster.state().nodes().keySet().stream().map(Agent::new).toList();
        var spec = Specs.replicated("web", replicas);
        spec.getAnnotationsBuilder().putLabels("muster.autoscale", label).putLabels("muster.route", "web.test,port=80");
        cluster.create(spec);
        load = replicas * 0.5;
        changeLeader();
    }

    void changeLeader() {
        cluster.changeLeader();
        store = new UsageStore(() -> Duration.ofSeconds(second).toNanos());
        autoscaler = new Autoscaler(store);
    }

    long replicas() {
        return Replicas.of(cluster.service("web").getSpec());
    }

    List<Task> running() {
        return new Web(cluster).running();
    }

    /** Lets time pass, and returns the steps in it. */
    List<String> run(int seconds) {
        steps.clear();
        for (int i = 1; i <= seconds; i++) {
            second++;
            cluster.run(Duration.ofSeconds(1));
            double total = load * (1 + noise * random.nextDouble(-1, 1));
            var running = running();
            agents.forEach(agent -> agent.tick(total, running));
            if (second % Autoscaler.PERIOD.toSeconds() == 0) {
                for (var step : autoscaler.pass(cluster.state(), cluster.now())) {
                    cluster.replace(step.getChanges(0).getObject().getService());
                    steps.add(i + " s: " + step.getAudit().getDetail());
                }
            }
        }
        return List.copyOf(steps);
    }

    private final class Agent {
        private final String id;
        private final int phase = random.nextInt(10);
        private final Map<String, Double> cpuSeconds = new HashMap<>();
        private NodeUsage measured = NodeUsage.getDefaultInstance();
        private double uncounted;
        private long counted;
        private int nextHeartbeat;

        Agent(String id) {
            this.id = id;
        }

        void tick(double total, List<Task> running) {
            var own =
                    running.stream().filter(task -> task.getNodeId().equals(id)).toList();
            for (var task : own) {
                boolean starts = cluster.now().getEpochSecond()
                        < task.getStatus().getTimestamp().getSeconds() + 10;
                double cores = starts ? capacity : Math.min(capacity, total / running.size());
                cpuSeconds.computeIfPresent(task.getId(), (_, sum) -> sum + cores);
            }
            if (second % 10 == phase) {
                measure(own);
            }
            uncounted += id.equals("node1") ? total * REQUESTS_PER_CORE : 0;
            if (second % 2 == 0) {
                counted += Math.round(uncounted);
                uncounted = 0;
            }
            if (second >= nextHeartbeat && !id.equals(silentNode)) {
                nextHeartbeat = second + random.nextInt(4, 7);
                var heartbeat = HeartbeatRequest.newBuilder().setUsage(measured).setWholeUsage(true);
                heartbeat
                        .addTrafficBuilder()
                        .setServiceId(cluster.service("web").getId())
                        .setRequests(counted);
                counted = 0;
                store.report(id, heartbeat.build(), Duration.ofSeconds(5));
            }
        }

        /** A task's first measurement is 0. */
        private void measure(List<Task> tasks) {
            var usage = NodeUsage.newBuilder().setMemoryKib(1);
            for (var task : tasks) {
                usage.addTasks(Ids.number(task.getId()))
                        .addTaskCpuPercent((int) Math.round(10 * cpuSeconds.getOrDefault(task.getId(), 0.0)))
                        .addTaskMemoryKib(1);
                cpuSeconds.put(task.getId(), 0.0);
            }
            measured = usage.build();
        }
    }
}
