package dev.muster.manager.control.storage;

import static dev.muster.manager.control.storage.NewOperations.refusal;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.Names;
import dev.muster.api.SpreadVolumesRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.CopyGap;
import dev.muster.manager.storage.OperationStep;
import dev.muster.manager.storage.Operations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/** The requests about volumes whose data is at hand: to back them up and move them, and to cancel an operation. One thread. */
record StorageRequests(NewOperations operations) {

    void backup(BackupVolumeRequest request) {
        operations.requireTarget();
        var volume = operations.finder.existing(request.getName(), operations.nodeId(request.getNode()));
        requireHome(volume);
        var group = operations.finder.group(volume);
        var others = Stream.concat(
                CopyGap.nested(group, volume.getName()).stream(),
                group.records(operations.state).stream()
                        .filter(Volume::hasBackupDueAt)
                        .map(Volume::getName));
        var volumes = Stream.concat(
                        Stream.of(volume),
                        others.distinct()
                                .filter(name -> !name.equals(volume.getName()))
                                .flatMap(name -> operations.finder.on(name, volume.getHome()).stream()))
                .toList();
        operations.begin(
                Operations.backup(operations.state, volumes, operations.random, operations.changes.at()), volumes);
        operations.warnOfGaps(group, volumes);
    }

    void move(MoveVolumeRequest request) {
        move(
                operations.finder.existing(request.getName(), ""),
                operations.nodeId(request.getNode()),
                request.getForce());
    }

    void moveAll(MoveNodeVolumesRequest request) {
        var nodeId = Lookup.node(operations.state, request.getNode()).getId();
        operations.each(operations.finder.boundTo(nodeId), volume -> move(volume, "", false));
    }

    /** Members leave the fullest nodes, each for a node with at least two fewer. They stop as the limit on planned stops allows. */
    void spread(SpreadVolumesRequest request) {
        var service = Lookup.service(operations.state, request.getId());
        var refusal = "service " + Names.of(service) + " cannot be rebalanced: ";
        if (!Members.haveLocalVolumes(service)) {
            throw ControlFailure.precondition(refusal
                    + "--move-volumes needs several replicas, each with a local volume that is named after its slot");
        }
        var members = Members.byNode(operations.state, service);
        var counts = new HashMap<String, Integer>();
        members.forEach((node, tasks) -> counts.put(node, tasks.size()));
        var left = new ArrayList<>(
                members.values().stream().flatMap(List::stream).toList().reversed());
        var obstacle = "";
        while (!left.isEmpty()) {
            var task = Collections.max(left, Comparator.comparingInt(one -> counts.getOrDefault(one.getNodeId(), 0)));
            left.remove(task);
            int here = counts.getOrDefault(task.getNodeId(), 0);
            var volume =
                    HomeVolumes.exclusive(service.getSpec(), operations.state.revision(task), task.getSlot()).stream()
                            .flatMap(name -> operations.finder.on(name, task.getNodeId()).stream())
                            .findFirst()
                            .orElse(null);
            if (here < 2 || volume == null) {
                continue;
            }
            var group = operations.finder.group(volume);
            var to = operations
                    .destinations
                    .choose(group, group.names(), task.getNodeId())
                    .filter(node -> counts.getOrDefault(node, 0) + 2 <= here);
            if (to.isPresent()) {
                move(volume, to.get(), false);
                counts.merge(task.getNodeId(), -1, Integer::sum);
                counts.merge(to.get(), 1, Integer::sum);
            } else {
                obstacle = operations.destinations.explain(group, group.names(), task.getNodeId());
            }
        }
        if (operations.response.getOperationsCount() == 0
                && !Members.crowded(operations.state, service).isEmpty()) {
            throw ControlFailure.precondition(
                    refusal + (obstacle.isEmpty() ? "its members have no data that can move" : obstacle));
        }
    }

    private void move(Volume volume, String nodeId, boolean force) {
        requireHome(volume);
        var group = operations.finder.group(volume);
        if (volume.getHome().equals(nodeId)) {
            throw refusal(volume, "is on " + volume.getHomeName() + " already");
        }
        var volumes = group.names().stream()
                .flatMap(name -> operations.finder.on(name, volume.getHome()).stream())
                // What the node has of a volume with another home is outdated.
                .filter(one -> one.hasMeta()
                        || VolumeRecords.isSingle(one)
                        || one.getName().equals(volume.getName())
                        || group.uses().stream().noneMatch(use -> use.single().contains(one.getName())))
                .toList();
        volumes.forEach(one -> NewOperations.requireSingle(one, group));
        volumes.forEach(this::requireHome);
        var gaps = Stream.concat(
                        group.names().stream()
                                .flatMap(name -> CopyGap.of(group, name).stream())
                                .filter(gap -> gap.kind() != CopyGap.Kind.EXTERNAL)
                                .map(CopyGap::warning),
                        operations.finder.staying(group, volume.getHome()))
                .toList();
        if (!gaps.isEmpty() && !force) {
            throw refusal(
                    volume,
                    "cannot be moved completely: " + String.join("; ", gaps)
                            + ". To leave that behind: muster volume move --force " + volume.getName()
                            + (nodeId.isEmpty() ? "" : " " + NodeName.of(operations.state, nodeId)));
        }
        operations.begin(
                operations.of(
                        StorageOperation.Type.MOVE, volumes, operations.destination(volume, group, volumes, nodeId)),
                volumes);
        operations.response.addAllWarnings(gaps);
    }

    void cancel(CancelStorageOperationRequest request) {
        var found = Lookup.withPrefix(operations.state.operations(), request.getId());
        if (found.size() != 1 || request.getId().isEmpty()) {
            throw ControlFailure.notFound("operation", request.getId());
        }
        var operation = found.iterator().next();
        if (StorageOperations.ended(operation) || OperationStep.irreversible(operation)) {
            throw ControlFailure.precondition(
                    "the " + Operations.title(operations.state, operation) + " cannot be cancelled any more");
        }
        new OperationStep(operations.state, operation, operations.changes, operations.random).cancel();
        operations.response.addOperations(operation);
    }

    private void requireHome(Volume volume) {
        Operations.obstacle(operations.state, volume.getHome()).ifPresent(obstacle -> {
            throw refusal(volume, "cannot be read: " + obstacle);
        });
        if (!VolumeState.of(operations.state, volume).isReadable()) {
            throw ControlFailure.precondition(
                    VolumeAdvice.of(operations.state, volume).orElseThrow().line());
        }
    }
}
