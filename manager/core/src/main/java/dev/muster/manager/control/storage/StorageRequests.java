package dev.muster.manager.control.storage;

import static dev.muster.manager.control.storage.NewOperations.refusal;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperations;
import dev.muster.api.TaskStates;
import dev.muster.api.Volume;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.CopyGap;
import dev.muster.manager.storage.OperationStep;
import dev.muster.manager.storage.Operations;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests about volumes whose data is at hand: to back up, move and forget them, and to cancel an operation. One thread. */
record StorageRequests(NewOperations begun) {

    void backup(BackupVolumeRequest request) {
        begun.requireTarget();
        var volume = begun.finder.existing(request.getName(), begun.nodeId(request.getNode()));
        requireHome(volume);
        var group = begun.finder.group(volume);
        var others = Stream.concat(
                CopyGap.nested(group, volume.getName()).stream(),
                group.records(begun.state).stream()
                        .filter(Volume::hasBackupDueAt)
                        .map(Volume::getName));
        var volumes = Stream.concat(
                        Stream.of(volume),
                        others.distinct()
                                .filter(name -> !name.equals(volume.getName()))
                                .flatMap(name -> begun.finder.on(name, volume.getHome()).stream()))
                .toList();
        begun.begin(Operations.backup(begun.state, volumes, begun.random, begun.changes.at()), volumes);
        begun.warnOfGaps(group, volumes);
    }

    void move(MoveVolumeRequest request) {
        move(begun.finder.existing(request.getName(), ""), begun.nodeId(request.getNode()), request.getForce());
    }

    void moveAll(MoveNodeVolumesRequest request) {
        var nodeId = Lookup.node(begun.state, request.getNode()).getId();
        begun.each(begun.finder.boundTo(nodeId), volume -> move(volume, "", false));
    }

    private void move(Volume volume, String nodeId, boolean force) {
        requireHome(volume);
        var group = begun.finder.group(volume);
        if (volume.getHome().equals(nodeId)) {
            throw refusal(volume, "is on " + volume.getHomeName() + " already");
        }
        var volumes = group.names().stream()
                .flatMap(name -> begun.finder.on(name, volume.getHome()).stream())
                .toList();
        volumes.forEach(one -> NewOperations.requireSingle(one, group));
        var gaps = group.names().stream()
                .flatMap(name -> CopyGap.of(group, name).stream())
                .filter(gap -> gap.kind() != CopyGap.Kind.EXTERNAL)
                .map(CopyGap::warning)
                .toList();
        if (!gaps.isEmpty() && !force) {
            throw refusal(
                    volume,
                    "cannot be moved completely: " + String.join("; ", gaps)
                            + ". To leave that behind: muster volume move --force " + volume.getName()
                            + (nodeId.isEmpty() ? "" : " " + NodeName.of(begun.state, nodeId)));
        }
        begun.begin(
                begun.of(StorageOperation.Type.MOVE, volumes, begun.destination(volume, group, volumes, nodeId)),
                volumes);
        begun.response.addAllWarnings(gaps);
    }

    void forget(ForgetVolumeRequest request) {
        var volume = begun.finder.toForget(request.getName());
        requireIdle(volume);
        var newest = NewestCopy.of(begun.state, volume);
        if (newest.rejoined().isPresent()) {
            // Only the lost node is forgotten: the copies remain those of this data.
            changeHome(volume, newest.rejoined().get());
            return;
        }
        if (begun.state.node(volume.getStandby().getNodeId()).isPresent()
                && (volume.getPolicy().hasStandby() || begun.isLost(volume))) {
            throw refusal(
                    volume,
                    "has a standby copy on "
                            + NodeName.of(begun.state, volume.getStandby().getNodeId())
                            + (begun.isLost(volume)
                                    ? ": muster volume promote " + volume.getName()
                                            + ". If that node is lost too, remove it first"
                                    : ": remove the label muster.standby first"));
        }
        if (newest.isStandby() && begun.isLost(volume)) {
            begun.response.addWarnings("volume " + volume.getName() + " loses access to " + newest.standbyText()
                    + ", which stays there for up to a day, in volumes/.storage/aside");
        }
        if (newest.backup().isPresent() && begun.isLost(volume)) {
            begun.response.addWarnings(
                    "unless a node has volume " + volume.getName() + ", its tasks now start with an empty one. To get "
                            + newest.backupText() + ": muster volume restore --at "
                            + StorageOperations.time(newest.backup().get().getAt()) + " " + volume.getName());
        }
        if (newest.backup().isPresent() && !begun.isLost(volume)) {
            begun.response.addWarnings("the backups of volume " + volume.getId()
                    + " stay at the target, but `muster backup ls` will not list them");
        }
        Operations.retireStandby(begun.state, volume.toBuilder(), true, begun.changes, begun.random);
        begun.changes.delete(volume);
    }

    /** Makes the node the home of the volume, and of the other volumes of its tasks that the node has. */
    private void changeHome(Volume volume, String nodeId) {
        var volumes = begun.finder.group(volume).names().stream()
                .flatMap(name -> begun.finder.on(name, volume.getHome()).stream())
                .filter(one -> NewestCopy.of(begun.state, one).rejoined().equals(Optional.of(nodeId)))
                .toList();
        volumes.forEach(this::requireIdle);
        volumes.forEach(one -> begun.response.addWarnings(
                "volume " + one.getName() + " now has its home on the new node " + one.getHomeName()));
        VolumeRecords.users(begun.state, volumes.stream().map(Volume::getName).toList(), volume.getHome()).stream()
                .filter(task -> !TaskStates.stopRequested(task))
                .forEach(task -> begun.changes.update(
                        task.toBuilder().setReplaceRequested(true).build()));
        volumes.forEach(one -> begun.store(Operations.homed(begun.state, one.toBuilder(), nodeId, begun.changes.at())
                .build()));
    }

    private void requireIdle(Volume volume) {
        Operations.active(begun.state).stream()
                .filter(one ->
                        one.getType() != StorageOperation.Type.RETIRE && one.getType() != StorageOperation.Type.PRUNE)
                .forEach(one -> begun.requireUntouched(volume, one));
    }

    void cancel(CancelStorageOperationRequest request) {
        var found = Lookup.withPrefix(begun.state.operations(), request.getId());
        if (found.size() != 1 || request.getId().isEmpty()) {
            throw ControlFailure.notFound("operation", request.getId());
        }
        var operation = found.iterator().next();
        if (StorageOperations.ended(operation) || OperationStep.irreversible(operation)) {
            throw ControlFailure.precondition(
                    "the " + Operations.title(begun.state, operation) + " cannot be cancelled any more");
        }
        new OperationStep(begun.state, operation, begun.changes, begun.random).cancel();
        begun.response.addOperations(operation);
    }

    private void requireHome(Volume volume) {
        Operations.obstacle(begun.state, volume.getHome()).ifPresent(obstacle -> {
            throw refusal(volume, "cannot be read: " + obstacle);
        });
    }
}
