package dev.muster.manager.simulation;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.ServiceSpec;
import dev.muster.api.service.Replicas;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** Random clusters in which the service {@code db} runs, and may or may not fit the other nodes. */
public final class CrowdedCluster {
    private CrowdedCluster() {}

    public static LongStream seeds() {
        return LongStream.range(Seeds.FIRST, Seeds.FIRST + Seeds.count(40));
    }

    /**
     * The cluster of a seed.
     *
     * @param change of the spec of {@code db}, whose first replica is on node1
     */
    public static StorageCluster of(long seed, UnaryOperator<ServiceSpec.Builder> change) {
        var random = new SplittableRandom(seed);
        var simulation = new Simulation(seed);
        simulation.put(node("node1", 1, "syslog"));
        var cluster = new StorageCluster(simulation);
        cluster.deploy(change.apply(service("db", random)));
        for (var id : List.of("node2", "node3")) {
            simulation.put(node(id, random.nextInt(3), random.nextBoolean() ? "syslog" : "local"));
        }
        for (var name : List.of("a", "b")) {
            cluster.deploy(StorageCluster.mounting(service(name, random), name, Map.of()));
        }
        if (random.nextBoolean()) {
            simulation.scale("db", 2);
            cluster.run(Duration.ofSeconds(10));
        }
        // Waiting tasks would compete with the one that a test asks about.
        for (var task : cluster.state().taskQueries().placelessTasks()) {
            simulation.scale(task.getServiceName(), task.getSlot() - 1);
        }
        cluster.run(Duration.ofSeconds(10));
        return cluster;
    }

    private static Node node(String id, int seats, String logDriver) {
        var node = Specs.node(id);
        node.getDescriptionBuilder().addPluginsBuilder().setType("Log").setName(logDriver);
        node.getDescriptionBuilder()
                .getResourcesBuilder()
                .addGenericBuilder()
                .setKind("seat")
                .setDiscrete(seats);
        return node.build();
    }

    private static ServiceSpec.Builder service(String name, RandomGenerator random) {
        var spec = Specs.replicated(name, 1);
        var task = spec.getTaskBuilder();
        task.getPlacementBuilder().setMaxReplicas(random.nextInt(2));
        var reserved = task.getResourcesBuilder().getReservationsBuilder();
        reserved.setMemoryBytes(random.nextLong(6) << 30).setNanoCpus(random.nextLong(3_000_000_000L));
        if (random.nextInt(3) == 0) {
            reserved.addGenericBuilder().setKind("seat").setDiscrete(1);
        }
        if (random.nextInt(3) == 0) {
            task.getLogDriverBuilder().setName("syslog");
        }
        if (random.nextInt(3) == 0) {
            Specs.publishedOnHost(spec, 1, 80);
        }
        return spec;
    }

    /** Whether the scheduler finds room for one more replica, if these nodes are paused. */
    public static boolean placesAnother(Simulation simulation, String... paused) {
        List.of(paused).forEach(id -> simulation.availability(id, Availability.AVAILABILITY_PAUSE));
        simulation.scale("db", Replicas.of(simulation.service("db").getSpec()) + 1);
        simulation.run(Duration.ofSeconds(10));
        return simulation.state().taskQueries().waitingTasks().isEmpty();
    }
}
