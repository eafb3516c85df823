package dev.muster.manager.node.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentKey;
import dev.muster.api.ClusterLogin;
import dev.muster.api.Config;
import dev.muster.api.DataVersion;
import dev.muster.api.LoginAssignment;
import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.Node;
import dev.muster.api.Secret;
import dev.muster.api.ServiceRevision;
import dev.muster.api.SharedImage;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.label.UnhealthyLabel;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.storage.CsiAssignments;
import dev.muster.manager.storage.StorageAssignments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The items that are sent to one node only: its tasks, the objects that they are made from, and its own addresses. A
 * secret or config goes only to nodes that have a task which names it and has not ended; a revision, which may hold
 * registry credentials, only to nodes that have a task made from it, or one that is updated to it next. A login
 * goes only to nodes with a task that has not ended and has, or gets next, an image of that registry. Pure.
 */
final class NodeItems {
    private NodeItems() {}

    /** The items that a node needs for one of its tasks, besides the task. */
    static SortedMap<ItemKey, Assignment> neededBy(ClusterState state, Task task) {
        var items = new TreeMap<ItemKey, Assignment>();
        var revision = state.revision(task);
        addRevision(revision, items);
        if (!TaskStates.ended(task)) {
            addFiles(state, revision, items);
            addLogin(state, revision, items);
            addMacvlans(state, task, items);
            sharedImages(state, task).forEach(image -> addSharedImage(image, items));
            nextRevision(state, task).ifPresent(next -> {
                addRevision(next, items);
                addLogin(state, next, items);
            });
        }
        return items;
    }

    /** It comes from the service, and not from the task's revision, so that a change needs no new tasks. */
    static Task withHealthPolicy(ClusterState state, Task task) {
        return keepsUnhealthy(state, task.getServiceId()) && !TaskStates.ended(task) && !Hooks.isPreStart(task)
                ? task.toBuilder().setKeepUnhealthy(true).build()
                : task;
    }

    static boolean keepsUnhealthy(ClusterState state, String serviceId) {
        return state.service(serviceId)
                .filter(service -> UnhealthyLabel.keeps(service.getSpec()))
                .isPresent();
    }

    /** A task that has yet to start names the data that its node must have. One that has ended names what it no longer needs. */
    static Task withVolumes(ClusterState state, Task task) {
        if (TaskStates.ended(task)) {
            var left = SlotVolumes.left(state, task);
            return left.isEmpty()
                    ? task
                    : task.toBuilder().addAllLeftVolumes(left).build();
        }
        var expected = dependsOnVolumes(task) ? SlotVolumes.expected(state, task) : Map.<String, DataVersion>of();
        var assigned = DataPlaces.assigned(state, task);
        if (expected.isEmpty()) {
            return assigned;
        }
        var told = assigned.toBuilder();
        expected.forEach((name, version) ->
                told.addExpectedVolumesBuilder().setName(name).setVersion(version));
        return told.build();
    }

    /** A task that runs is not sent again for each copy of its volumes. */
    static boolean dependsOnVolumes(Task task) {
        return task.getStatus().getState() != TaskState.TASK_RUNNING;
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
                || (left.hasTask() && right.hasTask() && same(left.getTask(), right.getTask()))
                || (left.hasSecret() && right.hasSecret() && sameFile(left.getSecret(), right.getSecret()))
                || (left.hasConfig() && right.hasConfig() && sameFile(left.getConfig(), right.getConfig()));
    }

    static boolean same(Task left, Task right) {
        return stable(left).equals(stable(right));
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
                .clearAwaitsNode()
                .clearStopsFirstSince()
                .clearUpdate()
                .build();
    }

    /** The shared images that a task runs, or gets next. */
    private static Stream<SharedImage> sharedImages(ClusterState state, Task task) {
        return Stream.concat(Stream.of(state.revision(task)), nextRevision(state, task).stream())
                .flatMap(revision ->
                        SharedImages.usedBy(state, revision.getTask().getContainer()).stream());
    }

    /** The revision whose image the node may pull while the update is busy with other slots. */
    private static Optional<ServiceRevision> nextRevision(ClusterState state, Task task) {
        return task.getNextRevision() == 0
                ? Optional.empty()
                : state.revision(task.getServiceId(), task.getNextRevision());
    }

    /** A node has no address of its own in these networks, so they come with its tasks. */
    private static void addMacvlans(ClusterState state, Task task, SortedMap<ItemKey, Assignment> items) {
        for (var attachment : task.getNetworksList()) {
            if (attachment.getAddress().isEmpty()) {
                state.network(attachment.getNetworkId())
                        .filter(network -> NetworkDriver.MACVLAN.drives(network.getSpec()))
                        .ifPresent(network -> items.put(
                                ItemKey.network(network.getId()),
                                Assignment.newBuilder()
                                        .setNetwork(
                                                NetworkAssignment.newBuilder().setNetwork(forAgents(network)))
                                        .build()));
            }
        }
    }

    private static void addSharedImage(SharedImage image, SortedMap<ItemKey, Assignment> items) {
        items.put(
                ItemKey.sharedImage(image.getId()),
                Assignment.newBuilder().setSharedImage(image.getBlobs(0)).build());
    }

    private static void addRevision(ServiceRevision revision, SortedMap<ItemKey, Assignment> items) {
        items.put(
                ItemKey.revision(revision.getId()),
                Assignment.newBuilder().setRevision(revision).build());
    }

    private static void addLogin(ClusterState state, ServiceRevision revision, SortedMap<ItemKey, Assignment> items) {
        var container = revision.getTask().getContainer();
        addLogin(state, container.getImage(), items);
        for (var step : container.getHooks().getPreStartList()) {
            if (!step.getImage().isEmpty()) {
                addLogin(state, step.getImage(), items);
            }
        }
    }

    private static void addLogin(ClusterState state, String image, SortedMap<ItemKey, Assignment> items) {
        state.loginFor(image).ifPresent(login -> items.put(ItemKey.login(login.getId()), assignment(login)));
    }

    /** The part of a registry's login that nodes need. */
    static Optional<Assignment> login(ClusterState state, String registry) {
        return Optional.ofNullable(state.logins().get(registry)).map(NodeItems::assignment);
    }

    private static Assignment assignment(ClusterLogin login) {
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

    /** The items that no task needs: the networks in which the node has an address, its work on volumes, and the leases that it grants. */
    static SortedMap<ItemKey, Assignment> ofNode(ClusterState state, String nodeId) {
        var items = new TreeMap<ItemKey, Assignment>();
        for (var work : CsiAssignments.of(state, nodeId)) {
            items.put(
                    new ItemKey(AssignmentKey.Type.CSI_WORK, work.getId()),
                    Assignment.newBuilder().setCsiWork(work).build());
        }
        for (var grant : Leases.grants(state, nodeId)) {
            items.put(
                    ItemKey.lease(grant.getTaskId()),
                    Assignment.newBuilder().setLease(grant).build());
        }
        Stream.concat(
                        StorageAssignments.of(state, nodeId).stream(),
                        StorageAssignments.ofStandbyNode(state, nodeId).stream())
                .forEach(work -> items.put(
                        ItemKey.work(work.getId()),
                        Assignment.newBuilder().setStorageWork(work).build()));
        for (var revision : SharedImages.prepared(state, nodeId)) {
            addLogin(state, revision, items);
            SharedImages.usedBy(state, revision.getTask().getContainer())
                    .forEach(image -> addSharedImage(image, items));
        }
        Migrations.all(state).stream()
                .flatMap(migration -> Migrations.pulledOn(migration, nodeId))
                .flatMap(container -> SharedImages.usedBy(state, container).stream())
                .forEach(image -> addSharedImage(image, items));
        for (var attachment : state.node(nodeId).map(Node::getAttachmentsList).orElse(List.of())) {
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
        return items;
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
}
