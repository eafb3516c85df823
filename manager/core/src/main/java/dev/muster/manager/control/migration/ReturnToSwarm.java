package dev.muster.manager.control.migration;

import dev.muster.api.Kind;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.UsedPayload;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.storage.Operations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where a group's data is in this cluster, and what its return would leave behind. Pure. */
record ReturnToSwarm(ClusterState state, Migration migration) {
    /** The migration with the nodes on which its volumes return, and on which the swarm has to start its services. */
    Migration placed() {
        var placed = migration.toBuilder();
        for (var service : placed.getServicesBuilderList()) {
            if (SwarmGroups.hasData(service.getSpec()) && Replicas.isReplicated(service.getSpec())) {
                service.clearReturnTo().addAllReturnTo(nodes(service.build()));
            }
        }
        for (var volume : placed.getVolumesBuilderList()) {
            // Nodes report new volumes late. One that has no such volume does nothing.
            var nodes = new TreeSet<>(volume.getNodeIdsList());
            nodes.addAll(state.nodesWithVolume(volume.getName()));
            placed.getServicesList().stream()
                    .filter(service -> SwarmGroups.volumes(service.getSpec()).anyMatch(volume.getName()::equals))
                    .forEach(service -> nodes.addAll(nodes(service)));
            volume.clearNodeIds().addAllNodeIds(nodes);
        }
        return placed.build();
    }

    /** The migration with the services that were removed here and deployed again. */
    Migration withRecreated() {
        if (migration.getStep() != Migration.Step.MOVED) {
            return migration;
        }
        var group = migration.toBuilder();
        for (var migrated : group.getServicesBuilderList()) {
            state.serviceNamed(Names.of(migrated.getSpec()))
                    .ifPresent(service -> migrated.setServiceId(service.getId()));
        }
        return group.build();
    }

    /** The nodes of its tasks; if it has none, the homes of its volumes, or else the nodes that it came from. */
    private List<String> nodes(MigratedService service) {
        var homes = SwarmGroups.volumes(service.getSpec())
                .flatMap(name -> Stream.ofNullable(state.volumes().get(name)))
                .map(Volume::getHome)
                .filter(home -> !home.isEmpty() && migration.getStarted())
                .distinct()
                .toList();
        var tasks = Migrations.nodeIds(
                state.tasksByService(service.getServiceId()).stream().filter(TaskStates::active));
        return !tasks.isEmpty()
                ? tasks
                : !homes.isEmpty() ? homes : Migrations.nodeIds(service.getTasksList().stream());
    }

    /** Refuses a return that would lose data, or would not last. */
    void requirePossible() {
        var hosts =
                migration.getHostsList().stream().map(MigrationHost::getNodeId).toList();
        var placed = placed();
        for (var volume : placed.getVolumesList()) {
            var name = volume.getName();
            if (isBusy(
                    name, StorageOperation.Type.MOVE, StorageOperation.Type.RESTORE, StorageOperation.Type.PROMOTE)) {
                throw ControlFailure.precondition(
                        "volume " + name + " is being moved or restored. Try again when that is done");
            }
            others(state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, name)).values())
                    .findFirst()
                    .ifPresent(other -> {
                        throw ControlFailure.precondition("service " + other + " uses the volume " + name
                                + ", and is not in the swarm. Remove that service first");
                    });
        }
        Stream.concat(
                        placed.getVolumesList().stream().flatMap(volume -> volume.getNodeIdsList().stream()),
                        placed.getServicesList().stream().flatMap(service -> service.getReturnToList().stream()))
                .filter(id -> state.node(id).isPresent() && !hosts.contains(id))
                .findFirst()
                .ifPresent(id -> {
                    throw ControlFailure.precondition(
                            "it has data on " + NodeName.of(state, id) + ", which is not in the swarm."
                                    + " Move it back first: muster node update --availability drain --move-volumes "
                                    + NodeName.of(state, id));
                });
        stacks().stream()
                .filter(stack -> FollowedStacks.named(state, stack).isPresent())
                .findFirst()
                .ifPresent(stack -> {
                    throw ControlFailure.precondition(
                            "the next commit would deploy it here again. Run `muster stack unfollow " + stack
                                    + "` first");
                });
    }

    /** The node would wait for a backup too, but during the pause. A standby copy only becomes useless. */
    void awaitBackups() {
        migration.getVolumesList().stream()
                .filter(volume -> isBusy(volume.getName(), StorageOperation.Type.BACKUP))
                .findFirst()
                .ifPresent(volume -> {
                    throw ControlFailure.unavailable("volume " + volume.getName() + " is being backed up");
                });
    }

    private boolean isBusy(String volume, StorageOperation.Type... types) {
        return Operations.active(state).stream()
                .filter(operation -> List.of(types).contains(operation.getType()))
                .flatMap(Operations::volumeIds)
                .anyMatch(id -> id.split("@", 2)[0].equals(volume));
    }

    /** The secrets and configs that have got new contents here since the move. */
    List<Payload> rotated() {
        return migration.getServicesList().stream()
                .filter(service -> !service.getServiceId().isEmpty())
                .flatMap(service -> UsedPayload.of(service.getSpec()).stream())
                .flatMap(used -> used.newest(state).stream()
                        .map(Payload::new)
                        .filter(now -> !now.key().id().equals(used.id())))
                .distinct()
                .toList();
    }

    /** What users have changed here since the move. */
    List<String> changes() {
        var changes = new ArrayList<String>();
        var neighbours = new ArrayList<Service>();
        for (var migrated : migration.getServicesList().stream()
                .filter(one -> !one.getServiceId().isEmpty())
                .toList()) {
            var before = migrated.getSpec();
            var now = Migrations.service(state, migrated);
            if (now.isEmpty()
                    || differs(before, now.get().getSpec())
                    || (migration.getStarted() && now.get().hasStopped())) {
                changes.add("service " + Names.of(before) + " was "
                        + (now.isEmpty() ? "removed" : now.get().hasStopped() ? "stopped" : "changed") + " in Muster");
            }
            before.getTask().getNetworksList().stream()
                    .filter(network -> PredefinedNetwork.of(network.getTarget()).isEmpty())
                    .forEach(network -> neighbours.addAll(state.servicesUsing(ObjectKey.network(network.getTarget()))
                            .values()));
        }
        rotated()
                .forEach(one -> changes.add(ObjectKey.word(one.key().kind()) + " "
                        + one.annotations().getName() + " has new content in Muster, which the swarm does not get"));
        var stacks = stacks();
        state.services().values().stream()
                .filter(service -> stacks.contains(SwarmGroups.stack(service.getSpec())))
                .forEach(neighbours::add);
        others(neighbours)
                .forEach(name ->
                        changes.add("service " + name + " exists only in Muster, and stays there without the others"));
        return changes;
    }

    /** A deploy of the same stack file may spell out defaults. */
    private static boolean differs(ServiceSpec before, ServiceSpec now) {
        return Dirtiness.replacesAll(before, now)
                || Replicas.slots(before) != Replicas.slots(now)
                || !before.getAnnotations().equals(now.getAnnotations())
                || !before.getTask()
                        .getPlacement()
                        .getConstraintsList()
                        .equals(now.getTask().getPlacement().getConstraintsList());
    }

    private Set<String> stacks() {
        return migration.getServicesList().stream()
                .map(service -> SwarmGroups.stack(service.getSpec()))
                .collect(Collectors.toSet());
    }

    /** The names of those that are not part of the group. */
    private Stream<String> others(Collection<Service> services) {
        var own = migration.getServicesList().stream()
                .map(MigratedService::getServiceId)
                .collect(Collectors.toSet());
        return services.stream()
                .filter(service -> !service.getPendingDelete() && !own.contains(service.getId()))
                .map(Names::of)
                .distinct();
    }
}
