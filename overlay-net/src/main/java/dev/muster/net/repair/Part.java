package dev.muster.net.repair;

import dev.muster.api.NodeProblem;
import dev.muster.net.plan.NetworkTables;
import java.util.Collection;
import java.util.List;

/**
 * A part of the overlay that can fail by itself.
 *
 * @param name for users
 * @param affected the tasks that suffer if it fails
 */
public record Part(String name, NodeProblem affected) {
    /** A part on which no task of this node depends. */
    public static Part of(String name) {
        return new Part(name, NodeProblem.getDefaultInstance());
    }

    public static Part ofHost(String name) {
        return new Part(name, NodeProblem.newBuilder().setAllTasks(true).build());
    }

    public static Part ofContainer(String name, String id) {
        return new Part(name, NodeProblem.newBuilder().setTaskId(id).build());
    }

    public static Part ofNetwork(NetworkTables network) {
        return ofNetworks("network " + network.name(), List.of(network));
    }

    public static Part ofNetworks(String name, Collection<NetworkTables> networks) {
        var ids = networks.stream().map(NetworkTables::id).toList();
        return new Part(name, NodeProblem.newBuilder().addAllNetworkIds(ids).build());
    }

    public NodeProblem failed(String why) {
        return affected.toBuilder().setMessage(name + ": " + why).build();
    }
}
