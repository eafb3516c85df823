package dev.muster.manager.simulation.scale;

import dev.muster.api.Annotations;
import dev.muster.api.BackupTarget;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Node;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeListStatus;
import dev.muster.api.VolumeReport;
import dev.muster.manager.loop.LoopDriver;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.storage.StorageCluster;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A cluster at rest: services of 20 tasks, four services per network, every second service published. Every tenth
 * has a volume for each slot, and every hundredth a schedule for backups. Only the number of services grows with the cluster,
 * so whatever costs more in a larger one does so because of its size.
 */
public final class LargeCluster {
    static final int REPLICAS = 20;

    private static final int SERVICES_OF_NETWORK = 4;

    /** Above the ports that the managers have themselves. */
    private static final int FIRST_PORT = 8000;

    private LargeCluster() {}

    /** The real loops place the tasks and give them their addresses. */
    public static ClusterState of(int nodes, int tasks) {
        var builder = new ClusterStateBuilder();
        builder.put(Cluster.newBuilder()
                .setId("cluster")
                .setFeatureLevel(FeatureLevel.CURRENT)
                .setBackupTarget(BackupTarget.newBuilder().setSetAt(Timestamps.of(Simulation.START)))
                .build());
        builder.put(ingress());
        for (int i = 0; i < nodes; i++) {
            builder.put(node(i));
        }
        int services = tasks / REPLICAS;
        for (int i = 0; i < services; i += SERVICES_OF_NETWORK) {
            builder.put(network(networkOf(i)));
        }
        for (int i = 0; i < services; i++) {
            builder.put(service(name(i), spec(i)));
        }
        var log = new LocalLog(new ClusterStates(builder.build()));
        run(log);
        var placed = log.states().current();
        placed.nodes()
                .keySet()
                .forEach(id ->
                        log.propose(new VolumeReports(placed, id, Simulation.START).changes(volumes(placed, id))));
        run(log);
        var state = log.states().current();
        int running = state.taskQueries().tasksObserved(TaskState.TASK_RUNNING).size();
        if (running != services * REPLICAS) {
            throw new IllegalStateException(running + " of " + services * REPLICAS + " tasks run");
        }
        if (state.volumes().size() != services / 10 * REPLICAS) {
            throw new IllegalStateException(state.volumes().size() + " volumes have records");
        }
        return state;
    }

    /** The first report of a session: the volumes of the node's tasks. */
    static VolumeReport volumes(ClusterState state, String nodeId) {
        var report = VolumeReport.newBuilder().setWhole(true);
        for (var task : state.tasksByNode(nodeId).values()) {
            SlotVolumes.owned(state, task)
                    .forEach(name -> report.addVolumesBuilder()
                            .setName(name)
                            .setContent(ReportedVolume.Content.FILLED)
                            .getVersionBuilder()
                            .setId(task.getId()));
        }
        return report.build();
    }

    /** The name, and the id, of a service: those with an even number are published. */
    static String name(int number) {
        return "s" + number;
    }

    static Service service(String name, ServiceSpec.Builder spec) {
        return SpecChange.created(name, spec.build(), Simulation.START).service();
    }

    static Network network(String name) {
        return Network.newBuilder()
                .setId(name)
                .setSpec(NetworkSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName(name)))
                .build();
    }

    static String address(int node) {
        return "198." + (18 + node / 65_536) + "." + node / 256 % 256 + "." + node % 256;
    }

    private static String networkOf(int service) {
        return "net" + service / SERVICES_OF_NETWORK;
    }

    private static ServiceSpec.Builder spec(int number) {
        var spec = Specs.on(Specs.replicated(name(number), REPLICAS), networkOf(number));
        if (number < 20) {
            spec.getAnnotationsBuilder().putLabels("com.docker.stack.namespace", "stack0");
        }
        if (number % 10 == 9) {
            StorageCluster.mounting(
                    spec,
                    name(number) + "-{{.Task.Slot}}",
                    number % 100 == 9 ? Map.of("muster.backup", "@daily") : Map.of());
        }
        return number % 2 == 0 ? Specs.published(spec, 80, FIRST_PORT + number / 2) : spec;
    }

    /** With room for an address of each published task and of each node. */
    private static Network ingress() {
        return Network.newBuilder()
                .setId("ingress")
                .setSpec(NetworkSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName("ingress"))
                        .setIngress(true)
                        .setIpam(Ipam.newBuilder()
                                .addConfigs(IpamConfig.newBuilder().setSubnet("172.16.0.0/12"))))
                .build();
    }

    private static Node node(int number) {
        var node = Specs.node("n" + number).setVolumeList(VolumeListStatus.getDefaultInstance());
        node.getSpecBuilder()
                .getAnnotationsBuilder()
                .putLabels("zone", "z" + number % 5)
                .putLabels("rack", "r" + number % 50)
                .putLabels("serial", "s" + number);
        node.getStatusBuilder().setAddress(address(number));
        return node.build();
    }

    /** Lets the loops work until all is done; what has a node runs at once. */
    private static void run(LocalLog log) {
        var proposer = log.elect().proposer();
        var random = new SplittableRandom(1);
        var drivers = Simulation.loops().stream()
                .map(loop -> new LoopDriver(loop, log.states(), proposer, () -> Simulation.START, random.split()))
                .toList();
        boolean acted = true;
        while (acted) {
            acted = false;
            for (var driver : drivers) {
                acted |= driver.step();
            }
            var placed = log.states().current().taskQueries().tasksObserved(TaskState.TASK_ASSIGNED);
            log.propose(placed.stream().map(LargeCluster::running).toList());
        }
        drivers.forEach(LoopDriver::close);
    }

    private static ChangeSet running(Task task) {
        return new ChangeSetBuilder(Simulation.START, "agent")
                .update(task.toBuilder()
                        .setStatus(task.getStatus().toBuilder().setState(TaskState.TASK_RUNNING))
                        .build())
                .build();
    }
}
