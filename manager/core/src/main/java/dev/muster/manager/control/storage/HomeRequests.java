package dev.muster.manager.control.storage;

import static dev.muster.manager.control.storage.NewOperations.refusal;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.ReportedVolume;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.DeletedVolumes;
import dev.muster.manager.service.volume.DivergedCopies;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeOwner;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The requests that say which data counts: to adopt what a node has, and to forget a volume. They destroy nothing. One thread. */
record HomeRequests(NewOperations operations) {
    void adopt(AdoptVolumeRequest request) {
        var state = operations.state;
        var nodeId = Lookup.node(state, request.getNode()).getId();
        var volume = operations.finder.toAdopt(request.getName(), nodeId);
        var host = NodeName.of(state, nodeId);
        Operations.obstacle(state, nodeId).ifPresent(obstacle -> {
            throw refusal(volume, "cannot be adopted: " + obstacle);
        });
        operations.requireHeard(volume, nodeId);
        if (!has(volume, nodeId)) {
            throw refusal(
                    volume,
                    "cannot be adopted: " + host + " has no such volume, or cannot read it"
                            + operations.advice(volume));
        }

        if (!VolumeRecords.isSingle(volume) && VolumeAdvice.of(state, volume).isEmpty()) {
            throw refusal(volume, "needs no adoption: the tasks on " + host + " use it as it is");
        }
        if (VolumeState.of(state, volume).isReadable() && !volume.getHome().equals(nodeId) && !request.getForce()) {
            throw refusal(
                    volume,
                    "has its newest data on " + volume.getHomeName() + ". To stop its tasks and use what " + host
                            + " has instead, add --force");
        }
        adopt(volume, nodeId, request.getForce());
    }

    private void replace(Volume volume, List<Task> users, boolean force) {
        operations.requireStoppable(volume, users, force);
        users.forEach(
                task -> operations.changes.update(Fences.replaced(operations.state, task, operations.changes.at())));
    }

    private boolean has(Volume volume, String nodeId) {
        return found(volume, nodeId).hasVersion();
    }

    private ReportedVolume found(Volume volume, String nodeId) {
        return operations.state.volumeIndex().reported(volume.getName(), nodeId);
    }

    private boolean isSameData(Volume volume, String nodeId) {
        return volume.hasVersion()
                ? DataCheck.of(volume.getVersion(), found(volume, nodeId)) == DataCheck.OK
                : volume.getHome().equals(nodeId)
                        || VolumeAdvice.rejoined(operations.state, volume).equals(Optional.of(nodeId));
    }

    /** The other volumes of its tasks come along if the node has their newest data. Any other choice is the user's. */
    private void adopt(Volume volume, String nodeId, boolean force) {
        var state = operations.state;
        var volumes = new ArrayList<>(List.of(volume));
        if (!volume.getHome().equals(nodeId)) {
            operations.finder.group(volume).names().stream()
                    .filter(name -> !name.equals(volume.getName()))
                    .flatMap(name -> operations.finder.on(name, volume.getHome()).stream())
                    .filter(other -> VolumeRecords.isSingle(other) && isSameData(other, nodeId))
                    .forEach(volumes::add);
            replace(
                    volume,
                    VolumeGroup.users(
                            state, volumes.stream().map(Volume::getName).toList(), volume.getHome()),
                    force);
        }
        volumes.forEach(this::requireIdle);
        var adopted = volumes.stream().map(one -> adopted(one, nodeId)).toList();
        if (state.node(nodeId).orElseThrow().getVolumeList().getReadOnly()) {
            // The next copy or move gives them a generation.
            adopted.forEach(operations::store);
            operations.response.addWarnings("the disk of " + NodeName.of(state, nodeId)
                    + " is read-only. Repair it, or run: muster volume move " + volume.getName());
        } else {
            operations.begin(Operations.adoption(adopted, operations.random, operations.changes.at()), adopted);
        }
    }

    private Volume adopted(Volume volume, String nodeId) {
        var state = operations.state;
        var host = NodeName.of(state, nodeId);
        var own = state.volumes().get(VolumeRecords.ownId(volume.getName(), nodeId));
        if (own != null && VolumeRecords.isSingle(volume) && VolumeRecords.hasHome(own)) {
            var services = SlotVolumes.services(state, own);
            if (!services.isEmpty()) {
                throw refusal(volume, "on " + host + " has the data of another task, of " + Words.few(services));
            }
            operations.changes.update(VolumeRecords.deleted(own.toBuilder()).build());
        }
        var next = volume.toBuilder();
        if (!isSameData(volume, nodeId)) {
            CopyList.markReplaced(next, found(volume, nodeId).getVersion());
            operations.response.addWarnings("volume " + volume.getName() + " now has the data on " + host
                    + ", and loses what that lacks" + keptCopies(volume));
        }
        boolean chosen = volume.getDivergence().getNodeId().equals(nodeId);
        boolean staysOpen =
                volume.hasDivergence() && !chosen && operations.isUnusable(volume) && isSameData(volume, nodeId);
        if (!chosen && !staysOpen) {
            operations.warnOfDivergence(volume);
        }
        if (VolumeRecords.hasHome(volume) && !volume.getHome().equals(nodeId)) {
            operations.response.addWarnings("volume " + volume.getName() + " now has its home on "
                    + (host.equals(volume.getHomeName()) ? "the new node " : "") + host
                    + (has(volume, volume.getHome()) ? ". What its former home has stays there" : ""));
        }
        VolumeRecords.homed(state, next, nodeId, operations.changes.at());
        return (staysOpen ? DivergedCopies.carryOver(volume, next) : next).build();
    }

    private String keptCopies(Volume volume) {
        var newest = NewestCopy.of(operations.state, volume);
        return newest.standby()
                        .map(copy -> ". " + DeletedVolumes.promotion(operations.state, volume, copy, false))
                        .orElse("")
                + newest.backup()
                        .map(_ -> ". " + DeletedVolumes.restore(newest))
                        .orElse("");
    }

    void forget(ForgetVolumeRequest request) {
        if (new PlaceRequests(operations).forget(request.getName())) {
            return;
        }
        var state = operations.state;
        var volume = operations.finder.toForget(request.getName());
        requireIdle(volume);
        var rejoined = VolumeAdvice.rejoined(state, volume);
        if (operations.isLost(volume) && rejoined.isPresent()) {
            requireOff(volume);
            adopt(volume, rejoined.get(), true);
        } else if (VolumeState.of(state, volume) instanceof VolumeState.Wrong) {
            operations.response.addWarnings(
                    "volume " + volume.getName() + " goes on without its data, so its tasks start with what "
                            + volume.getHomeName() + " has" + keptCopies(volume));
            operations.changes.update(VolumeRecords.deleted(volume.toBuilder()).build());
        } else {
            giveUp(volume);
        }
    }

    private void requireOff(Volume volume) {
        var reach = HostAnswers.of(operations.state, volume.getHome());
        if (reach.isAlive()) {
            throw refusal(
                    volume,
                    "is on " + volume.getHomeName() + ", which is down, but " + reach.text()
                            + ". Reconnect that host, or switch it off");
        }
    }

    /** A record without owners stays, so that the data on the node does not bind its tasks again. */
    private void giveUp(Volume volume) {
        var state = operations.state;
        var name = volume.getName();
        var owner = formerOwner(volume);
        if (owner.isEmpty()) {
            drop(volume);
            return;
        }
        var users = VolumeRecords.users(state, List.of(name), volume.getHome()).stream()
                .filter(task ->
                        task.getSlot() != 0 && SlotVolumes.owned(state, task).contains(name))
                .toList();
        if (operations.isLost(volume) && !users.isEmpty()) {
            requireOff(volume);
            replace(volume, users, true);
        }
        var left = volume.toBuilder();
        if (VolumeRecords.isSingle(volume)) {
            drop(volume);
            var id = VolumeRecords.ownId(name, volume.getHome());
            var blank = Volume.newBuilder().setId(id).setName(name).setImplicit(true);
            left = state.volumes().getOrDefault(id, blank.build()).toBuilder()
                    .setHome(volume.getHome())
                    .setHomeName(volume.getHomeName());
        }
        operations.changes.createOrUpdate(
                left.clearOwners().setLeftBy(owner.get().text()).build());
    }

    /** One of the slots that would wait for the volume, numbered replicas first. Without a record, their tasks say which. */
    private Optional<VolumeOwner> formerOwner(Volume volume) {
        if (!VolumeRecords.hasHome(volume) || VolumeRecords.isForgotten(volume)) {
            return Optional.empty();
        }
        var waiting = operations.finder.group(volume).uses().stream()
                .flatMap(use -> use.tasks().stream())
                .filter(task -> SlotVolumes.owned(operations.state, task).contains(volume.getName()))
                .map(task -> SlotVolumes.owner(operations.state, task));
        return (volume.getOwnersCount() > 0 ? VolumeOwner.of(volume) : waiting)
                .max(Comparator.comparing(VolumeOwner::isNumbered));
    }

    /** For a user who has yet to decide. */
    void explainForget(ForgetVolumeRequest request) {
        if (new PlaceRequests(operations).explain(request.getName())) {
            return;
        }
        var volume = operations.finder.toForget(request.getName());
        if (VolumeRecords.hasHome(volume)) {
            operations.response.addWarnings("tasks no longer wait for the data of volume " + volume.getName() + " on "
                    + volume.getHomeName() + ". It is not deleted, but they may start with other data, or with none");
        }
    }

    private void drop(Volume volume) {
        var state = operations.state;
        boolean lost = operations.isLost(volume);
        var newest = NewestCopy.of(state, volume);
        if (CopyList.existing(state, volume.getName(), volume.getStandby()).isPresent()
                && (volume.getPolicy().hasStandby() || lost)) {
            throw refusal(
                    volume,
                    "has a standby copy on "
                            + NodeName.of(state, volume.getStandby().getNodeId())
                            + (lost
                                    ? ": muster volume promote " + volume.getName()
                                            + ". If that node is lost too, remove it first"
                                    : ": remove the label muster.standby first"));
        }
        for (var copy : CopyList.existing(state, volume)) {
            if (lost || copy.getReplaced()) {
                operations.response.addWarnings(
                        "volume " + volume.getName() + " loses access to " + CopyList.text(state, copy)
                                + ", which stays there for up to a day, in volumes/.storage/aside");
            }
        }
        if (newest.backup().isPresent()) {
            operations.response.addWarnings(
                    lost
                            ? "unless a node has volume " + volume.getName()
                                    + ", its tasks now start with an empty one. " + DeletedVolumes.restore(newest)
                            : "the backups of volume " + volume.getId()
                                    + " stay at the target, but `muster backup ls` will not list them");
        }
        Operations.retireStandby(state, volume.toBuilder(), true, operations.changes, operations.random);
        if (volume.hasMeta()) {
            operations.changes.delete(volume);
        }
    }

    private void requireIdle(Volume volume) {
        Operations.active(operations.state).stream()
                .filter(one ->
                        one.getType() != StorageOperation.Type.RETIRE && one.getType() != StorageOperation.Type.PRUNE)
                .forEach(one -> operations.requireUntouched(volume, one));
    }
}
