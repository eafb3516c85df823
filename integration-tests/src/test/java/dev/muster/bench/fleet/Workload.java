package dev.muster.bench.fleet;

import dev.muster.api.ServiceSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * The services of the benchmark. Half of the tasks are in services of 20, three tenths in services of 300, and the rest
 * in services of 5,000. Of each size, a tenth of the tasks is published. Pure.
 */
final class Workload {
    private static final int FIRST_PORT = 10_000;

    private Workload() {}

    /** In a mixed order that is the same in each run. */
    static List<ServiceSpec> services(int tasks) {
        var services = new ArrayList<ServiceSpec>();
        int small = tasks / 2;
        int medium = tasks / 10 * 3;
        Map<Integer, Integer> shares = new TreeMap<>(Map.of(20, small, 300, medium, 5000, tasks - small - medium));
        shares.forEach((size, share) -> add(services, share / 10, size, true));
        shares.forEach((size, share) -> add(services, share - share / 10, size, false));
        Collections.shuffle(services, new Random(1));
        return services;
    }

    private static void add(List<ServiceSpec> services, int tasks, int size, boolean published) {
        for (int left = tasks; left > 0; left -= size) {
            int number = services.size();
            var spec = service("fleet-" + number, Math.min(size, left));
            var task = spec.getTaskBuilder();
            task.getResourcesBuilder().getReservationsBuilder().setMemoryBytes(16 << 20);
            if (number % 3 == 0) {
                task.getPlacementBuilder().addConstraints("engine.labels.disk==ssd");
            }
            if (number % 4 == 0) {
                task.getPlacementBuilder().addSpread("engine.labels.zone");
            }
            services.add(published ? publish(spec, FIRST_PORT + number) : spec.build());
        }
    }

    static ServiceSpec.Builder service(String name, int replicas) {
        var spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(name);
        spec.getTaskBuilder().getContainerBuilder().setImage("busybox:1.36");
        spec.getReplicatedBuilder().setReplicas(replicas);
        return spec;
    }

    static ServiceSpec publish(ServiceSpec.Builder spec, int port) {
        spec.getEndpointBuilder().addPortsBuilder().setPublishedPort(port).setTargetPort(80);
        return spec.build();
    }
}
