package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Cluster;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.TaskState;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.LetterCase;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.monitoring.health.ReceiverHealth;
import dev.muster.manager.service.placement.AddressSpace;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NetworkUse;
import dev.muster.metrics.Families;
import java.util.List;

/** Metrics of nodes, tasks and networks, from the leader's state. Pure. */
public final class ClusterMetrics {
    private static final List<TaskState> WANTED =
            List.of(TaskState.TASK_READY, TaskState.TASK_RUNNING, TaskState.TASK_COMPLETE);

    private ClusterMetrics() {}

    public static void add(ClusterState state, Families to) {
        var nodes = to.gauge("muster_nodes", "Nodes", "role", "availability", "state");
        state.nodes().values().forEach(node -> nodes.add(1, role(node), availability(node), state(node)));
        addTroubledNodes(state, to);
        addTasks(state, to);
        var cluster = state.cluster().orElse(Cluster.getDefaultInstance());
        if (cluster.getSpec().hasNotifySecret()) {
            to.gauge("muster_notification_failed", "1 if the last attempt to deliver notifications has failed")
                    .add(ReceiverHealth.of(cluster).isEmpty() ? 0 : 1);
        }
        var volumes = to.gauge("muster_cluster_volumes", "Cluster volumes", "state");
        state.clusterVolumes()
                .values()
                .forEach(volume -> volumes.add(1, ClusterVolumes.word(ClusterVolumes.state(volume))));
        var networks = OwnLabels.of(state.networks().values(), Network::getId, Network::getMeta);
        state.networks().values().stream()
                .filter(network -> !network.getPendingDelete() && NetworkDriver.OVERLAY.drives(network.getSpec()))
                .forEach(network -> addNetwork(state, network, networks, to));
        to.gauge("muster_metrics_dropped_series", "Services and networks that have no series of their own")
                .add(Math.max(0, state.services().size() - OwnLabels.MAX) + networks.dropped());
    }

    private static void addTroubledNodes(ClusterState state, Families to) {
        var silent =
                to.gauge("muster_node_silent_hosts", "Hosts that do not respond to the probes of this node", "node");
        var problems = to.gauge("muster_node_problems", "Settings that a node received and cannot apply", "node");
        for (var node : state.nodes().values()) {
            var name = node.getDescription().getHostname();
            int silentHosts = node.getDescription().getNetwork().getSilentHostsCount();
            if (silentHosts > 0 && node.getStatus().getState() == NodeState.NODE_READY) {
                silent.add(silentHosts, name);
            }
            int problemCount = NodeProblems.of(node).size();
            if (problemCount > 0) {
                problems.add(problemCount, name);
            }
        }
    }

    private static String role(Node node) {
        return LetterCase.word(node.getRole(), "ROLE_");
    }

    private static String availability(Node node) {
        return LetterCase.word(node.getSpec().getAvailability(), "AVAILABILITY_");
    }

    static String state(Node node) {
        return LetterCase.word(node.getStatus().getState(), "NODE_");
    }

    private static void addTasks(ClusterState state, Families to) {
        var tasks = to.gauge("muster_tasks", "Desired tasks, by their observed state", "state");
        for (var observed : TaskState.values()) {
            if (TaskStates.observable(observed)) {
                int count = WANTED.stream()
                        .mapToInt(desired ->
                                state.taskQueries().tasksIn(desired, observed).size())
                        .sum();
                tasks.add(count, TaskStates.display(observed));
            }
        }
    }

    private static void addNetwork(ClusterState state, Network network, OwnLabels labels, Families to) {
        var space = new AddressSpace(network);
        long all = space.free(NetworkUse.NONE);
        if (all == 0) {
            return;
        }
        var name = labels.of(network.getId(), network.getSpec().getAnnotations().getName());
        to.gauge("muster_network_addresses", "Addresses that a network can assign", "network")
                .add(all, name);
        to.gauge("muster_network_addresses_used", "Addresses of a network that are in use", "network")
                .add(all - space.free(state.networkUse(network.getId())), name);
    }
}
