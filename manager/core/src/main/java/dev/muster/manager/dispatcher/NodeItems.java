package dev.muster.manager.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentKey;
import dev.muster.api.ClusterLogin;
import dev.muster.api.Config;
import dev.muster.api.LoginAssignment;
import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.Node;
import dev.muster.api.Secret;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.manager.state.ClusterState;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The items that are sent to one node only: its tasks, the objects that they are made from, and its own addresses. A
 * secret or config goes only to nodes that have a task which names it and has not ended; a revision, which may hold
 * registry credentials, only to nodes that have a task made from it, or one that is updated to it next. A login
 * goes only to nodes with a task that has not ended and has, or gets next, an image of that registry. Pure.
 */
final class NodeItems {
    private NodeItems() {}

    static SortedMap<ItemKey, Assignment> of(ClusterState state, String nodeId) {
        var items = new TreeMap<ItemKey, Assignment>();
        var images = new HashSet<String>();
        for (var task : state.tasksByNode(nodeId).values()) {
            if (visible(task)) {
                items.put(
                        ItemKey.task(task.getId()),
                        Assignment.newBuilder().setTask(task).build());
                var revision = state.revision(task);
                items.put(
                        ItemKey.revision(revision.getId()),
                        Assignment.newBuilder().setRevision(revision).build());
                if (!TaskStates.ended(task)) {
                    addFiles(state, revision, items);
                    images.add(image(revision));
                    nextRevision(state, task).ifPresent(next -> {
                        items.put(
                                ItemKey.revision(next.getId()),
                                Assignment.newBuilder().setRevision(next).build());
                        images.add(image(next));
                    });
                }
            }
        }
        images.forEach(image ->
                state.loginFor(image).ifPresent(login -> items.put(ItemKey.login(login.getId()), assignment(login))));
        state.node(nodeId).ifPresent(node -> addNetworks(state, node, items));
        return items;
    }

    /**
     * Whether the agent is to know the task: from its assignment until it is deleted. An ended task stays, as its logs
     * do, unless it is to be removed.
     */
    static boolean visible(Task task) {
        var observed = task.getStatus().getState();
        return !TaskStates.before(observed, TaskState.TASK_ASSIGNED)
                && observed != TaskState.TASK_ORPHANED
                && !(TaskStates.ended(task) && task.getDesiredState() == TaskState.TASK_REMOVE);
    }

    /**
     * Whether two items differ only in ways that the agent does not need. A task's status comes from the agent, and
     * meta changes with it: sending either would echo each report. The progress of updates and moves is for managers
     * only.
     */
    static boolean same(Assignment left, Assignment right) {
        // Most items are the same object on both sides, which is cheap to check.
        return left.equals(right)
                || (left.hasTask() && right.hasTask() && stable(left.getTask()).equals(stable(right.getTask())))
                || (left.hasSecret() && right.hasSecret() && sameFile(left.getSecret(), right.getSecret()))
                || (left.hasConfig() && right.hasConfig() && sameFile(left.getConfig(), right.getConfig()));
    }

    /** The content of a secret or config never changes; only names and labels do. */
    private static boolean sameFile(Secret left, Secret right) {
        return left.getId().equals(right.getId())
                && left.getSpec().getData().equals(right.getSpec().getData());
    }

    private static boolean sameFile(Config left, Config right) {
        return left.getId().equals(right.getId())
                && left.getSpec().getData().equals(right.getSpec().getData());
    }

    private static Task stable(Task task) {
        return task.toBuilder()
                .clearMeta()
                .clearStatus()
                .clearSuccessor()
                .clearStopsFirstSince()
                .clearUpdate()
                .build();
    }

    /** The revision whose image the node may pull while the update is busy with other slots. */
    private static Optional<ServiceRevision> nextRevision(ClusterState state, Task task) {
        return task.getNextRevision() == 0
                ? Optional.empty()
                : state.revision(task.getServiceId(), task.getNextRevision());
    }

    private static String image(ServiceRevision revision) {
        return revision.getTask().getContainer().getImage();
    }

    /** The part of a login that nodes need. */
    static Assignment assignment(ClusterLogin login) {
        return Assignment.newBuilder()
                .setLogin(
                        LoginAssignment.newBuilder().setRegistry(login.getId()).setAuth(login.getAuth()))
                .build();
    }

    private static void addFiles(ClusterState state, ServiceRevision revision, SortedMap<ItemKey, Assignment> items) {
        var container = revision.getTask().getContainer();
        for (var reference : container.getSecretsList()) {
            state.secret(reference.getSecretId())
                    .ifPresent(secret -> items.put(
                            ItemKey.secret(secret.getId()),
                            Assignment.newBuilder().setSecret(secret).build()));
        }
        for (var reference : container.getConfigsList()) {
            state.config(reference.getConfigId())
                    .ifPresent(config -> items.put(
                            ItemKey.config(config.getId()),
                            Assignment.newBuilder().setConfig(config).build()));
        }
    }

    private static void addNetworks(ClusterState state, Node node, SortedMap<ItemKey, Assignment> items) {
        for (var attachment : node.getAttachmentsList()) {
            if (!attachment.getAddress().isEmpty()) {
                state.network(attachment.getNetworkId())
                        .ifPresent(network -> items.put(
                                ItemKey.network(network.getId()),
                                Assignment.newBuilder()
                                        .setNetwork(NetworkAssignment.newBuilder()
                                                .setNetwork(forAgents(network))
                                                .setNodeAddress(attachment.getAddress()))
                                        .build()));
            }
        }
    }

    /**
     * The network without the fields that only managers need, such as the cursor that moves with each allocated
     * address.
     */
    static Network forAgents(Network network) {
        return network.toBuilder()
                .clearMeta()
                .clearAddressCursor()
                .clearErr()
                .clearPendingDelete()
                .build();
    }

    /** The ids of the networks among these items. */
    static Set<String> networks(Set<ItemKey> keys) {
        return keys.stream()
                .filter(key -> key.type() == AssignmentKey.Type.NETWORK)
                .map(ItemKey::id)
                .collect(Collectors.toUnmodifiableSet());
    }
}
