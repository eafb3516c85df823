package dev.muster.manager.control.storage;

import static dev.muster.manager.control.storage.NewOperations.refusal;

import dev.muster.api.NodeState;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.query.UnconfirmedRestores;
import dev.muster.manager.storage.CopyGap;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumeGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The requests to restore volumes. Each takes the {@link NewestCopy} unless
 * the user has chosen another, and says what is lost. One thread.
 */
record RecoveryRequests(NewOperations operations) {

    /** Says which volumes depend on a node that a new leader has not heard from yet: their home, or else that of a copy. */
    static Stream<String> undecided(ClusterState state) {
        return needed(state).flatMap(volume -> undecided(state, volume).stream());
    }

    /** The volumes that may have copies, except those that their tasks have left. */
    private static Stream<Volume> needed(ClusterState state) {
        return state.volumeIndex().explicit().values().stream()
                .filter(volume -> !SlotVolumes.isSpare(state, volume) && !VolumeRecords.isForgotten(volume));
    }

    private static Optional<String> undecided(ClusterState state, Volume volume) {
        boolean lost = VolumeState.of(state, volume) instanceof VolumeState.Lost;
        var nodeId = lost ? NewestCopy.of(state, volume).standbyNode() : volume.getHome();
        return state.node(nodeId)
                .filter(node -> node.getStatus().getState() == NodeState.NODE_UNKNOWN)
                .map(_ -> "volume " + volume.getId() + (lost ? " has a copy on " : " is on ")
                        + NodeName.of(state, nodeId) + ", which is not marked as down yet: try again in a minute");
    }

    void restore(RestoreVolumeRequest request) {
        if (request.getMissing()) {
            undecided(operations.state).forEach(operations.response::addRefusals);
            // The data of a home that is up may come back, so each of these needs its own decision.
            needed(operations.state)
                    .filter(volume -> !isMissing(volume))
                    .flatMap(volume -> VolumeAdvice.of(operations.state, volume).stream())
                    .forEach(advice -> operations.response.addRefusals(advice.line()));
            operations.each(
                    needed(operations.state)
                            .filter(volume -> isMissing(volume)
                                    && undecided(operations.state, volume).isEmpty())
                            .toList(),
                    volume -> bringBack(request, volume));
            return;
        }
        operations.requireTarget();
        var nodeId = operations.nodeId(request.getNode());
        var source = operations.finder.toRestore(request.getName(), nodeId);
        if (request.getNewName().isEmpty()) {
            restoreInPlace(request, source, nodeId);
        } else {
            restoreAsNew(request, source, nodeId);
        }
    }

    private boolean isMissing(Volume volume) {
        return operations.isLost(volume)
                || (operations.isOutOfReach(volume)
                        && VolumeRecords.isSingle(volume)
                        && (hasBackups(volume)
                                || NewestCopy.of(operations.state, volume).isUsableStandby()));
    }

    private void restoreAsNew(RestoreVolumeRequest request, Volume source, String nodeId) {
        var volume = operations.finder.fresh(request.getNewName());
        var group = operations.finder.group(volume);
        var beside = operations.state.managers().keySet().stream()
                .filter(id -> UnconfirmedRestores.isIn(operations.state)
                        && !UnconfirmedRestores.leavesAlone(operations.state, id))
                .findFirst()
                .or(() -> placeOfOthers(group))
                .or(() -> Optional.of(source.getHome())
                        .filter(id -> Operations.obstacle(operations.state, id).isEmpty()
                                && works(id)
                                && VolumeRecords.missingOn(operations.state, id).isEmpty()))
                .orElse("");
        NewOperations.requireSingle(volume, group);
        var operation = restoring(
                request,
                List.of(volume),
                operations.destination(volume, group, List.of(volume), nodeId.isEmpty() ? beside : nodeId));
        operation
                .getVolumesBuilder(0)
                .setSeries(source.getId())
                .clearReplaced()
                .addAllReplaced(request.hasAt() ? List.of() : NewestCopy.passedOver(source));
        operations.begin(operation, List.of(volume));
        CopyGap.nested(operations.finder.group(source), source.getName())
                .forEach(name -> operations.response.addWarnings("volume " + name + " is mounted inside "
                        + source.getName() + ", and has backups of its own: restore it too"));
    }

    private void restoreInPlace(RestoreVolumeRequest request, Volume volume, String nodeId) {
        var group = operations.finder.group(volume);
        var newest = NewestCopy.toBringBack(operations.state, volume);
        boolean homeLives =
                !NodeEligibility.unreachable(operations.state.node(volume.getHome())) && !operations.homeFails(volume);
        new Replacement(operations).requireNotRejoined(volume, request.hasAt(), "--at");
        if (!request.hasAt() && newest.isUsableStandby()) {
            throw refusal(
                    volume,
                    "has " + newest.standbyText() + ", which is newer than its backups: muster volume promote "
                            + (operations.homeFails(volume) || (homeLives && !newest.isNewerThanHome())
                                    ? "--force "
                                    : "")
                            + volume.getName()
                            + ". To use a backup anyway, specify its time with --at");
        }
        var volumes = withNested(request, volume, group);
        var to = !nodeId.isEmpty()
                ? nodeId
                : homeLives ? volume.getHome() : placeOfOthers(group).orElse("");
        if (!homeLives || !to.equals(volume.getHome())) {
            NewOperations.requireSingle(volume, group);
            if (homeLives && group.names().size() > 1) {
                throw refusal(
                        volume,
                        "is used together with other volumes on " + volume.getHomeName()
                                + ": restore it there, and move it afterwards");
            }
            to = operations.destination(volume, group, volumes, to);
        }
        restore(request, group, volumes, to);
        if (to.equals(volume.getHome())
                && VolumeState.of(operations.state, volume) instanceof VolumeState.Wrong(var check, var _)
                && check == DataCheck.MISSING) {
            operations.response.addWarnings(
                    "if the disk of " + volume.getHomeName()
                            + " is mounted later, it hides the restored data. Move the volume to another node before you mount that disk");
        }
        warnOfUnrestored(request, group, volumes);
        new Replacement(operations).bringCompanions(group, volume, to);
    }

    /** The volumes of one task are backed up together, so their data belongs together. */
    private void warnOfUnrestored(RestoreVolumeRequest request, VolumeGroup group, List<Volume> restored) {
        for (var other : group.records(operations.state)) {
            var backup = backup(request, other);
            if (backup.isPresent() && !restored.contains(other)) {
                operations.response.addWarnings("volume " + other.getName()
                        + " is used by the same tasks. Unless you have done so, restore it too: muster volume restore "
                        + (request.hasAt()
                                ? "--at " + StorageOperations.time(backup.get().getAt()) + " "
                                : "")
                        + other.getName());
            }
        }
    }

    /** What the container sees in a volume is restored with it. A nested volume may have no backup of that time. */
    private List<Volume> withNested(RestoreVolumeRequest request, Volume volume, VolumeGroup group) {
        var volumes = new ArrayList<>(List.of(volume));
        for (var name : CopyGap.nested(group, volume.getName())) {
            VolumeRecords.on(operations.state, name, volume.getHome())
                    .filter(inner -> backup(request, inner).isPresent())
                    .ifPresentOrElse(
                            volumes::add,
                            () -> operations.response.addWarnings("volume " + name + " is mounted inside "
                                    + volume.getName() + " and has no such backup, so it is not restored"));
        }
        return volumes;
    }

    /** Brings back a volume whose home is lost or failing, and those that its tasks use with it, each from its newest copy. */
    private void bringBack(RestoreVolumeRequest request, Volume volume) {
        var group = operations.finder.group(volume);
        new Replacement(operations).requireNotRejoined(volume, request.hasAt(), "--at");
        if (!isPromoted(request, volume) && !hasBackups(volume)) {
            var reason = volume.hasStandby() && !request.hasAt()
                    ? "has no backup, and the node of its standby copy is lost too"
                    : "has no backup";
            if (!group.uses().isEmpty()) {
                throw refusal(volume, reason + ". To start without its data: muster volume forget " + volume.getId());
            }
            operations.response.addWarnings("volume " + volume.getId() + " " + reason + ", and no service uses it");
            return;
        }
        NewOperations.requireSingle(volume, group);
        var lost = group.records(operations.state).stream()
                .filter(other -> other.getHome().equals(volume.getHome()) && operations.isOutOfReach(other))
                .toList();
        lost.forEach(other -> new Replacement(operations).requireNotRejoined(other, request.hasAt(), "--at"));
        var promoted = lost.stream().filter(other -> isPromoted(request, other)).toList();
        var restored = lost.stream()
                .filter(other -> !promoted.contains(other) && hasBackups(other))
                .toList();
        var nodeId = placeOfOthers(group).orElse(operations.nodeId(request.getNode()));
        for (var one : promoted) {
            var newest = NewestCopy.of(operations.state, one);
            if (!nodeId.isEmpty() && !nodeId.equals(newest.standbyNode())) {
                throw refusal(
                        one,
                        "would be restored on " + NodeName.of(operations.state, nodeId) + ", but its newest copy is "
                                + newest.standbyText()
                                + ": promote it and move it afterwards, or choose a backup with --at");
            }
            nodeId = newest.standbyNode();
        }
        if (!restored.isEmpty()) {
            operations.requireTarget();
        }
        var to = operations.destination(
                volume,
                group,
                Stream.concat(promoted.stream(), restored.stream()).toList(),
                nodeId);
        if (!promoted.isEmpty()) {
            new Promotions(operations)
                    .begin(
                            group,
                            promoted.stream()
                                    .map(one -> NewestCopy.of(operations.state, one))
                                    .toList(),
                            to,
                            request.getForce());
        }
        if (!restored.isEmpty()) {
            restore(request, group, restored, to);
        }
        new Replacement(operations).bringCompanions(group, volume, to);
        if (group.uses().isEmpty()) {
            operations.response.addWarnings(
                    "volume " + volume.getName() + " comes back on " + NodeName.of(operations.state, to)
                            + ", although no service uses it. If you do not need it, run this there afterwards: muster volume rm "
                            + volume.getName());
        }
    }

    private boolean isPromoted(RestoreVolumeRequest request, Volume volume) {
        return !request.hasAt() && NewestCopy.of(operations.state, volume).isUsableStandby();
    }

    /** The state may be older than the first backup of a volume. */
    private static boolean hasBackups(Volume volume) {
        return volume.getBackupsCount() > 0 || volume.hasBackupDueAt();
    }

    private void restore(RestoreVolumeRequest request, VolumeGroup group, List<Volume> volumes, String to) {
        operations.beginReplacement(
                restoring(request, volumes, to),
                volumes,
                request.getForce(),
                volume -> backup(request, volume)
                        .filter(one -> one.getAt().equals(volume.getDivergence().getBackupAt()))
                        .isPresent());
        for (var volume : volumes) {
            var newest = NewestCopy.toBringBack(operations.state, volume);
            var backup = backup(request, volume);
            if (VolumeRecords.hasHome(volume)) {
                // The target may have backups that the record does not list.
                new Replacement(operations)
                        .warnOfLoss(
                                volume,
                                backup.map(one -> "a backup of " + StorageOperations.time(one.getAt())
                                                + (request.hasAt() ? "" : " or later"))
                                        .orElse("a backup"),
                                backup.map(VolumeBackup::getAt));
            }
            if (newest.standby().isPresent() && (request.hasAt() || newest.isStandby() || !operations.isLost(volume))) {
                operations.response.addWarnings("volume " + volume.getName() + " does not get " + newest.standbyText()
                        + ", which is kept there for a day");
            }
            backup.map(VolumeBackup::getWarning)
                    .filter(text -> !text.isEmpty())
                    .ifPresent(operations.response::addWarnings);
        }
        operations.warnOfGaps(group, volumes);
    }

    /** The newest listed backup that the request allows. A time in whole seconds includes that second. */
    private static Optional<VolumeBackup> backup(RestoreVolumeRequest request, Volume volume) {
        var backups = request.hasAt() ? volume.getBackupsList() : NewestCopy.backups(volume);
        return backups.reversed().stream()
                .filter(one -> !request.hasAt()
                        || one.getAt().getSeconds() <= request.getAt().getSeconds())
                .findFirst();
    }

    private StorageOperation.Builder restoring(RestoreVolumeRequest request, List<Volume> volumes, String to) {
        var operation = operations.of(StorageOperation.Type.RESTORE, volumes, to);
        if (request.hasAt()) {
            return operation.setNotAfter(request.getAt());
        }
        for (int i = 0; i < volumes.size(); i++) {
            operation.getVolumesBuilder(i).addAllReplaced(NewestCopy.passedOver(volumes.get(i)));
        }
        return operation;
    }

    /** Where volumes of the group are that were brought back before. */
    private Optional<String> placeOfOthers(VolumeGroup group) {
        return group.records(operations.state).stream()
                .map(Volume::getHome)
                .filter(this::works)
                .findFirst();
    }

    private boolean works(String nodeId) {
        var node = operations.state.node(nodeId);
        return !NodeEligibility.unreachable(node)
                && NodeProblems.failedChecks(node.orElseThrow()).isEmpty();
    }
}
