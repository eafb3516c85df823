package dev.muster.manager.control.migration;

import dev.muster.api.Availability;
import dev.muster.api.Cluster;
import dev.muster.api.ConfigReference;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SwarmSnapshot;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A swarm beside this cluster: which of its nodes are which, and how its services look here. Immutable.
 *
 * @param hosts the swarm's nodes that are ready in both clusters, by their id in the swarm
 */
record TwoClusters(ClusterState state, SwarmSnapshot swarm, Map<String, MigrationHost> hosts) {
    /** Matches nodes by host name. */
    static TwoClusters of(ClusterState state, SwarmSnapshot swarm) {
        var hosts = new TreeMap<String, MigrationHost>();
        for (var node : swarm.getNodesList()) {
            var name = node.getDescription().getHostname();
            state.nodesCalled(name).values().stream()
                    .filter(own -> isReady(own) && isReady(node))
                    .findFirst()
                    .ifPresent(own -> hosts.put(
                            node.getId(),
                            MigrationHost.newBuilder()
                                    .setNodeId(own.getId())
                                    .setSwarmNodeId(node.getId())
                                    .setHostname(name)
                                    .setSwarmManager(node.getSpec().getRole() == NodeRole.ROLE_MANAGER)
                                    .build()));
        }
        return new TwoClusters(state, swarm, hosts);
    }

    /** For a host that is in no cluster yet: a new one with the swarm's nodes. */
    static TwoClusters assumed(SwarmSnapshot swarm) {
        var changes = new ChangeSetBuilder(Instant.EPOCH, "PlanMigration")
                .create(Cluster.newBuilder().setId("assumed").build())
                .create(Network.newBuilder()
                        .setId("ingress")
                        .setSpec(NetworkSpec.newBuilder().setIngress(true))
                        .build());
        for (var node : swarm.getNodesList()) {
            var own = node.toBuilder().clearMeta().setRole(node.getSpec().getRole());
            changes.create(own.build());
        }
        return of(ClusterReducer.apply(ClusterState.EMPTY, changes.build()).state(), swarm);
    }

    static boolean isReady(Node node) {
        return node.getStatus().getState() == NodeState.NODE_READY;
    }

    /** The host name of a node of the swarm, or its id if it was removed. */
    String hostname(String swarmNodeId) {
        return swarm.getNodesList().stream()
                .filter(node -> node.getId().equals(swarmNodeId))
                .map(node -> node.getDescription().getHostname())
                .findFirst()
                .orElse(swarmNodeId);
    }

    /** This cluster's id for a node of the swarm; empty if it is not among the hosts. */
    String nodeId(String swarmNodeId) {
        return hosts.getOrDefault(swarmNodeId, MigrationHost.getDefaultInstance())
                .getNodeId();
    }

    /** The nodes that get something of the swarm's: labels that they lack, and in the first run their availability. */
    List<Node> changedNodes() {
        var changed = new ArrayList<Node>();
        for (var node : swarm.getNodesList()) {
            state.node(nodeId(node.getId())).ifPresent(own -> {
                var spec = own.getSpec().toBuilder();
                node.getSpec().getAnnotations().getLabelsMap().forEach((key, value) -> {
                    if (!spec.getAnnotations().containsLabels(key)) {
                        spec.getAnnotationsBuilder().putLabels(key, value);
                    }
                });
                if (Migrations.all(state).isEmpty() && spec.getAvailability() == Availability.AVAILABILITY_ACTIVE) {
                    spec.setAvailability(node.getSpec().getAvailability());
                }
                if (!spec.build().equals(own.getSpec())) {
                    changed.add(own.toBuilder()
                            .setSpec(spec)
                            .setSpecChangedAfter(own.getMeta().getVersion())
                            .build());
                }
            });
        }
        return changed;
    }

    /** The spec with names instead of the swarm's ids, and with this cluster's node ids in constraints. */
    ServiceSpec translated(ServiceSpec spec) {
        var own = spec.toBuilder();
        var task = own.getTaskBuilder();
        for (var attachment : task.getNetworksBuilderList()) {
            swarm.getNetworksList().stream()
                    .filter(network -> network.getId().equals(attachment.getTarget()))
                    .findFirst()
                    .ifPresent(network -> attachment.setTarget(Names.of(network)));
        }
        task.getContainerBuilder().getSecretsBuilderList().forEach(SecretReference.Builder::clearSecretId);
        task.getContainerBuilder().getConfigsBuilderList().forEach(ConfigReference.Builder::clearConfigId);
        var constraints = spec.getTask().getPlacement().getConstraintsList();
        for (int i = 0; i < constraints.size(); i++) {
            for (var one : Constraints.of(List.of(constraints.get(i))).all()) {
                if (one.key().equalsIgnoreCase("node.id") && hosts.containsKey(one.value())) {
                    task.getPlacementBuilder()
                            .setConstraints(i, constraints.get(i).replace(one.value(), nodeId(one.value())));
                }
            }
        }
        return own.build();
    }
}
