package dev.muster.manager.node.dispatcher;

import dev.muster.api.Cluster;
import dev.muster.api.FoundMount;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.storage.CsiAssignments;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which {@link NodeItems} may differ after one step of the state. Most reports of agents change none. Immutable.
 *
 * @param tasks by node, the tasks that may differ or need other items
 * @param own the nodes whose networks, work or leases may differ
 */
record NodeChanges(Map<String, Set<String>> tasks, Set<String> own) {
    static NodeChanges of(ClusterStates.Update update) {
        var before = update.before();
        var after = update.after();
        var changes = new NodeChanges(new HashMap<>(), new HashSet<>());
        var homes = new HashSet<String>();
        for (var key : update.touched().keys()) {
            var id = key.id();
            switch (key.kind()) {
                case KIND_TASK -> changes.compare(before.task(id), after.task(id));
                case KIND_SECRET, KIND_CONFIG -> tasksUsing(after, key).forEach(changes::add);
                case KIND_REGISTRY -> {
                    if (!NodeItems.login(before, id).equals(NodeItems.login(after, id))) {
                        tasksUsing(after, key).forEach(changes::add);
                    }
                }
                case KIND_SHARED_IMAGE -> {
                    if (before.object(key).isEmpty()) {
                        tasksPinnedTo(after, id).forEach(changes::add);
                    }
                }
                case KIND_NODE -> changes.compareNode(before, after, id);
                case KIND_NETWORK -> {
                    if (!before.network(id)
                            .map(NodeItems::forAgents)
                            .equals(after.network(id).map(NodeItems::forAgents))) {
                        changes.own.addAll(after.nodesIn(id).keySet());
                    }
                }
                case KIND_VOLUME ->
                    Stream.of(before, after)
                            .flatMap(state -> Stream.ofNullable(state.volumes().get(id)))
                            .forEach(volume -> homes.add(volume.getHome()));
                case KIND_SERVICE -> changes.compareService(before, after, id);
                case KIND_DATA_PLACE ->
                    DataPlaces.stored(before, id)
                            .ifPresent(place -> changes.addNotRunning(after.tasksByService(place.getServiceId())));
                case KIND_CLUSTER_VOLUME ->
                    Stream.of(before, after)
                            .flatMap(state ->
                                    Stream.ofNullable(state.clusterVolumes().get(id)))
                            .flatMap(CsiAssignments::nodes)
                            .forEach(changes.own::add);
                case KIND_OPERATION ->
                    Stream.of(before, after)
                            .flatMap(state ->
                                    Stream.ofNullable(state.operations().get(id)))
                            .forEach(changes::add);
                case KIND_MIGRATION ->
                    Stream.of(before, after)
                            .flatMap(state -> Migrations.named(state, id).stream())
                            .flatMap(migration -> migration.getHostsList().stream())
                            .forEach(host -> changes.own.add(host.getNodeId()));
                case KIND_CLUSTER -> {
                    if (!before.cluster()
                            .map(Cluster::getBackupTarget)
                            .equals(after.cluster().map(Cluster::getBackupTarget))) {
                        after.operations().values().forEach(changes::add);
                    }
                }
                default -> {}
            }
        }
        homes.forEach(id -> changes.addNotRunning(after.tasksByNode(id).values()));
        changes.addWorkWithSecrets(update);
        return changes;
    }

    /** Standby nodes get logins and shared images, and CSI drivers get secrets. */
    private void addWorkWithSecrets(ClusterStates.Update update) {
        var after = update.after();
        if (update.touched().touches(Kind.KIND_REGISTRY) || update.touched().touches(Kind.KIND_SHARED_IMAGE)) {
            after.taskQueries().leasedTasks().forEach(this::addStandbyNode);
        }
        if (update.touched().touches(Kind.KIND_SECRET)) {
            after.clusterVolumes().values().stream()
                    .filter(volume -> volume.getSpec().getSecretsCount() > 0)
                    .flatMap(CsiAssignments::nodes)
                    .forEach(own::add);
        }
    }

    private void compareService(ClusterState before, ClusterState after, String id) {
        if (NodeItems.keepsUnhealthy(before, id) != NodeItems.keepsUnhealthy(after, id)
                || !keptVolumes(before, id).equals(keptVolumes(after, id))) {
            after.tasksByService(id).forEach(this::add);
        }
        after.service(id)
                .filter(service -> HomeVolumes.hasLocal(service))
                .ifPresent(_ -> addNotRunning(after.tasksByService(id)));
    }

    /** Empty if the service keeps none. They are also in its revisions. */
    private static Optional<List<FoundMount>> keptVolumes(ClusterState state, String serviceId) {
        return state.service(serviceId)
                .filter(service -> ServiceMounts.keepsVolumes(service.getSpec()))
                .map(Service::getKeptVolumesList);
    }

    private void compareNode(ClusterState before, ClusterState after, String id) {
        if (!before.node(id).map(Node::getAttachmentsList).equals(after.node(id).map(Node::getAttachmentsList))
                || before.selections().servesPorts(id) != after.selections().servesPorts(id)) {
            own.add(id);
        }
    }

    /** These may expect other data in their volumes now. */
    private void addNotRunning(Collection<Task> tasks) {
        tasks.stream().filter(NodeItems::dependsOnVolumes).forEach(this::add);
    }

    private void compare(Optional<Task> before, Optional<Task> after) {
        var was = before.filter(NodeItems::visible);
        var is = after.filter(NodeItems::visible);
        if (was.isEmpty()
                || is.isEmpty()
                || TaskStates.ended(was.get()) != TaskStates.ended(is.get())
                || !NodeItems.same(was.get(), is.get())) {
            was.ifPresent(this::addWithLease);
            is.ifPresent(this::addWithLease);
        }
    }

    private void addWithLease(Task task) {
        add(task);
        if (task.hasLease()) {
            Leases.witnesses(task).forEach(witness -> own.add(witness.getNodeId()));
            addStandbyNode(task);
        }
    }

    private void addStandbyNode(Task task) {
        if (!task.getLease().getStandbyNode().isEmpty()) {
            own.add(task.getLease().getStandbyNode());
        }
    }

    private void add(Task task) {
        if (!task.getNodeId().isEmpty()) {
            tasks.computeIfAbsent(task.getNodeId(), _ -> new HashSet<>()).add(task.getId());
        }
    }

    private void add(StorageOperation operation) {
        Stream.of(operation.getFrom(), operation.getTo())
                .filter(id -> !id.isEmpty())
                .forEach(own::add);
    }

    private static Stream<Task> tasksUsing(ClusterState state, ObjectKey used) {
        return tasksOf(state, state.revisionsUsing(used).values().stream());
    }

    private static Stream<Task> tasksPinnedTo(ClusterState state, String digest) {
        return tasksOf(
                state,
                state.revisions().values().stream()
                        .filter(revision -> SharedImages.usedBy(
                                        state, revision.getTask().getContainer())
                                .stream()
                                .anyMatch(image -> image.getId().equals(digest))));
    }

    private static Stream<Task> tasksOf(ClusterState state, Stream<ServiceRevision> revisions) {
        return revisions
                .map(ServiceRevision::getServiceId)
                .distinct()
                .flatMap(serviceId -> state.tasksByService(serviceId).stream());
    }
}
