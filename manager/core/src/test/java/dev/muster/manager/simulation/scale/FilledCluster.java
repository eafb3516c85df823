package dev.muster.manager.simulation.scale;

import com.google.protobuf.Timestamp;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Ids;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import java.util.HexFormat;
import java.util.SplittableRandom;

/**
 * A large cluster for those who only read it. No loop runs, so a million tasks take seconds. Services {@code s0},
 * {@code s1}, … have 20 running tasks; four share a network, and 20 a stack. Nodes are {@code n0}, {@code n1}, …
 */
public final class FilledCluster {
    private static final int REPLICAS = 20;

    private FilledCluster() {}

    public static ClusterState of(int nodes, int tasks) {
        var random = new SplittableRandom(1);
        var builder = new ClusterStateBuilder();
        builder.put(Cluster.newBuilder()
                .setId("cluster")
                .setFeatureLevel(FeatureLevel.CURRENT)
                .build());
        for (int i = 0; i < nodes; i++) {
            var node = Specs.node("n" + i);
            node.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", "z" + i % 5);
            node.getStatusBuilder().setAddress(LargeCluster.address(i));
            builder.put(node.build());
        }
        for (int i = 0; i < tasks / REPLICAS; i++) {
            int number = i / 4;
            String subnet = "10." + number / 256 + "." + number % 256 + ".";
            var network = LargeCluster.network("net" + number).toBuilder().setVni(4096 + number);
            network.getIpamBuilder()
                    .addConfigsBuilder()
                    .setSubnet(subnet + "0/24")
                    .setGateway(subnet + "1");
            builder.put(network.build());
            var spec = Specs.on(Specs.replicated("s" + i, REPLICAS), network.getId());
            spec.getAnnotationsBuilder().putLabels("com.docker.stack.namespace", "stack" + i / 20);
            var service = LargeCluster.service(Ids.create(random), spec);
            builder.put(service);
            for (int slot = 1; slot <= REPLICAS; slot++) {
                var task = running(service, random).setSlot(slot).setNodeId("n" + random.nextInt(nodes));
                task.addNetworksBuilder()
                        .setNetworkId(network.getId())
                        .setAddress(subnet + (1 + i % 4 * REPLICAS + slot) + "/24");
                builder.put(task.build());
            }
        }
        return builder.build();
    }

    private static Task.Builder running(Service service, SplittableRandom random) {
        Timestamp time = Timestamps.of(Simulation.START.minusNanos(random.nextLong(1L << 45)));
        var container = new byte[32];
        random.nextBytes(container);
        var task = Task.newBuilder()
                .setId(Ids.create(random))
                .setServiceId(service.getId())
                .setServiceName(service.getSpec().getAnnotations().getName())
                .setDesiredState(TaskState.TASK_RUNNING);
        task.getMetaBuilder().setVersion(1).setCreatedAt(time).setUpdatedAt(time);
        task.getStatusBuilder()
                .setState(TaskState.TASK_RUNNING)
                .setTimestamp(time)
                .setMessage("started")
                .getContainerBuilder()
                .setContainerId(HexFormat.of().formatHex(container));
        return task;
    }
}
