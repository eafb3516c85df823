package dev.muster.manager.simulation.faults;

import dev.muster.api.GenericResource;
import dev.muster.api.GlobalJobMode;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.Resources;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * Services of many kinds, small enough that all of them fit into the cluster in the end. Five tasks fill a node's
 * memory, four its cpus, three its disks, two its gpus; not every service reserves every resource.
 */
final class RandomSpecs {
    private static final long MEMORY = 400L << 20;
    private static final long NANO_CPUS = 900_000_000;
    private static final long SSDS = 5;

    /** Some of these fit beside all others that a node can have, so that a service that starts first can always go on. */
    private static final Resources FINAL = Resources.newBuilder()
            .setMemoryBytes(16L << 20)
            .setNanoCpus(100_000_000)
            .addGeneric(counted("ssd", 1))
            .build();

    private static final int HOST_PORT = 8080;

    private RandomSpecs() {}

    /** What each node has. */
    static Resources ofNode() {
        return Resources.newBuilder()
                .setMemoryBytes(2L << 30)
                .setNanoCpus(4_000_000_000L)
                .addGeneric(counted("ssd", 19))
                .addGeneric(GenericResource.newBuilder().setKind("gpu").setNamed("gpu-a"))
                .addGeneric(GenericResource.newBuilder().setKind("gpu").setNamed("gpu-b"))
                .build();
    }

    private static GenericResource counted(String kind, long number) {
        return GenericResource.newBuilder().setKind(kind).setDiscrete(number).build();
    }

    static ServiceSpec service(String name, SplittableRandom random) {
        var spec = random.nextInt(5) == 0 ? job(name, random) : lasting(name, random);
        if (random.nextBoolean()) {
            Specs.on(spec, random.nextBoolean() ? "front" : "back");
        }
        spec.getTaskBuilder()
                .setRestart(Specs.restart(RestartPolicy.Condition.ANY, Duration.ofSeconds(1 + random.nextInt(5)), 0))
                .getResourcesBuilder()
                .setReservations(reservations(random));
        return builtForAny(spec, random).build();
    }

    /** Half of the images run everywhere. */
    static ServiceSpec.Builder builtForAny(ServiceSpec.Builder spec, SplittableRandom random) {
        return switch (random.nextInt(4)) {
            case 0 -> Specs.builtFor(spec, "amd64");
            case 1 -> Specs.builtFor(spec, "arm64");
            case 2 -> Specs.builtFor(spec, "amd64", "arm64");
            default -> Specs.builtFor(spec);
        };
    }

    private static Resources reservations(SplittableRandom random) {
        var reserved = Resources.newBuilder().setMemoryBytes(MEMORY);
        if (random.nextBoolean()) {
            reserved.setNanoCpus(NANO_CPUS);
        }
        if (random.nextInt(4) == 0) {
            reserved.addGeneric(counted("ssd", SSDS));
        }
        if (random.nextInt(4) == 0) {
            reserved.addGeneric(counted("gpu", 1));
        }
        return reserved.build();
    }

    private static ServiceSpec.Builder job(String name, SplittableRandom random) {
        var spec = Specs.service(name);
        return random.nextInt(3) == 0
                ? spec.setGlobalJob(GlobalJobMode.getDefaultInstance())
                : spec.setReplicatedJob(ReplicatedJobMode.newBuilder()
                        .setMaxConcurrent(1 + random.nextInt(3))
                        .setTotalCompletions(1 + random.nextInt(6)));
    }

    private static ServiceSpec.Builder lasting(String name, SplittableRandom random) {
        boolean global = random.nextInt(4) == 0;
        boolean startFirst = random.nextBoolean();
        var spec = global ? Specs.global(name) : Specs.replicated(name, 1 + random.nextInt(5));
        if (random.nextInt(3) == 0) {
            Specs.published(spec, 80, 0);
        } else if (!global && !startFirst && random.nextInt(3) == 0) {
            // A port of its own: another service's would keep this one from ever running.
            Specs.publishedOnHost(spec, 80, HOST_PORT + Math.floorMod(name.hashCode(), 100));
        }
        var order = startFirst ? UpdateConfig.Order.START_FIRST : UpdateConfig.Order.STOP_FIRST;
        return spec.setUpdate(Specs.update(random.nextInt(3), Duration.ofSeconds(random.nextInt(3)))
                        .setOrder(order)
                        .setFailureAction(UpdateConfig.FailureAction.forNumber(random.nextInt(3))))
                .setRollback(Specs.update(random.nextInt(3), Duration.ZERO).setOrder(order));
    }

    /** What it is at the end: an image that works on all nodes, and no more replicas than fit. */
    static ServiceSpec.Builder modest(ServiceSpec spec) {
        var modest = Specs.builtFor(Specs.image(spec.toBuilder(), "final"), "amd64", "arm64");
        modest.getTaskBuilder().getResourcesBuilder().setReservations(FINAL);
        if (modest.hasReplicated()) {
            long replicas = Math.min(modest.getReplicated().getReplicas(), 2);
            modest.getReplicatedBuilder().setReplicas(replicas);
        }
        return modest;
    }
}
