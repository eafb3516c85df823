package dev.muster.manager.storage;

import dev.muster.api.Availability;
import dev.muster.api.GuardReport;
import dev.muster.api.LeaseReport;
import dev.muster.api.Names;
import dev.muster.api.NodeState;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StandbyCheck;
import dev.muster.api.Task;
import dev.muster.api.label.FailoverLabel;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.failover.FailoverPlan;
import dev.muster.manager.storage.failover.Failovers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Simulated nodes whose guards follow their lists, and whose witnesses confirm fences, while they are ready. */
public final class FailoverCluster {
    public final Simulation simulation = new Simulation(1);
    public final StorageCluster cluster;

    /** The nodes that confirm no fence. */
    public final Set<String> slow = new HashSet<>();

    /** What the guards add to their reports. */
    public GuardReport guardsFind = GuardReport.getDefaultInstance();

    /** What standby nodes report; empty: nothing yet. */
    public Optional<StandbyCheck> standbyNodesFind = Optional.of(StandbyCheck.getDefaultInstance());

    /** The first nodes are the managers. Only the last two take tasks. */
    public FailoverCluster(int managers, int workers) {
        simulation.nodes(managers + workers);
        cluster = new StorageCluster(simulation);
        var ids = List.copyOf(state().nodes().keySet());
        for (int i = 0; i < ids.size(); i++) {
            var node = state().node(ids.get(i)).orElseThrow().toBuilder();
            node.getStatusBuilder().setAddress("192.168.0." + (i + 1));
            node.getSpecBuilder()
                    .setAvailability(
                            i < ids.size() - 2 ? Availability.AVAILABILITY_PAUSE : Availability.AVAILABILITY_ACTIVE);
            if (i < managers) {
                node.getManagerStatusBuilder().setAddress("192.168.0." + (i + 1) + ":2377");
            }
            simulation.replace(node.build());
        }
    }

    public ClusterState state() {
        return simulation.state();
    }

    public static ServiceSpec.Builder shared(String name) {
        return Specs.labelled(Specs.published(Specs.replicated(name, 1), 5432, 0), FailoverLabel.LABEL.key(), "5m");
    }

    /** With the volume NAME_data. */
    public static ServiceSpec.Builder local(String name) {
        return StorageCluster.mounting(shared(name), name + "_data", Map.of("muster.standby", "10s"));
    }

    public static ServiceSpec.Builder unlabelled(ServiceSpec.Builder spec) {
        spec.getAnnotationsBuilder().removeLabels(FailoverLabel.LABEL.key());
        return spec;
    }

    /** Returns the service's task. */
    public Task deploy(ServiceSpec.Builder spec) {
        cluster.deploy(spec);
        run(30);
        return cluster.task(spec.getAnnotations().getName());
    }

    public void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            simulation.settle();
            for (var id : state().nodes().keySet()) {
                if (state().node(id).orElseThrow().getStatus().getState() == NodeState.NODE_READY) {
                    report(id);
                    cluster.work(id).forEach(work -> cluster.finish(id, work, ""));
                }
            }
            cluster.run(Duration.ofSeconds(1));
        }
    }

    private void report(String id) {
        var report = LeaseReport.newBuilder();
        for (var task : state().taskQueries().leasedTasks()) {
            if (task.getNodeId().equals(id)) {
                report.putGuards(
                        task.getId(),
                        guardsFind.toBuilder()
                                .setNumber(Leases.lastList(task).getNumber())
                                .build());
            }
        }
        for (var grant : Leases.grants(state(), id)) {
            if (grant.getFence() != 0 && !slow.contains(id)) {
                report.putRevoked(grant.getTaskId(), grant.getFence());
            }
        }
        var node = state().node(id).orElseThrow().toBuilder();
        var before = node.getDescription();
        var description = node.getDescriptionBuilder().setLeases(report).clearStandbyChecks();
        for (var work : StorageAssignments.ofStandbyNode(state(), id)) {
            standbyNodesFind.ifPresent(
                    check -> description.putStandbyChecks(work.getStandby().getRevisionId(), check));
        }
        if (!description.build().equals(before)) {
            simulation.replace(node.build());
        }
    }

    /** Marks the node as down, and lets the first other node report whether its host answers. */
    public void lose(String id, boolean hostRuns) {
        simulation.nodeState(id, NodeState.NODE_DOWN);
        simulation.node(cluster.other(id), node -> {
            var peers = node.getDescriptionBuilder().getNetworkBuilder().getPeersBuilder();
            var _ = hostRuns ? peers.addAnswering(id) : peers.addSilent(id);
            return node;
        });
    }

    public Task current(Task task) {
        return state().task(task.getId()).orElseThrow();
    }

    public FailoverPlan plan(String service) {
        return Failovers.all(state(), simulation.now()).stream()
                .filter(plan -> Names.of(plan.service()).equals(service))
                .findFirst()
                .orElseThrow();
    }
}
